package io.althing.canary.bet;

import io.althing.canary.metric.Cells;

/** A way to bet on one check of one metric. */
public interface Bet {

    /** Number of components. */
    int components();

    /**
     * The logarithms of the check's factors. Each factor has a mean of at most one under the bet's null, whatever the past.
     *
     * @param check
     *            counts of both arms
     * @param past
     *            what was known before
     * @param rho
     *            the canary's share of this check's observations
     */
    double[] logFactors(Cells check, Past past, double rho);
}
