package io.althing.canary.bet;

import io.althing.canary.metric.Cells;
import io.althing.canary.metric.Logs;
import io.althing.canary.metric.Scale;
import io.althing.canary.metric.Tuning.Onset;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;

/**
 * The evidence of a {@link QuantileNull} over the checks of a step. It pools checks, and each must weigh the same in both arms: else a
 * slow spell of both counts against the arm that had more traffic then. So it starts afresh when the canary's share changes, and finished
 * steps multiply. Where the share shifts all the time, {@link ProportionalPools} are tested instead.
 */
final class QuantileBetProcess implements BetProcess {

    private static final double FAR_ODDS_RATIO = 2;
    private static final double LOG_CASH = StrictMath.log(0.05);

    private final Onset onset;
    private final QuantileNull test;
    private final Cells step;
    private final ProportionalPools pools;
    private double finished;
    private double current;

    QuantileBetProcess(QuantileNull test, Scale scale, Onset onset) {
        this.onset = onset;
        this.test = test;
        this.step = new Cells(scale.cells());
        this.pools = new ProportionalPools(test, scale);
    }

    @Override
    public void close(Observed check) {
        if (check.shifting()) {
            pools.add(check);
            current = pools.logEvidence();
            return;
        }
        // late values are of earlier weights, which nobody declares
        if (step.sharesDiffer(check.check(), FAR_ODDS_RATIO)) {
            newStep();
        }
        step.addAll(check.check());
        current = test.logEvidence(step);
    }

    /** They are stored apart from the rest, since older snapshots lack them. */
    ProportionalPools pools() {
        return pools;
    }

    @Override
    public double[] logWealth() {
        double[] same = new double[Sizes.COUNT];
        Arrays.fill(same, logTotal());
        return same;
    }

    /**
     * For harm that may begin at any time, a wealth W stakes the part W / (W + cash) on a step. After i lost steps about cash / i is left, where
     * staking all would leave a debt that grows with each. The part is known before the step, so the bet stays fair.
     */
    private double logTotal() {
        return finished + switch (onset) {
            case ANY_TIME -> Logs.add(finished + current, LOG_CASH) - Logs.add(finished, LOG_CASH);
            case AT_ONCE -> current;
        };
    }

    @Override
    public void newStep() {
        finished = logTotal();
        current = 0;
        step.clear();
        pools.clear();
    }

    @Override
    public void save(DataOutput out) throws IOException {
        out.writeDouble(finished);
        out.writeDouble(current);
        step.save(out);
    }

    @Override
    public void load(DataInput in) throws IOException {
        finished = in.readDouble();
        current = in.readDouble();
        step.load(in);
    }
}
