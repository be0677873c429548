package io.althing.canary;

import io.althing.canary.metric.Cells;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Scale;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.Packed;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Notices a quantile that lies off its grid. Values there count in the nearest cell, which makes the arms look more alike than they are:
 * evidence of harm stays valid, evidence of safety does not. A quantile of exactly 0 hides nothing.
 */
final class GridEdges {
    private static final double NEGLIGIBLE = 0.01;
    private static final int MORE_THAN_OUTLIERS = 10;

    private final Scale scale;
    private final double quantile;
    private final HarmDirection bad;
    /** The step's values below the grid, other than 0. */
    private final long[] below = new long[Arm.values().length];

    GridEdges(Scale scale, double quantile, HarmDirection bad) {
        this.scale = scale;
        this.quantile = quantile;
        this.bad = bad;
    }

    void add(Arm arm, double value, long count) {
        if (value != 0 && value < scale.value(0)) {
            below[arm.ordinal()] += count;
        }
    }

    /** Whether the canary may be worse than it looks, or stable better. */
    boolean hideHarm(Cells step, Cells totals, Cells open) {
        Arm high = bad == HarmDirection.INCREASE ? Arm.CANARY : Arm.STABLE;
        Arm low = bad == HarmDirection.INCREASE ? Arm.STABLE : Arm.CANARY;
        return above(high, step, totals, open) || tooLow(low, step, open);
    }

    /** Whether either arm's quantile lies off the grid, so that their ratio is wrong. */
    boolean exceeded(Cells step, Cells totals, Cells open) {
        return Stream.of(Arm.values()).anyMatch(arm -> above(arm, step, totals, open) || tooLow(arm, step, open));
    }

    /** Early in a step one outlier is its quantile, so a few count only if the whole rollout agrees. */
    private boolean above(Arm arm, Cells step, Cells totals, Cells open) {
        int top = scale.cells() - 1;
        return tooHigh(arm, step, open)
                && (step.of(arm)[top] + open.of(arm)[top] >= MORE_THAN_OUTLIERS || tooHigh(arm, totals, open));
    }

    private boolean tooHigh(Arm arm, Cells closed, Cells open) {
        int top = scale.cells() - 1;
        return closed.of(arm)[top] + open.of(arm)[top] > (1 - quantile) * (closed.total(arm) + open.total(arm));
    }

    private boolean tooLow(Arm arm, Cells closed, Cells open) {
        long bottom = closed.of(arm)[0] + open.of(arm)[0];
        return bottom > 0 && bottom >= quantile * (closed.total(arm) + open.total(arm))
                && below[Arm.CANARY.ordinal()] + below[Arm.STABLE.ordinal()] > NEGLIGIBLE * bottom;
    }

    void clear() {
        Arrays.fill(below, 0);
    }

    void save(DataOutput out) throws IOException {
        for (long count : below) {
            Packed.write(count, out);
        }
    }

    void load(DataInput in) throws IOException {
        for (int arm = 0; arm < below.length; arm++) {
            below[arm] = Packed.read(in);
        }
    }
}
