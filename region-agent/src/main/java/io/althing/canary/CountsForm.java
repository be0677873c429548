package io.althing.canary;

import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.Cells;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Scale;
import io.althing.serving.evidence.Arm;

/** Converts between a metric's cells and the counts that are reported and recorded. */
record CountsForm(MetricSettings settings, Scale scale) {

    /** Of a rate. */
    int badCell() {
        return settings.bad() == HarmDirection.INCREASE ? 1 : 0;
    }

    void add(Cells cells, Arm arm, ArmCounts counts) {
        if (scale instanceof Scale.Binary) {
            cells.add(arm, badCell(), counts.bad());
            cells.add(arm, 1 - badCell(), counts.n() - counts.bad());
        } else {
            cells.add(arm, counts.cells());
        }
    }

    MetricCounts counts(Cells cells) {
        return new MetricCounts(settings.name(), counts(cells, Arm.CANARY), counts(cells, Arm.STABLE));
    }

    private ArmCounts counts(Cells cells, Arm arm) {
        return scale instanceof Scale.Binary
                ? ArmCounts.rate(cells.total(arm), cells.of(arm)[badCell()])
                : new ArmCounts(cells.total(arm), 0, cells.occupied(arm));
    }
}
