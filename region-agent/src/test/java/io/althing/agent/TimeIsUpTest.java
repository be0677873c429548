package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows after {@code maxDuration}, and what does not. */
class TimeIsUpTest extends UsersStory {

    TimeIsUpTest(@TempDir Path directory) {
        super(directory);
    }

    private RolloutId usersLeaveInTheSecondStep(String rules, long afterMillis) {
        policy(steps("{setWeight: 25}, {pause: {duration: 5s}}, {setWeight: 50}"), BRISK + rules, ERRORS);
        RolloutId id = world.rollout(V2, AP);
        world.until("half", () -> world.weight(AP) == 5_000);
        world.passes(afterMillis);
        users.perTick = 0;
        world.passes(25_000);
        return id;
    }

    @Test
    void a_later_step_without_users_waits_for_them() {
        usersLeaveInTheSecondStep("", 0);
        assertThat(world.weight(AP)).isEqualTo(5_000);
        users.perTick = 40;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause", "extend"})
    void a_later_step_without_users_is_rolled_back_if_the_policy_says_so(String undecided) {
        RolloutId id = usersLeaveInTheSecondStep(", onNoData: rollback, onInconclusive: " + undecided, 0);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(world.rollout(id).why()).contains("one version has had no user for maxDuration");
    }

    @Test
    void an_extended_step_whose_users_cease_to_come_is_rolled_back_if_the_policy_says_so() {
        policy(QUARTER, BRISK + ", onNoData: rollback, onInconclusive: extend",
                ERRORS);
        users.regulars = 40;
        RolloutId id = rollsOutFor(25);
        users.perTick = 0;
        world.passes(10_000);
        world.pause(id);
        world.passes(25_000);
        world.resume(id);
        world.passes(7_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        world.passes(6_000);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_later_step_with_too_few_users_asks_a_person() {
        RolloutId id = usersLeaveInTheSecondStep("", 300);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        world.resumeWithoutEvidence(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_resumed_step_goes_on_measuring_and_asks_again() {
        RolloutId id = usersLeaveInTheSecondStep("", 300);
        world.resume(id);
        world.passes(8_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        world.until("asked again", () -> world.state(id) == Rollout.State.PAUSED);
        assertThat(world.weight(AP)).isEqualTo(5_000);

        world.resume(id);
        users.perTick = 40;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_freeze_takes_no_time_from_an_analysis() {
        policy(QUARTER, BRISK + ", onNoData: rollback, onInconclusive: rollback", ERRORS);
        users.perTick = 0;
        RolloutId id = world.rollout(V2, AP);
        world.until("a quarter", () -> world.weight(AP) == 2_500);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()),
                world.rollout(id).requestedAt().plusSeconds(40), List.of(), List.of(), "weekend"));
        world.passes(30_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        users.perTick = 40;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300})
    void a_pause_takes_no_time_from_a_later_step(int millisWithUsers) {
        policy(steps("{setWeight: 25}, {pause: {duration: 15s}}, {setWeight: 50}"),
                BRISK + ", onNoData: rollback, onInconclusive: rollback", ERRORS);
        RolloutId id = world.rollout(V2, AP);
        world.until("half", () -> world.weight(AP) == 5_000);
        world.passes(millisWithUsers);
        users.perTick = 0;
        world.passes(6_000);

        world.pause(id);
        world.passes(25_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);

        world.resume(id);
        world.passes(12_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
        world.passes(4_000);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_clock_that_is_set_back_takes_no_time_from_an_overloaded_canary() {
        policy(QUARTER, BRISK + ", onInconclusive: rollback", ERRORS);
        users.turnedAway = 0.5;
        rollsOutFor(3);

        for (int i = 0; i < 2; i++) {
            world.setBack(Duration.ofHours(1));
            world.passes(300);
        }

        assertThat(world.weight(AP)).isEqualTo(2_500);
    }

    @Test
    void a_passed_step_waits_for_its_person_where_no_metric_has_to_be_proven() {
        policy(steps("{setWeight: 25}, {pause: {}}"), BRISK + ", onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase}");
        rollsOutFor(25);
        assertThat(world.weight(AP)).isEqualTo(2_500);
    }

    @Test
    void a_person_who_answers_late_takes_no_time_from_the_next_step() {
        policy(steps("{setWeight: 5}, {pause: {}}, {setWeight: 50}"), BRISK + ", onInconclusive: rollback",
                ERRORS.replace("0.05", "0.005"));
        world.promote(rollsOutFor(25));
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_last_step_without_its_proof_is_undecided_while_it_waits_for_a_person() {
        policy(steps("{setWeight: 5}, {pause: {}}"), BRISK + ", onInconclusive: rollback",
                ERRORS.replace("0.05", "0.005"));
        rollsOutFor(25);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void the_time_in_which_a_version_loads_is_no_part_of_its_pause() {
        policy(QUARTER, BRISK, ERRORS);
        world.away.add(V2);
        rollsOutFor(8);
        world.away.clear();
        world.until("a quarter", () -> world.weight(AP) == 2_500);
        world.passes(9_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);
    }

    @Test
    void a_pause_is_no_time_without_data() {
        policy(QUARTER, BRISK + ", onNoData: rollback", ERRORS);
        users.perTick = 0;
        RolloutId id = rollsOutFor(2);
        world.pause(id);
        world.passes(25_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        world.resume(id);
        world.until("back", () -> world.serves(AP, V1));
    }
}
