package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.Feed;
import io.althing.agent.plan.Recovery;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.policy.AnalysisSettings;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.count.Outcomes;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.BinomialDistribution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTest {
    private static final RegionPolicy POLICY = ((PolicyFile.Result.ForRegion) PolicyFile
            .read(Path.of("src", "test", "resources", "policies", "ap-south.yaml"))).policy();
    private static final List<MetricCounts> BASELINE = List.of(counts("error_rate", 1_000, 0),
            counts("accuracy", 1_000, 50));

    private static MetricCounts counts(String metric, long n, long bad) {
        return new MetricCounts(metric, ArmCounts.rate(100, 60), ArmCounts.rate(n, bad));
    }

    private static Recovery.RecoveryResult finding(List<MetricCounts> baseline, ArmWindow seen) {
        return new Recovery(0, baseline, ArmWindow.EMPTY).plus(seen).result(POLICY).orElseThrow();
    }

    private static ArmWindow window(long requests, long errors, long correct) {
        return new ArmWindow(requests, errors, List.of(), new LabelCounts(requests, requests, correct));
    }

    @Test
    void users_served_as_before_have_recovered() {
        Recovery.RecoveryResult result = finding(BASELINE, window(1_000, 0, 948));

        assertThat(result.recovered()).isTrue();
        assertThat(result.basis()).contains("accuracy: 5.20 % bad of 1000, 5.00 % before, at most 19.30 % is well");
    }

    @Test
    void users_served_worse_have_not_recovered() {
        assertThat(finding(BASELINE, window(1_000, 0, 700)).recovered()).isFalse();
        assertThat(finding(BASELINE, window(1_000, 300, 950)).recovered()).isFalse();
    }

    @Test
    void a_few_unlucky_users_are_no_proof_of_harm() {
        assertThat(finding(BASELINE, window(10, 0, 7)).recovered()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"900, false, false", "1000, false, false", "20, false, true", "900, true, true"})
    void users_who_find_no_room_have_not_recovered_but_their_own_mistakes_do_not_count(int unanswered, boolean refused,
            boolean recovered) {
        ArmWindow seen = watched(unanswered, new RequestOutcome.Part(false, 0, Optional.empty(), refused, false));

        assertThat(finding(BASELINE, seen).recovered()).isEqualTo(recovered);
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "100, false", "20, true"})
    void users_who_give_up_in_the_queue_have_not_recovered_and_are_no_users_who_bought_nothing(int left,
            boolean recovered) {
        ArmWindow seen = watched(left, new RequestOutcome.Part(true, 0, Optional.empty(), false, true));

        assertThat(finding(BASELINE, seen).recovered()).isEqualTo(recovered);
        assertThat(seen.outcomes().entered()).isEqualTo(1_000 - left);
    }

    /** A thousand users after a rollback, of whom so many fare like that. */
    private static ArmWindow watched(int unlucky, RequestOutcome.Part fate) {
        var shop = new ModelName("shop");
        var version = new VersionId("v1");
        var now = new AtomicLong();
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 2_000), now::get);
        telemetry.watch(shop, new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA"), Optional.empty());
        for (int user = 0; user < 1_000; user++) {
            RequestOutcome.Part part = user < unlucky ? fate : RequestOutcome.Part.NONE;
            telemetry.arm(new ArmKey(shop, version, Optional.empty(), Optional.of(Arm.STABLE)))
                    .answered(new RequestOutcome("r" + user, "u" + user, TrafficSplit.Cause.BUCKET, false, 1,
                            Optional.of(version).filter(own -> part.counts()), Optional.empty(), Optional.empty(),
                            RequestMetrics.NONE, part));
        }
        now.set(Duration.ofMinutes(2).toNanos());
        return telemetry.drainOutsideRollouts(shop);
    }

    @Test
    void a_metric_whose_labels_are_not_due_yet_is_named_as_not_judged() {
        assertThat(finding(BASELINE, new ArmWindow(1_000, 0, List.of(), LabelCounts.NONE)).basis())
                .endsWith("too few values to judge accuracy");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "300, false"})
    void errors_are_judged_where_the_labels_of_all_metrics_come_after_the_window(long errors, boolean recovered) {
        RegionPolicy policy = JudgedUsers
                .subject("{abTest: {}}", "{name: accuracy, kind: rate, bad: decrease, labelWindow: 15m}", "30s")
                .policy();
        var recovery = new Recovery(0, List.of(counts("accuracy", 1_000, 50)),
                new ArmWindow(1_000, errors, List.of(), LabelCounts.NONE));

        assertThat(recovery.result(policy)).hasValueSatisfying(result -> {
            assertThat(result.recovered()).isEqualTo(recovered);
            assertThat(result.basis()).endsWith("too few values to judge accuracy");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slo: 0.02 | 10000 | 180 | true
            slo: 0.02 | 10000 | 300 | false
            slo: 0.001 | 10000 | 90 | true
            critical: true | 200 | 4 | true
            critical: true | 10000 | 180 | false
            """)
    void without_a_baseline_errors_may_reach_the_slo_or_the_margin_and_exceed_it_by_chance(String field, long users,
            long errors, boolean recovered) {
        RegionPolicy policy = JudgedUsers.subject("{blueGreen: {}}",
                "{name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.01}, " + field + "}", "30s")
                .policy();
        var recovery = new Recovery(0, List.of(), new ArmWindow(users, errors, List.of(), LabelCounts.NONE));

        assertThat(recovery.result(policy).orElseThrow().recovered()).isEqualTo(recovered);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "380, true"})
    void a_small_rate_is_held_to_its_relative_margin(long right, boolean recovered) {
        RegionPolicy policy = JudgedUsers.subject("{abTest: {}}",
                "{name: accuracy, kind: rate, bad: decrease, promoteWithin: {relative: 0.1}, labelWindow: 1m}", "30s")
                .policy();
        var recovery = new Recovery(0, List.of(counts("accuracy", 10_000, 9_600)), window(10_000, 0, right));

        assertThat(recovery.result(policy).orElseThrow().recovered()).isEqualTo(recovered);
    }

    @ParameterizedTest
    @CsvSource({"20000, 20000, 0, false", "20000, 20000, 560, true", "2000, 2000, 0, false", "2000, 2000, 1, false",
            "2000, 2000, 25, true", "1000, 20000, 0, false", "200, 20000, 0, false"})
    void a_rate_of_3_percent_without_a_margin_may_lose_half(long before, long users, long right, boolean recovered) {
        RegionPolicy policy = JudgedUsers
                .subject("{abTest: {}}", "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1m}", "30s")
                .policy();
        var recovery = new Recovery(0, List.of(counts("accuracy", before, before * 97 / 100)), window(users, 0, right));

        assertThat(recovery.result(policy).orElseThrow().recovered()).isEqualTo(recovered);
    }

    @ParameterizedTest
    @CsvSource({"18, true", "980, false"})
    void a_rate_without_a_margin_may_reach_its_slo(long errors, boolean recovered) {
        RegionPolicy policy = JudgedUsers
                .subject("{abTest: {}}", "{name: error_rate, kind: rate, bad: increase, slo: 0.001}", "30s").policy();
        var recovery = new Recovery(0, List.of(counts("error_rate", 200_000, 20)), window(20_000, errors, 0));

        assertThat(recovery.result(policy).orElseThrow().recovered()).isEqualTo(recovered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            promoteWithin: {absolute: 0.01} | 50 | 0.05
            promoteWithin: {absolute: 0.01} | 100 | 0.05
            critical: true | 10 | 0.05
            """)
    void users_who_fare_as_before_call_no_person_although_the_baseline_is_small(String field, int before, double rate) {
        RegionPolicy policy = JudgedUsers
                .subject("{abTest: {}}", "{name: error_rate, kind: rate, bad: increase, " + field + "}", "30s")
                .policy();
        var luck = new BinomialDistribution(before, rate);

        assertThat(IntStream.rangeClosed(0, before)
                .filter(bad -> !new Recovery(0, List.of(counts("error_rate", before, bad)),
                        window(1_000, Math.round(1_000 * rate), 0)).result(policy).orElseThrow().recovered())
                .mapToDouble(luck::probability).sum()).isLessThan(0.002);
    }

    @Test
    void a_baseline_of_one_label_leaves_the_errors_to_judge_by() {
        RegionPolicy policy = JudgedUsers
                .subject("{abTest: {}}",
                        "{name: accuracy, kind: rate, bad: decrease, promoteWithin: {absolute: 0.05}, labelWindow: 1m}",
                        "30s")
                .policy();

        assertThat(new Recovery(0, List.of(counts("accuracy", 1, 0)), window(1_000, 0, 800)).result(policy))
                .hasValueSatisfying(result -> assertThat(result.basis()).startsWith("error_rate: 0.00 % bad")
                        .endsWith("to judge accuracy"));
    }

    @ParameterizedTest
    @CsvSource({"1", "2", "10", "50"})
    void a_small_baseline_does_not_excuse_errors_for_a_fifth_of_the_users(long before) {
        assertThat(finding(List.of(counts("error_rate", before, 0)), window(2_000, 400, 0)).recovered()).isFalse();
    }

    @Test
    void one_failure_among_two_users_is_no_baseline() {
        var result = finding(List.of(counts("error_rate", 2, 1)), window(10_000, 5_500, 0));

        assertThat(result.recovered()).isFalse();
        assertThat(result.basis()).doesNotContain("to judge error_rate");
    }

    @ParameterizedTest
    @CsvSource({"19780, true", "18820, false"})
    void an_odds_ratio_is_one_of_the_bad_outcomes(long right, boolean recovered) {
        RegionPolicy policy = JudgedUsers.subject("{abTest: {}}",
                "{name: accuracy, kind: rate, bad: decrease, promoteWithin: {oddsRatio: 1.2}, labelWindow: 1m}", "30s")
                .policy();
        var recovery = new Recovery(0, List.of(counts("accuracy", 20_000, 200)), window(20_000, 0, right));

        assertThat(recovery.result(policy).orElseThrow().recovered()).isEqualTo(recovered);
    }

    @Test
    void one_user_who_fails_is_no_recovery_and_one_who_is_served_gets_no_limit_above_all_users() {
        assertThat(new Recovery(0, BASELINE, new ArmWindow(1, 1, List.of(), LabelCounts.NONE)).result(POLICY))
                .isEmpty();
        assertThat(finding(BASELINE, new ArmWindow(1, 0, List.of(), LabelCounts.NONE)).basis())
                .startsWith("error_rate: 0.00 % bad of 1, 0.00 % before;");
    }

    @Test
    void the_figures_show_why_a_tiny_rate_has_not_recovered_and_invent_no_baseline() {
        RegionPolicy policy = JudgedUsers
                .subject("{abTest: {}}", "{name: error_rate, kind: rate, bad: increase}", "30s")
                .policy();
        var seen = new ArmWindow(300_000, 14, List.of(), LabelCounts.NONE);

        var known = new Recovery(0, List.of(counts("error_rate", 1_000_000, 0)), seen).result(policy).orElseThrow();
        assertThat(known.recovered()).isFalse();
        assertThat(known.basis()).startsWith("error_rate: 0.0047 % bad of 300000, 0.0000 % before, at most 0.00");
        assertThat(new Recovery(0, List.of(), seen).result(policy).orElseThrow().basis()).doesNotContain("before");
    }

    @Test
    void without_any_request_nobody_knows_whether_users_recovered() {
        assertThat(new Recovery(0, BASELINE, ArmWindow.EMPTY).result(POLICY)).isEmpty();
    }

    @Test
    void users_who_wait_longer_than_before_have_not_recovered() {
        RegionPolicy standard = ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml",
                "{apiVersion: althing.io/v1, kind: RegionPolicy, metadata: {region: eu-west}, spec: {profile: standard}}"
                        .getBytes(StandardCharsets.UTF_8)))
                .policy();
        var analysis = new CanaryAnalysis(AnalysisSettings.settings(standard));
        analysis.record(Arm.STABLE, "latency_p95", 20.0, 1_000);
        analysis.record(Arm.CANARY, "latency_p95", 30.0, 100);
        List<MetricCounts> before = analysis.closeCheck(Instant.EPOCH).totals().cumulative();

        assertThat(new Recovery(0, before, waited(25_000)).result(standard).orElseThrow().recovered()).isTrue();
        assertThat(new Recovery(0, before, waited(40_000)).result(standard).orElseThrow()).satisfies(result -> {
            assertThat(result.recovered()).isFalse();
            assertThat(result.basis()).contains("latency_p95: 40.00, 20.00 before, at most 30.00 is well");
        });
    }

    @Test
    void the_latency_of_a_few_users_of_a_holdback_is_no_baseline() {
        RegionPolicy policy = JudgedUsers.subject("{abTest: {}}",
                "{name: latency_p95, kind: quantile, quantile: 0.95, bad: increase}", "30s").policy();
        var analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
        analysis.record(Arm.STABLE, "latency_p95", 9.0, 7);
        analysis.record(Arm.CANARY, "latency_p95", 9.0, 400);
        List<MetricCounts> before = analysis.closeCheck(Instant.EPOCH).totals().cumulative();

        assertThat(new Recovery(0, before, waited(28_000)).result(policy).orElseThrow().recovered()).isTrue();
    }

    @Test
    void a_millisecond_more_than_before_calls_no_person() {
        RegionPolicy policy = JudgedUsers.subject("{abTest: {}}",
                "{name: latency_p95, kind: quantile, quantile: 0.95, bad: increase}", "30s").policy();
        var analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
        Feed.all(analysis, policy, new ArmWindows(waited(300), waited(300)));
        List<MetricCounts> before = analysis.closeCheck(Instant.EPOCH).totals().cumulative();

        assertThat(new Recovery(0, before, waited(1_500)).result(policy).orElseThrow().recovered()).isTrue();
        assertThat(new Recovery(0, before, waited(7_000)).result(policy).orElseThrow().recovered()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'name: value, kind: mean, cap: 100, bad: decrease, promoteWithin: {relative: 0.02}', 0.5",
            "'name: value, kind: quantile, quantile: 0.99, bad: increase, promoteWithin: {ratio: 1.1}', 4"})
    void chance_alone_calls_no_person_but_a_clear_loss_does(String metric, double worse) {
        RegionPolicy policy = JudgedUsers.subject("{abTest: {}}", "{" + metric + "}", "30s").policy();
        var random = new Random(1);
        for (int i = 0; i < 20; i++) {
            var analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
            ArmWindow during = values(random, 1);
            Feed.all(analysis, policy, new ArmWindows(during, during));
            List<MetricCounts> before = analysis.closeCheck(Instant.EPOCH).totals().cumulative();

            assertThat(new Recovery(0, before, values(random, 1)).result(policy).orElseThrow().recovered()).isTrue();
            assertThat(new Recovery(0, before, values(random, worse)).result(policy).orElseThrow().recovered())
                    .isFalse();
        }
    }

    private static ArmWindow values(Random random, double scale) {
        List<Measured.ValueCount> values = random.doubles(1_000).map(share -> -10 * scale * Math.log(1 - share))
                .sorted().mapToObj(value -> new Measured.ValueCount(value, 1)).toList();
        return new ArmWindow(1_000, 0, List.of(), LabelCounts.NONE, List.of(new Measured("value", values)),
                Outcomes.NONE);
    }

    @Test
    void a_few_lucky_labels_before_the_rollback_are_no_measure() {
        assertThat(finding(List.of(counts("accuracy", 20, 4)), window(1_000, 0, 650)).recovered()).isTrue();
    }

    private static ArmWindow waited(long micros) {
        return new ArmWindow(1_000, 0, List.of(new ArmWindow.LatencyCount(micros, 1_000)), LabelCounts.NONE);
    }

    @Test
    void labels_that_came_only_after_the_rollback_say_nothing_about_before() {
        List<MetricCounts> before = List.of(counts("error_rate", 1_000, 0),
                new MetricCounts("accuracy", ArmCounts.NONE, ArmCounts.NONE));
        assertThat(finding(before, window(1_000, 0, 820)).recovered()).isTrue();
        assertThat(finding(before, window(1_000, 300, 950)).recovered()).isFalse();
    }

    @Test
    void without_a_baseline_only_errors_are_measured_from_none() {
        assertThat(finding(List.of(), window(1_000, 0, 700)).recovered()).isTrue();
        assertThat(finding(List.of(), window(1_000, 300, 700)).recovered()).isFalse();
    }
}
