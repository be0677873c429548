package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.registry.Rollout;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The later steps of a region that goes on without a result. */
class GoingOnTest extends UsersStory {
    private static final String TWO = steps(
            "{setWeight: 25}, {pause: {duration: 5s}}, {setWeight: 50}, {pause: {duration: 5s}}");
    private static final String TOO_MANY = "interval: 1s, minSampleSize: 100000, maxDuration: 20s";

    GoingOnTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void a_restart_does_not_bring_the_wait_for_users_back() {
        policy(TWO, TOO_MANY + ", onInconclusive: promote", ERRORS + "," + ACCURACY.replace("3s", "15s"));
        world.rollout(V2, AP);
        world.until("half", () -> world.weight(AP) == 5_000);
        world.passes(1_500);
        world.station(AP).restart();
        world.passes(8_000);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void a_step_that_counts_nobody_is_not_rolled_back_for_it() {
        policy(TWO, TOO_MANY + ", onNoData: rollback", ERRORS);
        RolloutId id = world.rollout(V2, AP);
        world.until("a person is asked", () -> world.state(id) == Rollout.State.PAUSED);
        users.turnedAway = 1;
        world.resumeWithoutEvidence(id);
        world.passes(24_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void a_later_step_that_is_held_up_asks_a_person_again() {
        policy(TWO, TOO_MANY, ERRORS);
        RolloutId id = world.rollout(V2, AP);
        world.until("a person is asked", () -> world.state(id) == Rollout.State.PAUSED);
        users.turnedAway = 0.9;
        world.resumeWithoutEvidence(id);
        world.passes(15_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        world.passes(9_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.rollout(id).why()).contains("the canary is overloaded");

        world.resumeWithoutEvidence(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_later_step_that_only_lacks_users_asks_nobody_again() {
        policy(steps("{setWeight: 25}, {pause: {duration: 5s}}, {setWeight: 50}, {pause: {}}"), TOO_MANY, ERRORS);
        RolloutId id = world.rollout(V2, AP);
        world.until("a person is asked", () -> world.state(id) == Rollout.State.PAUSED);
        world.resumeWithoutEvidence(id);
        world.passes(24_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void a_step_that_got_its_users_in_a_freeze_after_a_resume_asks_nobody_again() {
        policy(TWO, BRISK, "{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.01}}");
        users.perTick = 1;
        RolloutId id = world.rollout(V2, AP);
        world.until("a person is asked", () -> world.state(id) == Rollout.State.PAUSED);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId("01JAAAAAAAAAAAAAAAAAAAAA01"),
                world.time().wall().plusSeconds(30), List.of(), List.of(), "weekend"));
        world.resume(id);
        users.perTick = 40;
        world.passes(33_000);

        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void a_signal_that_began_after_the_question_is_not_waived_with_it() {
        policy(QUARTER, BRISK, "{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.1}},"
                + "{name: accuracy, kind: rate, bad: decrease, rollbackBeyond: {absolute: 0.1}, labelWindow: 3s}",
                "signals: {risk: pause}");
        users.perTick = 1;
        RolloutId id = world.rollout(V2, AP);
        world.until("a person is asked", () -> world.state(id) == Rollout.State.PAUSED);
        users.perTick = 40;
        users.failing = 0.07;
        world.station(AP).accuracy.put(V2, 0.88);
        world.until("the reason names the signal", () -> world.rollout(id).why().contains("risk"));

        world.resumeWithoutEvidence(id);
        world.passes(2_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.rollout(id).why()).startsWith("ap-south: risk");
        assertThat(world.weight(AP)).isEqualTo(2_500);

        world.resume(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.3})
    void a_metric_that_began_to_look_worse_after_the_question_is_not_waived_with_it(double turnedAway) {
        policy(QUARTER, TOO_MANY, "{name: accuracy, kind: rate, bad: decrease, rollbackBeyond: {relative: 0.5},"
                + " promoteWithin: {absolute: 0.02}, labelWindow: 3s}");
        users.perTick = 2;
        users.turnedAway = turnedAway;
        RolloutId id = world.rollout(V2, AP);
        world.until("a person is asked", () -> world.state(id) == Rollout.State.PAUSED);
        users.turnedAway = 0;
        users.perTick = 30;
        world.station(AP).accuracy.put(V2, 0.7);
        world.until("the reason names it", () -> world.rollout(id).why().contains("setback"));

        world.resumeWithoutEvidence(id);
        world.passes(2_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        world.resumeWithoutEvidence(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void an_analysis_is_shown_as_inconclusive_only_while_its_time_is_up() {
        policy(TWO, TOO_MANY, ERRORS);
        RolloutId id = world.rollout(V2, AP);
        world.until("a person is asked", () -> world.state(id) == Rollout.State.PAUSED);
        assertThat(shown()).startsWith("INCONCLUSIVE undecided after");
        world.resume(id);
        world.passes(2_000);
        assertThat(shown()).startsWith("CONTINUE").doesNotContain("undecided");
    }

    private String shown() {
        AnalysisState state = world.station(AP).status().analyses().getFirst().state();
        return state.result() + " " + state.words();
    }

    @Test
    void an_extended_analysis_that_once_had_no_data_still_waits_for_users() {
        policy(TWO, BRISK + ", onNoData: inconclusive, onInconclusive: extend", ERRORS);
        users.perTick = 0;
        rollsOutFor(23);
        users.perTick = 40;
        world.until("half", () -> world.weight(AP) == 5_000);
        users.perTick = 0;
        world.passes(8_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }
}
