package io.althing.cli.canary.rule;

import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import java.util.List;

/** A classical two-sided two-proportion z-test at five per cent on the running totals, done anew at each check. */
public record RepeatedTest(CanarySettings settings) implements RollbackRule {
    private static final double CRITICAL = 1.959964;

    @Override
    public Opinion judge(List<CheckCounts> checks) {
        double largest = 0;
        for (MetricSettings metric : settings.metrics()) {
            if (metric.kind() instanceof MetricKind.Rate) {
                MetricCounts counts = Window.CUMULATIVE.counts(checks, metric.name());
                largest = Math.max(largest, Math.abs(SignificanceScore.z(counts.canary(), counts.stable())));
            }
        }
        return new Opinion(largest > CRITICAL, largest, "largest |z| of the running totals");
    }
}
