package io.althing.agent;

import io.althing.telemetry.Visits;
import java.util.Optional;

/**
 * Whether the canary fails for most of its latest users. Regular users are evidence only by their first request, so no evidence shows a breakdown
 * that begins later. Not thread-safe.
 */
final class Breakdown {
    private static final int FEW = 10;

    private Visits.Count stable = Visits.Count.NONE;
    private Visits.Count canary = Visits.Count.NONE;
    private Optional<String> found = Optional.empty();

    /** Takes in a check; those with few users are joined. */
    void check(Visits visits) {
        stable = stable.plus(visits.stable());
        canary = canary.plus(visits.canary());
        if (canary.failed() < FEW && canary.arrivals() - canary.failed() < FEW) {
            return;
        }
        found = share(canary) > Math.max(0.5, 2 * share(stable))
                ? Optional.of(
                        "the version failed for " + canary.failed() + " of its last " + canary.arrivals() + " users")
                : Optional.empty();
        stable = Visits.Count.NONE;
        canary = Visits.Count.NONE;
    }

    private static double share(Visits.Count count) {
        return (double) count.failed() / Math.max(1, count.arrivals());
    }

    /** For people; empty if there is none. */
    Optional<String> found() {
        return found;
    }
}
