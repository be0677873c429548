package io.althing.policy;

import io.althing.canary.StepStart;
import io.althing.canary.metric.Alpha;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.canary.metric.Threshold;
import io.althing.canary.metric.Tuning;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a policy's analysis means to the canary engine. */
public final class AnalysisSettings {
    private static final Duration FOR_EVER = Duration.ofDays(36_500);
    private static final double NEGLIGIBLE_MILLIS = 5;
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private AnalysisSettings() {}

    /** Whether the policy judges at all; without metrics there is nothing to judge by. */
    public static boolean judges(RegionPolicy policy) {
        return !policy.analysis().metrics().isEmpty();
    }

    /** Whether the metric has a say in any step. A business metric has none where a person gives everybody the version after copies of requests. */
    static boolean decides(RegionPolicy policy, MetricRule rule) {
        boolean shadow = IntStream.range(0, policy.steps().size())
                .anyMatch(step -> policy.steps().get(step) instanceof RegionPolicy.Step.Mirror
                        && Policies.waitsForPerson(policy, step) && Policies.nextWeightStep(policy, step).stream()
                                .allMatch(next -> Policies.weightAt(policy, next) == StepStart.FULL));
        return rule.mode() != MetricRule.Mode.DRY_RUN
                && !(shadow && MetricNames.ofUsersActions(rule));
    }

    /**
     * The engine's settings for the policy.
     *
     * @throws IllegalArgumentException if a metric's fields do not fit each other; the message names metric, field and remedy
     */
    public static CanarySettings settings(RegionPolicy policy) {
        return settings(policy, AnalysisSettings::metric);
    }

    /** Like {@link #settings}, for latencies of an unknown unit, of which no difference is {@link #negligible}. */
    public static CanarySettings inAnyUnit(RegionPolicy policy) {
        return settings(policy, rule -> metric(rule, 0));
    }

    private static CanarySettings settings(RegionPolicy policy, Function<MetricRule, MetricSettings> metric) {
        RegionPolicy.Analysis analysis = policy.analysis();
        Duration most = analysis.onInconclusive() == RegionPolicy.OnInconclusive.EXTEND
                ? FOR_EVER
                : Duration.ofMillis(analysis.maxDurationMillis());
        return new CanarySettings(new Alpha(analysis.alphaRollback(), analysis.alphaPromote()),
                analysis.minSampleSize(), most, analysis.metrics().stream().map(metric).toList(),
                Tuning.DEFAULT);
    }

    /**
     * One metric.
     *
     * @throws IllegalArgumentException if its fields do not fit each other; the message names metric, field and remedy
     */
    public static MetricSettings metric(MetricRule rule) {
        return metric(rule, negligible(rule));
    }

    private static MetricSettings metric(MetricRule rule, double negligible) {
        Standing.Role role = switch (rule.mode()) {
            case CRITICAL -> Standing.Role.CRITICAL;
            case MINOR -> Standing.Role.ORDINARY;
            case DRY_RUN -> Standing.Role.DRY_RUN;
        };
        HarmDirection bad = rule.bad() == MetricRule.Bad.INCREASE ? HarmDirection.INCREASE : HarmDirection.DECREASE;
        return new MetricSettings(rule.name(), kind(rule, negligible), bad,
                new Limits(rollbackBeyond(rule).map(AnalysisSettings::boundary).orElse(Threshold.ZERO),
                        rule.promoteWithin().map(AnalysisSettings::boundary), rule.slo()),
                new Standing(rule.share(), role));
    }

    /**
     * The harm that a metric allows. No two models agree always, so without a margin {@code agreement} may fall to its {@code slo}, by half of its
     * {@code promoteWithin}, and to one half at most.
     */
    public static Optional<Boundary> rollbackBeyond(MetricRule rule) {
        if (rule.rollbackBeyond().isPresent() || !MetricNames.isAgreement(rule)) {
            return rule.rollbackBeyond();
        }
        Optional<BigDecimal> proven = rule.promoteWithin().map(margin -> switch (margin) {
            case Boundary.Absolute _,Boundary.Relative _ -> margin.value();
            case Boundary.Ratio _ -> BigDecimal.ONE.subtract(margin.value());
            case Boundary.OddsRatio _ -> BigDecimal.ZERO;
        });
        return Optional.of(new Boundary.Absolute(
                Stream.concat(rule.slo().map(BigDecimal.ONE::subtract).stream(), proven.map(HALF::multiply).stream())
                        .reduce(HALF, BigDecimal::min)));
    }

    /**
     * By so many milliseconds a quantile of latency may always rise; 0 for other metrics. A process that is new and seldom asked, as a canary's is, takes
     * one to three milliseconds longer than a busy one with the same model.
     */
    public static double negligible(MetricRule rule) {
        return rule.kind() == MetricRule.Kind.QUANTILE && rule.bad() == MetricRule.Bad.INCREASE
                && MetricNames.source(rule) == MetricNames.Source.LATENCIES ? NEGLIGIBLE_MILLIS : 0;
    }

    private static MetricKind kind(MetricRule rule, double negligible) {
        return switch (rule.kind()) {
            case RATE -> new MetricKind.Rate();
            case QUANTILE -> new MetricKind.Quantile(rule.quantile().orElseThrow(
                    () -> new IllegalArgumentException("metric " + rule.name() + ": quantile is missing; add it")),
                    negligible);
            case MEAN -> new MetricKind.Mean(rule.cap().orElseThrow(() -> new IllegalArgumentException(
                    "metric " + rule.name() + ": cap is missing; add it, larger values count as it")));
        };
    }

    private static Threshold boundary(Boundary boundary) {
        return switch (boundary) {
            case Boundary.Absolute b -> new Threshold.Absolute(b.value());
            case Boundary.Relative b -> new Threshold.Relative(b.value());
            case Boundary.Ratio b -> new Threshold.Ratio(b.value());
            case Boundary.OddsRatio b -> new Threshold.OddsRatio(b.value());
        };
    }

    /**
     * A metric's rollback boundary in canonical text: direction, quantile or cap if there is one, form and value without trailing zeros. Two
     * regions judge a metric alike exactly when kind and this text agree.
     */
    public static String boundaryText(MetricRule rule) {
        String direction = rule.bad() == MetricRule.Bad.INCREASE ? "increase" : "decrease";
        String quantile = rule.quantile().map(q -> " of quantile " + plain(q)).orElse("");
        String cap = rule.cap().map(c -> " of values up to " + plain(c)).orElse("");
        return direction + quantile + cap + " beyond "
                + text(rollbackBeyond(rule).orElse(new Boundary.Absolute(BigDecimal.ZERO)));
    }

    /** What a metric's counts stand for, in canonical text. One region can judge another's counts exactly when this text agrees. */
    public static String scaleText(MetricRule rule) {
        return switch (rule.kind()) {
            case RATE -> rule.bad() == MetricRule.Bad.INCREASE ? "rate of failures" : "rate of successes";
            case QUANTILE -> "quantile";
            case MEAN -> "mean" + rule.cap().map(c -> " of values up to " + plain(c)).orElse("");
        };
    }

    private static String text(Boundary boundary) {
        return switch (boundary) {
            case Boundary.Absolute b -> "absolute " + plain(b.value());
            case Boundary.Relative b -> "relative " + plain(b.value());
            case Boundary.Ratio b -> "ratio " + plain(b.value());
            case Boundary.OddsRatio b -> "odds ratio " + plain(b.value());
        };
    }

    private static String plain(BigDecimal value) {
        return value.stripTrailingZeros().toPlainString();
    }
}
