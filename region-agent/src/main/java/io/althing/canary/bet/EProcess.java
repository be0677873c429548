package io.althing.canary.bet;

import io.althing.canary.metric.Logs;
import io.althing.canary.metric.Tuning.Onset;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;

/**
 * A family of wealth processes, one per component, each starting at one and fair under the null. With late onset two thirds
 * of each stake enter at the first check, a share 1/(3i(i−1)) enters at check i, and the rest waits as cash, so harm that
 * begins late meets fresh money; the sum stays fair because what enters depends on nothing seen.
 */
public final class EProcess {

    private static final double HELD_BACK = 1.0 / 3;

    /** Four hours at the usual interval; a step that waits, as in a freeze, takes many more. */
    private static final long MANY_CHECKS = 500;

    private final Onset onset;
    private final double[] logStake;
    private long checks;

    EProcess(int components, Onset onset) {
        this.onset = onset;
        this.logStake = new double[components];
        Arrays.fill(logStake, Double.NEGATIVE_INFINITY);
    }

    /**
     * How many checks' money enters in addition with a step's first check. After many checks next to none enters, and harm often begins with a
     * larger share, so such a step takes a part of the cash at once.
     */
    public static long atNewStep(long checksSoFar) {
        return checksSoFar > MANY_CHECKS ? checksSoFar / 2 : 0;
    }

    /**
     * Bets a check: the logarithms of its factors, one per component.
     *
     * @param joined how many checks it was, with the money that entered in them
     */
    void bet(double[] logFactors, long joined) {
        double fresh = fresh(checks + 1, checks + joined);
        checks += joined;
        for (int j = 0; j < logStake.length; j++) {
            logStake[j] = Logs.add(logStake[j], fresh) + logFactors[j];
        }
    }

    /** ln of each component's wealth, stakes and cash together. */
    double[] logWealth() {
        double[] wealth = new double[logStake.length];
        double cash = checks == 0 ? 0 : cashAfter(checks);
        for (int j = 0; j < wealth.length; j++) {
            wealth[j] = Logs.add(logStake[j], cash);
        }
        return wealth;
    }

    /** ln of what is staked in the check now open. */
    double[] openStakes() {
        double fresh = fresh(checks + 1, checks + 1);
        double[] stakes = new double[logStake.length];
        for (int j = 0; j < stakes.length; j++) {
            stakes[j] = Logs.add(logStake[j], fresh);
        }
        return stakes;
    }

    /** ln of what is not staked in the check now open. */
    double openCash() {
        return cashAfter(checks + 1);
    }

    private double cashAfter(long check) {
        return switch (onset) {
            case ANY_TIME -> StrictMath.log(HELD_BACK / check);
            case AT_ONCE -> Double.NEGATIVE_INFINITY;
        };
    }

    private double fresh(long first, long last) {
        return switch (onset) {
            case ANY_TIME -> StrictMath.log(first == 1
                    ? 1 - HELD_BACK / last
                    : HELD_BACK * (last - first + 1) / ((double) last * (first - 1)));
            case AT_ONCE -> first == 1 ? 0 : Double.NEGATIVE_INFINITY;
        };
    }

    void save(DataOutput out) throws IOException {
        out.writeLong(checks);
        for (double log : logStake) {
            out.writeDouble(log);
        }
    }

    void load(DataInput in) throws IOException {
        checks = in.readLong();
        for (int j = 0; j < logStake.length; j++) {
            logStake[j] = in.readDouble();
        }
    }
}
