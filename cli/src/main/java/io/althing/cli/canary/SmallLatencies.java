package io.althing.cli.canary;

import io.althing.canary.Check;
import io.althing.canary.Level;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.MetricKind;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A recording does not say its unit. So a replay judges latencies by their ratio alone, where an agent allows a few milliseconds. */
final class SmallLatencies {
    private SmallLatencies() {}

    /** A sentence for each latency that is beyond a ratio of the policy, where an agent would allow more than that ratio. */
    static List<String> warnings(RegionPolicy policy, Check last) {
        return policy.analysis().metrics().stream().filter(rule -> AnalysisSettings.negligible(rule) > 0)
                .flatMap(rule -> last.totals().cumulative().stream()
                        .filter(counts -> counts.metric().equals(rule.name()))
                        .flatMap(counts -> warning(rule, counts).stream()))
                .toList();
    }

    private static Optional<String> warning(MetricRule rule, MetricCounts counts) {
        MetricKind kind = AnalysisSettings.metric(rule).kind();
        double stable = Level.of(kind, counts.stable()).orElse(0);
        double canary = Level.of(kind, counts.canary()).orElse(0);
        double negligible = AnalysisSettings.negligible(rule);
        return Stream.of(rule.rollbackBeyond(), rule.promoteWithin()).flatMap(Optional::stream)
                .map(margin -> stable * share(margin))
                .filter(allowed -> allowed > 0 && allowed < Math.min(negligible, canary - stable)).findFirst()
                .map(allowed -> String.format(Locale.ROOT, "warning: %s is %.3g on the canary and %.3g on stable, and"
                        + " was judged by its ratio alone; if these are milliseconds, an agent allows %.0f more than"
                        + " stable's", rule.name(), canary, stable, negligible));
    }

    private static double share(Boundary margin) {
        return switch (margin) {
            case Boundary.Ratio ratio -> ratio.value().doubleValue() - 1;
            case Boundary.Relative relative -> relative.value().doubleValue();
            case Boundary.Absolute absolute -> 0;
            case Boundary.OddsRatio odds -> 0;
        };
    }
}
