package io.althing.agent.port;

import io.althing.agent.plan.AnalysisState;
import io.althing.canary.Check;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import java.util.stream.Stream;

/** Whether users came to an analysis at all. Not thread-safe. */
public final class Attendance {
    private boolean used;
    /** Whether the agent's own gateway has had nobody, not even a user whom it knows from before a restart. */
    private boolean unvisited = true;
    /** Like {@link #unvisited}, in this step. A metrics server counts the requests of other agents' gateways, too. */
    private boolean bypassed;
    /** Whether the agent itself saw nobody in the last check. */
    private boolean nobody;
    private boolean checked;
    private boolean counted;

    /**
     * Takes in a check.
     *
     * @param placed whether the agent's gateway splits the traffic
     * @param whole whether no numbers were missing
     */
    public void check(ArmWindows windows, Visits came, boolean placed, boolean whole) {
        used |= Stream.of(windows.stable(), windows.canary()).anyMatch(arm -> arm.arrivals() + arm.requests() > 0);
        nobody = came.stable().arrivals() + came.canary().arrivals() == 0;
        // the first check after a restart repeats the last visits before it
        unvisited &= placed && (!checked || nobody);
        bypassed &= placed && nobody;
        checked = true;
        counted = whole;
    }

    public void newStep() {
        bypassed = true;
    }

    /** Whom the checks saw. */
    public AnalysisState.Visitors visitors() {
        if (used) {
            return AnalysisState.Visitors.SOME;
        }
        return unvisited ? AnalysisState.Visitors.NONE : AnalysisState.Visitors.UNKNOWN;
    }

    /** Whether the step has had no user here. Its counts alone do not tell: a metrics server's first ones are left out. */
    public boolean bypassed(Check.Totals totals) {
        return bypassed || (nobody && totals.stepCanary() + totals.stepStable() == 0);
    }

    /** Whether no check saw a request, and the last one had all numbers. */
    public boolean nobodyCame() {
        return counted && !used;
    }
}
