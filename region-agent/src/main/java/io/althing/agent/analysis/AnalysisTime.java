package io.althing.agent.analysis;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.canary.CanaryAnalysis;
import io.althing.registry.policy.RegionPolicy;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** How much time an analysis and its step have had. Not thread-safe. */
final class AnalysisTime {
    /** For the rest of a longer gap between two passes the agent stood still, as on a suspended machine. */
    private static final Duration LONGEST_PASS = Duration.ofSeconds(5);

    private final CanaryAnalysis analysis;
    /** How long the labels that decide anything are waited for. */
    private final Duration awaited;
    private final boolean waitsForUsers;
    private final PauseTime pause = new PauseTime();
    private Optional<AgentTime> seenAt = Optional.empty();
    private Optional<Instant> storedAt = Optional.empty();
    private Duration beforeStep = Duration.ZERO;
    private boolean monitoring;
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

    /**
     * Time passed. It does not count as the analysis' own while the rollout was held up or the agent away, nor does a clock that somebody set.
     *
     * @param proven whether traffic shows the split; else the time is no part of the pause
     */
    void passes(AgentTime now, boolean held, boolean proven) {
        seenAt.ifPresent(before -> {
            Duration passed = now.since(before.nanos());
            Duration still = passed.minus(LONGEST_PASS);
            if (still.isPositive()) {
                advance(new AgentTime(before.nanos() + still.toNanos(), before.wall().plus(still)), true);
            }
            if (!proven || still.isPositive()) {
                pause.stoodStill(proven ? still : passed);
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

    /** With the parameters of {@link PauseTime#enter}. */
    void enter(AgentTime now, Optional<RunningStep> interrupted, Duration lasted, boolean monitors) {
        advance(now, false);
        monitoring = monitors;
        pause.enter(now, interrupted, lasted, awaited.isPositive() && !monitors);
        canarySeen = Duration.ZERO;
        stableSeen = Duration.ZERO;
        unseen = Duration.ZERO;
        canaryCame = false;
        stableCame = false;
        stopped = false;
        mayHaveCome = interrupted.filter(step -> step.waitedMillis().isEmpty()).isPresent();
        waited = Duration.ofMillis(interrupted.flatMap(RunningStep::waitedMillis).orElse(0L));
        units = 0;
        beforeStep = analysis.lasted(now.wall());
    }

    /** @param complete whether the check had all numbers */
    void checked(AgentTime now, boolean complete, ArmWindows windows, Visits visits) {
        advance(now, false);
        Visits latest = visits.sinceRestart().orElse(visits);
        pause.checked(now, complete, windows.canary(), latest.canary());
        canaryCame |= Absence.requests(windows.canary(), latest.canary()) > 0;
        stableCame |= Absence.requests(windows.stable(), latest.stable()) > 0;
        canarySeen = Absence.requests(windows.canary(), visits.canary()) > 0 ? stepLasted() : canarySeen;
        stableSeen = Absence.requests(windows.stable(), visits.stable()) > 0 ? stepLasted() : stableSeen;
        unseen = stepLasted().minus(canarySeen.compareTo(stableSeen) < 0 ? canarySeen : stableSeen);
    }

    Optional<Boolean> keptUnanswered() {
        return pause.keptUnanswered();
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

    long since() {
        return pause.since();
    }

    Duration watchedEarlier() {
        return pause.earlier().minus(seenAt.map(pause::unwatched).orElse(Duration.ZERO));
    }

    /** How much of the analysis' time the step has had since it was entered. */
    Duration stepLasted() {
        return seenAt.map(now -> analysis.lasted(now.wall()).minus(beforeStep)).orElse(Duration.ZERO);
    }

    /** Until when the analysis' time still counts after a restart. */
    Optional<Instant> keptUntil() {
        return seenAt.map(AgentTime::wall).or(() -> storedAt);
    }

    /** How much of the step's pause is still over after a restart. */
    Duration keptOfStep() {
        Duration watched = seenAt.map(now -> now.since(since()).minus(pause.unwatched(now))).orElse(Duration.ZERO);
        return pause.earlier().plus(watched);
    }
}
