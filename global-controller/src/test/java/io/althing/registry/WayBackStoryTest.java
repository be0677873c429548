package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Where regions go when a version is rolled back: never to one that people stopped or that failed there. */
class WayBackStoryTest {
    private final Town town = Town.serving();

    private void rollsBack(VersionId version) {
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(version)));
    }

    private void serves(VersionId version, Region... regions) {
        for (Region region : regions) {
            assertThat(town.target(region).stable()).as(region.value()).contains(version);
        }
    }

    @Test
    void a_region_that_is_late_to_confirm_the_rollback_of_its_holdback_keeps_the_newer_version() {
        Town monitored = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);
        RolloutId id = monitored.live(Town.V2);
        monitored.does(Town.OPERATOR, monitored.rollback(Optional.of(Town.V1)));
        monitored.confirm(Town.AP);
        monitored.confirm(Town.US);
        monitored.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(monitored.target(Town.EU).stable()).contains(Town.V2);
        assertThat(monitored.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(monitored.rollout(id).why()).isEqualTo("not confirmed in time by eu-west");
    }

    @Test
    void an_outage_during_a_rollout_does_not_cost_a_region_the_only_good_version_that_it_has_served() {
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        rollsBack(Town.V1);
        town.cannotServe(Town.AP, Town.V2, "its server does not answer");
        serves(Town.V2, Town.AP);
        assertThat(town.target(Town.AP).fault()).isPresent();
    }

    @Test
    void an_abort_during_a_rollback_names_the_regions_that_serve_its_version_on() {
        town.live(Town.V2);
        town.live(Town.V3);
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        rollsBack(Town.V3);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "wrong prices"));
        assertThat(town.rollout(id).why()).contains("ap-south, eu-west, us-east, where it is still served",
                "althing rollback digits v2");
    }

    @Test
    void a_region_is_not_sent_to_a_version_that_failed_its_recorded_requests() {
        town.live(Town.V2);
        town.live(Town.V3);
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Validation(
                Blob.of("x".getBytes(StandardCharsets.UTF_8)).digest(),
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))))));
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.INVALID, "accuracy 0.41", Town.signed(Town.AP)));
        rollsBack(Town.V3);
        serves(Town.V1, Town.AP);
        serves(Town.V2, Town.EU, Town.US);
    }

    @Test
    void a_region_that_rolled_a_version_back_alone_does_not_return_to_it_once_its_quarantine_is_lifted() {
        town.live(Town.V2);
        rollsBack(Town.V2);
        town.confirmAll();
        RolloutId again = town.rollout(Town.V2, Town.AP, Town.US);
        town.promote(again, Town.AP);
        town.promote(again, Town.US);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        town.does(Town.OPERATOR, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "us-east needs it"));
        town.live(Town.V3);
        rollsBack(Town.V3);
        serves(Town.V1, Town.AP, Town.EU);
        serves(Town.V2, Town.US);
    }

    @Test
    void a_region_returns_to_an_aborted_version_that_it_had_to_keep() {
        Town both = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
        RolloutId id = both.rollout(Town.V2);
        both.promote(id, Town.AP);
        both.does(Town.OPERATOR, both.rollback(Optional.of(Town.V1)));
        both.confirmAll();
        both.does(Town.OPERATOR, new Command.AbortRollout(id, "too slow"));
        assertThat(both.target(Town.AP).stable()).contains(Town.V2);
        both.agrees(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        both.promote(both.rollout(Town.V3, Town.AP), Town.AP);
        both.does(Town.OPERATOR, both.rollback(Optional.of(Town.V3)));
        assertThat(both.target(Town.AP).stable()).contains(Town.V2);
    }

    @Test
    void a_version_that_failed_once_and_now_serves_everywhere_is_a_way_back_again() {
        Town patient = Town.serving(p -> Papers.approvedBy(0, p).with(new RegionPolicy.Monitoring(200, 86_400_000)),
                g -> g);
        patient.live(Town.V2);
        patient.does(Town.OPERATOR, patient.rollback(Optional.of(Town.V2)));
        patient.confirmAll();
        RolloutId again = patient.live(Town.V2);
        patient.live(Town.V3);
        assertThat(patient.rollout(again).state()).as("the next one ended its monitoring")
                .isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(patient.stored(Town.V2).quarantine()).isEmpty();
        patient.does(Town.OPERATOR, patient.rollback(Optional.of(Town.V3)));
        Town.REGIONS.forEach(r -> assertThat(patient.target(r).stable()).contains(Town.V2));
    }

    @Test
    void whoever_aborts_a_slow_way_back_can_still_take_the_fast_one() {
        town.live(Town.V2);
        RolloutId slow = town.rollout(Town.V1);
        town.does(Town.OPERATOR, new Command.AbortRollout(slow, "too slow"));
        rollsBack(Town.V2);
        serves(Town.V1, Town.AP, Town.EU, Town.US);
    }

    @Test
    void a_region_whose_canary_became_the_way_back_is_not_named_as_lacking_the_version() {
        Town again = Town.serving();
        again.live(Town.V2);
        RolloutId id = again.rollout(Town.V1, Town.AP, Town.US);
        again.advance(id, Town.AP);
        again.does(Town.OPERATOR, again.rollback(Optional.of(Town.V2), Town.AP));
        again.confirm(Town.AP);
        again.promote(id, Town.US);

        assertThat(again.rollout(id).why())
                .isEqualTo(
                        "ap-south left the rollout and serves v1 all the same (because of v2: rolled back: harm (by olga))");
    }

    @Test
    void an_agent_learns_its_way_back_without_a_look_at_every_version_that_it_served() {
        long early = lookupsAfter("a", 2);

        assertThat(lookupsAfter("b", 20)).isLessThan(early * 3 / 2);
    }

    private long lookupsAfter(String series, int versions) {
        for (int i = 0; i < versions; i++) {
            var version = new VersionId(series + i);
            town.does(Town.OPERATOR, Town.version(version));
            Town.REGIONS.forEach(region -> town.asks(Town.node(region), Optional.empty(),
                    new Command.ConfirmArtifacts(Town.DIGITS, version, region)));
            town.live(version);
        }
        var counted = new RegistryState() {
            long lookups;

            @Override
            public <T> Optional<T> get(Table<T> table, String key) {
                lookups++;
                return town.state().get(table, key);
            }

            @Override
            public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
                return town.state().range(table, prefix, after, limit);
            }
        };
        assertThat(RegionView.of(counted, Town.AP, 1).back()).containsEntry(Town.DIGITS,
                new VersionId(series + (versions - 2)));
        return counted.lookups;
    }
}
