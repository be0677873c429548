package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.AgentStatus;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.StepStart;
import io.althing.canary.metric.Alpha;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.Tuning;
import io.althing.earlywarning.CheckForest;
import io.althing.earlywarning.RequestWatch;
import io.althing.policy.AnalysisSettings;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignalsTest {
    private static final String POLICY = """
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata: {region: eu-west, owner: ml-platform-eu}
            spec:
              analysis:
                metrics:
                  - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.02}, promoteWithin: {absolute: 0.05}, share: 0.5}
                  - {name: accuracy, kind: rate, bad: decrease, labelWindow: 1m, rollbackBeyond: {absolute: 0.02}, promoteWithin: {absolute: 0.05}, share: 0.5}
            """;

    private static ArmWindow arm(long errors, long right) {
        return new ArmWindow(1_000_000, errors, List.of(), new LabelCounts(1_000_000, 1_000_000, right));
    }

    /** What is found if so many of a million of the canary's requests fail, and so many are answered rightly. */
    private static Map<Finding, String> found(long errors, long right) {
        return found(errors, right, Optional.empty());
    }

    private static Map<Finding, String> found(long errors, long right, Optional<AgentStatus.Requests> requests) {
        var policy = (PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml",
                POLICY.getBytes(StandardCharsets.UTF_8));
        var analysis = new RolloutAnalysis(new RolloutAnalysis.Subject(new ModelName("digits"),
                new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA"), new Region("eu-west"), policy.policy()), 0);
        analysis.enter(0, 5_000, new AgentTime(0, Instant.EPOCH));
        analysis.check(new ArmWindows(arm(10_000, 950_000), arm(errors, right)),
                new AgentTime(1_000_000_000L, Instant.EPOCH.plusSeconds(1)));
        return Signals.of(analysis.differences(),
                new AgentStatus.Outlook(Optional.empty(), CheckForest.Rank.NONE, requests));
    }

    @Test
    void drift_between_the_versions_is_not_told_as_a_move_from_training() {
        var requests = new AgentStatus.Requests(1_000, List.of(new RequestWatch.Drift("answers", 10, 0)));

        assertThat(found(10_000, 950_000, Optional.of(requests)).get(Finding.DRIFT))
                .startsWith("the canary gives some answers far more or less often than the stable version;");
    }

    @Test
    void a_retrained_model_that_is_only_more_or_less_sure_of_its_answers_is_no_drift() {
        var requests = new AgentStatus.Requests(1_000, List.of(new RequestWatch.Drift("score", 10, 0)));

        assertThat(found(10_000, 950_000, Optional.of(requests))).isEmpty();
    }

    @Test
    void losses_that_each_metric_may_have_add_up_to_more_than_one_may() {
        assertThat(found(24_000, 936_000)).containsOnlyKeys(Finding.RISK);
        assertThat(found(24_000, 936_000).get(Finding.RISK))
                .isEqualTo("error_rate and accuracy are each worse, together by 140 % of what one of them may lose");
        assertThat(found(60_000, 936_000).get(Finding.RISK)).contains("together by 320 %");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            // what the policy allows | so many of a million requests with stable, with a canary within that, and beyond it
            "rate, bad: increase | absolute: 0.05   | 100000 | 120000 | 170000",
            "rate, bad: increase | relative: 0.5    | 100000 | 120000 | 170000",
            "rate, bad: increase | ratio: 1.5       | 100000 | 120000 | 170000",
            "rate, bad: increase | oddsRatio: 1.6   | 100000 | 120000 | 170000",
            "rate, bad: decrease | relative: 0.2    | 500000 | 450000 | 350000",
            "rate, bad: decrease | ratio: 0.8       | 500000 | 450000 | 350000",
            "rate, bad: decrease | oddsRatio: 1.5   | 500000 | 450000 | 350000",
            "mean, cap: 1, bad: increase | ratio: 1.5    | 100000 | 120000 | 170000",
            "mean, cap: 1, bad: decrease | relative: 0.2 | 500000 | 450000 | 350000"})
    void a_canary_looks_worse_than_allowed_only_beyond_what_the_policy_allows(String kind, String allowed, long stable,
            long within, long beyond) {
        assertThat(Signals.worse(metric(kind, allowed, stable, within))).isFalse();
        assertThat(Signals.worse(metric(kind, allowed, stable, beyond))).isTrue();
    }

    @Test
    void a_latency_looks_worse_than_allowed_only_beyond_its_ratio() {
        assertThat(Signals.worse(latency("increase", "ratio: 1.2", 110))).isFalse();
        assertThat(Signals.worse(latency("increase", "ratio: 1.2", 150))).isTrue();
        assertThat(Signals.worse(latency("decrease", "relative: 0.2", 90))).isFalse();
        assertThat(Signals.worse(latency("decrease", "relative: 0.2", 60))).isTrue();
    }

    private static AgentStatus.Metric latency(String bad, String allowed, double canary) {
        return metric(rule("quantile, quantile: 0.5, bad: " + bad, allowed), (analysis, arm) -> analysis.record(arm,
                "shown", arm == Arm.CANARY ? canary : 100.0, 100_000));
    }

    private static AgentStatus.Metric metric(String kind, String allowed, long stable, long canary) {
        return metric(rule(kind, allowed), (analysis, arm) -> {
            long ones = arm == Arm.CANARY ? canary : stable;
            analysis.record(arm, "shown", 1.0, ones);
            analysis.record(arm, "shown", 0.0, 1_000_000 - ones);
        });
    }

    private static AgentStatus.Metric metric(MetricRule rule, BiConsumer<CanaryAnalysis, Arm> traffic) {
        var analysis = new CanaryAnalysis(new CanarySettings(Alpha.STANDARD, 1, Duration.ofDays(1),
                List.of(AnalysisSettings.metric(rule)), Tuning.DEFAULT));
        analysis.beginStep(new StepStart(0, 5_000, Instant.EPOCH));
        traffic.accept(analysis, Arm.STABLE);
        traffic.accept(analysis, Arm.CANARY);
        Check check = analysis.closeCheck(Instant.EPOCH);
        return new AgentStatus.Metric(rule, check.totals().cumulative().getFirst(),
                check.evidence().of(rule.name()).effect(), false);
    }

    private static MetricRule rule(String kind, String allowed) {
        return ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml", """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec: {analysis: {metrics: [{name: shown, labelWindow: 1m, kind: %s, rollbackBeyond: {%s}}]}}
                """.formatted(kind, allowed).getBytes(StandardCharsets.UTF_8))).policy().analysis().metrics()
                .getFirst();
    }

    @Test
    void one_small_loss_or_two_tiny_ones_are_none() {
        assertThat(found(24_000, 950_000)).isEmpty();
        assertThat(found(15_000, 945_000)).isEmpty();
        assertThat(found(10_000, 950_000)).isEmpty();
    }
}
