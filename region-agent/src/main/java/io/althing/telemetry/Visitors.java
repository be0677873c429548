package io.althing.telemetry;

import io.althing.serving.evidence.LongSet;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.telemetry.count.Visits;

/** Counts one arm's {@link Visits}. Safe for use by several threads; beyond {@value #MOST} users, each request of a further one counts. */
final class Visitors {
    private static final int MOST = 1 << 16;

    private final LongSet seen = new LongSet();
    /** Those of them who count as failed. */
    private final LongSet blamed = new LongSet();
    private long arrivals;
    private long unanswered;
    private long replaced;
    private long excused;
    private long failed;
    private long lost;

    synchronized void came(RequestOutcome request, boolean byOther) {
        long id = LongSet.hash(request.unit()) | 1;
        if (seen.contains(id)) {
            // a conversation's later turns are longer, and may be the only ones that break
            if (request.part().brokeOff() && request.counts() && !blamed.contains(id)) {
                blamed.add(id);
                failed++;
            }
            return;
        }
        if (seen.size() < MOST) {
            seen.add(id);
        }
        arrivals++;
        unanswered += request.counts() && !leftOnlyVersion(request) ? 0 : 1;
        replaced += byOther ? 1 : 0;
        excused += request.failed() && !request.counts() ? 1 : 0;
        if (request.failed() && request.counts()) {
            failed++;
            if (seen.contains(id)) {
                blamed.add(id);
            }
            lost += request.servedBy().isEmpty() && !request.part().brokeOff() && request.part().share().isPresent()
                    ? 1
                    : 0;
        }
    }

    /** After a rollback nothing else shows such users. Beside a canary they are {@link Leavers}. */
    private static boolean leftOnlyVersion(RequestOutcome request) {
        return request.part().left() && request.part().share().isEmpty();
    }

    synchronized Visits.Count drain() {
        var count = new Visits.Count(arrivals, unanswered, replaced, excused, failed, lost);
        seen.clear();
        blamed.clear();
        arrivals = 0;
        unanswered = 0;
        replaced = 0;
        excused = 0;
        failed = 0;
        lost = 0;
        return count;
    }
}
