package io.althing.canary;

import java.util.OptionalDouble;

/** What a metric amounts to in one arm, in its own unit: a share, a quantile or a mean, as exactly as its grid has it. */
public final class Level {
    private Level() {}

    /** The figure; empty without observations. */
    public static OptionalDouble of(MetricKind kind, ArmCounts counts) {
        if (counts.n() == 0) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(switch (kind) {
            case MetricKind.Rate rate -> counts.bad() / (double) counts.n();
            case MetricKind.Quantile quantile -> Readings.quantile(counts, quantile.quantile().doubleValue());
            case MetricKind.Mean mean -> mean.cap().doubleValue() * mean(kind, counts);
            case MetricKind.Distribution d -> d.low().doubleValue()
                    + (d.high().doubleValue() - d.low().doubleValue()) * mean(kind, counts);
        });
    }

    private static double mean(MetricKind kind, ArmCounts counts) {
        Scale scale = MixtureProcesses.scale(kind);
        return counts.cells().stream().mapToDouble(cell -> scale.value(cell.cell()) * cell.count()).sum() / counts.n();
    }
}
