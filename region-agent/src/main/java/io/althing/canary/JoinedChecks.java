package io.althing.canary;

import java.util.List;
import java.util.OptionalInt;

/**
 * Keeps the counts of a long analysis short. Neighbouring checks of one step and weight are joined, long ago sooner than lately: one that
 * was taken {@code t} ago stands for a fixed share of {@code t}. Evidence recomputed from joined checks is coarser, and as valid
 * unless a bandit changed the share between them.
 */
public final class JoinedChecks {
    private static final int MOST = 500;
    private static final int MOST_BYTES = 512 * 1024;
    private static final int CHECK_BYTES = 64;
    private static final int METRIC_BYTES = 120;
    private static final int CELL_BYTES = 30;

    private JoinedChecks() {}

    /**
     * Joins until there are at most {@value #MOST} checks, of half a mebibyte as JSON; fewer than each step and weight has are not to be had.
     *
     * @param checks ascending by index; changed in place
     * @return whether any were joined
     */
    public static boolean join(List<CheckCounts> checks) {
        int before = checks.size();
        OptionalInt next = tooMany(checks) ? cheapest(checks) : OptionalInt.empty();
        while (next.isPresent()) {
            CheckCounts later = checks.remove(next.getAsInt() + 1);
            checks.set(next.getAsInt(), checks.get(next.getAsInt()).plus(later));
            next = tooMany(checks) ? cheapest(checks) : OptionalInt.empty();
        }
        return checks.size() < before;
    }

    /** Whether there are more than {@link #join} leaves where it can. */
    public static boolean tooMany(List<CheckCounts> checks) {
        return checks.size() > MOST || checks.stream().mapToLong(JoinedChecks::bytes).sum() > MOST_BYTES;
    }

    private static long bytes(CheckCounts check) {
        long bytes = CHECK_BYTES;
        for (MetricCounts metric : check.metrics()) {
            bytes += METRIC_BYTES + metric.metric().length()
                    + (long) CELL_BYTES * (metric.canary().cells().size() + metric.stable().cells().size());
        }
        return bytes;
    }

    /** The first of the two neighbours that together stand for the least share of the time since. */
    private static OptionalInt cheapest(List<CheckCounts> checks) {
        OptionalInt cheapest = OptionalInt.empty();
        double least = Double.POSITIVE_INFINITY;
        long before = 0;
        for (int i = 0; i + 1 < checks.size(); i++) {
            CheckCounts next = checks.get(i + 1);
            double share = (next.index() - before) / (double) (checks.getLast().index() - before);
            if (share < least && checks.get(i).step() == next.step() && checks.get(i).weight() == next.weight()) {
                least = share;
                cheapest = OptionalInt.of(i);
            }
            before = checks.get(i).index();
        }
        return cheapest;
    }
}
