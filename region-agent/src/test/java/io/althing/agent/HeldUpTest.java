package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An analysis that finds no result, and whose region then goes back. */
class HeldUpTest {
    private static final long LONGER_THAN_THE_ANALYSIS = 30_000;

    private static World undecided(Path directory, String windows) {
        var world = new World(directory);
        world.writePolicy(AP, "ap-south", file -> file
                .replace("maxDuration: 2m", "maxDuration: 20s\n    onInconclusive: rollback")
                .replace("rollbackBeyond: {absolute: 0.001}, promoteWithin: {absolute: 0.05}",
                        "rollbackBeyond: {absolute: 0.0002}, promoteWithin: {absolute: 0.0003}")
                .replace("approvals: {count: 1}", "approvals: {count: 1}" + windows));
        return world.serving();
    }

    @Test
    void a_persons_pause_takes_no_time_from_the_analysis(@TempDir Path directory) {
        try (World world = undecided(directory, "")) {
            RolloutId id = world.rollout(V2, AP);
            world.until("the canary runs", () -> world.weight(AP) == 1_000);
            world.pause(id);
            world.passes(LONGER_THAN_THE_ANALYSIS);
            assertThat(world.weight(AP)).isEqualTo(1_000);

            world.resume(id);
            world.passes(10_000);
            assertThat(world.weight(AP)).isEqualTo(2_500);
            world.until("back without a result", () -> world.serves(AP, V1));
        }
    }

    @Test
    @Tag("long")
    void a_closed_window_takes_no_time_from_the_analysis(@TempDir Path directory) {
        try (World world = undecided(directory,
                "\n    windows: [{kind: deny, schedule: \"1 12 * * *\", duration: 1m, timeZone: UTC}]")) {
            world.passes(45_000);
            world.rollout(V2, AP);
            world.until("the canary runs", () -> world.weight(AP) == 2_500);
            world.passes(LONGER_THAN_THE_ANALYSIS);
            assertThat(world.weight(AP)).isEqualTo(2_500);
            world.until("back without a result", () -> world.serves(AP, V1));
        }
    }
}
