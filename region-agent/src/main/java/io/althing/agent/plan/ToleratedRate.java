package io.althing.agent.plan;

import io.althing.canary.metric.ArmCounts;
import java.util.function.DoubleUnaryOperator;
import org.apache.commons.math3.distribution.BetaDistribution;

/**
 * The share of bad trials that users may meet, given those of a baseline. Its uncertainty and that of the watch are exact binomial bounds, added in
 * squares; standard errors would fail for few trials and for rare events.
 *
 * @param rate as the baseline's counts give it
 * @param highest as a baseline that was merely lucky would give it
 */
public record ToleratedRate(double rate, double highest) {
    /** The chance of a normal value beyond three standard errors. */
    private static final double BY_CHANCE = 0.00135;

    /** One that no baseline makes uncertain. */
    public static ToleratedRate fixed(double rate) {
        return new ToleratedRate(rate, rate);
    }

    /** @param tolerated gives the tolerated rate for a true rate of the baseline; it does not fall */
    public static ToleratedRate after(ArmCounts baseline, DoubleUnaryOperator tolerated) {
        return new ToleratedRate(tolerated.applyAsDouble(baseline.bad() / (double) baseline.n()),
                tolerated.applyAsDouble(1 - lowest(baseline.n() - baseline.bad(), baseline.n())));
    }

    /** The most bad ones of so many trials that chance explains; all of them if the trials are too few to show anything. */
    public long mostBad(long trials) {
        long explained = 0;
        long unexplained = trials + 1;
        while (unexplained - explained > 1) {
            long bad = (explained + unexplained) / 2;
            double seen = bad / (double) trials;
            if (seen - rate > StrictMath.hypot(seen - lowest(bad, trials), highest - rate)) {
                unexplained = bad;
            } else {
                explained = bad;
            }
        }
        return explained;
    }

    /** Clopper and Pearson's lower bound of a rate. */
    private static double lowest(long events, long trials) {
        return events == 0
                ? 0
                : new BetaDistribution((double) events, trials - events + 1.0).inverseCumulativeProbability(BY_CHANCE);
    }
}
