package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under {@code onNoData: wait}, the time of an analysis begins with its users. */
class FirstUsersTest extends UsersStory {
    FirstUsersTest(@TempDir Path directory) {
        super(directory);
    }

    private RolloutId waitsForUsers(String onInconclusive, int seconds) {
        policy(QUARTER, BRISK + ", onInconclusive: " + onInconclusive, ERRORS);
        users.perTick = 0;
        return rollsOutFor(seconds);
    }

    @ParameterizedTest
    @CsvSource({"rollback, 25, false", "promote, 25, false", "pause, 18, false", "pause, 25, true"})
    void the_first_users_after_a_long_wait_do_not_end_the_analysis(String onInconclusive, int waited, boolean restart) {
        RolloutId id = waitsForUsers(onInconclusive, waited);
        if (restart) {
            world.station(AP).restart();
            world.passes(3_000);
        }
        users.perTick = 1;
        world.passes(10_000);

        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        users.perTick = 50;
        world.until("the version has all users", () -> world.serves(AP, V2));
    }

    @Test
    void too_few_users_after_a_long_wait_end_the_analysis_after_its_usual_time() {
        RolloutId id = waitsForUsers("pause", 60);
        users.perTick = 1;

        world.passes(17_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        world.passes(7_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }
}
