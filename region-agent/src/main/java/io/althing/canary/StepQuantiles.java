package io.althing.canary;

import io.althing.canary.bet.ProportionalPools;
import io.althing.canary.metric.Cells;
import io.althing.canary.metric.Scale;
import io.althing.serving.evidence.Arm;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Chooses the values whose quantiles are compared in a step. All of them serve while the checks have one share. Otherwise a slow spell of both
 * versions would count against the one that had more traffic then, so each check gives equally many values of both.
 */
final class StepQuantiles {
    private final Cells even;
    private boolean mixed;

    StepQuantiles(Scale scale) {
        this.even = new Cells(scale.cells());
    }

    /** @param step without the check */
    void add(Cells check, Cells step) {
        if (!check.bothArms()) {
            return;
        }
        mixed |= step.sharesDiffer(check, 1);
        double many = (double) Math.min(check.total(Arm.CANARY), check.total(Arm.STABLE));
        for (Arm arm : Arm.values()) {
            even.addPart(check, arm, many, ProportionalPools.offset(step.total()));
        }
    }

    Cells compared(Cells step) {
        return mixed ? even : step;
    }

    void clear() {
        even.clear();
        mixed = false;
    }

    void save(DataOutput out) throws IOException {
        even.save(out);
        out.writeBoolean(mixed);
    }

    void load(DataInput in) throws IOException {
        even.load(in);
        mixed = in.readBoolean();
    }
}
