package io.althing.watch;

/**
 * A Shiryaev–Roberts e-detector (Shin, Ramdas and Rinaldo, arXiv 2203.03532) for a loss between 0 and 1. While the expected loss of each observation,
 * given those before, is at most the allowed one, the chance that the evidence reaches A within n observations is at most n/A.
 */
final class ChangeDetector {
    /** The part of its wealth that each bet loses on an observation without loss: the small ones find small changes, the last a collapse. */
    private static final double[] STAKES = {0.01, 0.025, 0.055, 0.11, 0.22, 0.45, 0.75, 0.97};

    private double[] wealth = new double[STAKES.length];

    /**
     * Takes an observation, and returns the evidence of a change.
     *
     * @param allowed above 0, and chosen without knowing this loss
     */
    double add(double loss, double allowed) {
        double sum = 0;
        for (int bet = 0; bet < STAKES.length; bet++) {
            wealth[bet] = (wealth[bet] + 1) * (1 + STAKES[bet] * (loss / allowed - 1));
            sum += wealth[bet];
        }
        return sum / STAKES.length;
    }

    void reset() {
        wealth = new double[STAKES.length];
    }
}
