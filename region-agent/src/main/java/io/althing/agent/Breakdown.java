package io.althing.agent;

import io.althing.agent.plan.AnalysisState.Health;
import io.althing.telemetry.Visits;
import java.util.Optional;

/**
 * Whether the canary fails for most of its latest users. Regular users are evidence only by their first request, so no evidence shows a breakdown
 * that begins later. Not thread-safe.
 */
final class Breakdown {
    private static final int FEW = 10;
    private static final double MOST = 0.5;
    private static final double NEARLY_ALL = 0.9;

    private final String counted;
    private final long patience;
    private Visits.Count stable = Visits.Count.NONE;
    private Visits.Count canary = Visits.Count.NONE;
    private Optional<String> found = Optional.empty();
    private boolean judged;
    private boolean silent;
    /** Until the first check after a restart. That one may lack its numbers, so only an answer in it ends a silence. */
    private boolean resumed;
    /**
     * Whether later users have yet to confirm it. Frequent users all come right after a check, so one moment's trouble may have hit most of them;
     * and a restart may have cured it.
     */
    private boolean doubted;
    /** Checks in a row in which the canary took nobody. */
    private long empty;

    /**
     * Has found none yet.
     *
     * @param counted what the visits are of, for people
     * @param patience after so many checks without users, it waits no longer for them to confirm a breakdown
     */
    Breakdown(String counted, long patience) {
        this.counted = counted;
        this.patience = patience;
    }

    /** Goes on from what {@link #found} and {@link #health} gave before a restart. */
    void resume(Optional<String> before, boolean wasSilent) {
        found = before;
        silent = wasSilent;
        resumed = true;
        doubted = true;
    }

    /** Takes in a check; those with few users are joined. */
    void check(Visits visits) {
        // in the check in which an outage ends, stable's failures still excuse the canary's
        silent = (silent && share(visits.canary()) > MOST)
                || (((resumed && silent) || visits.canary().arrivals() > 0) && answered(visits.canary()) == 0);
        resumed = false;
        judged &= answered(visits.canary()) > 0;
        empty = taken(visits.canary()) == 0 ? empty + 1 : 0;
        join(visits);
        long replaced = canary.failed() - canary.lost();
        boolean answers = share(canary) <= MOST;
        if (tooFew(canary)) {
            doubted = empty == 0 ? answers : doubted && empty < patience;
            return;
        }
        doubted = found.isEmpty();
        found = failsAlone(replaced)
                ? Optional.of(
                        "the version failed for " + canary.failed() + " of its last " + taken(canary) + " " + counted)
                : found.filter(before -> !answers);
        judged = answers;
        stable = Visits.Count.NONE;
        canary = Visits.Count.NONE;
    }

    /** An outage of both versions tells nothing about the users after it. */
    private void join(Visits visits) {
        boolean afresh = canary.lost() >= FEW && !tooFew(visits.canary());
        stable = afresh ? visits.stable() : stable.plus(visits.stable());
        canary = afresh ? visits.canary() : canary.plus(visits.canary());
    }

    private static boolean tooFew(Visits.Count count) {
        return count.failed() - count.lost() < FEW && answered(count) < FEW;
    }

    /**
     * In a monitoring stable has too few users of its own to show trouble of both versions. Two that fail equally often give it at most a quarter of
     * the canary's users, and fewer than half of those who get an answer.
     *
     * @param replaced for how many users stable answered in place of the failing canary
     */
    private boolean failsAlone(long replaced) {
        double ofAnswered = (double) replaced / (replaced + answered(canary));
        return (replaced > MOST * taken(canary) || ofAnswered > NEARLY_ALL) && ofAnswered > 2 * share(stable);
    }

    private static long answered(Visits.Count count) {
        return taken(count) - count.failed();
    }

    private static double share(Visits.Count count) {
        return (double) count.failed() / Math.max(1, taken(count));
    }

    /** Those for whom the version had room. One that hangs has room for few. */
    private static long taken(Visits.Count count) {
        return Math.max(count.failed(), count.arrivals() - count.unanswered());
    }

    Health health() {
        if (found.isPresent()) {
            return doubted ? Health.SUSPECTED : Health.BROKEN_DOWN;
        }
        if (silent) {
            return Health.SILENT;
        }
        return judged ? Health.ANSWERS : Health.UNKNOWN;
    }

    /** For people; empty if there is none. */
    Optional<String> found() {
        return found;
    }
}
