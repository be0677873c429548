package io.althing.canary;

import java.util.stream.Stream;

/**
 * What both arms showed for one metric.
 *
 * @param metric
 *            its name
 */
public record MetricCounts(String metric, ArmCounts canary, ArmCounts stable) {

    /** Whether both versions have shown nothing but the worst: a rate's harm for all users, or 0 where less is worse, as when the values never arrive. */
    boolean blank(MetricSettings settings) {
        return canary.n() + stable.n() > 0
                && Stream.of(canary, stable).allMatch(arm -> settings.kind() instanceof MetricKind.Rate
                        ? arm.bad() == arm.n()
                        : settings.bad() == HarmDirection.DECREASE
                                && arm.cells().stream().allMatch(cell -> cell.cell() == 0));
    }

    MetricCounts plus(MetricCounts other) {
        return new MetricCounts(metric, canary.plus(other.canary), stable.plus(other.stable));
    }
}
