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

    private Visits.Count stable = Visits.Count.NONE;
    private Visits.Count canary = Visits.Count.NONE;
    private Optional<String> found = Optional.empty();
    /** The first check after a restart repeats earlier visits without their failures, so it ends no breakdown. */
    private boolean resumed;
    private boolean judged;

    /** Goes on from what {@link #found} gave before a restart. */
    void resume(Optional<String> before) {
        found = before;
        resumed = true;
    }

    /** Takes in a check; those with few users are joined. */
    void check(Visits visits) {
        stable = stable.plus(visits.stable());
        canary = canary.plus(withoutOutage(visits.canary()));
        if (canary.failed() < FEW && taken(canary) - canary.failed() < FEW) {
            return;
        }
        found = share(canary) > Math.max(MOST, 2 * share(stable))
                ? Optional.of(
                        "the version failed for " + canary.failed() + " of its last " + taken(canary) + " users")
                : found.filter(before -> resumed || share(canary) > MOST);
        judged = !resumed;
        resumed = false;
        stable = Visits.Count.NONE;
        canary = Visits.Count.NONE;
    }

    /** Without the users whom stable did not answer either. In a monitoring it has too few users of its own to show an outage of both. */
    private static Visits.Count withoutOutage(Visits.Count canary) {
        return new Visits.Count(canary.arrivals() - canary.lost(), canary.unanswered(), 0, 0,
                canary.failed() - canary.lost(), 0);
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
            return Health.BROKEN_DOWN;
        }
        return judged ? Health.ANSWERS : Health.UNKNOWN;
    }

    /** For people; empty if there is none. */
    Optional<String> found() {
        return found;
    }
}
