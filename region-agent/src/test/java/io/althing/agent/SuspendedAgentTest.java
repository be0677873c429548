package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent that stands still watches nothing, like one that is down. */
class SuspendedAgentTest extends UsersStory {

    SuspendedAgentTest(@TempDir Path directory) {
        super(directory);
    }

    private RolloutId suspendedEarly() {
        RolloutId id = rollsOutFor(3);
        world.standsStill(40_000);
        world.passes(5_000);
        return id;
    }

    @Test
    void the_analysis_keeps_its_time() {
        policy(QUARTER, BRISK + ", onNoData: rollback", ERRORS);
        users.perTick = 0;
        suspendedEarly();
        assertThat(world.weight(AP)).isEqualTo(2_500);

        world.passes(12_000);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_timed_pause_is_not_over() {
        policy(steps("{setWeight: 25}, {pause: {duration: 18s}}"), BRISK, ERRORS);
        suspendedEarly();
        assertThat(world.weight(AP)).isEqualTo(2_500);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_monitoring_is_not_over() {
        policy("allAtOnce: {}", BRISK, ERRORS, "monitoring: {holdback: 20, duration: 30s}");
        RolloutId id = suspendedEarly();
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        world.passes(25_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }
}
