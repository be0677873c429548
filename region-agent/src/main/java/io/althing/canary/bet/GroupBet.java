package io.althing.canary.bet;

import io.althing.canary.metric.Logs;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Bets that the canary's answers fall into some group of cells at more than twice the odds of stable's.
 *
 * <p>The group is chosen from the checks before. Given how many answers of a check lie in it, the canary's part of them follows Fisher's
 * noncentral hypergeometric law, whose likelihood ratio is monotone in the odds ratio; so the bet is fair or worse up to the margin,
 * however traffic and shares change between checks.
 */
public final class GroupBet {
    public static final int CELLS = 64;
    private static final double MARGIN = 2;
    private static final double[] ALTERNATIVES = {2.5, 3.5, 6, 30};
    private static final double[] WEIGHTS = {0.25, 0.25, 0.25, 0.25};

    private final long[] canary = new long[CELLS];
    private final long[] stable = new long[CELLS];
    private final double[] wealth = new double[ALTERNATIVES.length];
    private double peak;

    /** Takes in the counts of one check, by cell. */
    public void check(long[] ofCanary, long[] ofStable) {
        bet(suspects(), ofCanary, ofStable);
        Arrays.setAll(canary, cell -> canary[cell] + ofCanary[cell]);
        Arrays.setAll(stable, cell -> stable[cell] + ofStable[cell]);
    }

    /** The cells that together lie beyond the margin by the most standard errors; none unless that is more than one. */
    private BitSet suspects() {
        List<Integer> byRatio = IntStream.range(0, CELLS).filter(cell -> canary[cell] + stable[cell] > 0)
                .boxed().sorted(Comparator.comparingDouble(cell -> stable[cell] / (double) canary[cell])).toList();
        var group = new BitSet();
        var best = new BitSet();
        double most = 1;
        for (int cell : byRatio.subList(0, Math.max(0, byRatio.size() - 1))) {
            group.set(cell);
            double canaryIn = sum(canary, group) + 0.5;
            double canaryOut = sum(canary) + 1 - canaryIn;
            double stableIn = sum(stable, group) + 0.5;
            double stableOut = sum(stable) + 1 - stableIn;
            double beyond = StrictMath.log(canaryIn * stableOut / (canaryOut * stableIn) / MARGIN)
                    / Math.sqrt(1 / canaryIn + 1 / canaryOut + 1 / stableIn + 1 / stableOut);
            if (beyond > most) {
                most = beyond;
                best = (BitSet) group.clone();
            }
        }
        return best;
    }

    private void bet(BitSet group, long[] ofCanary, long[] ofStable) {
        var table = new Table(sum(ofCanary), sum(ofStable), sum(ofCanary, group), sum(ofStable, group));
        double atMargin = table.logProbability(MARGIN);
        Arrays.setAll(wealth, i -> wealth[i] + table.logProbability(ALTERNATIVES[i]) - atMargin);
        peak = Math.max(peak, Logs.mix(WEIGHTS, wealth));
    }

    private record Table(long canary, long stable, long canaryIn, long stableIn) {
        /** ln of the probability of the canary's part, given all sums and this odds ratio. */
        double logProbability(double odds) {
            long in = canaryIn + stableIn;
            long least = Math.max(0, in - stable);
            double[] logs = new double[(int) (Math.min(in, canary) - least) + 1];
            for (int i = 1; i < logs.length; i++) {
                long x = least + i;
                logs[i] = logs[i - 1] + StrictMath.log(odds * (canary - x + 1) * (in - x + 1) / x / (stable - in + x));
            }
            double top = Arrays.stream(logs).max().orElseThrow();
            return logs[(int) (canaryIn - least)] - top
                    - StrictMath.log(Arrays.stream(logs).map(log -> StrictMath.exp(log - top)).sum());
        }
    }

    private static long sum(long[] counts) {
        return Arrays.stream(counts).sum();
    }

    private static long sum(long[] counts, BitSet group) {
        return group.stream().mapToLong(cell -> counts[cell]).sum();
    }

    /** ln of the largest evidence so far; within the margin it ever reaches ln E with probability at most 1/E. */
    public double peak() {
        return peak;
    }

    public void save(DataOutput out) throws IOException {
        for (int cell = 0; cell < CELLS; cell++) {
            out.writeLong(canary[cell]);
            out.writeLong(stable[cell]);
        }
        for (double log : wealth) {
            out.writeDouble(log);
        }
        out.writeDouble(peak);
    }

    public void load(DataInput in) throws IOException {
        for (int cell = 0; cell < CELLS; cell++) {
            canary[cell] = in.readLong();
            stable[cell] = in.readLong();
        }
        for (int i = 0; i < wealth.length; i++) {
            wealth[i] = in.readDouble();
        }
        peak = in.readDouble();
    }
}
