package io.althing.agent.blocker;

import io.althing.canary.MetricCounts;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks for a few related {@link Blocker}s. Not thread-safe. */
interface Detector {
    /**
     * What a check saw.
     *
     * @param placed whether the agent's gateway splits the traffic, and so knows whom a version turns away
     * @param scraped whether a metrics server counts the windows' requests
     * @param lacking why the windows are not all there is
     */
    record Seen(ArmWindows windows, Visits visits, boolean placed, boolean scraped, Optional<String> lacking) {}

    default void check(Seen seen) {}

    /** @param interrupted whether the step goes on after a restart */
    default void newStep(boolean monitoring, boolean interrupted) {}

    /** Goes on after a restart. */
    default void resume(StepBlockers.Kept kept) {}

    /**
     * Adds what it finds, each with its words for people.
     *
     * @param totals both versions' counts so far
     */
    void find(List<MetricCounts> totals, Map<Blocker, String> found);

    /** Whether only further users can show that what it found is over. */
    default boolean needsUsers() {
        return false;
    }
}
