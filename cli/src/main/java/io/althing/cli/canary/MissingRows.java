package io.althing.cli.canary;

import io.althing.canary.Check;
import io.althing.canary.MetricCounts;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A replay judges the rows that are there. An agent also counts the users of whom no value came within a {@code labelWindow}. */
final class MissingRows {
    /** {@link RecordedUnits} takes a few units of a long recording for others. */
    private static final double NEARLY_ALL = 0.99;

    private MissingRows() {}

    /** A sentence for each metric that has no values, or lacks some that an agent counts as 0. */
    static List<String> warnings(RegionPolicy policy, Check last) {
        Map<String, Long> values = last.totals().cumulative().stream()
                .collect(Collectors.toMap(MetricCounts::metric, counts -> counts.canary().n() + counts.stable().n()));
        long units = values.values().stream().max(Long::compare).orElse(0L);
        return policy.analysis().metrics().stream()
                .flatMap(rule -> warning(rule, values.getOrDefault(rule.name(), 0L), units).stream()).toList();
    }

    private static Optional<String> warning(MetricRule rule, long values, long units) {
        if (values == 0) {
            return Optional.of("warning: " + rule.name() + " has no values and was not judged; add its rows");
        }
        boolean ofEverybody = MetricNames.source(rule) == MetricNames.Source.BUSINESS
                && rule.labelWindowMillis().isPresent();
        return ofEverybody && values < NEARLY_ALL * units
                ? Optional.of("warning: " + rule.name() + " has values of " + values + " of " + units
                        + " units, and only these were judged; an agent counts the others as 0, which can reverse"
                        + " the verdict. Add a row with 0 for each of them")
                : Optional.empty();
    }
}
