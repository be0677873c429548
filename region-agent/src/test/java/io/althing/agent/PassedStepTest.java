package io.althing.agent;

import static io.althing.agent.World.ADMIN;
import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A step passes by its own users, and by how the canary does when the next one can be taken. */
class PassedStepTest extends UsersStory {
    PassedStepTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void a_step_without_a_pause_waits_for_users_of_its_own() {
        policy(steps("{setWeight: 25}, {pause: {duration: 10s}}, {setWeight: 50}"), BRISK, ERRORS);
        world.rollout(V2, AP);
        world.until("half", () -> world.weight(AP) == 5_000);
        users.perTick = 0;
        world.passes(3_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void a_canary_that_turns_regular_users_away_every_other_time_waits() {
        policy(QUARTER, BRISK, ERRORS);
        users.regulars = 1_000;
        users.perTick = 100;
        users.turnedAway = 0.5;
        rollsOutFor(18);
        assertThat(world.weight(AP)).isEqualTo(2_500);
    }

    @Test
    void a_canary_that_became_overloaded_during_a_pause_waits_until_it_has_room() {
        policy(QUARTER, BRISK, ERRORS);
        RolloutId id = rollsOutFor(2);
        world.pause(id);
        world.passes(10_000);
        users.turnedAway = 0.9;
        world.passes(3_000);
        world.resume(id);
        world.passes(2_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        users.turnedAway = 0;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_result_that_came_in_a_freeze_gives_the_next_step_its_own_time() {
        policy(steps("{setWeight: 25}, {pause: {}}, {setWeight: 50}"),
                "interval: 1s, minSampleSize: 100, maxDuration: 20s, onInconclusive: rollback", ERRORS);
        users.perTick = 3;
        users.outage = 0.1;
        RolloutId id = world.rollout(V2, AP);
        world.until("passed", () -> world.part(id, AP).stepPassed());
        assertThat(world.part(id, AP).promotable()).isFalse();
        world.does(ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(200), List.of(),
                List.of(), "weekend"));
        world.promote(id);
        world.passes(199_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        users.perTick = 2;
        world.until("half", () -> world.weight(AP) == 5_000);
        world.passes(19_000);

        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void labels_that_cannot_be_compared_until_time_is_up_roll_back_if_the_policy_says_so() {
        policy(QUARTER, BRISK + ", onInconclusive: rollback", ERRORS + "," + ACCURACY);
        users.labelsOfAnotherKind = true;
        rollsOutFor(23);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void an_overload_until_time_is_up_asks_a_person() {
        policy(QUARTER, BRISK, ERRORS);
        users.turnedAway = 0.5;
        assertThat(world.rollout(rollsOutFor(23)).why()).contains("overloaded", "althing rollout abort");
    }

    @Test
    void an_overload_is_not_promoted_for_want_of_a_result() {
        policy(QUARTER, BRISK + ", onInconclusive: promote", ERRORS);
        users.turnedAway = 0.5;
        assertThat(world.part(rollsOutFor(23), AP).promotable()).isFalse();
    }
}
