package io.althing.cli.canary.rule;

import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Readings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A rule in the style of Kayenta: one reading per check and arm, compared as two samples by a Mann–Whitney interval of
 * 98 %; a metric fails if the interval of the shift lies wholly beyond a quarter of the estimated shift in the harmful
 * direction. Needs five checks.
 */
public record RankRule(CanarySettings settings) implements RollbackRule {
    private static final int FEWEST = 5;
    private static final double CRITICAL = 2.326348;
    private static final double EFFECT = 0.25;

    @Override
    public Opinion judge(List<CheckCounts> checks) {
        if (checks.size() < FEWEST) {
            return new Opinion(false, 0, "fewer than five checks");
        }
        for (MetricSettings metric : settings.metrics()) {
            double[] canary = readings(checks, metric, true);
            double[] stable = readings(checks, metric, false);
            double[] shifts = shifts(canary, stable);
            double middle = shifts[shifts.length / 2];
            double m = canary.length;
            double n = stable.length;
            int rank = (int) Math.floor(m * n / 2 - CRITICAL * Math.sqrt(m * n * (m + n + 1) / 12));
            if (rank >= 0 && shifts[Math.min(rank, shifts.length - 1)] > EFFECT * Math.abs(middle) && middle > 0) {
                return new Opinion(true, middle, metric.name() + " is shifted");
            }
        }
        return new Opinion(false, 0, "no metric is shifted");
    }

    private static double[] shifts(double[] canary, double[] stable) {
        double[] shifts = new double[canary.length * stable.length];
        int i = 0;
        for (double c : canary) {
            for (double s : stable) {
                shifts[i++] = c - s;
            }
        }
        Arrays.sort(shifts);
        return shifts;
    }

    private static double[] readings(List<CheckCounts> checks, MetricSettings metric, boolean canary) {
        List<Double> readings = new ArrayList<>();
        for (CheckCounts check : checks) {
            for (MetricCounts counts : check.metrics()) {
                ArmCounts arm = canary ? counts.canary() : counts.stable();
                if (counts.metric().equals(metric.name()) && arm.n() > 0) {
                    readings.add(harm(metric, arm));
                }
            }
        }
        return readings.stream().mapToDouble(Double::doubleValue).toArray();
    }

    private static double harm(MetricSettings metric, ArmCounts arm) {
        return switch (metric.kind()) {
            case MetricKind.Rate r -> Readings.badShare(arm);
            case MetricKind.Quantile q ->
                (metric.bad() == HarmDirection.INCREASE ? 1 : -1) * Readings.quantile(arm, q.quantile().doubleValue());
            case MetricKind.Mean m -> 0;
            case MetricKind.Distribution d -> 0;
        };
    }
}
