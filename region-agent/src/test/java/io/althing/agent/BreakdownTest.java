package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A version that begins to fail every request after all its users have counted. */
class BreakdownTest extends UsersStory {
    BreakdownTest(@TempDir Path directory) {
        super(directory);
    }

    private RolloutId breaksDown(String strategy) {
        policy(strategy, "interval: 1s, minSampleSize: 30, maxDuration: 20s",
                "{name: error_rate, kind: rate, bad: increase, critical: true}");
        users.regulars = 100;
        RolloutId id = rollsOutFor(6);
        users.failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED || world.serves(AP, V2));
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.rollout(id).why()).contains("the version failed for");
        return id;
    }

    @Test
    void a_canary_takes_no_step_until_it_answers_again() {
        RolloutId id = breaksDown(steps("{setWeight: 50}, {pause: {duration: 10s}}"));
        users.failing = 0;
        world.resume(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void blue_green_keeps_the_previous_version_until_a_person_gives_it_up() {
        RolloutId id = breaksDown("blueGreen: {keep: 10s}");
        world.resume(id);
        world.passes(5_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        world.until("asked again", () -> world.state(id) == Rollout.State.PAUSED);
        world.resumeWithoutEvidence(id);
        world.until("succeeded", () -> world.state(id) == Rollout.State.SUCCEEDED);
    }
}
