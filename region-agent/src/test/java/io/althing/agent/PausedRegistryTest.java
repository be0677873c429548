package io.althing.agent;

import static io.althing.agent.World.AP;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The policy of ap-south lets a canary run alone for five seconds. */
class PausedRegistryTest {
    @Test
    void a_hand_over_of_any_length_rolls_no_canary_back_and_a_partition_after_it_does(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.serving().rollout(World.V2, AP);
            world.until("the canary runs", () -> world.weight(AP) > 0);
            int weight = world.weight(AP);

            world.station(AP).link.now(FakeLink.Trouble.HANDING_OVER);
            world.passes(15_000);
            assertThat(world.weight(AP)).isEqualTo(weight);

            world.station(AP).link.now(FakeLink.Trouble.DOWN);
            world.passes(6_000);
            assertThat(world.weight(AP)).isZero();
        }
    }
}
