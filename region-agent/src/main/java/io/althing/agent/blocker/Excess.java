package io.althing.agent.blocker;

import io.althing.agent.plan.ToleratedRate;
import io.althing.canary.metric.ArmCounts;
import io.althing.serving.evidence.Margin;
import io.althing.telemetry.count.Visits;
import java.util.List;

/**
 * A canary's failures beside those of the stable version.
 *
 * @param version without the users whom both versions failed
 * @param stable its own users, and those whom it was to answer in the canary's place: in a monitoring it has few others
 */
record Excess(ArmCounts version, ArmCounts stable) {
    static final Excess NONE = new Excess(ArmCounts.NONE, ArmCounts.NONE);
    private static final int FEW = 10;
    /** What passes for the stable version's share of failures while it has no users. */
    private static final double UNKNOWN = 0.1;

    static Excess of(Visits.Count stable, Visits.Count canary) {
        long own = canary.failed() - canary.lost();
        // a router of the user's own need not ask the stable version
        long passedOn = canary.lost() + canary.replaced() > 0 ? canary.failed() : 0;
        return new Excess(counts(own + answered(canary), own),
                counts(taken(stable) + passedOn, stable.failed() + canary.lost()));
    }

    private static ArmCounts counts(long users, long failed) {
        return new ArmCounts(users, failed, List.of());
    }

    /** Those for whom the version had room. One that hangs has room for few. */
    static long taken(Visits.Count count) {
        return Math.max(count.failed(), count.arrivals() - count.unanswered());
    }

    static long answered(Visits.Count count) {
        return taken(count) - count.failed();
    }

    Excess plus(Excess other) {
        return new Excess(counts(version.n() + other.version.n(), version.bad() + other.version.bad()),
                counts(stable.n() + other.stable.n(), stable.bad() + other.stable.bad()));
    }

    /** Of the canary's users, those whom it failed. */
    double share() {
        return (double) version.bad() / Math.max(1, version.n());
    }

    /** Whether the canary looks worse than the margin allows. */
    boolean beyond(Margin margin) {
        return share() > allowed(margin, stable.n() == 0 ? UNKNOWN : (double) stable.bad() / stable.n());
    }

    /** Whether chance does not explain that. */
    boolean clearlyBeyond(Margin margin) {
        return version.bad() >= FEW && beyond(margin) && version.bad() > (stable.n() == 0
                ? ToleratedRate.fixed(allowed(margin, UNKNOWN))
                : ToleratedRate.after(stable, rate -> allowed(margin, rate))).mostBad(version.n());
    }

    private static double allowed(Margin margin, double ofStable) {
        return margin.ratio() * ofStable + margin.shift();
    }
}
