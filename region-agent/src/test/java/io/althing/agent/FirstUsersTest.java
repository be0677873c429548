package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.time.Instant;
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
        }
        users.perTick = 1;
        world.passes(10_000);

        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        users.perTick = 50;
        world.until("the version has all users", () -> world.serves(AP, V2));
    }

    @ParameterizedTest
    @CsvSource({"'error_rate, bad: increase', false", "'error_rate, bad: increase', true",
            "'accuracy, bad: decrease, labelWindow: 2s, promoteWithin: {absolute: 0.001}', false",
            "'accuracy, bad: decrease, labelWindow: 2s, promoteWithin: {absolute: 0.001}', true"})
    void a_later_step_has_its_time_after_a_wait(String metric, boolean restart) {
        policy(steps("{setWeight: 10}, {pause: {duration: 8s}}, {setWeight: 25}, {pause: {duration: 3s}}"),
                BRISK + ", onInconclusive: rollback", "{kind: rate, name: " + metric + "}");
        users.perTick = 50;
        world.rollout(V2, AP);
        world.until("the second step", () -> world.weight(AP) == 2_500);
        users.perTick = 0;
        world.passes(2_000);
        if (restart) {
            world.station(AP).restart();
        }
        world.passes(60_000);
        assertThat(world.station(AP).status().analyses().getFirst().state().waiting().awaitsFirstUser()).isTrue();

        users.perTick = 1;
        world.passes(4_000);

        assertThat(world.weight(AP)).isEqualTo(2_500);
    }

    @ParameterizedTest
    @CsvSource({"absent, wait, false", "absent, wait, true", "absent, rollback, true", "turned away, wait, false",
            "turned away, wait, true", "failed, wait, false"})
    void a_pause_without_answered_users_leaves_their_labels_time(String were, String onNoData, boolean restart) {
        policy(steps("{setWeight: 25}, {pause: {duration: 20s}}"),
                "interval: 1s, minSampleSize: 100, maxDuration: 90s, onNoData: " + onNoData,
                "{name: accuracy, kind: rate, bad: decrease, labelWindow: 15s}, {name: latency_p95, kind: quantile,"
                        + " quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 10}}");
        users.perTick = were.equals("absent") ? 0 : 20;
        users.fallback = true;
        users.turnedAway = were.equals("turned away") ? 1 : 0;
        users.failing = were.equals("failed") ? 1 : 0;
        RolloutId id = world.rollout(V3, AP);
        world.passes(40_000);
        if (restart) {
            world.station(AP).restart();
        }

        users.perTick = 50;
        users.turnedAway = 0;
        users.failing = 0;
        world.until("the rollout's result", () -> world.state(id) != Rollout.State.RUNNING);

        assertThat(world.part(id, AP).why()).contains("accuracy is worse than allowed");
    }

    @Test
    void the_wait_names_a_pause_that_may_have_begun_late() {
        policy(QUARTER, BRISK, ACCURACY);
        users.perTick = 0;
        RolloutId id = rollsOutFor(15);
        Instant now = world.time().wall();

        String wait = world.read(state -> ToldWaits.of(state, id, AP, StepGates.clock(state, now))).orElseThrow()
                .detail();

        assertThat(wait).contains("The pause may still run");
    }

    @Test
    void a_canary_that_turns_its_first_users_away_has_time_to_recover() {
        waitsForUsers("rollback", 60);
        users.perTick = 20;
        users.turnedAway = 1;
        world.passes(2_000);
        users.turnedAway = 0;

        world.until("the version has all users", () -> world.serves(AP, V2));
    }

    @Test
    void the_status_tells_the_whole_wait_after_a_restart_and_gives_no_verdict() {
        waitsForUsers("pause", 50);
        world.station(AP).restart();
        world.passes(10_000);

        assertThat(world.station(AP).status().analyses()).singleElement().satisfies(analysis -> {
            assertThat(analysis.state().stepAge().toSeconds()).isBetween(55L, 60L);
            assertThat(analysis.state().words()).doesNotContain("undecided");
        });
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
