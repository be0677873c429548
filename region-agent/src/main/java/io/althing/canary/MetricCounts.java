package io.althing.canary;

import io.althing.canary.bet.MixtureProcesses;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import java.util.stream.Stream;

/**
 * What both arms showed for one metric.
 *
 * @param metric
 *            its name
 */
public record MetricCounts(String metric, ArmCounts canary, ArmCounts stable) {
    /** A few values may be trials by hand, or labels that are right by accident. */
    static final long FEWEST = 14;
    private static final long MANY = 200;
    private static final int FAR = 20;

    /**
     * Whether both versions have shown nothing but the worst: a rate's harm for all users, 0 where less is worse, as when the values never arrive, or a
     * mean's cap where more is worse, as when it is in another unit.
     */
    boolean blank(MetricSettings settings) {
        return canary.n() + stable.n() > 0
                && Stream.of(canary, stable).allMatch(arm -> settings.kind() instanceof MetricKind.Rate
                        ? arm.bad() == arm.n()
                        : arm.cells().stream().allMatch(cell -> worst(settings, cell.cell())));
    }

    private static boolean worst(MetricSettings settings, int cell) {
        return settings.bad() == HarmDirection.DECREASE
                ? cell == 0
                : settings.kind() instanceof MetricKind.Mean
                        && cell == MixtureProcesses.scale(settings.kind()).cells() - 1;
    }

    /** Whether less is worse, and too few values were above 0 to know that they arrive. */
    boolean scarce(MetricSettings settings) {
        return settings.bad() == HarmDirection.DECREASE && Stream.of(canary, stable)
                .mapToLong(arm -> settings.kind() instanceof MetricKind.Rate
                        ? arm.n() - arm.bad()
                        : arm.cells().stream().filter(cell -> cell.cell() > 0).mapToLong(ArmCounts.CellCount::count)
                                .sum())
                .sum() < FEWEST;
    }

    /**
     * Whether a mean is made of values far below its cap, but for a tenth at most. The bets must allow for values up to the cap, and so learn
     * slowly.
     */
    boolean farBelowCap(MetricSettings settings) {
        if (!(settings.kind() instanceof MetricKind.Mean) || Math.min(canary.n(), stable.n()) < MANY) {
            return false;
        }
        int cells = MixtureProcesses.scale(settings.kind()).cells();
        return 10 * sumFrom(cells / FAR) <= sumFrom(0);
    }

    private double sumFrom(int lowest) {
        return Stream.of(canary, stable).flatMap(arm -> arm.cells().stream()).filter(cell -> cell.cell() >= lowest)
                .mapToDouble(cell -> (double) cell.cell() * cell.count()).sum();
    }

    MetricCounts plus(MetricCounts other) {
        return new MetricCounts(metric, canary.plus(other.canary), stable.plus(other.stable));
    }
}
