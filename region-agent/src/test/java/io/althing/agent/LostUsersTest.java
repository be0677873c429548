package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Event;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restart holds a step up for the users whose values it has lost, whatever counts the size of the step. */
class LostUsersTest extends UsersStory {
    private static final String BOUGHT = "{name: bought, kind: rate, bad: decrease, labelWindow: 3s}";

    LostUsersTest(@TempDir Path directory) {
        super(directory);
        users.buying = Map.of(V1, 0.5, V2, 0.5);
    }

    private Rollout endAfterRestartAt(int seconds) {
        RolloutId id = rollsOutFor(seconds);
        world.station(AP).restart();
        world.until("the rollout stops", () -> world.state(id) != Rollout.State.RUNNING);
        return world.rollout(id);
    }

    @Test
    @Tag("long")
    void labels_of_returning_users_pass_no_step_whose_values_are_lost() {
        users.regulars = 2_000;
        users.perTick = 600;
        policy(QUARTER, BRISK, ACCURACY + ", " + BOUGHT);

        Rollout end = endAfterRestartAt(3);
        assertThat(end.state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(end.why()).contains("bought is known of");
    }

    @ParameterizedTest
    @CsvSource({"3, PAUSED", "8, SUCCEEDED"})
    void requests_that_prometheus_counts_are_no_lost_users(int seconds, Rollout.State expected) {
        try (var prometheus = new ScrapedGateways()) {
            users.regulars = 200;
            users.perTick = 100;
            users.prometheus = Optional.of(prometheus);
            world.station(AP).restart();
            policy(QUARTER, BRISK, ERRORS + ", " + BOUGHT);

            assertThat(endAfterRestartAt(seconds).state()).isEqualTo(expected);
        }
    }

    @Test
    void a_restart_in_a_mirror_step_is_not_said_to_have_lost_values() {
        policy(steps("{mirror: 25}, {pause: {duration: 5s}}, {setWeight: 25}, {pause: {duration: 5s}}"), BRISK,
                ERRORS + ", " + BOUGHT);

        assertThat(endAfterRestartAt(3).state()).isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(world.events(Event.StepPassed.class)).isNotEmpty()
                .noneMatch(step -> step.basis().contains("restart"));
    }
}
