package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.gateway.FeedbackSink.Key.ByRequest;
import io.althing.serving.gateway.FeedbackSink.Key.ByUnit;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TelemetryTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final VersionId V1 = new VersionId("v1");
    private static final VersionId V2 = new VersionId("v2");
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    private static final ArmKey CANARY = new ArmKey(DIGITS, V2, Optional.of(ROLLOUT), Optional.of(Arm.CANARY));
    private static final ArmKey STABLE = new ArmKey(DIGITS, V1, Optional.of(ROLLOUT), Optional.of(Arm.STABLE));

    private final AtomicLong now = new AtomicLong();
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 10_000),
            now::get);

    private static RequestOutcome answered(String id, boolean failed, long millis) {
        return new RequestOutcome(id, id, Cause.BUCKET, failed, millis * 1_000_000, Optional.of(V1), Optional.of("7"),
                Optional.of("12"));
    }

    private static RequestOutcome answeredFor(String unit, String id, boolean failed) {
        return new RequestOutcome(id, unit, Cause.BUCKET, failed, 1_000_000, Optional.of(V1), Optional.of("7"),
                Optional.empty());
    }

    private static RequestOutcome byTester(String id) {
        return new RequestOutcome(id, id, Cause.OVERRIDE, true, 1, Optional.of(V2), Optional.of("7"), Optional.empty());
    }

    @Test
    void a_check_holds_what_was_seen_since_the_last_one() {
        telemetry.arm(CANARY).answered(answered("a", false, 5));
        telemetry.arm(CANARY).answered(answered("b", true, 9));
        telemetry.arm(STABLE).answered(answered("c", false, 5));

        ArmWindows first = telemetry.drain(DIGITS, ROLLOUT);
        assertThat(first.canary().requests()).isEqualTo(2);
        assertThat(first.canary().errors()).isEqualTo(1);
        assertThat(first.canary().latencies()).hasSize(2);
        assertThat(first.canary().latencies().getFirst().micros()).isBetween(4_995L, 5_005L);
        assertThat(first.stable().requests()).isEqualTo(1);
        assertThat(telemetry.drain(DIGITS, ROLLOUT)).isEqualTo(ArmWindows.EMPTY);
    }

    private static RequestOutcome turnedAway(String unit, String id) {
        return new RequestOutcome(id, unit, Cause.BUCKET, false, 1, Optional.empty(), Optional.empty(),
                Optional.empty(),
                RequestMetrics.NONE, new RequestOutcome.Part(false, 0, Optional.empty()));
    }

    @Test
    void who_was_turned_away_arrived_once_and_counts_by_the_request_that_was_answered() {
        telemetry.arm(STABLE).answered(turnedAway("a", "a"));
        telemetry.arm(STABLE).answered(turnedAway("ann", "b"));
        telemetry.arm(STABLE).answered(turnedAway("bob", "c"));
        telemetry.arm(STABLE).answered(turnedAway("bob", "d"));
        telemetry.arm(STABLE).answered(answeredFor("bob", "retry", false));
        now.addAndGet(Duration.ofSeconds(6).toNanos());
        telemetry.arm(STABLE).answered(answeredFor("bob", "e", true));

        ArmWindow stable = telemetry.drain(DIGITS, ROLLOUT).stable();
        assertThat(stable.arrivals()).isEqualTo(3);
        assertThat(stable.requests()).isEqualTo(1);
        assertThat(stable.errors()).isEqualTo(1);
    }

    private static RequestOutcome placed(String unit, CanaryShare share, long waited) {
        return new RequestOutcome(unit, unit, Cause.BUCKET, false, 100_000_000, Optional.of(V1), Optional.of("7"),
                Optional.empty(), RequestMetrics.NONE, new RequestOutcome.Part(true, waited, Optional.of(share)));
    }

    private void split(CanaryShare share) {
        telemetry.routed(new ActualWeights(DIGITS, 1, Optional.of(V1), Optional.of(share), Optional.empty()));
        telemetry.newStep(DIGITS, ROLLOUT);
    }

    @Test
    void a_surge_of_requests_makes_no_version_slower() {
        var half = new CanaryShare(ROLLOUT, V2, 5_000, "s");
        split(half);
        telemetry.arm(CANARY).answered(placed("ada", half, 95_000_000));

        assertThat(telemetry.drain(DIGITS, ROLLOUT).canary().latencies().getFirst().micros()).isBetween(4_995L, 5_005L);
    }

    @Test
    void prometheus_can_tell_a_surge_of_requests_from_a_slow_version() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new TrafficMeters(registry).arm(CANARY)
                .answered(placed("ada", new CanaryShare(ROLLOUT, V2, 5_000, "s"), 95_000_000));

        assertThat(registry.scrape()).contains(
                "althing_gateway_latency_seconds_sum{arm=\"canary\",model=\"digits\",version=\"v2\"} 0.1\n",
                "althing_gateway_answering_seconds_sum{arm=\"canary\",model=\"digits\",version=\"v2\"} 0.005\n");
    }

    @Test
    void requests_that_wait_while_a_step_begins_do_not_belie_its_weight() {
        var half = new CanaryShare(ROLLOUT, V2, 5_000, "s");
        split(half);
        split(half.at(8_000));
        telemetry.arm(STABLE).answered(placed("ada", half, 0));
        telemetry.arm(STABLE).answered(placed("bob", half.at(8_000), 0));
        telemetry.arm(STABLE).answered(placed("ada", half.at(8_000), 0));

        assertThat(telemetry.drain(DIGITS, ROLLOUT).stable().arrivals()).isEqualTo(2);
    }

    @Test
    void testers_and_callers_who_name_a_version_are_left_out() {
        telemetry.arm(CANARY).answered(byTester("a"));
        telemetry.arm(new ArmKey(DIGITS, V2, Optional.empty(), Optional.empty())).answered(answered("b", true, 1));

        assertThat(telemetry.drain(DIGITS, ROLLOUT)).isEqualTo(ArmWindows.EMPTY);
        assertThat(telemetry.label(new Feedback(DIGITS, new ByRequest("a"), "7"))).isEqualTo(Fate.UNKNOWN);
    }

    @Test
    void labels_join_the_check_in_which_their_window_ends_and_failures_have_none() {
        telemetry.arm(CANARY).answered(answered("a", false, 1));
        telemetry.arm(CANARY).answered(answered("b", true, 1));
        assertThat(telemetry.label(new Feedback(DIGITS, new ByRequest("a"), "7"))).isEqualTo(Fate.JOINED);
        assertThat(telemetry.label(new Feedback(DIGITS, new ByRequest("b"), "7"))).isEqualTo(Fate.UNKNOWN);
        assertThat(telemetry.drain(DIGITS, ROLLOUT).canary().labels()).isEqualTo(LabelCounts.NONE);

        now.set(1_000_000_001);

        assertThat(telemetry.drain(DIGITS, ROLLOUT).canary().labels()).isEqualTo(new LabelCounts(1, 1, 1));
    }

    @Test
    void a_user_counts_once_in_a_step_by_the_first_request() {
        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.arm(CANARY).answered(answeredFor("ada", "a", true));
        telemetry.arm(CANARY).answered(answeredFor("ada", "b", false));
        assertThat(telemetry.drain(DIGITS, ROLLOUT).canary()).satisfies(canary -> {
            assertThat(canary.requests()).isEqualTo(1);
            assertThat(canary.errors()).isEqualTo(1);
        });

        telemetry.arm(CANARY).answered(answeredFor("ada", "c", true));
        assertThat(telemetry.drain(DIGITS, ROLLOUT)).isEqualTo(ArmWindows.EMPTY);

        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.drain(DIGITS, ROLLOUT);
        telemetry.arm(STABLE).answered(answeredFor("ada", "d", false));
        assertThat(telemetry.drain(DIGITS, ROLLOUT).stable().requests()).isEqualTo(1);
    }

    @Test
    void a_new_user_whom_an_own_router_may_have_placed_by_the_old_weight_counts_by_a_later_request() {
        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.arm(STABLE).answered(answeredFor("ada", "a", false));
        assertThat(telemetry.drain(DIGITS, ROLLOUT).stable().requests()).isEqualTo(1);
        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.arm(STABLE).answered(answeredFor("bob", "b", false));
        assertThat(telemetry.drain(DIGITS, ROLLOUT).stable().requests()).isZero();
        telemetry.arm(CANARY).answered(answeredFor("bob", "c", false));
        assertThat(telemetry.drain(DIGITS, ROLLOUT).canary().requests()).isEqualTo(1);
    }

    @Test
    void a_user_met_in_both_arms_counts_on_the_first_whatever_made_the_user_come_back() {
        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.arm(CANARY).answered(answeredFor("ada", "a", false));
        telemetry.arm(STABLE).answered(answeredFor("ada", "b", false));
        telemetry.label(new Feedback(DIGITS, new ByRequest("a"), "3"));
        now.set(1_000_000_001);

        ArmWindows windows = telemetry.drain(DIGITS, ROLLOUT);
        assertThat(windows.canary().requests()).isEqualTo(1);
        assertThat(windows.canary().labels()).isEqualTo(new LabelCounts(1, 1, 0));
        assertThat(windows.stable()).isEqualTo(ArmWindow.EMPTY);
    }

    @Test
    void who_comes_back_after_a_wrong_answer_under_another_weight_is_not_struck_from_the_version_that_gave_it() {
        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.arm(STABLE).answered(answeredFor("ada", "a", false));
        telemetry.arm(STABLE).answered(answeredFor("bob", "b", false));
        telemetry.label(new Feedback(DIGITS, new ByRequest("a"), "3"));
        telemetry.label(new Feedback(DIGITS, new ByRequest("b"), "7"));
        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.drain(DIGITS, ROLLOUT);
        telemetry.arm(CANARY).answered(answeredFor("ada", "c", false));
        assertThat(telemetry.label(new Feedback(DIGITS, new ByRequest("c"), "7"))).isEqualTo(Fate.JOINED);
        now.set(1_000_000_001);

        assertThat(telemetry.drain(DIGITS, ROLLOUT).stable().labels()).isEqualTo(new LabelCounts(2, 2, 1));
    }

    @Test
    void a_users_labels_count_once_in_a_step_too() {
        telemetry.newStep(DIGITS, ROLLOUT);
        telemetry.arm(CANARY).answered(answeredFor("ada", "a", false));
        telemetry.arm(CANARY).answered(answeredFor("ada", "b", false));
        assertThat(telemetry.label(new Feedback(DIGITS, new ByRequest("a"), "3"))).isEqualTo(Fate.JOINED);
        assertThat(telemetry.label(new Feedback(DIGITS, new ByRequest("b"), "7"))).isEqualTo(Fate.JOINED);
        now.set(1_000_000_001);

        assertThat(telemetry.drain(DIGITS, ROLLOUT).canary().labels()).isEqualTo(new LabelCounts(1, 1, 0));
    }

    @Test
    void feedback_for_a_model_never_served_is_unknown() {
        assertThat(telemetry.label(new Feedback(new ModelName("other"), new ByRequest("a"), "7")))
                .isEqualTo(Fate.UNKNOWN);
    }

    @Test
    void traffic_outside_rollouts_is_a_check_of_its_own_and_a_forgotten_rollout_is_gone() {
        telemetry.arm(new ArmKey(DIGITS, V1, Optional.empty(), Optional.of(Arm.STABLE)))
                .answered(answered("a", false, 1));
        telemetry.arm(STABLE).answered(answered("b", false, 1));
        telemetry.forget(DIGITS, ROLLOUT);

        assertThat(telemetry.drainOutsideRollouts(DIGITS).requests()).isEqualTo(1);
        assertThat(telemetry.drain(DIGITS, ROLLOUT)).isEqualTo(ArmWindows.EMPTY);
    }

    @Test
    void users_after_a_rollback_are_not_judged_by_labels_from_between_earlier_rollouts() {
        var served = new ArmKey(DIGITS, V1, Optional.empty(), Optional.of(Arm.STABLE));
        for (String month : List.of("may", "june", "july")) {
            telemetry.arm(served).answered(answered(month, false, 5));
            split(new CanaryShare(ROLLOUT, V2, 5_000, month));
            telemetry.forget(DIGITS, ROLLOUT);
        }
        now.addAndGet(2_000_000_000);

        assertThat(telemetry.drainOutsideRollouts(DIGITS).labels().entered()).isEqualTo(3);
        assertThat(telemetry.drainOutsideRollouts(DIGITS)).isEqualTo(ArmWindow.EMPTY);
    }

    @Test
    void a_business_metric_that_is_judged_counts_however_many_others_come_with_the_requests() {
        telemetry.arm(CANARY).answered(valued("before the policy is known", Map.of()));
        telemetry.judge(DIGITS, Set.of("profit"));
        for (int request = 1; request <= 10; request++) {
            telemetry.arm(CANARY).answered(valued("r" + request, Map.of("profit", 5.0)));
        }

        assertThat(telemetry.drain(DIGITS, ROLLOUT).canary().values()).filteredOn(of -> of.name().equals("profit"))
                .singleElement().satisfies(profit -> assertThat(profit.n()).isEqualTo(10));
    }

    /** One with 80 other metrics of its own besides. */
    private static RequestOutcome valued(String id, Map<String, Double> business) {
        Map<String, Double> values = new TreeMap<>(business);
        for (int other = 0; other < 80; other++) {
            values.put(id + other, 1.0);
        }
        return new RequestOutcome(id, id, Cause.BUCKET, false, 1, Optional.of(V1), Optional.of("7"), Optional.empty(),
                new RequestMetrics(values, Optional.empty()));
    }

    @Test
    void a_version_no_longer_loaded_leaves_its_last_figures_until_the_next_one_is_unloaded() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TrafficObserver both = telemetry.and(new TrafficMeters(registry));
        both.routed(new ActualWeights(DIGITS, 1, Optional.of(V1), Optional.empty(), Optional.empty()));
        both.arm(new ArmKey(DIGITS, V1, Optional.empty(), Optional.of(Arm.STABLE))).answered(answered("a", false, 1));
        both.arm(new ArmKey(DIGITS, V2, Optional.empty(), Optional.of(Arm.STABLE))).answered(answered("b", false, 1));

        both.released(DIGITS, V1);
        assertThat(registry.scrape()).contains("v1", "v2");
        assertThat(telemetry.drainOutsideRollouts(DIGITS).requests()).isEqualTo(1);

        both.released(DIGITS, V2);
        assertThat(registry.scrape()).doesNotContain("v1").contains("v2");
    }

    @Test
    void a_version_that_serves_again_keeps_its_meters() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TrafficMeters meters = new TrafficMeters(registry);
        meters.released(DIGITS, V1);
        meters.arm(STABLE);
        meters.routed(new ActualWeights(DIGITS, 1, Optional.of(V1), Optional.empty(), Optional.empty()));

        meters.released(DIGITS, V2);

        assertThat(registry.scrape()).contains("v1");
    }

    @Test
    void a_version_may_be_unloaded_before_its_model_had_any_traffic() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TrafficMeters meters = new TrafficMeters(registry);
        meters.arm(new ArmKey(DIGITS, V1, Optional.empty(), Optional.empty())).answered(byTester("a"));

        meters.released(DIGITS, V1);
        meters.released(DIGITS, V2);

        assertThat(registry.scrape()).doesNotContain("v1");
    }

    @Test
    void an_arm_nobody_tells_of_has_no_meters_unless_this_gateway_has_its_version() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TrafficMeters meters = new TrafficMeters(registry);
        meters.routed(new ActualWeights(DIGITS, 1, Optional.of(V1), Optional.empty(), Optional.empty()));
        meters.arm(STABLE);
        meters.arm(CANARY);

        meters.forget(STABLE);
        meters.forget(CANARY);

        assertThat(registry.scrape()).contains("v1").doesNotContain("v2");
    }

    @Test
    void nothing_is_lost_or_counted_twice_while_checks_are_taken() {
        List<CompletableFuture<Void>> writers = List.of(1, 2, 3).stream()
                .map(writer -> CompletableFuture.runAsync(() -> {
                    TrafficObserver.ArmObserver arm = telemetry.arm(CANARY);
                    for (int i = 0; i < 2_000; i++) {
                        arm.answered(answered(writer + "-" + i, i % 2 == 0, 1_000));
                    }
                })).toList();
        ArmWindow total = ArmWindow.EMPTY;
        while (!writers.stream().allMatch(CompletableFuture::isDone)) {
            ArmWindow check = telemetry.drain(DIGITS, ROLLOUT).canary();
            assertThat(check.requests()).isNotNegative();
            total = total.plus(check);
        }
        total = total.plus(telemetry.drain(DIGITS, ROLLOUT).canary());

        assertThat(total.requests()).isEqualTo(6_000);
        assertThat(total.errors()).isEqualTo(3_000);
        assertThat(total.latencies().stream().mapToLong(ArmWindow.LatencyCount::count).sum()).isEqualTo(6_000);
    }

    @Test
    void prometheus_sees_requests_errors_latency_and_weights() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TrafficMeters meters = new TrafficMeters(registry);
        meters.routed(new ActualWeights(DIGITS, 1, Optional.of(V1), Optional.of(new CanaryShare(ROLLOUT, V2, 500, "s")),
                Optional.empty()));
        meters.arm(CANARY).answered(answered("a", true, 5));
        meters.arm(CANARY).answered(byTester("b"));

        assertThat(registry.scrape()).contains(
                "althing_gateway_requests_total{arm=\"canary\",model=\"digits\",version=\"v2\"} 1.0",
                "althing_gateway_errors_total{arm=\"canary\",model=\"digits\",version=\"v2\"} 1.0",
                "althing_gateway_errors_total{arm=\"explicit\",model=\"digits\",version=\"v2\"} 1.0",
                "althing_gateway_latency_seconds_count{arm=\"canary\",model=\"digits\",version=\"v2\"} 1",
                "althing_traffic_weight{model=\"digits\",version=\"v1\"} 0.95",
                "althing_traffic_weight{model=\"digits\",version=\"v2\"} 0.05");
        meters.routed(new ActualWeights(DIGITS, 2, Optional.of(V1), Optional.empty(), Optional.empty()));
        assertThat(registry.scrape()).contains("althing_traffic_weight{model=\"digits\",version=\"v2\"} 0.0");
    }

    @Test
    void a_label_by_unit_for_a_late_request_is_not_held_against_the_request_before() {
        telemetry.arm(CANARY).answered(answeredFor("ann", "a", false));
        telemetry.arm(CANARY).expected(new TrafficObserver.Expected("b", "ann", Optional.empty(), false));
        assertThat(telemetry.label(new Feedback(DIGITS, new ByUnit("ann"), "3"))).isEqualTo(Fate.UNKNOWN);
        telemetry.arm(CANARY).answered(new RequestOutcome("b", "ann", Cause.BUCKET, false, 1, Optional.of(V2),
                Optional.empty(), Optional.empty()));
        now.addAndGet(2_000_000_000L);

        ArmWindow canary = telemetry.drain(DIGITS, ROLLOUT).canary();
        assertThat(canary.labels()).isEqualTo(new LabelCounts(1, 0, 0));
        assertThat(canary.refusedLabels()).as("she sends labels").isEqualTo(1);
    }
}
