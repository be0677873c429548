package io.althing.cli.canary.rule;

import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.ArmCounts.CellCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which checks a rule takes its numbers from. */
public enum Window {
    /** The newest only. */
    LAST,
    /** All together. */
    CUMULATIVE;

    MetricCounts counts(List<CheckCounts> checks, String metric) {
        List<CheckCounts> taken = this == LAST ? checks.subList(checks.size() - 1, checks.size()) : checks;
        List<ArmCounts> canary = new ArrayList<>();
        List<ArmCounts> stable = new ArrayList<>();
        for (CheckCounts check : taken) {
            for (MetricCounts counts : check.metrics()) {
                if (counts.metric().equals(metric)) {
                    canary.add(counts.canary());
                    stable.add(counts.stable());
                }
            }
        }
        return new MetricCounts(metric, sum(canary), sum(stable));
    }

    private static ArmCounts sum(List<ArmCounts> parts) {
        Map<Integer, Long> cells = new TreeMap<>();
        parts.forEach(part -> part.cells().forEach(cell -> cells.merge(cell.cell(), cell.count(), Long::sum)));
        return new ArmCounts(parts.stream().mapToLong(ArmCounts::n).sum(),
                parts.stream().mapToLong(ArmCounts::bad).sum(),
                cells.entrySet().stream().map(e -> new CellCount(e.getKey(), e.getValue())).toList());
    }
}
