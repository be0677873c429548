package io.althing.canary;

import io.althing.canary.bet.MixtureProcesses;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.Readings;
import io.althing.canary.metric.Scale;
import java.util.OptionalDouble;

/** What a metric amounts to in one arm, in its own unit: a share, a quantile or a mean, as exactly as its grid has it. */
public final class Level {
    private static final double NEGLIGIBLE = 0.05;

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

    /**
     * Whether the figure depends on values above a ceiling, of which the source knows no size. For a mean each may be as large as the cap, which must
     * not raise it by a twentieth.
     */
    public static boolean guessed(MetricKind kind, ArmCounts counts, double ceiling) {
        double figure = of(kind, counts).orElse(0);
        if (!(kind instanceof MetricKind.Mean mean)) {
            return figure > ceiling;
        }
        Scale scale = MixtureProcesses.scale(kind);
        double cap = mean.cap().doubleValue();
        // rounding puts some values of the last finite bucket into the cell above its edge
        int edge = (int) Math.ceil(ceiling / cap * (scale.cells() - 1));
        double unknown = counts.cells().stream().filter(cell -> cell.cell() > edge)
                .mapToDouble(cell -> cap * (1 - scale.value(cell.cell())) * cell.count()).sum();
        return (figure > ceiling && cap > ceiling) || unknown > NEGLIGIBLE * figure * counts.n();
    }

    private static double mean(MetricKind kind, ArmCounts counts) {
        Scale scale = MixtureProcesses.scale(kind);
        return counts.cells().stream().mapToDouble(cell -> scale.value(cell.cell()) * cell.count()).sum() / counts.n();
    }
}
