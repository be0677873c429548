package io.althing.cli.canary;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.CountedUnits;
import io.althing.canary.metric.MetricSettings;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.LongSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Counts each unit of a recording once for each metric, by its first value, as an agent does.
 * Routing throws the dice for units, not for their requests, so counting requests would take one unlucky user for many. A
 * unit seen in both arms is left out. Who was counted is remembered as one bit of a hash, so that a recording may be larger than the memory.
 */
final class RecordedUnits {
    private static final long COUNTED_SHARE = 16;
    private static final long MOST_BYTES = 256 << 20;

    private final CanaryAnalysis analysis;
    private final Set<String> metrics;
    private final CountedUnits counted;
    private final CappedValues capped;
    private final Map<Long, Unit> open = new HashMap<>();
    private long leftOut;

    private static final class Unit {
        private final Arm arm;
        private final Map<String, Double> values = new HashMap<>(2);
        private boolean inBoth;
        private long rows;

        Unit(Arm arm) {
            this.arm = arm;
        }
    }

    /** @param heap bytes this process may use */
    RecordedUnits(CanaryAnalysis analysis, long heap) {
        this.analysis = analysis;
        this.metrics = analysis.settings().metrics().stream().map(MetricSettings::name).collect(Collectors.toSet());
        this.capped = new CappedValues(analysis.settings());
        this.counted = new CountedUnits((int) Math.clamp(heap / COUNTED_SHARE, 1, MOST_BYTES));
    }

    /** A row without a unit is a user of its own. */
    void see(Recording.Row row) {
        if (row.unit().isEmpty()) {
            record(row.arm(), row.metric(), row.value());
            return;
        }
        long id = LongSet.hash(row.unit());
        if (counted.contains(key(id, row.metric()))) {
            return;
        }
        Unit unit = open.computeIfAbsent(id, first -> new Unit(row.arm()));
        unit.inBoth |= unit.arm != row.arm();
        unit.rows++;
        unit.values.putIfAbsent(row.metric(), row.value());
    }

    /** How many rows were left out so far, since their units were seen in both arms within one check. */
    long leftOut() {
        return leftOut;
    }

    /** Counts the units seen since the last call. */
    void close() {
        open.forEach((id, unit) -> {
            if (unit.inBoth) {
                leftOut += unit.rows;
            } else {
                unit.values.forEach((metric, value) -> record(unit.arm, metric, value));
            }
            (unit.inBoth ? metrics : unit.values.keySet()).forEach(metric -> counted.add(key(id, metric)));
        });
        open.clear();
    }

    CappedValues capped() {
        return capped;
    }

    private void record(Arm arm, String metric, double value) {
        analysis.record(arm, metric, value);
        capped.see(arm, metric, value);
    }

    private static long key(long unit, String metric) {
        return unit + LongSet.hash(metric);
    }
}
