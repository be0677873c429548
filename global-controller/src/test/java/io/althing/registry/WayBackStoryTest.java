package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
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
    void an_outage_during_a_rollout_does_not_cost_a_region_the_only_good_version_that_it_has_served() {
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        rollsBack(Town.V1);
        town.cannotServe(Town.AP, Town.V2, "its server does not answer");
        serves(Town.V2, Town.AP);
        assertThat(town.target(Town.AP).fault()).isPresent();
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

        assertCause(again.rollout(id).cause()).is(Cause.Partly.class, "v1");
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
