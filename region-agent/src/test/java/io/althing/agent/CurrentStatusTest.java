package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurrentStatusTest {
    @Test
    void a_canary_that_leaves_right_after_a_pass_leaves_the_status_too(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.under("strategy: {canary: {steps: [{setWeight: 25}, {pause: {}}, {setWeight: 100}]}}").serving();
            RolloutId rollout = world.rollout(V2, AP);
            Station station = world.station(AP);
            world.until("the canary runs", () -> station.router.weight(DIGITS) > 0);
            world.passes(1_000);

            world.abort(rollout);
            station.agent.tick();

            assertThat(station.router.weight(DIGITS)).isZero();
            assertThat(station.status().serving()).singleElement()
                    .satisfies(served -> assertThat(served.canary()).isEmpty());
        }
    }
}
