package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentStatus;
import io.althing.canary.Effect;
import io.althing.canary.MetricCounts;
import io.althing.canary.Verdict;
import io.althing.canary.metric.ArmCounts;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.MetricRule;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricWordsTest {
    @ParameterizedTest
    @CsvSource({"RATE, sold +0.00 points (-100.00 to +100.00)", "MEAN, sold +0.00 (-1.12 to +1.12)"})
    void with_few_users_only_the_range_of_a_rate_ends_at_a_hundred_points(MetricRule.Kind kind, String words) {
        var rule = new MetricRule("sold", kind, Optional.empty(), MetricRule.Bad.DECREASE, Optional.empty(),
                Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(), MetricRule.Mode.MINOR);

        assertThat(MetricWords.difference(rule, new Effect(0, -1_120_000_000, 1_120_000_000))).isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource({"-1200, -5070, 3290, 'accuracy -100.00 points (-100.00 to +100.00), too few users to tell'",
            "-300, -400, -200, accuracy -30.00 points (-40.00 to -20.00)",
            "-90, -300, 30, 'accuracy -9.00 points (-30.00 to +3.00), too few users to tell'",
            "-0.01, -30, 10, accuracy +0.00 points (-3.00 to +1.00)",
            "-4, -30, 10, accuracy -0.40 points (-3.00 to +1.00)",
            "-0.03, -0.04, -0.02, accuracy -0.0030 points (-0.0040 to -0.0020)"})
    void a_large_loss_that_may_be_chance_is_called_so(double estimate, double low, double high, String words) {
        var rule = new MetricRule("accuracy", MetricRule.Kind.RATE, Optional.empty(), MetricRule.Bad.DECREASE,
                Optional.empty(), Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(),
                MetricRule.Mode.MINOR);
        var metric = new AgentStatus.Metric(rule,
                new MetricCounts("accuracy", ArmCounts.rate(20, 8), ArmCounts.rate(200, 10)),
                Optional.of(new Effect(Math.round(estimate * 1e6), Math.round(low * 1e6), Math.round(high * 1e6))),
                false);
        var failed = new AgentStatus.Metric(rule, metric.counts(), metric.effect(), true);

        assertThat(MetricWords.figures(Optional.empty(), List.of(metric), Optional.empty()))
                .isEqualTo(words);
        assertThat(MetricWords.figures(Optional.empty(), List.of(failed), Optional.empty()))
                .as("once its harm is proven").doesNotContain("too few");
    }

    /** An error rate that is higher on the canary by so many points, give or take twice that; stable has no errors. */
    private static AgentStatus.Metric errors(String name, double points, Boundary rollbackBeyond,
            Optional<Boundary> promoteWithin) {
        var rule = new MetricRule(name, MetricRule.Kind.RATE, Optional.empty(), MetricRule.Bad.INCREASE,
                Optional.of(rollbackBeyond), promoteWithin, Optional.empty(), BigDecimal.ONE, Optional.empty(),
                MetricRule.Mode.MINOR);
        long estimate = Math.round(points * 1e7);
        return new AgentStatus.Metric(rule, new MetricCounts(name, ArmCounts.rate(20, 3), ArmCounts.rate(200, 0)),
                Optional.of(new Effect(estimate, -estimate, 3 * estimate)), false);
    }

    private static Boundary points(int points) {
        return new Boundary.Absolute(BigDecimal.valueOf(points, 2));
    }

    private static String figures(List<AgentStatus.Metric> metrics) {
        return MetricWords.figures(Optional.empty(), metrics, Optional.empty());
    }

    @Test
    void a_dry_run_comes_after_the_metrics_that_decide_and_is_marked() {
        var rule = new MetricRule("clicked", MetricRule.Kind.RATE, Optional.empty(), MetricRule.Bad.INCREASE,
                Optional.empty(), Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(),
                MetricRule.Mode.DRY_RUN);
        AgentStatus.Metric bad = errors("clicked", 20, points(1), Optional.empty());

        assertThat(figures(List.of(new AgentStatus.Metric(rule, bad.counts(), bad.effect(), true),
                errors("error_rate", 0.4, points(1), Optional.empty()))))
                .matches("error_rate [^;]*\\); clicked .*, shown only");
    }

    @ParameterizedTest
    @CsvSource({"1.6, true", "0.4, false"})
    void an_estimate_beyond_its_margin_is_named_beside_the_proof(double points, boolean named) {
        String reason = EvidenceReport.reason(new Verdict.Promote("proven"), AnalysisState.AnalysisResult.PROMOTE,
                List.of(errors("errors", points, points(50), Optional.of(points(1)))));

        assertThat(reason.contains("lies beyond the margin for errors")).isEqualTo(named);
    }

    @Test
    void proven_harm_comes_before_a_large_loss_that_may_be_chance() {
        var noisy = errors("noisy", 15, points(1), Optional.empty());
        var bad = errors("bad", 5, points(1), Optional.empty());

        assertThat(figures(List.of(noisy, new AgentStatus.Metric(bad.rule(), bad.counts(), bad.effect(), true))))
                .startsWith("bad ").contains("; noisy ");
    }

    @Test
    void a_loss_beyond_what_may_be_promoted_is_large_even_if_no_rollback_would_follow() {
        assertThat(figures(List.of(errors("errors", 15, points(50), Optional.of(points(2))))))
                .contains("too few users");
    }

    @ParameterizedTest
    @CsvSource({"0.013, false", "2, true"})
    void beside_a_version_without_errors_not_every_loss_is_large(double points, boolean large) {
        var metric = errors("errors", points, new Boundary.Ratio(new BigDecimal("1.5")), Optional.empty());

        assertThat(figures(List.of(metric)).contains("too few users")).isEqualTo(large);
    }

    @ParameterizedTest
    @CsvSource({"9800, false", "10000, true"})
    void without_a_holdback_the_differences_are_called_old(int weight, boolean old) {
        assertThat(MetricWords.past(weight, List.of(errors("errors", 1, points(1), Optional.empty()))).isPresent())
                .isEqualTo(old);
    }

    @Test
    void proven_harm_stands_without_a_range_that_denies_it() {
        var seen = errors("errors", 46, points(1), Optional.empty());

        assertThat(figures(List.of(new AgentStatus.Metric(seen.rule(), seen.counts(), seen.effect(), true))))
                .isEqualTo("errors +46.00 points");
    }

    @Test
    void a_quantile_keeps_its_range_if_its_whole_distribution_has_failed() {
        var rule = new MetricRule("latency", MetricRule.Kind.QUANTILE, Optional.of(new BigDecimal("0.95")),
                MetricRule.Bad.INCREASE, Optional.empty(), Optional.empty(), Optional.empty(), BigDecimal.ONE,
                Optional.empty(), MetricRule.Mode.MINOR);
        var failed = new AgentStatus.Metric(rule, errors("latency", 0, points(1), Optional.empty()).counts(),
                Optional.of(new Effect(1_480_000_000, 700_000_000, 2_000_000_000)), true);

        assertThat(figures(List.of(failed))).isEqualTo("latency x1.48 (0.70 to 2.00)");
    }

    @Test
    void the_whole_loss_of_a_rare_conversion_is_large() {
        var rule = new MetricRule("bought", MetricRule.Kind.RATE, Optional.empty(), MetricRule.Bad.DECREASE,
                Optional.empty(), Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(),
                MetricRule.Mode.MINOR);
        var lost = new AgentStatus.Metric(rule,
                new MetricCounts("bought", ArmCounts.rate(4_000, 4_000), ArmCounts.rate(12_000, 11_990)),
                Optional.of(new Effect(-800_000, -1_900_000, 700_000)), false);

        assertThat(figures(List.of(lost))).endsWith("too few users to tell");
    }

    @Test
    void the_bad_one_of_many_metrics_is_not_cut_off() {
        assertThat(figures(IntStream.rangeClosed(1, 40)
                .mapToObj(number -> errors("errors_" + number, number == 40 ? 15 : 1, points(2), Optional.empty()))
                .toList()))
                .startsWith("errors_40 +15.00 points").hasSizeLessThanOrEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({"300000, true", "30000000, false"})
    void a_failed_metric_whose_average_is_within_its_margin_says_why_that_can_be(long estimate, boolean explained) {
        var rule = new MetricRule("error_rate", MetricRule.Kind.RATE, Optional.empty(), MetricRule.Bad.INCREASE,
                Optional.of(new Boundary.Absolute(new BigDecimal("0.005"))), Optional.empty(), Optional.empty(),
                BigDecimal.ONE, Optional.empty(), MetricRule.Mode.MINOR);
        var metric = new AgentStatus.Metric(rule,
                new MetricCounts("error_rate", ArmCounts.rate(9000, 28), ArmCounts.rate(27000, 58)),
                Optional.of(new Effect(estimate, estimate / 2.0, 2.0 * estimate)), true);

        assertThat(MetricWords.figures(Optional.empty(), List.of(metric), Optional.empty()).contains("on average"))
                .isEqualTo(explained);
    }

    @Test
    void a_small_mean_does_not_lose_its_difference_to_a_wide_range() {
        var rule = new MetricRule("revenue", MetricRule.Kind.MEAN, Optional.empty(), MetricRule.Bad.DECREASE,
                Optional.empty(),
                Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(), MetricRule.Mode.MINOR,
                Optional.of(BigDecimal.TEN));

        assertThat(MetricWords.difference(rule, new Effect(-3_990_000, -30_000_000, 120_000_000)))
                .isEqualTo("revenue -0.004 (-0.030 to +0.120)");
    }

    @ParameterizedTest
    @CsvSource({"MEAN, 1, -90, spent +1.00 (-10.00 to +10.00)", "QUANTILE, 1, 0, spent x1.00 (0.00 or more)",
            "QUANTILE, 180224, 0, spent over x1000 (0.00 or more)"})
    void a_range_has_no_meaningless_end(MetricRule.Kind kind, long estimate, long low, String words) {
        var rule = new MetricRule("spent", kind, Optional.empty(), MetricRule.Bad.INCREASE, Optional.empty(),
                Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(), MetricRule.Mode.MINOR,
                Optional.of(BigDecimal.TEN));
        long one = 1_000_000_000;

        assertThat(MetricWords.difference(rule, new Effect(estimate * one, low * one, 90 * estimate * one)))
                .isEqualTo(words);
    }
}
