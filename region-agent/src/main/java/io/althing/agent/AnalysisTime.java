package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.canary.CanaryAnalysis;
import io.althing.registry.RegionPolicy;
import io.althing.telemetry.ArmWindow;
import io.althing.telemetry.ArmWindows;
import io.althing.telemetry.Visits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How much time an analysis and its step have had. A restart loses the labels that are awaited, so the time in which their requests came counts for
 * neither afterwards. Not thread-safe.
 */
final class AnalysisTime {
    /** For the rest of a longer gap between two passes the agent stood still, as on a suspended machine. */
    private static final Duration LONGEST_PASS = Duration.ofSeconds(5);

    private final CanaryAnalysis analysis;
    /** How long the labels that decide anything are waited for. */
    private final Duration awaited;
    private final boolean waitsForUsers;
    private Optional<AgentTime> seenAt = Optional.empty();
    private Optional<Instant> storedAt = Optional.empty();
    private Optional<Duration> beforeStart = Optional.empty();
    private Duration beforeStep = Duration.ZERO;
    private Duration watchedEarlier = Duration.ZERO;
    private boolean monitoring;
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
    /** For each version, how long the step had lasted at the last check in which it had users. */
    private Duration canarySeen = Duration.ZERO;
    private Duration stableSeen = Duration.ZERO;
    private Duration unseen = Duration.ZERO;
    private boolean canaryCame;
    private boolean stableCame;
    /** Whether both versions may have had users in this step before a restart. */
    private boolean mayHaveCome;
    /** The step's size at the last check. It may be of labels of the step before. */
    private long units;
    /** Whether the step waits for the first user of a version. */
    private boolean stopped;
    private Duration waited = Duration.ZERO;

    AnalysisTime(CanaryAnalysis analysis, RegionPolicy policy) {
        this.analysis = analysis;
        this.awaited = PolicyTraits.awaited(policy);
        this.waitsForUsers = policy.analysis().onNoData() == RegionPolicy.OnNoData.WAIT;
    }

    /** Goes on from what {@link #keptUntil} gave before a restart. */
    void resume(Optional<Instant> keptUntil) {
        storedAt = keptUntil;
    }

    /** Time passed. It does not count as the analysis' own while the rollout was held up or the agent away, nor does a clock that somebody set. */
    void passes(AgentTime now, boolean held) {
        seenAt.ifPresent(before -> {
            Duration still = now.since(before.nanos()).minus(LONGEST_PASS);
            if (still.isPositive()) {
                advance(new AgentTime(before.nanos() + still.toNanos(), before.wall().plus(still)), true);
                missed = missed.plus(still);
                completeAt += still.toNanos();
            }
        });
        advance(now, held);
    }

    private void advance(AgentTime now, boolean held) {
        storedAt.ifPresent(before -> analysis.clockSet(Duration.between(before, now.wall())));
        storedAt = Optional.empty();
        seenAt.ifPresent(before -> {
            Duration passed = held ? Duration.ZERO : now.since(before.nanos());
            waited = stopped ? waited.plus(passed) : waited;
            analysis.clockSet(Duration.between(before.wall(), now.wall()).minus(stopped ? Duration.ZERO : passed));
        });
        seenAt = Optional.of(now);
    }

    /**
     * @param interrupted the step, if it goes on after a restart
     * @param lasted the analysis' time, which stands for the step's where an earlier build kept none
     */
    void enter(AgentTime now, Optional<RunningStep> interrupted, Duration lasted, boolean monitors) {
        advance(now, false);
        monitoring = monitors;
        since = now.nanos();
        checkedAt = since;
        answered = interrupted.filter(step -> step.unanswered().isEmpty()).isPresent();
        completeAt = since;
        counting = false;
        missed = Duration.ZERO;
        canarySeen = Duration.ZERO;
        stableSeen = Duration.ZERO;
        unseen = Duration.ZERO;
        canaryCame = false;
        stableCame = false;
        stopped = false;
        mayHaveCome = interrupted.filter(step -> step.waitedMillis().isEmpty()).isPresent();
        waited = Duration.ofMillis(interrupted.flatMap(RunningStep::waitedMillis).orElse(0L));
        units = 0;
        watchedEarlier = interrupted.map(step -> step.watchedMillis().map(Duration::ofMillis).orElse(lasted))
                .orElse(Duration.ZERO);
        beforeStep = analysis.lasted(now.wall());
        beforeStart = beforeStart.or(() -> Optional.of(beforeStep));
    }

    /** A check is taken. The time that lacks its numbers is not watched until they come, and they come only if counting had begun. */
    void checked(AgentTime now, boolean complete, ArmWindows windows, Visits visits) {
        advance(now, false);
        Visits latest = visits.sinceRestart().orElse(visits);
        if (!answered && answers(windows.canary(), latest.canary())) {
            answered = true;
            beginPause();
        }
        checkedAt = now.nanos();
        missed = complete && !counting ? unwatched() : missed;
        counting |= windows.canary().requests() > 0;
        lacking = !complete;
        completeAt = complete ? now.nanos() : completeAt;
        canaryCame |= Absence.requests(windows.canary(), latest.canary()) > 0;
        stableCame |= Absence.requests(windows.stable(), latest.stable()) > 0;
        canarySeen = Absence.requests(windows.canary(), visits.canary()) > 0 ? stepLasted() : canarySeen;
        stableSeen = Absence.requests(windows.stable(), visits.stable()) > 0 ? stepLasted() : stableSeen;
        unseen = stepLasted().minus(canarySeen.compareTo(stableSeen) < 0 ? canarySeen : stableSeen);
    }

    /** A failure brings no label. */
    private static boolean answers(ArmWindow window, Visits.Count visits) {
        return window.requests() > window.errors() || visits.arrivals() > visits.unanswered() + visits.failed();
    }

    /** What a restart must know of a pause that has not begun. */
    Optional<Boolean> keptUnanswered() {
        return answered ? Optional.empty() : Optional.of(true);
    }

    /** A pause gives labels their time, so it counts from the check before the canary's first user. */
    private void beginPause() {
        if (awaited.isPositive() && !monitoring) {
            watchedEarlier = Duration.ZERO;
            missed = Duration.ofNanos(Math.max(missed.toNanos(), checkedAt - since));
            completeAt = Math.max(completeAt, checkedAt);
        }
    }

    /** Stops the time while the step waits for the first user of a version, who would otherwise find it used up. A blocked step uses its time. */
    void judged(AnalysisState state) {
        long before = units;
        units = Math.min(state.stepCanary(), state.stepStable());
        mayHaveCome &= units > 0;
        stopped = awaitsFirstUser() && units == before && (state.result().sound() || state.idle());
    }

    boolean awaitsFirstUser() {
        return waitsForUsers && !monitoring && !mayHaveCome && !(canaryCame && stableCame);
    }

    /** What a restart must know of a wait for the first user of a version. */
    Optional<Long> keptWait() {
        return Optional.of(stepLasted().plus(waited).toMillis()).filter(age -> awaitsFirstUser());
    }

    /** For how long the step's time was stopped. */
    Duration waited() {
        return waited;
    }

    /** For how much of the step's time one of the versions had been without users at the last check. */
    Duration unseen() {
        return unseen;
    }

    /** Monotonic nanoseconds at which the step was entered. */
    long since() {
        return since;
    }

    Duration watchedEarlier() {
        return watchedEarlier.minus(unwatched());
    }

    private Duration unwatched() {
        return seenAt.filter(now -> lacking).map(now -> now.since(completeAt)).orElse(Duration.ZERO).plus(missed);
    }

    /** How much of the analysis' time the step has had since it was entered. */
    Duration stepLasted() {
        return seenAt.map(now -> analysis.lasted(now.wall()).minus(beforeStep)).orElse(Duration.ZERO);
    }

    /** Until when the analysis' time still counts after a restart. */
    Optional<Instant> keptUntil() {
        return seenAt.map(AgentTime::wall).map(now -> now.minus(
                beforeStart.map(before -> lost(analysis.lasted(now).minus(before))).orElse(Duration.ZERO)))
                .or(() -> storedAt);
    }

    /** How much of the step's pause is still over after a restart. */
    Duration keptOfStep() {
        Duration watched = seenAt.map(now -> now.since(since)).orElse(Duration.ZERO).minus(unwatched());
        return watchedEarlier.plus(watched).minus(lost(watched));
    }

    private Duration lost(Duration of) {
        return of.compareTo(awaited) < 0 ? of : awaited;
    }
}
