package io.althing.canary;

import io.althing.canary.metric.Cells;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.Packed;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Notices that a metric's values have stopped coming. All users then count as 0, which makes the versions look alike. */
final class Silence {
    /** Chance leaves out so many expected values about once in a million times. */
    private static final double EXPECTED = 14;

    /** Users of both versions since the last check with a value above 0. */
    private long run;

    /** Takes in a check, and says whether values are missing that those before it lead one to expect. */
    boolean add(Cells check, Cells before) {
        long earlier = before.total() - run;
        run = above(check) > 0 ? 0 : run + check.total();
        return earlier > 0 && (double) run * above(before) >= EXPECTED * earlier;
    }

    private static long above(Cells cells) {
        return cells.total() - cells.of(Arm.CANARY)[0] - cells.of(Arm.STABLE)[0];
    }

    void save(DataOutput out) throws IOException {
        Packed.write(run, out);
    }

    void load(DataInput in) throws IOException {
        run = Packed.read(in);
    }
}
