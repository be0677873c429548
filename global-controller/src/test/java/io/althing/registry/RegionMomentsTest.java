package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.Blob;
import io.althing.registry.values.RolloutId;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What docs/operate/regions.md promises, at awkward moments. */
class RegionMomentsTest {
    private final Town town = Town.serving(p -> p, g -> lostAfter(300_000));

    private static GlobalPolicy lostAfter(long millis) {
        GlobalPolicy g = Papers.global().policy();
        return new GlobalPolicy(g.waves(), g.barrier(), 0, 1, GlobalPolicy.QuorumRule.ALL, g.rollbackVote(), "",
                millis);
    }

    private String advice() {
        return Regions.advice(town.state(), town.state().get(Table.REGIONS, Town.AP.value()).orElseThrow()).orElse("");
    }

    @Test
    void a_shorter_limit_of_silence_counts_from_its_activation() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passed(id, Town.AP, true);
        town.at(Town.NOON.plusSeconds(25));
        town.passes(25_000);
        town.does(Town.ADMIN,
                new Command.ProposeGlobalPolicy(lostAfter(20_000), Blob.of("20s".getBytes(StandardCharsets.UTF_8))));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        Town.REGIONS.forEach(r -> town.does(Town.agent(r), Papers.accept(r, 2, 2)));
        town.refused(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
        town.passes(5_000);
        assertThat(town.waits(id, Town.AP)).as("the region has not been heard").isEqualTo("silent");
        town.passes(15_000);
        town.does(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
    }

    @Test
    void late_harm_pauses_the_second_try_of_a_quarantined_version() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        RolloutId again = town.rollout(Town.V2);
        town.advance(again, Town.AP);
        town.absent(Town.AP);
        town.does(Town.agent(Town.AP), Papers.alone(Town.AP, again, 1, true));
        assertThat(town.rollout(again).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void nobody_returns_to_a_version_that_failed_at_an_agent_whose_region_went_on_without_it() {
        RolloutId id = town.live(Town.V2);
        town.live(Town.V3);
        town.does(Town.agent(Town.AP), Papers.alone(Town.AP, id, 1, true));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        assertThat(town.target(Town.AP).words()).isEqualTo("v1");
    }

    @Test
    void a_region_that_is_ahead_has_missed_nothing() {
        town.promote(town.rollout(Town.V2), Town.AP);
        assertThat(Regions.behind(town.state(), Town.AP)).isEmpty();
        assertThat(Regions.behind(town.state(), Town.EU)).hasSize(1);
    }

    @Test
    void a_rollback_in_another_region_is_not_missed_but_a_rollout_of_an_older_version_is() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        town.confirmAll();
        assertThat(Regions.behind(town.state(), Town.AP)).isEmpty();
        town.promote(town.rollout(Town.V1, Town.US), Town.US);
        assertThat(Regions.behind(town.state(), Town.AP)).hasSize(1);
    }

    @Test
    void a_request_for_absence_hides_no_hold_and_is_not_shown_after_its_hour() {
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "maintenance"));
        town.does(Town.OPERATOR, new Command.DeclareRegionAbsent(Town.AP, "fire"));
        assertThat(advice()).contains("althing region release", "A second person");
        town.at(Town.NOON);
        town.passes(500);
        assertThat(advice()).doesNotContain("A second person");
    }

    @Test
    void a_region_that_was_cut_off_before_it_confirmed_a_canary_may_still_serve_it() {
        town.advance(town.rollout(Town.V2), Town.AP);
        town.absent(Town.AP);
        assertThat(advice()).contains("may still serve digits v2");
    }
}
