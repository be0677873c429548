package io.althing.agent.analysis;

import io.althing.agent.plan.AgentTime;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.Visits;
import java.time.Duration;
import java.util.Optional;

/** How much of a step's pause is over. Time counts only if the agent has its numbers. Not thread-safe. */
final class PauseTime {
    private boolean forLabels;
    private Duration earlier = Duration.ZERO;
    private long since;
    private long checkedAt;
    /** Whether the canary has answered a user in this step. */
    private boolean answered;
    /** The last check of the step that had all numbers; its beginning if there was none. A standstill moves it, to count only once. */
    private long completeAt;
    private boolean lacking;
    private boolean counting;
    /** Time of the step whose numbers will never come. */
    private Duration missed = Duration.ZERO;

    /**
     * @param interrupted the step, if it goes on after a restart
     * @param lasted the analysis' time, which stands for the step's where an earlier build kept none
     * @param awaitsLabels whether the pause gives labels their time
     */
    void enter(AgentTime now, Optional<RunningStep> interrupted, Duration lasted, boolean awaitsLabels) {
        forLabels = awaitsLabels;
        earlier = interrupted.map(step -> step.watchedMillis().map(Duration::ofMillis).orElse(lasted))
                .orElse(Duration.ZERO);
        since = now.nanos();
        checkedAt = since;
        answered = interrupted.filter(step -> step.unanswered().isEmpty()).isPresent();
        completeAt = since;
        counting = false;
        missed = Duration.ZERO;
    }

    void stoodStill(Duration length) {
        missed = missed.plus(length);
        completeAt += length.toNanos();
    }

    /** A check is taken. The time that lacks its numbers is not watched until they come, and they come only if counting had begun. */
    void checked(AgentTime now, boolean complete, ArmWindow canary, Visits.Count visits) {
        if (!answered && answers(canary, visits)) {
            answered = true;
            begin();
        }
        checkedAt = now.nanos();
        missed = complete && !counting ? unwatched(now) : missed;
        counting |= canary.requests() > 0;
        lacking = !complete;
        completeAt = complete ? now.nanos() : completeAt;
    }

    /** A failure brings no label. */
    private static boolean answers(ArmWindow window, Visits.Count visits) {
        return window.requests() > window.errors() || visits.arrivals() > visits.unanswered() + visits.failed();
    }

    /** A pause for labels counts from the check before the canary's first user. */
    private void begin() {
        if (forLabels) {
            earlier = Duration.ZERO;
            missed = Duration.ofNanos(Math.max(missed.toNanos(), checkedAt - since));
            completeAt = Math.max(completeAt, checkedAt);
        }
    }

    /** What a restart must know of a pause that has not begun. */
    Optional<Boolean> keptUnanswered() {
        return answered ? Optional.empty() : Optional.of(true);
    }

    /** Monotonic nanoseconds at which the step was entered. */
    long since() {
        return since;
    }

    /** What was over before a restart. */
    Duration earlier() {
        return earlier;
    }

    /** How much of the time since the step was entered does not count. */
    Duration unwatched(AgentTime now) {
        return lacking ? missed.plus(now.since(completeAt)) : missed;
    }
}
