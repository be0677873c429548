package io.althing.telemetry;

import io.althing.canary.LongSet;

/** Counts one arm's {@link Visits}. Safe for use by several threads; beyond {@value #MOST} users, each request of a further one counts. */
final class Visitors {
    private static final int MOST = 1 << 16;

    private final LongSet seen = new LongSet();
    private long arrivals;
    private long unanswered;
    private long late;

    synchronized void came(String unit, boolean answered, boolean replaced) {
        long id = LongSet.hash(unit) | 1;
        if (seen.contains(id)) {
            return;
        }
        if (seen.size() < MOST) {
            seen.add(id);
        }
        arrivals++;
        unanswered += answered ? 0 : 1;
        late += replaced ? 1 : 0;
    }

    synchronized Visits.Count drain() {
        var count = new Visits.Count(arrivals, unanswered, late);
        seen.clear();
        arrivals = 0;
        unanswered = 0;
        late = 0;
        return count;
    }
}
