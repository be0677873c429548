package io.althing.agent;

import io.althing.telemetry.Visits;
import java.util.Optional;

/**
 * Whether the canary answers those who are sent to it. Whom it has no time for says nothing of its answers, but a version that leaves many to
 * stable cannot serve everybody. Each check counts half as much as the next.
 */
record Room(Visits.Count stable, Visits.Count canary) {
    static final Room UNKNOWN = new Room(Visits.Count.NONE, Visits.Count.NONE);

    private static final double MOST = 0.01;
    private static final int FEW = 10;

    Room plus(Visits check) {
        return new Room(half(stable).plus(check.stable()), half(canary).plus(check.canary()));
    }

    private static Visits.Count half(Visits.Count count) {
        return new Visits.Count(count.arrivals() / 2, count.unanswered() / 2);
    }

    private static double share(Visits.Count count) {
        return (double) count.unanswered() / Math.max(1, count.arrivals());
    }

    /** Why the canary must not get more traffic; empty if it may. What hits both versions alike is no reason. */
    Optional<String> lacking() {
        return canary.unanswered() >= FEW && share(canary) > Math.max(MOST, 2 * share(stable))
                ? Optional.of("the canary is overloaded or restarts: " + canary.unanswered() + " of its last "
                        + canary.arrivals() + " users found it busy")
                : Optional.empty();
    }
}
