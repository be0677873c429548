package io.althing.chaos.users;

import java.util.Locale;
import org.apache.commons.math3.distribution.BetaDistribution;

/**
 * How often something happened that may happen only so often.
 *
 * @param promised the most that its probability may be
 */
record Rate(long hits, long trials, double promised) {
    private static final double TAIL = 0.025;

    /** With {@link #most}, the two-sided 95 % Clopper–Pearson interval. */
    double least() {
        return hits == 0 ? 0 : new BetaDistribution(null, hits, trials - hits + 1.0).inverseCumulativeProbability(TAIL);
    }

    double most() {
        return hits >= trials
                ? 1
                : new BetaDistribution(null, hits + 1.0, trials - hits).inverseCumulativeProbability(1 - TAIL);
    }

    /** The promise counts as broken once that is sure. */
    boolean kept() {
        return least() <= promised;
    }

    /** @param what such as "harmless rollouts rolled back" */
    String words(String what) {
        return String.format(Locale.ROOT,
                "%d of %d %s: %.2f %% (95 %% interval %.2f to %.2f %%), promised: at most %.0f %%",
                hits, trials, what, 100.0 * hits / Math.max(1, trials), 100 * least(), 100 * most(), 100 * promised);
    }
}
