package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.Observations;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A version that begins to fail after all its users have counted. */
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
        assertThat(world.rollout(id).why()).contains(users.turnedAway > 0 ? "found it busy" : "the version failed for");
        return id;
    }

    @ParameterizedTest
    @CsvSource({"true, 0.4", "true, 0.1", "false, 0.4", "false, 0.1"})
    void a_version_that_begins_to_fail_some_requests_does_not_become_the_stable_one(boolean canary, double share) {
        policy(canary ? steps("{setWeight: 50}, {pause: {duration: 12s}}") : "blueGreen: {keep: 12s}", BRISK, ERRORS);
        users.regulars = 300;
        users.fallback = true;
        RolloutId id = rollsOutFor(6);
        users.failing = share;

        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED || world.serves(AP, V2));

        assertThat(world.rollout(id).why()).contains("the version failed for");
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 0.005", "true, 0.2, 0", "false, 0, 0.005", "false, 0.2, 0"})
    void failures_of_both_versions_or_within_the_margin_hold_nothing_up(boolean canary, double both, double own) {
        policy(canary ? steps("{setWeight: 50}, {pause: {duration: 12s}}") : "blueGreen: {keep: 12s}", BRISK,
                "{name: error_rate, kind: rate, bad: increase}");
        users.regulars = 300;
        users.fallback = true;
        RolloutId id = rollsOutFor(6);
        users.outage = both;
        users.failing = own;
        world.passes(9_000);

        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void the_next_rollout_does_not_end_the_monitoring_of_a_version_that_fails() {
        policy("blueGreen: {keep: 1h}", BRISK, ERRORS);
        users.regulars = 100;
        users.fallback = true;
        RolloutId id = rollsOutFor(3);
        users.failing = 0.4;
        world.passes(4_000);

        assertThat(world.asks(World.ADMIN, Optional.empty(),
                new Command.RequestRollout(new RolloutId("01K" + "0".repeat(23)), World.DIGITS, World.V1, List.of(AP),
                        "revert")))
                .isFalse();
        assertThat(world.rollout(id).why()).contains("the version failed for");
    }

    @Test
    void a_canary_takes_no_step_until_it_answers_again() {
        RolloutId id = breaksDown(steps("{setWeight: 50}, {pause: {duration: 10s}}"));
        users.failing = 0;
        world.resume(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"blueGreen: {keep: 10s}",
            "canary: {steps: [{setWeight: 50}, {pause: {duration: 10s}}, {setWeight: 100}]}"})
    void a_restart_of_the_agent_ends_no_breakdown(String strategy) {
        world.resume(breaksDown(strategy));
        for (int i = 0; i < 2; i++) {
            world.station(AP).restart();
            world.passes(3_000);
        }
        assertThat(world.serves(AP, V2)).isFalse();

        users.failing = 0;
        world.station(AP).restart();
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void the_first_check_after_a_restart_finds_a_breakdown() {
        policy("blueGreen: {keep: 14s}", "interval: 4s, maxDuration: 60s",
                "{name: error_rate, kind: rate, bad: increase}");
        users.regulars = 100;
        RolloutId id = rollsOutFor(9);
        world.station(AP).restart();
        users.failing = 1;
        world.passes(11_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    @Tag("long")
    void a_restart_of_a_standby_ends_no_breakdown() throws IOException {
        policy("blueGreen: {keep: 10s}", BRISK, "{name: error_rate, kind: rate, bad: increase}");
        Station standby = standby();
        standby.users().regulars = 100;
        RolloutId id = rollsOutFor(6);
        standby.users().failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        world.resume(id);
        standby.restart();
        world.passes(5_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        standby.users().failing = 0;
        world.until("succeeded", () -> world.state(id) == Rollout.State.SUCCEEDED);
    }

    @Test
    void an_agent_that_takes_over_ends_the_monitoring_only_once_the_version_has_answered_again() throws IOException {
        policy("blueGreen: {keep: 10s}", "interval: 1s, maxDuration: 60s",
                "{name: error_rate, kind: rate, bad: increase}");
        Station standby = standby();
        users.regulars = 100;
        RolloutId id = rollsOutFor(3);
        standby.users().perTick = 0;
        world.passes(3_000);
        users.failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        world.resume(id);
        world.station(AP).down = true;
        world.passes(20_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        standby.users().perTick = 40;
        world.passes(5_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    private ScrapedGateways scrapedRouter() {
        var prometheus = new ScrapedGateways();
        prometheus.counting = Observations.Counting.REQUESTS;
        users.prometheus = Optional.of(prometheus);
        world.station(AP).restart();
        return prometheus;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void prometheus_shows_the_breakdown_where_a_router_reports_no_failures(boolean observations) {
        try (var prometheus = scrapedRouter()) {
            users.reported = observations;
            users.failuresReported = false;
            RolloutId id = breaksDown("blueGreen: {keep: 10s}");
            world.resume(id);
            world.station(AP).restart();
            world.passes(3_000);
            assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

            users.failing = 0;
            world.passes(3_000);
            assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
        }
    }

    @Test
    void a_new_agent_waits_for_prometheus_although_observations_show_no_failures() {
        try (var prometheus = scrapedRouter()) {
            users.failuresReported = false;
            RolloutId id = breaksDown("blueGreen: {keep: 10s}");
            world.resume(id);
            Station replacement = world.second(AP, world.station(AP).router);
            world.station(AP).down = true;
            replacement.users().prometheus = Optional.of(prometheus);
            replacement.users().failuresReported = false;
            replacement.users().failing = 1;
            replacement.restart();
            world.passes(3_000);
            assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);
        }
    }

    @Test
    void prometheus_ends_no_breakdown_that_observations_show() {
        try (var prometheus = scrapedRouter()) {
            prometheus.countsErrors = false;
            RolloutId id = breaksDown("blueGreen: {keep: 10s}");
            world.resume(id);
            users.reported = false;
            world.passes(3_000);
            assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_version_that_a_restart_has_cured_is_not_rolled_back(boolean scraped) {
        policy("blueGreen: {keep: 8s}", BRISK + ", onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase}");
        try (var prometheus = scrapedRouter()) {
            users.prometheus = Optional.of(prometheus).filter(server -> scraped);
            world.station(AP).restart();
            users.regulars = 100;
            users.reported = !scraped;
            RolloutId id = rollsOutFor(4);
            users.failing = 1;
            world.passes(2_000);
            world.station(AP).down = true;
            world.passes(4_000);
            users.failing = 0;
            world.station(AP).down = false;
            world.station(AP).restart();
            world.passes(4_000);
            assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
        }
    }

    @Test
    void users_who_find_a_hanging_version_busy_do_not_hide_its_failures() {
        users.turnedAway = 0.8;
        breaksDown("blueGreen: {keep: 10s}");
    }

    @Test
    void neither_the_next_rollout_nor_a_hold_ends_a_monitoring_that_goes_on_measuring() {
        RolloutId id = breaksDown("blueGreen: {keep: 10s}");
        world.resume(id);
        assertThat(world.asks(World.ADMIN, Optional.empty(),
                new Command.RequestRollout(new RolloutId("01K" + "0".repeat(23)), World.DIGITS, World.V3, List.of(AP),
                        "")))
                .isFalse();
        world.does(World.ADMIN, new Command.HoldRegion(AP, "maintenance"));
        world.until("back", () -> world.serves(AP, World.V1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void a_short_monitoring_asks_at_its_end_whatever_answer_a_step_had(boolean waived) {
        policy(QUARTER, "interval: 1s, minSampleSize: 100, maxDuration: 60s",
                "{name: error_rate, kind: rate, bad: increase}", "monitoring: {holdback: 2, duration: 10s}");
        users.regulars = 100;
        RolloutId id = world.rollout(V2, AP);
        world.until("too few users", () -> world.state(id) == Rollout.State.PAUSED);
        if (waived) {
            world.resumeWithoutEvidence(id);
        } else {
            users.regulars = 600;
            world.resume(id);
        }
        world.until("monitored", () -> world.state(id) == Rollout.State.MONITORING);
        users.regulars = 100;
        world.passes(5_000);
        users.failing = 1;
        world.passes(8_000);
        assertThat(world.rollout(id).why()).contains("the version failed for");
    }

    @Test
    void the_question_of_a_monitoring_counts_the_regulars_for_whom_the_version_fails() {
        policy("blueGreen: {keep: 12s}", "interval: 1s, maxDuration: 60s",
                "{name: error_rate, kind: rate, bad: increase}");
        users.perTick = 10;
        users.regulars = 300;
        users.fallback = true;
        RolloutId id = rollsOutFor(2);
        world.passes(7_500);
        users.failing = 1;

        world.until("asked", () -> world.state(id) == Rollout.State.PAUSED);

        assertThat(world.rollout(id).why()).containsPattern("the version failed for (\\d+) of its last \\1 users");
    }

    @Test
    void a_freeze_puts_off_the_end_of_a_monitoring_but_not_its_question() {
        policy("blueGreen: {keep: 10s}", BRISK, "{name: error_rate, kind: rate, bad: increase}");
        users.regulars = 100;
        RolloutId id = rollsOutFor(6);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(15),
                List.of(), List.of(), "weekend"));
        users.failing = 1;
        world.passes(7_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);

        users.failing = 0;
        world.resume(id);
        world.passes(7_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);
        world.passes(3_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_short_failure_right_after_a_check_rolls_nothing_back() {
        policy("blueGreen: {keep: 2s}", "interval: 2s, maxDuration: 60s, onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase}");
        users.regulars = 100;
        RolloutId id = rollsOutFor(1);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(14),
                List.of(), List.of(), "weekend"));
        world.passes(4_000);
        long before = checks();
        world.until("a check", () -> checks() > before);
        users.failing = 1;
        world.passes(500);
        users.failing = 0;
        world.passes(12_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_few_users_who_all_get_an_answer_confirm_no_breakdown() {
        policy("blueGreen: {keep: 2s}", "interval: 2s, maxDuration: 60s, onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase}");
        users.regulars = 100;
        RolloutId id = rollsOutFor(1);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(20),
                List.of(), List.of(), "weekend"));
        world.passes(4_000);
        long before = checks();
        world.until("a check", () -> checks() > before);
        users.failing = 1;
        world.passes(1_000);
        users.failing = 0;
        users.regulars = 3;
        world.passes(17_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    private long checks() {
        return world.station(AP).status().analyses().getFirst().state().evidence().check();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.8, 1})
    void an_outage_of_both_versions_is_no_breakdown(double share) {
        policy("blueGreen: {keep: 10s}", BRISK + ", onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase}");
        users.regulars = 100;
        RolloutId id = rollsOutFor(6);
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(30),
                List.of(), List.of(), "weekend"));
        users.outage = share;
        world.passes(28_000);
        users.outage = 0;
        world.passes(5_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void an_outage_of_both_versions_ends_no_breakdown() {
        world.resume(breaksDown(steps("{setWeight: 50}, {pause: {duration: 10s}}")));
        users.outage = 1;
        world.passes(5_000);
        users.outage = 0;
        world.passes(5_000);
        assertThat(world.serves(AP, V2)).isFalse();
    }

    @Test
    void a_breakdown_lasts_while_the_version_fails_for_most_users_whoever_answers_them() {
        world.resume(breaksDown("blueGreen: {keep: 10s}"));
        users.outage = 0.7;
        users.failing = 0.3;
        world.passes(10_000);
        assertThat(world.serves(AP, V2)).isFalse();
    }

    @Test
    void a_version_that_answers_nobody_has_broken_down_although_the_previous_one_fails_often() {
        policy("blueGreen: {keep: 10s}", BRISK, "{name: error_rate, kind: rate, bad: increase}");
        users.regulars = 100;
        RolloutId id = rollsOutFor(6);
        users.outage = 0.7;
        users.failing = 1;
        world.passes(7_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void a_monitoring_waits_without_a_question_while_the_version_restarts(boolean atStandby) throws IOException {
        policy("blueGreen: {keep: 10s}", BRISK + ", onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase}");
        Station affected = atStandby ? standby() : world.station(AP);
        affected.users().regulars = 1;
        RolloutId id = rollsOutFor(6);
        affected.users().turnedAway = 1;
        world.passes(7_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);
        assertThat(affected.status().analyses().getFirst().state().words()).contains("answered none");

        affected.restart();
        world.passes(5_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        affected.users().turnedAway = 0;
        world.until("succeeded", () -> world.state(id) == Rollout.State.SUCCEEDED);
    }

    @Test
    void a_restarted_standby_holds_up_a_version_that_has_never_answered_there() throws IOException {
        policy("blueGreen: {keep: 10s}", BRISK, "{name: error_rate, kind: rate, bad: increase}");
        Station standby = standby();
        standby.users().regulars = 20;
        standby.users().turnedAway = 1;
        RolloutId id = rollsOutFor(13);
        standby.restart();
        world.passes(4_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        standby.users().turnedAway = 0;
        world.until("succeeded", () -> world.state(id) == Rollout.State.SUCCEEDED);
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
