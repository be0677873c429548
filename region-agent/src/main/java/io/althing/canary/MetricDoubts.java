package io.althing.canary;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The gating metrics whose values cannot be taken as they are. */
final class MetricDoubts {
    private MetricDoubts() {}

    static Optional<String> cutAtZero(Collection<MetricProcess> metrics) {
        return gating(metrics, MetricProcess::cut).reduce((one, next) -> one + " and " + next)
                .map(names -> "values of " + names + " are below 0, and count as 0; send gains and losses"
                        + " as two metrics, or, only without a labelWindow, add the same number to each value");
    }

    static Optional<String> offGrid(Collection<MetricProcess> metrics) {
        return gating(metrics, MetricProcess::offGrid).reduce((one, next) -> one + " and of " + next)
                .map(names -> "the quantile of " + names + " is not between 0.0001 and 250000, where values"
                        + " can be compared; send them in another unit, and none below 0");
    }

    /** The name of the first whose labels arrive more often for one version. */
    static Optional<String> unevenLabels(Collection<MetricProcess> metrics) {
        return gating(metrics, metric -> metric.labelGuard().unevenBeyondDoubt()).findFirst();
    }

    private static Stream<String> gating(Collection<MetricProcess> metrics, Predicate<MetricProcess> doubtful) {
        return metrics.stream().filter(metric -> metric.settings().gating() && doubtful.test(metric))
                .map(metric -> metric.settings().name());
    }
}
