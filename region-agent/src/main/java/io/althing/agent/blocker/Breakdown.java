package io.althing.agent.blocker;

import static io.althing.agent.blocker.Excess.answered;
import static io.althing.agent.blocker.Excess.taken;

import io.althing.agent.plan.AnalysisState.Health;
import io.althing.serving.evidence.Margin;
import io.althing.telemetry.count.Visits;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the canary fails for clearly more of its latest users than the stable version and the error margin allow. Regular users are evidence only by
 * their first request, so no evidence shows failures that begin later. Not thread-safe.
 */
final class Breakdown {
    private static final int FEW = 10;
    private static final double MOST = 0.5;
    /** It is over once so many users would have met a failure, had it gone on. */
    private static final int SPARED = 7;

    /** What the visits are of. */
    enum Counted {
        USERS, REQUESTS
    }

    /** The version failed for so many of its latest users or requests. */
    record Found(Counted counted, long failed, long of) {
        String words() {
            return "the version failed for " + failed + " of its last " + of + " "
                    + counted.name().toLowerCase(Locale.ROOT);
        }
    }

    private final Counted counted;
    private final long patience;
    private final Margin margin;
    /** Of the checks since the canary began to exceed the margin. */
    private Excess run = Excess.NONE;
    /** Users whom it has answered since the last check in which it did. */
    private long answeredSince;
    private Visits.Count stable = Visits.Count.NONE;
    private Visits.Count canary = Visits.Count.NONE;
    private Optional<Found> found = Optional.empty();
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
     * @param patience after so many checks without users, it waits no longer for them to confirm a breakdown
     */
    Breakdown(Counted counted, long patience, Margin margin) {
        this.margin = margin;
        this.counted = counted;
        this.patience = patience;
    }

    /** Goes on from what {@link #found} and {@link #health} gave before a restart. */
    void resume(Optional<Found> before, boolean wasSilent) {
        found = before.filter(each -> each.counted() == counted);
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
        boolean answers = share(canary) <= MOST;
        if (tooFew(canary)) {
            doubted = empty == 0 ? answers : doubted && empty < patience;
            return;
        }
        judge(Excess.of(stable, canary), answers);
        judged = answers;
        stable = Visits.Count.NONE;
        canary = Visits.Count.NONE;
    }

    private void judge(Excess latest, boolean answers) {
        boolean well = answers && !latest.beyond(margin);
        doubted = found.isEmpty() || well;
        answeredSince = well ? answeredSince + answered(canary) : 0;
        Excess whole = run.plus(latest);
        if (well && (!whole.beyond(margin) || answeredSince * run.share() >= SPARED)) {
            found = Optional.empty();
            run = Excess.NONE;
            return;
        }
        run = whole.beyond(margin) ? whole : Excess.NONE;
        found = Stream.of(latest, whole).filter(excess -> !well && excess.clearlyBeyond(margin)).findFirst()
                .map(excess -> new Found(counted, excess.version().bad(), excess.version().n()))
                .or(() -> found);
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

    private static double share(Visits.Count count) {
        return (double) count.failed() / Math.max(1, taken(count));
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

    Optional<Found> found() {
        return found;
    }
}
