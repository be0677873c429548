package io.althing.agent.blocker;

import io.althing.telemetry.count.Visits;
import java.util.Optional;

/**
 * Whether the canary answers those who are sent to it. Whom it has no time for says nothing of its answers, but a version that leaves many to
 * stable cannot serve everybody. Earlier checks count half once there are many users, or once the canary has answered so many in a row that chance
 * does not explain it; so a canary with few users in each check is noticed, too.
 *
 * @param run users of the canary since the last check in which it turned one away
 */
record OverloadCounts(Visits.Count stable, Visits.Count canary, long run) {
    static final OverloadCounts UNKNOWN = new OverloadCounts(Visits.Count.NONE, Visits.Count.NONE, 0);

    private static final double MOST = 0.01;
    private static final int FEW = 10;
    /** So many users would have been turned away in a run that shows a change. */
    private static final int EXPECTED = 3;

    OverloadCounts plus(Visits check) {
        long longer = check.canary().unanswered() > 0 ? 0 : run + check.canary().arrivals();
        boolean fades = canary.unanswered() == 0 || canary.arrivals() >= FEW / MOST
                || longer * share(canary) >= EXPECTED;
        return new OverloadCounts((fades ? half(stable) : stable).plus(check.stable()),
                (fades ? half(canary) : canary).plus(check.canary()), longer);
    }

    /** Like {@link #plus}, without the canary's failures that do not count. */
    OverloadCounts plusBusy(Visits check) {
        return plus(new Visits(check.stable(), new Visits.Count(check.canary().arrivals(),
                Math.max(0, check.canary().unanswered() - check.canary().excused()))));
    }

    private static Visits.Count half(Visits.Count count) {
        return new Visits.Count(count.arrivals() / 2, count.unanswered() / 2);
    }

    private static double share(Visits.Count count) {
        return (double) count.unanswered() / Math.max(1, count.arrivals());
    }

    /** Whether the canary leaves many users unanswered. What hits both versions alike is not counted. */
    boolean many() {
        return canary.unanswered() >= FEW && share(canary) > Math.max(MOST, 2 * share(stable));
    }

    /** Whether those are more than this share of its users. */
    boolean above(double share) {
        return many() && share(canary) > share;
    }

    /** Why the canary must not get more traffic; empty if it may. */
    Optional<String> lacking() {
        return many()
                ? Optional.of("the canary is overloaded or restarts: " + canary.unanswered() + " of its last "
                        + canary.arrivals() + " users found it busy")
                : Optional.empty();
    }
}
