package io.althing.agent.blocker;

import io.althing.canary.MetricCounts;
import io.althing.telemetry.count.Visits;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Notices that the canary leaves many of its users unanswered. */
final class CanaryOverload implements Detector {
    private OverloadCounts room = OverloadCounts.UNKNOWN;
    /** Like {@link #room}, for the canary's failures that do not count. Its answers do, so it looks better than it is. */
    private OverloadCounts excused = OverloadCounts.UNKNOWN;
    /** {@link #room} without those failures. */
    private OverloadCounts busy = OverloadCounts.UNKNOWN;

    @Override
    public void check(Seen seen) {
        Optional<Visits> visits = Optional.of(seen.visits()).filter(_ -> seen.placed());
        room = visits.map(room::plus).orElse(OverloadCounts.UNKNOWN);
        excused = visits.map(Visits::canary).map(canary -> excused.plus(new Visits(Visits.Count.NONE,
                new Visits.Count(canary.arrivals(), canary.excused())))).orElse(OverloadCounts.UNKNOWN);
        busy = visits.map(busy::plusBusy).orElse(OverloadCounts.UNKNOWN);
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        if (excused.many()) {
            found.put(Blocker.HIDDEN_FAILURES, "the canary failed for " + excused.canary().unanswered()
                    + " of its last " + excused.canary().arrivals()
                    + " users while the stable version was overloaded or failed, too;"
                    + " errors cannot be compared until the stable version has room");
        }
        OverloadCounts overload = excused.many() ? busy : room;
        overload.lacking().ifPresent(why -> found.put(Blocker.OVERLOAD, why));
        overload.lacking().filter(_ -> overload.above(0.1)).ifPresent(why -> found.put(Blocker.BAD_OVERLOAD, why));
        overload.lacking().filter(_ -> overload.above(0.5)).ifPresent(why -> found.put(Blocker.SWAMPED, why));
    }

    @Override
    public boolean needsUsers() {
        return room.many() || excused.many();
    }
}
