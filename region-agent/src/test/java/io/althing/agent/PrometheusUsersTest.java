package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent's own gateway splits the traffic, and Prometheus counts the requests. */
class PrometheusUsersTest extends UsersStory {
    private static final String TWO_STEPS = steps(
            "{setWeight: 5}, {pause: {duration: 3500ms}}, {setWeight: 50}, {pause: {duration: 3s}}");
    private static final String SHORT = steps("{setWeight: 25}, {pause: {duration: 3s}}");
    private static final String SLOW_CHECKS = "interval: 2s, minSampleSize: 50, maxDuration: 60s";

    private static final String GUARDED = ERRORS + ", {name: memory_full, kind: rate, bad: increase, slo: 0.01}";

    private final ScrapedGateways prometheus = new ScrapedGateways();

    PrometheusUsersTest(@TempDir Path directory) {
        super(directory);
        users.perTick = 100;
        users.prometheus = Optional.of(prometheus);
        world.station(AP).restart();
    }

    @AfterEach
    void stop() {
        prometheus.close();
    }

    @Test
    void users_who_came_between_the_last_check_and_a_new_weight_are_not_held_against_it() {
        policy(TWO_STEPS, SLOW_CHECKS, ERRORS);

        assertThat(world.state(rollsOutFor(10))).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_standby_without_users_does_not_take_the_regions_requests_for_its_arrivals() throws IOException {
        prometheus.scrapeInterval = Duration.ofMillis(1_500);
        policy(TWO_STEPS, SLOW_CHECKS, ERRORS);
        world.station(AP).named();
        Station standby = world.second(AP, new FakeRouter());
        standby.users().perTick = 0;
        standby.users().prometheus = Optional.of(prometheus);
        standby.named();
        world.passes(1_000);

        assertThat(world.state(rollsOutFor(13))).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_leader_with_users_keeps_the_lead_although_a_step_begins_without_counts() throws IOException {
        policy(steps("{setWeight: 25}, {pause: {duration: 23s}}, {setWeight: 50}, {pause: {duration: 23s}}"),
                "interval: 11s, minSampleSize: 50, maxDuration: 2m", ERRORS);
        users.perTick = 10;
        Station standby = standby();
        standby.users().perTick = 10;
        standby.users().prometheus = Optional.of(prometheus);
        standby.restart();
        world.passes(1_000);
        List<Event.AgentsChanged> before = world.events(Event.AgentsChanged.class);

        assertThat(world.state(rollsOutFor(50))).isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(world.events(Event.AgentsChanged.class)).isEqualTo(before);
    }

    @Test
    void a_guard_that_fires_rolls_the_canary_back() {
        prometheus.memoryFull = OptionalLong.of(1);
        policy(steps("{setWeight: 25}, {pause: {duration: 60s}}"), SLOW_CHECKS.replace("60s", "2m"), GUARDED);

        assertThat(world.state(rollsOutFor(30))).isEqualTo(Rollout.State.RECOVERED);
    }

    @Test
    void a_step_waits_for_a_guard_without_series_and_passes_once_it_is_quiet() {
        policy(SHORT, BRISK, GUARDED);
        RolloutId id = rollsOutFor(5);
        assertThat(world.part(id, AP).passed()).isNegative();

        prometheus.memoryFull = OptionalLong.of(0);
        world.passes(8_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_canary_that_leaves_many_users_to_stable_passes_no_step() {
        users.turnedAway = 0.4;
        policy(SHORT, BRISK, ERRORS);

        assertThat(world.part(rollsOutFor(5), AP).passed()).isNegative();
    }

    @Test
    void a_monitoring_does_not_end_while_its_numbers_are_missing() {
        users.perTick = 30;
        policy(steps("{setWeight: 50}"), BRISK, ERRORS, "monitoring: {holdback: 20, duration: 4s}");
        RolloutId id = world.rollout(V2, AP);
        world.until("monitored", () -> world.state(id) == Rollout.State.MONITORING);
        world.passes(2_500);
        prometheus.down = true;
        world.passes(6_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        prometheus.down = false;
        world.passes(2_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_monitoring_makes_up_for_the_time_after_a_restart_of_which_nothing_is_counted() {
        users.perTick = 30;
        policy(steps("{setWeight: 50}"), BRISK, ERRORS, "monitoring: {holdback: 20, duration: 4s}");
        RolloutId id = world.rollout(V2, AP);
        world.until("monitored", () -> world.state(id) == Rollout.State.MONITORING);
        world.passes(1_200);
        prometheus.down = true;
        world.station(AP).restart();
        world.passes(4_000);
        prometheus.down = false;
        world.passes(3_500);
        assertThat(world.state(id)).isEqualTo(Rollout.State.MONITORING);

        world.passes(3_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_check_between_two_scrapes_lets_no_step_pass_without_latencies() {
        prometheus.latencies = false;
        prometheus.scrapeInterval = Duration.ofSeconds(2);
        policy(SHORT, BRISK, ERRORS + ", {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase}");

        assertThat(world.part(rollsOutFor(6), AP).passed()).isNegative();
    }

    @Test
    void a_restart_lets_no_step_pass_while_the_stable_version_is_not_counted() {
        policy(steps("{setWeight: 25}, {pause: {duration: 6s}}"), BRISK, ERRORS);
        RolloutId id = rollsOutFor(4);
        prometheus.countsStable = false;
        world.station(AP).restart();
        world.passes(5_000);
        assertThat(world.part(id, AP).passed()).isNegative();

        prometheus.countsStable = true;
        world.until("promoted", () -> world.serves(AP, World.V2));
    }

    @Test
    void a_monitoring_without_holdback_awaits_no_request_of_the_stable_version_after_a_restart() {
        policy(SHORT, BRISK, ERRORS, "monitoring: {duration: 1h}");
        RolloutId id = world.rollout(World.V2, AP);
        world.until("it monitors", () -> world.part(id, AP).full());
        world.passes(1_500);
        world.station(AP).restart();
        world.passes(2_000);
        world.sleeps(PrometheusSource.LATEST);
        world.passes(2_000);
        assertThat(world.station(AP).status().analyses().getFirst().state().result())
                .isEqualTo(AnalysisState.AnalysisResult.PROMOTE);
    }

    @Test
    void a_monitoring_without_holdback_awaits_none_after_a_restart_in_the_last_step_either() {
        policy(steps("{setWeight: 25}, {pause: {}}"), BRISK, ERRORS, "monitoring: {duration: 1h}");
        RolloutId id = rollsOutFor(4);
        users.perTick = 0;
        world.station(AP).restart();
        world.passes(1_500);
        world.promote(id);
        world.until("it monitors", () -> world.weight(AP) == 10_000);
        users.perTick = 100;
        world.passes(3_000);
        assertThat(world.station(AP).status().analyses().getFirst().state().result())
                .isEqualTo(AnalysisState.AnalysisResult.PROMOTE);
    }
}
