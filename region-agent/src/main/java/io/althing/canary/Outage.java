package io.althing.canary;

import io.althing.canary.bet.Past;
import io.althing.canary.metric.Cells;
import io.althing.serving.evidence.Arm;

/**
 * Tells the checks of a rate in which the stable version fares far worse than usual. Bets on safety are sized for the usual rate and would lose
 * all they have won, and later bets would be sized for the outage. Stable's counts alone decide, and its failures speak for the canary; so a bet on safety
 * gains nothing on average by passing such a check.
 */
final class Outage {
    private static final long FEWEST = 10;
    private static final double LEAST_SHARE = 0.05;
    private static final double TIMES_USUAL = 5;

    private Outage() {}

    /**
     * Whether the check is one. A state that has lasted for half of all users is the usual one.
     *
     * @param usual the checks before, without outages
     * @param all the users of the checks before, without those of a {@link SharedOutage}
     */
    static boolean in(Cells check, Cells usual, long all, int badCell) {
        long bad = check.of(Arm.STABLE)[badCell];
        double expected = (usual.of(Arm.STABLE)[badCell] + 1.0) / (usual.total(Arm.STABLE) + 1.0);
        return bad >= FEWEST && bad > Math.max(LEAST_SHARE, TIMES_USUAL * expected) * check.total(Arm.STABLE)
                && usual.total() >= Past.ENOUGH && all < 2 * usual.total();
    }
}
