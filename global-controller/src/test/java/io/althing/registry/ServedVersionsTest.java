package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Event;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServedVersionsTest {
    @Test
    void of_a_thousand_versions_served_in_a_region_the_newest_hundred_are_remembered() {
        var registry = new Registry((key, statement, signature) -> false);
        var state = new MapState();
        for (int i = 1; i <= 1_000; i++) {
            var report = new ServingTarget.Actual(i, Optional.of(new VersionId("v" + i)), Optional.empty(), 0,
                    Instant.EPOCH);
            state.take(registry.evolve(state,
                    List.of(new Event.ActualReported(Town.DIGITS, Town.AP, report, Town.signed(Town.AP))),
                    List.of(), new Applied(i, Instant.EPOCH, Instant.EPOCH)));
        }
        assertThat(state.all(Table.SERVED, "")).hasSize(100).allMatch(served -> served.lastIndex() > 900);
    }
}
