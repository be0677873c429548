package io.althing.agent;

import static io.althing.agent.World.AP;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StayingCanaryTest {
    @Test
    void a_partition_does_not_use_up_the_time_of_the_analysis(@TempDir Path directory) {
        try (World world = new World(directory)) {
            world.writePolicy(AP, "ap-south", file -> file.replace("onPartition: rollback", "onPartition: stay")
                    .replace("maxDuration: 2m", "maxDuration: 15s").replace("setWeight: 10}", "setWeight: 0.5}"));
            RolloutId id = world.serving().rollout(World.V2, AP);
            world.until("the canary runs", () -> world.weight(AP) > 0);
            world.station(AP).link.now(FakeLink.Trouble.CUT);
            world.passes(20_000);
            world.station(AP).link.now(FakeLink.Trouble.NONE);
            world.passes(3_000);
            assertThat(world.part(id, AP).findings()).isEmpty();
        }
    }
}
