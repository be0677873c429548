package io.althing.earlywarning;

import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import java.util.Optional;

/**
 * How the versions have differed in one metric so far, by Mantel–Haenszel weights. Without taking it off, a steady difference would seem
 * to jump whenever the canary gets more users. Trouble of both versions may keep the odds ratio or the difference of the rates, so a check is held
 * against the one that fits it better. Of values, the high ones are counted: those above nine in ten of the stable version's,
 * or its highest if more share that.
 */
final class UsualDifference {
    /** A check this many deviations away is not learned as usual, or it would hide the next jump. */
    static final double OUTLIER = 4;

    /** So many outliers in a row are a lasting change. */
    private static final int LASTING = 3;
    private static final double HIGH = 0.9;
    private static final int HALVINGS = 60;

    private double forCanary = 1;
    private double forStable = 1;
    private double weights;
    private double squares;
    private long checks;
    private boolean warm;
    private int outliers;

    /** Users with and without the event, in each version. */
    private record Table(double canaryWith, double canaryWithout, double stableWith, double stableWithout) {
        static Table of(ArmCounts canary, ArmCounts stable) {
            int edge = edge(stable);
            long ofCanary = canary.bad() + above(canary, edge);
            long ofStable = stable.bad() + above(stable, edge);
            return new Table(ofCanary, canary.n() - ofCanary, ofStable, stable.n() - ofStable);
        }

        private static int edge(ArmCounts counts) {
            long below = 0;
            int edge = 0;
            for (ArmCounts.CellCount cell : counts.cells()) {
                if (below >= HIGH * counts.n() || (below > 0 && below + cell.count() == counts.n())) {
                    break;
                }
                below += cell.count();
                edge = cell.cell();
            }
            return edge;
        }

        private static long above(ArmCounts counts, int edge) {
            return counts.cells().stream().filter(cell -> cell.cell() > edge).mapToLong(ArmCounts.CellCount::count)
                    .sum();
        }

        /** Whether the same users and events could have been spread otherwise. */
        boolean free() {
            return Math.min(canaryWith, stableWithout) + Math.min(canaryWithout, stableWith) > 0;
        }

        /** The table with the same totals and this odds ratio. */
        Table expected(double oddsRatio) {
            double low = -Math.min(canaryWith, stableWithout);
            double high = Math.min(canaryWithout, stableWith);
            for (int i = 0; i < HALVINGS; i++) {
                double middle = (low + high) / 2;
                Table moved = moved(middle);
                if (moved.canaryWith * moved.stableWithout < oddsRatio * moved.canaryWithout * moved.stableWith) {
                    low = middle;
                } else {
                    high = middle;
                }
            }
            return moved((low + high) / 2);
        }

        /** The table with the same totals and this difference of the rates, if there is one. */
        Optional<Table> differing(double difference) {
            Table table = moved(weight() * (difference - canaryWith / canary() + stableWith / stable()));
            return Optional.of(table).filter(t -> Math.min(Math.min(t.canaryWith, t.canaryWithout),
                    Math.min(t.stableWith, t.stableWithout)) > 0);
        }

        double canary() {
            return canaryWith + canaryWithout;
        }

        double stable() {
            return stableWith + stableWithout;
        }

        double weight() {
            return canary() * stable() / (canary() + stable());
        }

        private Table moved(double toCanary) {
            return new Table(canaryWith + toCanary, canaryWithout - toCanary, stableWith - toCanary,
                    stableWithout + toCanary);
        }

        double deviance(Table expected) {
            return Math.max(0, term(canaryWith, expected.canaryWith) + term(canaryWithout, expected.canaryWithout)
                    + term(stableWith, expected.stableWith) + term(stableWithout, expected.stableWithout));
        }

        private static double term(double seen, double expected) {
            return seen == 0 ? 0 : 2 * seen * StrictMath.log(seen / expected);
        }
    }

    /**
     * Takes in a check, and gives its distance from those before in standard deviations. It is the root of the deviance: by the normal
     * approximation, a single error among a few users would lie many deviations away.
     */
    double surprise(MetricCounts counts) {
        Table seen = Table.of(counts.canary(), counts.stable());
        if (seen.canary() == 0 || seen.stable() == 0) {
            return 0;
        }
        // the first check may be that of a cold canary
        if (!warm) {
            warm = true;
            return 0;
        }
        double distance = seen.free() && weights > 0 ? distance(seen) : 0;
        double spread = spread(seen);
        outliers = Math.abs(distance) > OUTLIER * spread ? outliers + 1 : 0;
        if (outliers > 0 && outliers < LASTING) {
            return distance / spread;
        }
        squares += distance * distance;
        checks++;
        double users = seen.canary() + seen.stable();
        forCanary += seen.canaryWith() * seen.stableWithout() / users;
        forStable += seen.canaryWithout() * seen.stableWith() / users;
        weights += seen.weight();
        return distance / spread;
    }

    /** Latencies vary more from check to check than their number explains. What exceeds chance grows with a check's users. */
    private double spread(Table seen) {
        double excess = Math.max(0, squares - checks - Math.sqrt(2.0 * checks));
        return Math.sqrt(1 + excess / Math.max(1, weights) * seen.weight());
    }

    private double distance(Table seen) {
        Table byOdds = seen.expected(forCanary / forStable);
        Table expected = seen.differing((forCanary - forStable) / weights)
                .filter(byRates -> seen.deviance(byRates) < seen.deviance(byOdds)).orElse(byOdds);
        // the usual difference is an estimate, too
        double unsure = 1 + seen.weight() / weights;
        return Math.signum(seen.canaryWith() - expected.canaryWith()) * Math.sqrt(seen.deviance(expected) / unsure);
    }
}
