package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadingTest {
    @Test
    void a_version_that_its_server_loads_says_so_for_as_long_as_its_entry_allows(@TempDir Path directory) {
        try (var world = new World(directory)) {
            Station station = world.station(AP);
            world.under("strategy: {allAtOnce: {}}").serving();
            station.host.stillLoading.add(V2);
            station.host.loading = Duration.ofSeconds(30);
            RolloutId id = world.rollout(V2, AP);

            world.passes(25_000);
            assertThat(StatusPage.json(station.status()))
                    .containsPattern("\"loading\":\\[\\{\"model\":\"digits\",\"version\":\"v2\",\"seconds\":2\\d}]");
            assertThat(station.status().troubles()).isEmpty();
            assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);

            world.until("the version is given up", () -> world.state(id) != Rollout.State.RUNNING);
            assertThat(world.serves(AP, V2)).isFalse();
            assertThat(station.status().loading()).isEmpty();
        }
    }
}
