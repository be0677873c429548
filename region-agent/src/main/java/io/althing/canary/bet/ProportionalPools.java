package io.althing.canary.bet;

import io.althing.canary.metric.Cells;
import io.althing.canary.metric.Logs;
import io.althing.canary.metric.Scale;
import io.althing.serving.evidence.Arm;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Pools checks whose shares differ. Each pool takes the arms' values from every check in one fixed proportion, so that a check weighs the
 * same in both arms. Several proportions are tried, lest much be left out at any share; the mean of their evidence is evidence.
 */
public final class ProportionalPools {
    /** Values of the arm that the test needs most, for each value of the other. */
    private static final int[] PROPORTIONS = {1, 4, 16};
    private static final double[] WEIGHTS = {0.5, 0.25, 0.25};

    private final QuantileNull test;
    private final List<Cells> pools;

    ProportionalPools(QuantileNull test, Scale scale) {
        this.test = test;
        this.pools = Arrays.stream(PROPORTIONS).mapToObj(each -> new Cells(scale.cells())).toList();
    }

    void add(BetProcess.Observed observed) {
        Cells check = observed.check();
        Arm needed = test.lower();
        Arm other = needed == Arm.CANARY ? Arm.STABLE : Arm.CANARY;
        double offset = offset(observed.past().total() + even().total());
        for (int i = 0; i < PROPORTIONS.length; i++) {
            double many = Math.min(check.total(needed), PROPORTIONS[i] * check.total(other));
            pools.get(i).addPart(check, needed, many, offset);
            pools.get(i).addPart(check, other, many / PROPORTIONS[i], offset);
        }
    }

    /** For {@link Cells#addPart}: a hash of the number of earlier values, so that checks of one size do not always give the same ranks. */
    public static double offset(long earlier) {
        return new SplittableRandom(earlier).nextDouble();
    }

    double logEvidence() {
        return Logs.mix(WEIGHTS, pools.stream().mapToDouble(test::logEvidence).toArray());
    }

    /** The pool with equally many values of both arms. */
    public Cells even() {
        return pools.getFirst();
    }

    void clear() {
        pools.forEach(Cells::clear);
    }

    public void save(DataOutput out) throws IOException {
        for (Cells pool : pools) {
            pool.save(out);
        }
    }

    public void load(DataInput in) throws IOException {
        for (Cells pool : pools) {
            pool.load(in);
        }
    }
}
