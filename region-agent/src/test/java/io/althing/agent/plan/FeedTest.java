package io.althing.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.Level;
import io.althing.canary.MetricCounts;
import io.althing.canary.StepStart;
import io.althing.canary.Verdict;
import io.althing.canary.metric.Alpha;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.Tuning;
import io.althing.policy.AnalysisSettings;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FeedTest {
    private static final ModelName MODEL = new ModelName("prices");
    private static final VersionId VERSION = new VersionId("v2");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");

    private final Random random = new Random(11);

    @Test
    void revenue_that_falls_by_a_third_fails_the_analysis_by_its_name_and_revenue_that_stays_is_promoted() {
        RegionPolicy policy = policy(
                "{name: revenue, kind: mean, cap: 200, bad: decrease, promoteWithin: {relative: 0.2}}");
        Check worse = checks(policy, 40);
        assertThat(worse.verdict()).isInstanceOfSatisfying(Verdict.Rollback.class,
                rollback -> assertThat(rollback.metric()).isEqualTo("revenue"));
        assertThat(checks(policy, 60).verdict()).isInstanceOf(Verdict.Promote.class);
    }

    @Test
    void labels_of_another_kind_than_the_canarys_answers_have_arrived_all_the_same() {
        RegionPolicy policy = policy("{name: accuracy, kind: rate, bad: decrease, labelWindow: 1m}");
        CanaryAnalysis analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
        for (int check = 0; check < 20; check++) {
            Feed.all(analysis, policy, new ArmWindows(labelled(new LabelCounts(200, 200, 180)),
                    labelled(new LabelCounts(200, 100, 90, 100))));
            assertThat(analysis.closeCheck(Instant.EPOCH).verdict()).isNotInstanceOf(Verdict.Invalid.class);
        }
    }

    private static ArmWindow labelled(LabelCounts labels) {
        return new ArmWindow(200, 0, List.of(), labels);
    }

    @Test
    void a_conversion_that_did_not_come_by_its_age_counts_as_none() {
        RegionPolicy policy = policy("{name: conversion, kind: rate, bad: decrease, labelWindow: 1m}");
        CanaryAnalysis analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
        Outcomes some = new Outcomes(50, List.of(new Measured("conversion", List.of(new Measured.ValueCount(1, 8)))));
        ArmWindow window = new ArmWindow(50, 0, List.of(), LabelCounts.NONE, List.of(), some);
        Feed.all(analysis, policy, new ArmWindows(window, window));
        assertThat(analysis.closeCheck(Instant.EPOCH).counts().metrics().get(0).canary())
                .isEqualTo(ArmCounts.rate(50, 42));
    }

    @Test
    void an_error_sent_as_a_business_metric_is_judged_whether_it_comes_with_the_request_or_later() {
        for (String window : List.of("", ", labelWindow: 1m")) {
            RegionPolicy policy = policy("{name: error, kind: mean, cap: 10, bad: increase" + window + "}");
            for (boolean later : List.of(false, true)) {
                AtomicLong now = new AtomicLong();
                var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 10_000), now::get);
                for (int i = 0; i < 100; i++) {
                    Arm arm = i % 4 == 0 ? Arm.CANARY : Arm.STABLE;
                    Map<String, Double> values = Map.of("error", arm == Arm.CANARY ? 8.0 : 0.5);
                    String id = "r" + i;
                    telemetry.arm(new ArmKey(MODEL, VERSION, Optional.of(ROLLOUT), Optional.of(arm))).answered(
                            new RequestOutcome(id, "user " + i, TrafficSplit.Cause.BUCKET, false, 1,
                                    Optional.of(VERSION),
                                    Optional.of("13.4"), Optional.empty(),
                                    new RequestMetrics(later ? Map.of() : values, Optional.empty())));
                    if (later) {
                        telemetry.label(new FeedbackSink.Feedback(MODEL, new FeedbackSink.Key.ByRequest(id),
                                Optional.empty(), values));
                    }
                }
                CanaryAnalysis analysis = new CanaryAnalysis(AnalysisSettings.settings(policy));
                Feed.all(analysis, policy, telemetry.drain(MODEL, ROLLOUT));
                now.set(Duration.ofMinutes(2).toNanos());
                Feed.all(analysis, policy, telemetry.drain(MODEL, ROLLOUT));
                MetricCounts counted = analysis.closeCheck(Instant.EPOCH).counts().metrics().getFirst();

                assertThat(Level.of(AnalysisSettings.metric(policy.analysis().metrics().getFirst()).kind(),
                        counted.canary())).as("later: %s%s", later, window).hasValueCloseTo(8.0, within(0.05));
                assertThat(counted.canary().n()).isEqualTo(25);
                assertThat(counted.stable().n()).isEqualTo(75);
            }
        }
    }

    /** Sixty on average on stable, from nothing to a hundred and twenty. */
    private Check checks(RegionPolicy policy, double canaryMean) {
        CanarySettings settings = AnalysisSettings.settings(policy);
        CanaryAnalysis analysis = new CanaryAnalysis(
                new CanarySettings(Alpha.STANDARD, 400, settings.maxDuration(), settings.metrics(), Tuning.DEFAULT));
        analysis.beginStep(new StepStart(1, 2_500, Instant.EPOCH));
        Check last = analysis.closeCheck(Instant.EPOCH);
        for (int check = 0; check < 40; check++) {
            Feed.all(analysis, policy, new ArmWindows(window(600, 60), window(200, canaryMean)));
            last = analysis.closeCheck(Instant.EPOCH.plusSeconds(check));
            if (last.verdict() instanceof Verdict.Rollback) {
                return last;
            }
        }
        return last;
    }

    private ArmWindow window(int n, double mean) {
        List<Measured.ValueCount> values = random.doubles(n).sorted()
                .mapToObj(u -> new Measured.ValueCount(2 * mean * u, 1)).toList();
        return new ArmWindow(n, 0, List.of(), LabelCounts.NONE, List.of(new Measured("revenue", values)),
                Outcomes.NONE);
    }

    private static RegionPolicy policy(String metric) {
        return ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml", """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  profile: standard
                  analysis: {metrics: [%s]}
                """.formatted(metric).getBytes(StandardCharsets.UTF_8))).policy();
    }
}
