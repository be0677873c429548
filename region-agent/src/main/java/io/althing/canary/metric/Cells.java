package io.althing.canary.metric;

import io.althing.canary.metric.ArmCounts.CellCount;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.Packed;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Counts per arm and cell of one metric. */
public final class Cells {
    /** Standard deviations. */
    private static final double BEYOND_CHANCE = 5;

    private final long[] canary;
    private final long[] stable;
    private long canaryTotal;
    private long stableTotal;

    public Cells(int size) {
        canary = new long[size];
        stable = new long[size];
    }

    public int size() {
        return canary.length;
    }

    public long[] of(Arm arm) {
        return arm == Arm.CANARY ? canary : stable;
    }

    public long total(Arm arm) {
        return arm == Arm.CANARY ? canaryTotal : stableTotal;
    }

    public long total() {
        return canaryTotal + stableTotal;
    }

    public boolean bothArms() {
        return canaryTotal > 0 && stableTotal > 0;
    }

    public void add(Arm arm, int cell, long count) {
        if (arm == Arm.CANARY) {
            canary[cell] += count;
            canaryTotal += count;
        } else {
            stable[cell] += count;
            stableTotal += count;
        }
    }

    public void addAll(Cells other) {
        for (int i = 0; i < canary.length; i++) {
            canary[i] += other.canary[i];
            stable[i] += other.stable[i];
        }
        canaryTotal += other.canaryTotal;
        stableTotal += other.stableTotal;
    }

    /**
     * Adds a part of an arm's values: those at equal distances in their order.
     *
     * @param many how many on average over all offsets; at most all
     * @param offset between 0 and 1, where the first is taken; it must not depend on the values
     */
    public void addPart(Cells other, Arm arm, double many, double offset) {
        long seen = 0;
        long taken = 0;
        for (int cell = 0; cell < size(); cell++) {
            seen += other.of(arm)[cell];
            long due = (long) (seen * many / other.total(arm) + offset);
            add(arm, cell, due - taken);
            taken = due;
        }
    }

    /** Whether the canary's share is another in the check: beyond chance, and by more than this ratio of odds. */
    public boolean sharesDiffer(Cells check, double oddsRatio) {
        if (!bothArms()) {
            return false;
        }
        double apart = Math.abs(check.logOdds() - logOdds());
        return apart > StrictMath.log(oddsRatio)
                && apart > BEYOND_CHANCE * StrictMath.sqrt(check.logOddsVariance() + logOddsVariance());
    }

    private double logOdds() {
        return StrictMath.log(canaryTotal / (double) stableTotal);
    }

    private double logOddsVariance() {
        return 1.0 / canaryTotal + 1.0 / stableTotal;
    }

    public void clear() {
        java.util.Arrays.fill(canary, 0);
        java.util.Arrays.fill(stable, 0);
        canaryTotal = 0;
        stableTotal = 0;
    }

    public void add(Arm arm, List<CellCount> counts) {
        for (CellCount count : counts) {
            if (count.cell() < 0 || count.cell() >= canary.length || count.count() < 0) {
                throw new IllegalArgumentException(
                        "cell " + count.cell() + " with count " + count.count() + " is not on this metric's grid");
            }
            add(arm, count.cell(), count.count());
        }
    }

    public List<CellCount> occupied(Arm arm) {
        List<CellCount> counts = new ArrayList<>();
        long[] cells = of(arm);
        for (int i = 0; i < cells.length; i++) {
            if (cells[i] > 0) {
                counts.add(new CellCount(i, cells[i]));
            }
        }
        return counts;
    }

    public void save(DataOutput out) throws IOException {
        for (Arm arm : Arm.values()) {
            List<CellCount> occupied = occupied(arm);
            Packed.write(occupied.size(), out);
            int before = 0;
            for (CellCount count : occupied) {
                Packed.write(count.cell() - before, out);
                Packed.write(count.count(), out);
                before = count.cell();
            }
        }
    }

    public void load(DataInput in) throws IOException {
        clear();
        for (Arm arm : Arm.values()) {
            long occupied = Packed.read(in);
            int cell = 0;
            for (long i = 0; i < occupied; i++) {
                cell += (int) Packed.read(in);
                add(arm, cell, Packed.read(in));
            }
        }
    }
}
