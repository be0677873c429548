package io.althing.canary.bet;

import io.althing.canary.metric.Cells;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Logs;
import io.althing.serving.evidence.Arm;

/** Bets that the canary by itself is worse than a fixed rate. Stable plays no part. */
public final class SloBet implements Bet {

    private static final double SIZE = 8;
    private static final double PLAIN = StrictMath.log(1_000);

    private final double limit;
    private final int badCell;

    public SloBet(double slo, HarmDirection bad) {
        double harmful = bad == HarmDirection.INCREASE ? slo : 1 - slo;
        this.limit = Math.max(1e-6, Math.min(1 - 1e-6, harmful));
        this.badCell = bad == HarmDirection.INCREASE ? 1 : 0;
    }

    @Override
    public int components() {
        return Sizes.COUNT;
    }

    @Override
    public double[] logFactors(Cells check, Past past, double rho) {
        return logFactors(check);
    }

    /** Whether a canary that keeps the limit shows such counts less than once in a thousand times. */
    public boolean plainlyBroken(Cells check) {
        return Logs.mix(Sizes.weights(), logFactors(check)) >= PLAIN;
    }

    private double[] logFactors(Cells check) {
        long n = check.total(Arm.CANARY);
        long bad = check.of(Arm.CANARY)[badCell];
        double[] logs = new double[Sizes.COUNT];
        for (int j = 0; j < logs.length; j++) {
            double excess = Math.min(SIZE * Sizes.size(j) * StrictMath.sqrt(limit * (1 - limit)), 0.95 * (1 - limit));
            logs[j] = bad * StrictMath.log1p(excess / limit) + (n - bad) * StrictMath.log1p(-excess / (1 - limit));
        }
        return logs;
    }
}
