package io.althing.canary;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The counts of one check: all that another region needs to recompute the evidence.
 *
 * @param index
 *            number of the check over the whole rollout, from 1; of checks that were joined, that of the last
 * @param step
 *            the step it belongs to
 * @param weight
 *            the declared share of traffic to the canary in hundredths of a per cent, or 0 if none was declared
 * @param metrics
 *            in the order of the settings; a metric whose check stayed open (one arm silent) has no counts here and more
 *            in a later check
 * @param shifting
 *            true where the share may be another in each check, as under a bandit; else absent
 */
public record CheckCounts(long index, int step, int weight, List<MetricCounts> metrics, Optional<Boolean> shifting) {

    public CheckCounts {
        metrics = List.copyOf(metrics);
    }

    /** Of a step with a fixed share. */
    public CheckCounts(long index, int step, int weight, List<MetricCounts> metrics) {
        this(index, step, weight, metrics, Optional.empty());
    }

    /** Both as one, if the other is the next of the same step and weight. */
    CheckCounts plus(CheckCounts next) {
        return new CheckCounts(next.index, step, weight, totals(List.of(this, next)), shifting);
    }

    /** A copy with only these metrics. */
    public CheckCounts only(Set<String> names) {
        return new CheckCounts(index, step, weight,
                metrics.stream().filter(counts -> names.contains(counts.metric())).toList(), shifting);
    }

    /** What several showed together, per metric. */
    public static List<MetricCounts> totals(List<CheckCounts> checks) {
        Map<String, MetricCounts> sum = new LinkedHashMap<>();
        checks.stream().flatMap(check -> check.metrics().stream())
                .forEach(counts -> sum.merge(counts.metric(), counts, MetricCounts::plus));
        return List.copyOf(sum.values());
    }
}
