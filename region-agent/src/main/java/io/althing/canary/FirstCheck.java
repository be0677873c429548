package io.althing.canary;

import io.althing.canary.bet.BetProcess;
import io.althing.canary.bet.Past;
import io.althing.canary.metric.Cells;
import io.althing.canary.metric.Scale;
import io.althing.serving.evidence.Arm;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Makes evidence of a metric's first check, before which there is nothing to guess by. Regular users count once in a step, so it may be the only one.
 * A random part of stable's values gives the guess, or of the canary's where stable has few, and the bet is on all others, by their own totals.
 */
final class FirstCheck {
    private static final long ONE_IN = 10;
    private static final long MOST_DRAWN = 1_000;

    private FirstCheck() {}

    /** What may be bet on; empty if both have too few values to spare some. A canary that is judged alone needs no guess. */
    static Optional<BetProcess.Observed> of(Cells check, Scale scale, long joined) {
        long stable = check.total(Arm.STABLE);
        Arm source = stable > 0 && stable < 2 * Past.ENOUGH ? Arm.CANARY : Arm.STABLE;
        long available = check.total(source);
        if (stable > 0 && available < 2 * Past.ENOUGH) {
            return Optional.empty();
        }
        var drawn = new Cells(check.size());
        var rest = new Cells(check.size());
        rest.addAll(check);
        var chance = new SplittableRandom(check.total());
        long many = Math.min(available, Math.clamp(available / ONE_IN, Past.ENOUGH, MOST_DRAWN));
        while (drawn.total() < many) {
            int cell = cell(rest.of(source), chance.nextLong(rest.total(source)));
            rest.add(source, cell, -1);
            drawn.add(source, cell, 1);
        }
        return Optional.of(new BetProcess.Observed(rest, drawn, Past.of(drawn, scale),
                rest.total(Arm.CANARY) / (double) rest.total(), joined));
    }

    /** The canary's values without stable's, for an objective. */
    static Optional<BetProcess.Observed> alone(Cells check, Scale scale, long joined) {
        var canary = new Cells(check.size());
        canary.add(Arm.CANARY, check.occupied(Arm.CANARY));
        return of(canary, scale, joined);
    }

    /** The cell of the value that has so many before it. */
    private static int cell(long[] counts, long rank) {
        int cell = 0;
        for (long seen = counts[0]; seen <= rank; seen += counts[cell]) {
            cell++;
        }
        return cell;
    }
}
