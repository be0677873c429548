package io.althing.agent.analysis;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentStatus;
import io.althing.canary.CheckCounts;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.CheckForest;
import io.althing.earlywarning.EarlyWarning;
import io.althing.earlywarning.RequestWatch;
import io.althing.earlywarning.Trace;
import io.althing.registry.policy.Finding;
import io.althing.registry.values.Blob;
import io.althing.telemetry.Sighting;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What else a rollout's checks and requests tell: how unusual the newest check is, how requests differ from what the model was trained on,
 * and whether earlier rollouts that began like this one failed. It is shown and logged; what follows from it, the policy says ({@link Signals}).
 *
 * <p>It is worked out beside the agent's thread: a forest that learns a few hundred requests takes seconds on a busy machine, and the agent
 * must hear the registry and roll back meanwhile. Checks that come during a check are caught up with at the next, requests are left out. Its
 * methods are for the agent's own thread.
 */
public final class EarlyWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyWarnings.class);
    private static final long SEED = 1;
    private static final int DRIFTS_SHOWN = 5;

    private final RolloutAnalysis.Subject subject;
    private final RolloutHistory history;
    private final Executor beside;
    private final CheckForest forest = new CheckForest(SEED);
    /** The index of the last check that the forest knows. */
    private long known;
    /** While it is set the forest and the watch belong to the check. */
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile Optional<RequestWatch> watch = Optional.empty();
    private Optional<Blob> remembered = Optional.empty();
    /** Whether the watch has taken in requests that {@link #remembered} lacks. */
    private volatile boolean news;
    private volatile AgentStatus.Outlook shown = new AgentStatus.Outlook(Optional.empty(),
            CheckForest.Rank.NONE, Optional.empty());
    /** How many checks there were, how many up to the last that has ended here, and how many up to the last that changed the standing. */
    private long checks;
    private volatile long ended;
    private long awaited;
    private Optional<Standing> standing = Optional.empty();
    private final Map<Finding, String> signals = new EnumMap<>(Finding.class);

    /** What decides whether a step may pass. */
    private record Standing(int step, boolean enoughUsers, boolean sound, boolean proven) {}

    EarlyWarnings(RolloutAnalysis.Subject subject, RolloutHistory history, Executor beside) {
        this.subject = subject;
        this.history = history;
        this.beside = new Computing(beside);
    }

    /**
     * Begins a check, unless one is still at work.
     *
     * @param trace all checks so far
     * @param requests seen since the last call
     * @param profile what the model was trained on; asked for once, when there is something to compare
     */
    void check(Trace trace, List<Sighting> requests, Supplier<Optional<ReferenceProfile>> profile, Instant at) {
        long number = ++checks;
        if (!looking.compareAndSet(false, true)) {
            return;
        }
        beside.execute(() -> {
            try {
                if (watch.isPresent() || !requests.isEmpty()) {
                    RequestWatch now = watch.orElseGet(() -> new RequestWatch(profile.get(), SEED, at));
                    now.check(requests, at);
                    watch = Optional.of(now);
                    news = !requests.isEmpty() || news;
                }
                show(trace);
            } catch (RuntimeException | Error e) {
                LOG.warn("no outlook on rollout {} from this check: {}", subject.rollout(), e.toString());
            } finally {
                ended = number;
                looking.set(false);
            }
        });
    }

    /** What the analysis knows by the last check. */
    void found(AnalysisState state) {
        var now = Optional.of(new Standing(state.step(),
                Math.min(state.stepCanary(), state.stepStable()) >= subject.policy().analysis().minSampleSize(),
                state.result().sound(), state.result() == AnalysisState.AnalysisResult.PROMOTE));
        if (!now.equals(standing)) {
            standing = now;
            awaited = checks;
        }
    }

    /** The signals so far, in their first words. One that is over stays: a paused rollout hears of it only when it goes on. */
    Map<Finding, String> signals(RolloutAnalysis analysis) {
        analysis.mirroredAnswers().mostDiffer().ifPresent(words -> signals.putIfAbsent(Finding.DRIFT, words));
        Signals.of(analysis.differences(), shown, subject.policy().names(Finding.DRIFT)).forEach(signals::putIfAbsent);
        return new EnumMap<>(signals);
    }

    /** Whether it lacks the check by which the step may pass. Later ones are not waited for: with a short interval one is always at work. */
    boolean behind() {
        return ended < awaited;
    }

    private void show(Trace trace) {
        CheckForest.Rank rank = shown.anomaly();
        for (CheckCounts check : trace.checks()) {
            // a joined check has so many users that the forest would take large differences for usual
            if (check.index() == known + 1) {
                rank = forest.check(check);
            }
            known = Math.max(known, check.index());
        }
        EarlyWarning.Warning warning = history.assess(trace);
        EarlyWarning.Level before = shown.warning().map(EarlyWarning.Warning::level).orElse(EarlyWarning.Level.NORMAL);
        if (warning.level() != before) {
            LOG.info(
                    "early warning for rollout {} of model {}: {} (by {}); the policy's field signals.earlyWarning says what follows",
                    subject.rollout(),
                    subject.model(), warning.advice(), warning.factors());
        }
        shown = new AgentStatus.Outlook(Optional.of(warning), rank, watch.map(EarlyWarnings::requests));
    }

    private static AgentStatus.Requests requests(RequestWatch watch) {
        return new AgentStatus.Requests(watch.units(), watch.findings(DRIFTS_SHOWN));
    }

    /** Goes on from what was remembered. */
    void resume(RequestWatch earlier) {
        watch = Optional.of(earlier);
        shown = new AgentStatus.Outlook(shown.warning(), shown.anomaly(), watch.map(EarlyWarnings::requests));
    }

    /** What requests looked like, to be remembered, as of the last check that has ended. */
    Optional<Blob> remembered(RecordJson json) {
        if (!looking.get() && (news || remembered.isEmpty())) {
            news = false;
            remembered = watch.map(now -> Blob.of(now.snapshot(json)));
        }
        return remembered;
    }

    /** Whether there is more to be remembered than at the last call. */
    boolean hasNews() {
        return !looking.get() && news;
    }

    /** As of the last check that has ended. */
    public AgentStatus.Outlook shown() {
        return shown;
    }
}
