package io.althing.canary;

import io.althing.canary.metric.Cells;
import io.althing.canary.metric.Scale;
import io.althing.serving.evidence.Arm;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Puts the values of a mean into cells. One between two cells counts in either, by what the arm's values before it left over, so that an arm's values are off by less
 * than a cell all together, however small they are. Bets gain nothing by it: what they pay is concave in the value.
 */
final class MeanCounter {
    private static final double LESS_THAN_A_CELL = Math.nextDown(1.0);
    private static final double NEGLIGIBLE = 0.01;

    private final Scale.Linear scale;
    private final double[] left = {0.5, 0.5};
    /** What the values below the grid lacked to it, in cells. */
    private final double[] below = {0, 0};

    MeanCounter(Scale.Linear scale) {
        this.scale = scale;
    }

    void add(Cells cells, Arm arm, double value, long count) {
        double place = scale.place(value);
        int lower = (int) Math.max(0, place);
        double sum = left[arm.ordinal()] + Math.max(0, place - lower) * count;
        long upper = Math.min(count, (long) sum);
        left[arm.ordinal()] = Math.min(sum - upper, LESS_THAN_A_CELL);
        below[arm.ordinal()] += Math.max(0, -place) * count;
        cells.add(arm, lower, count - upper);
        if (upper > 0) {
            cells.add(arm, lower + 1, upper);
        }
    }

    /** Whether the values below the grid, which count as its lowest, are more than a hundredth of an arm's sum. */
    boolean cut(Cells closed, Cells open) {
        for (Arm arm : Arm.values()) {
            double sum = 0;
            for (int cell = 0; cell < scale.cells(); cell++) {
                sum += (double) cell * (closed.of(arm)[cell] + open.of(arm)[cell]);
            }
            if (below[arm.ordinal()] > NEGLIGIBLE * sum) {
                return true;
            }
        }
        return false;
    }

    void save(DataOutput out) throws IOException {
        for (Arm arm : Arm.values()) {
            out.writeDouble(left[arm.ordinal()]);
            out.writeDouble(below[arm.ordinal()]);
        }
    }

    void load(DataInput in) throws IOException {
        for (Arm arm : Arm.values()) {
            left[arm.ordinal()] = in.readDouble();
            below[arm.ordinal()] = in.readDouble();
        }
    }
}
