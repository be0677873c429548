package io.althing.agent;

import static io.althing.agent.World.AP;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.Wait;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A breakdown that later users have neither confirmed nor ended. */
class SuspectedBreakdownTest extends UsersStory {
    private static final String ANY_ERRORS = "{name: error_rate, kind: rate, bad: increase}";

    SuspectedBreakdownTest(@TempDir Path directory) {
        super(directory);
    }

    private long checks() {
        return world.station(AP).status().analyses().getFirst().state().evidence().check();
    }

    private void nextCheck() {
        long before = checks();
        world.until("a check", () -> checks() > before);
    }

    private void failsBrieflyAfterACheck() {
        nextCheck();
        users.failing = 1;
        world.passes(500);
        users.failing = 0;
        nextCheck();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody comes", "the version restarts", "the agent restarts"})
    void a_check_without_failures_confirms_none(String then) {
        policy("blueGreen: {keep: 2s}", "interval: 2s, maxDuration: 60s, onInconclusive: rollback", ANY_ERRORS);
        users.regulars = 100;
        RolloutId id = rollsOutFor(1);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(10),
                List.of(), List.of(), "weekend"));
        world.passes(2_000);
        failsBrieflyAfterACheck();
        users.turnedAway = 1;
        users.perTick = then.equals("the version restarts") ? 40 : 0;
        if (then.equals("the agent restarts")) {
            world.station(AP).restart();
        }
        world.passes(3_000);
        users.turnedAway = 0;
        users.perTick = 40;
        world.passes(5_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_monitoring_asks_again_if_nobody_follows_the_few_users_who_got_an_answer() {
        policy("blueGreen: {keep: 4s}", "interval: 1s, maxDuration: 5s", ANY_ERRORS);
        users.regulars = 100;
        RolloutId id = rollsOutFor(2);
        users.failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        nextCheck();
        users.failing = 0;
        users.regulars = 1;
        nextCheck();
        users.perTick = 0;
        world.resume(id);
        world.passes(8_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void a_short_failure_in_a_pause_that_outlasts_the_analysis_rolls_no_proven_version_back() {
        policy(steps("{setWeight: 50}, {pause: {duration: 4s}}, {setWeight: 60}, {pause: {duration: 10s}}"),
                "interval: 1s, minSampleSize: 30, maxDuration: 14s, onInconclusive: rollback", ERRORS);
        users.regulars = 10;
        RolloutId id = rollsOutFor(8);
        users.regulars = 70;
        world.passes(3_000);
        users.regulars = 3_000;
        world.passes(3_000);
        users.regulars = 100;
        world.passes(2_000);
        failsBrieflyAfterACheck();
        world.passes(8_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_resumed_monitoring_tells_that_the_version_has_failed_also_in_a_freeze() {
        policy("blueGreen: {keep: 6s}", "interval: 1s, maxDuration: 20s", ANY_ERRORS);
        users.regulars = 100;
        RolloutId id = rollsOutFor(3);
        assertThat(told(id).rule()).isEqualTo("monitoring");
        users.failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        world.resume(id);
        assertThat(told(id).rule()).isEqualTo(Wait.FAILING);
        assertThat(told(id).detail()).contains("has seen v2 fail", " s more", "--without-evidence")
                .doesNotContain("compares");

        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(10),
                List.of(), List.of(), "weekend"));
        assertThat(told(id).rule()).isEqualTo(Wait.FAILING);
        assertThat(told(id).detail()).contains("frozen until");
    }

    @Test
    void a_frozen_monitoring_reminds_of_its_waiver() {
        policy("blueGreen: {keep: 10s}", BRISK, ANY_ERRORS);
        users.regulars = 100;
        RolloutId id = rollsOutFor(6);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(3_600),
                List.of(), List.of(), "weekend"));
        users.failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        assertThat(told(id).detail()).doesNotContain("may end its monitoring");

        world.resumeWithoutEvidence(id);
        world.passes(15_000);
        assertThat(told(id).detail()).contains("ap-south may end its monitoring and keep the version without evidence",
                "frozen until");
    }

    private ToldWaits.ToldWait told(RolloutId id) {
        return world.read(state -> ToldWaits.of(state, id, AP, StepGates.clock(state, world.time().wall())))
                .orElseThrow();
    }
}
