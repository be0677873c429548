package io.althing.canary;

import io.althing.canary.bet.Past;
import io.althing.canary.metric.Cells;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.Scale;
import io.althing.canary.metric.Threshold;
import io.althing.serving.evidence.Arm;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import org.apache.commons.math3.special.Erf;

/**
 * The difference of the arms' means, stratified by check with Mantel–Haenszel weights, and its confidence sequence.
 */
final class EffectSize {

    private static final double ALPHA = 0.05;
    private static final int ROUNDS = 8;

    private double weightSum;
    private double differenceSum;
    private double canarySpread;
    private double stableSpread;

    void close(Cells check, Scale scale) {
        double canary = check.total(Arm.CANARY);
        double stable = check.total(Arm.STABLE);
        double weight = canary * stable / (canary + stable);
        weightSum += weight;
        differenceSum += weight * (mean(check.of(Arm.CANARY), scale) - mean(check.of(Arm.STABLE), scale));
        canarySpread += weight * weight / canary;
        stableSpread += weight * weight / stable;
    }

    /** The difference for which the interval is to be narrowest, in grid units. */
    static double planned(Limits limits, Scale scale, Cells past) {
        if (limits.promoteWithin().orElse(Threshold.ZERO) instanceof Threshold.Absolute a && a.value().signum() > 0) {
            double cap = scale instanceof Scale.Linear linear ? linear.high() - linear.low() : 1;
            return a.value().doubleValue() / cap;
        }
        return StrictMath.sqrt(Past.of(past, scale).variance()) / 10;
    }

    /**
     * @param totals
     *            the counts of all closed checks, for the variances
     * @param planned
     *            the difference the interval is to be narrowest for, in grid units
     */
    Optional<Effect> effect(Cells totals, Scale scale, double planned, HarmDirection bad) {
        if (weightSum == 0) {
            return Optional.empty();
        }
        double estimate = differenceSum / weightSum;
        boolean up = bad == HarmDirection.INCREASE;
        // before a small arm's first rare event, only the other arm tells how far equal versions may differ
        double pooled = Past.of(totals, scale).variance();
        double equal = pooled * (canarySpread + stableSpread) / (weightSum * weightSum);
        double better = halfWidth(Math.max(variance(totals, scale), equal),
                Math.max(planned, StrictMath.sqrt(pooled) / 10));
        double canary = mean(totals.of(Arm.CANARY), scale);
        double failing = up ? canary : 1 - canary;
        double worse = scale instanceof Scale.Binary && failing < 0.5
                ? towardsHarm(totals, scale, planned, failing)
                : better;
        // the canary's mean lies on the scale, so the stable version's mean limits the difference
        double stable = mean(totals.of(Arm.STABLE), scale);
        double low = Math.max(estimate - (up ? better : worse), -atMost(Math.max(stable, -estimate)));
        double high = Math.min(estimate + (up ? worse : better), atMost(Math.max(1 - stable, estimate)));
        double unit = scale instanceof Scale.Linear linear ? linear.high() - linear.low() : 1;
        return Optional.of(Effect.between(estimate * unit, Math.max(-1, low) * unit, Math.min(1, high) * unit));
    }

    /** The upper end for a mean of the stable version, as a share of the scale. It is above 0, so it never makes a difference look certain. */
    private double atMost(double share) {
        double width = 1;
        for (int round = 0; round < ROUNDS; round++) {
            double rate = Math.min(0.5, share + width);
            double there = rate * (1 - rate);
            width = halfWidth(there * stableSpread / (weightSum * weightSum), StrictMath.sqrt(there) / 10);
        }
        return share + width;
    }

    /** Before its first failures a rate has next to no variance. As in Wilson's interval, the worse end has that of the canary's rate at this end. */
    private double towardsHarm(Cells totals, Scale scale, double planned, double failing) {
        double seen = variance(totals, Arm.CANARY, scale);
        double whole = variance(totals, scale);
        double width = halfWidth(whole, planned);
        for (int round = 0; round < ROUNDS; round++) {
            double rate = Math.min(0.5, failing + width);
            double there = rate * (1 - rate);
            // a range that is tuned for a difference far below the rate's deviation grows with each round
            width = halfWidth(whole + Math.max(0, there - seen) * canarySpread / (weightSum * weightSum),
                    Math.max(planned, StrictMath.sqrt(there) / 10));
        }
        return width;
    }

    private static double halfWidth(double variance, double planned) {
        double information = 1 / variance;
        double bound = 2 * StrictMath.log(1 / ALPHA);
        double tuned = bound / (planned * planned) / (bound + StrictMath.log1p(bound));
        return StrictMath.sqrt((information + tuned) * (StrictMath.log((information + tuned) / tuned) + bound))
                / information;
    }

    /** The probability that the canary's mean is the higher one, in the normal approximation and with a flat prior. */
    double higher(Cells totals, Scale scale) {
        return weightSum == 0
                ? 0.5
                : Erf.erfc(-differenceSum / weightSum / StrictMath.sqrt(2 * variance(totals, scale))) / 2;
    }

    private double variance(Cells totals, Scale scale) {
        return (variance(totals, Arm.CANARY, scale) * canarySpread
                + variance(totals, Arm.STABLE, scale) * stableSpread) / (weightSum * weightSum);
    }

    private static double mean(long[] counts, Scale scale) {
        double sum = 0;
        double n = 0;
        for (int i = 0; i < counts.length; i++) {
            sum += counts[i] * scale.value(i);
            n += counts[i];
        }
        return sum / n;
    }

    private static double variance(Cells totals, Arm arm, Scale scale) {
        Cells one = new Cells(totals.size());
        long[] counts = totals.of(arm);
        for (int i = 0; i < counts.length; i++) {
            one.add(arm, i, counts[i]);
        }
        return Past.of(one, scale).variance();
    }

    void save(DataOutput out) throws IOException {
        out.writeDouble(weightSum);
        out.writeDouble(differenceSum);
        out.writeDouble(canarySpread);
        out.writeDouble(stableSpread);
    }

    void load(DataInput in) throws IOException {
        weightSum = in.readDouble();
        differenceSum = in.readDouble();
        canarySpread = in.readDouble();
        stableSpread = in.readDouble();
    }
}
