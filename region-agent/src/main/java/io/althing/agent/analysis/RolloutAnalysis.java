package io.althing.agent.analysis;

import io.althing.agent.blocker.Blocker;
import io.althing.agent.blocker.LabelTrust;
import io.althing.agent.blocker.StepBlockers;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.CheckRecord;
import io.althing.agent.plan.Feed;
import io.althing.agent.plan.Gating;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.Attendance;
import io.althing.agent.port.Observations;
import io.althing.agent.port.SharedAlpha;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.StepStart;
import io.althing.canary.Verdict;
import io.althing.canary.metric.CanarySettings;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.Trace;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.RegionEvidence;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One region's analysis of one rollout: checks taken at the policy's interval, and the path the evidence took.
 *
 * <p>Labels of requests routed under an earlier weight still come in for a label window after the weight changed, and for a check longer. For
 * so long the checks are taken without a declared weight, where bets are fair by the check's own totals; whether traffic arrives as
 * declared is checked all the same. Not thread-safe.
 */
public final class RolloutAnalysis {
    /** What is judged, where, and by which policy. */
    public record Subject(ModelName model, RolloutId rollout, Region region, RegionPolicy policy, SharedAlpha alpha) {
        public Subject(ModelName model, RolloutId rollout, Region region, RegionPolicy policy) {
            this(model, rollout, region, policy, new SharedAlpha(1));
        }

        CanarySettings settings() {
            return alpha.of(AnalysisSettings.settings(policy));
        }

        public Optional<Duration> labelWindow() {
            return PolicyTraits.labelWindow(policy);
        }
    }

    private final Subject subject;
    private final CanaryAnalysis analysis;
    private final CheckHistory history;
    private final StepBlockers blockers;
    private final Attendance attendance = new Attendance();
    private final Absence absence = new Absence();
    private final MissingMetrics missing = new MissingMetrics();
    private final AnalysisTime time;
    private final BanditWeight bandit;
    private StepWait waiting = new StepWait(false);
    private Optional<Check> last = Optional.empty();
    private List<MetricCounts> ofLastStep = List.of();
    /** Whether the last check was taken in this step, and since the agent started. */
    private boolean current;
    private RegionEvidence evidence = new RegionEvidence(0, LogWealth.ONE, LogWealth.ONE, List.of());
    private Optional<Long> settleAt = Optional.empty();
    private Optional<RunningStep> interrupted = Optional.empty();
    private int step = -1;
    private int weight;
    private Observations.Counting counting = Observations.Counting.UNITS;
    private Duration lasted = Duration.ZERO;
    private long nextCheck;
    private boolean closed;
    private Optional<String> mirrored = Optional.empty();
    private MirroredAnswers mirroredAnswers = MirroredAnswers.NONE;

    /** @param earlierChecks checks of this rollout that were reported by somebody who does not remember them */
    public RolloutAnalysis(Subject subject, long earlierChecks) {
        this(subject, new CanaryAnalysis(subject.settings()), List.of(), earlierChecks, LabelTrust.NONE);
    }

    private RolloutAnalysis(Subject subject, CanaryAnalysis analysis, List<CheckCounts> checks, long earlierChecks,
            LabelTrust labels) {
        this.subject = subject;
        this.analysis = analysis;
        this.history = new CheckHistory(subject, checks, earlierChecks, analysis.evidence().peak());
        this.blockers = new StepBlockers(subject.model(), subject.policy(), analysis, labels);
        this.bandit = new BanditWeight(analysis, interval());
        this.time = new AnalysisTime(analysis, subject.policy());
    }

    private void note(Check check) {
        last = Optional.of(check);
        ofLastStep = analysis.ofStep();
        lasted = analysis.lasted(check.closedAt());
        evidence = history.draw(check);
    }

    /**
     * Goes on from a memory.
     *
     * @throws IllegalArgumentException if it is of another rollout or policy
     */
    public static RolloutAnalysis resume(Subject subject, AnalysisMemory memory) {
        if (!memory.rollout().equals(subject.rollout())) {
            throw new IllegalArgumentException("the memory is of rollout " + memory.rollout());
        }
        var restored = CanaryAnalysis.restore(subject.settings(), memory.analysis().bytes());
        var analysis = new RolloutAnalysis(subject, restored, memory.checks(), memory.earlierChecks(), memory.labels());
        if (!memory.checks().isEmpty()) {
            Feed.size(restored, subject.policy());
            analysis.judgeAsIn(memory.checks().getLast().step());
            analysis.note(restored.again(memory.checks().getLast(), memory.at().orElse(Instant.EPOCH)));
        }
        analysis.time.resume(memory.at());
        analysis.blockers.resume(memory.running().flatMap(RunningStep::blockers).orElse(StepBlockers.Kept.NONE));
        analysis.interrupted = memory.running();
        memory.running().flatMap(RunningStep::absent).ifPresent(analysis.absence::resume);
        return analysis;
    }

    public AnalysisMemory memory() {
        return new AnalysisMemory(3, subject.rollout(), Blob.of(analysis.snapshot()), history.checks(),
                history.earlier(), Optional.empty(), blockers.labels(), Optional.empty(),
                step < 0
                        ? interrupted
                        : Optional.of(new RunningStep(step, weight, Optional.of(time.keptOfStep().toMillis()),
                                absence.kept(), lacking().map(blockers::kept), Optional.empty(),
                                lacking().map(why -> waiting.hadPass()).filter(had -> had), time.keptWait(),
                                time.keptUnanswered())),
                time.keptUntil());
    }

    public Subject subject() {
        return subject;
    }

    /** What the checks from the next step on are made of. */
    public void counts(Observations.Counting what) {
        counting = what;
    }

    /** Whether this is the step that an agent's restart interrupted. */
    boolean interruptedIn(int newStep, int newWeight) {
        return interrupted.filter(was -> was.step() == newStep && was.weightBasisPoints() == newWeight).isPresent();
    }

    /** A weight became active, or the agent was started again under it. */
    public void enter(int newStep, int newWeight, AgentTime now) {
        boolean first = last.isEmpty() && step < 0;
        current = false;
        boolean goesOn = interruptedIn(newStep, newWeight);
        waiting = new StepWait(goesOn && interrupted.flatMap(RunningStep::lostPass).orElse(false));
        time.enter(now, interrupted.filter(was -> goesOn), lasted, PolicyTraits.monitors(subject.policy(), newStep));
        interrupted = Optional.empty();
        blockers.newStep(PolicyTraits.monitors(subject.policy(), newStep), goesOn && last.isPresent());
        attendance.newStep();
        step = newStep;
        judgeAsIn(step);
        weight = newWeight;
        nextCheck = now.nanos() + interval().toNanos();
        if (goesOn) {
            settleAt = Optional.of(nextCheck);
            explored().ifPresent(explore -> bandit.choose(explore, now));
        } else {
            settleAt = first
                    ? Optional.empty()
                    : subject.labelWindow()
                            .map(window -> now.nanos() + window.plus(interval().multipliedBy(2)).toNanos());
            begin(now);
        }
    }

    private void judgeAsIn(int index) {
        analysis.waive(Gating.leftToPerson(subject.policy(), index), PolicyTraits.monitors(subject.policy(), index));
        analysis.shifting(PolicyTraits.step(subject.policy(), index, RegionPolicy.Step.Explore.class).isPresent());
    }

    void passes(AgentTime now, boolean held, boolean proven) {
        time.passes(now, held, proven);
    }

    /** Notes whether the step waits with its pass, or for a person's answer. */
    void follow(RegionView.Part part, boolean viewIsCurrent) {
        waiting.note(part, viewIsCurrent, time.stepLasted(), troubles().keySet(),
                Signals.doubted(differences()));
    }

    private Map<Blocker, String> troubles() {
        Map<Blocker, String> found = blockers.found(totals());
        found.keySet().removeIf(blocker -> !blocker.isTrouble());
        return found;
    }

    /**
     * Whether the step has lost its pass to a peak of load or of failures, and has had no chance to pass again. Users may never come to a
     * standby again, so it waits for them only where the end of its time would roll the canary back.
     */
    boolean awaitsUsers(boolean leads) {
        return waiting.lostPass() && blockers.awaitsUsers()
                && (leads || subject.policy().analysis().onInconclusive() == RegionPolicy.OnInconclusive.ROLLBACK);
    }

    private Duration interval() {
        return Duration.ofMillis(subject.policy().analysis().intervalMillis());
    }

    private void begin(AgentTime now) {
        int routed = counting == Observations.Counting.REQUESTS || explored().isPresent() ? 0 : weight;
        analysis.beginStep(new StepStart(step, settleAt.isPresent() && !full() ? 0 : declared(), routed, now.wall()));
    }

    /** The weight by which bets are fair after each request; 0 if there is none. */
    private int declared() {
        boolean fair = counting == Observations.Counting.UNITS && explored().isEmpty();
        return full() || (fair && PolicyTraits.countsEverybody(subject.policy())) ? weight : 0;
    }

    /** Whether the canary has all traffic, and so is judged alone, whoever counts. */
    private boolean full() {
        return weight == StepStart.FULL;
    }

    /** What the next check counts was routed by this weight: not by the step's where the agent chooses it, or the version leaves in steps. */
    public void routed(int actual) {
        if (explored().isEmpty() && actual != weight) {
            settleAt = Optional.empty();
            analysis.declare(0);
        }
        if (counting != Observations.Counting.REQUESTS) {
            analysis.route(actual);
        }
    }

    /** Whether it takes checks: it has been told its step since the agent started, and is not closed. */
    boolean open() {
        return step >= 0 && !closed;
    }

    /** How alike both versions answered the same requests, for people. */
    void compared(Optional<String> answers) {
        mirrored = answers;
    }

    /** The step, if the agent chooses its weight. */
    private Optional<RegionPolicy.Step.Explore> explored() {
        return PolicyTraits.step(subject.policy(), step, RegionPolicy.Step.Explore.class);
    }

    MirroredAnswers mirroredAnswers() {
        return mirroredAnswers;
    }

    StepBlockers blockers() {
        return blockers;
    }

    public Attendance attendance() {
        return attendance;
    }

    /** Whether a check is due. */
    boolean due(AgentTime now) {
        return open() && now.nanos() >= nextCheck;
    }

    /** Takes a check of everything observed so far. */
    void check(ArmWindows windows, AgentTime now) {
        check(windows, Visits.of(windows), Optional.empty(), now);
    }

    /**
     * Takes a check. One before its time puts off no other: it has less, and comes at each pass while a router takes no new weight.
     *
     * @param lacking why the windows are not all there is; a part is judged for harm, and nothing goes forward by it
     */
    public void check(ArmWindows windows, Visits visits, Optional<String> lacking, AgentTime now) {
        boolean placed = counting != Observations.Counting.REQUESTS;
        blockers.check(windows, visits, placed, lacking);
        attendance.check(windows, visits, placed, lacking.isEmpty());
        if (!placed) {
            absence.check(windows, visits, now);
        }
        boolean absent = last.map(Check::totals).flatMap(absence::lacking).isPresent();
        time.checked(now, lacking.isEmpty() && !absent, windows, visits);
        Feed.all(analysis, subject.policy(), windows.withoutOutage());
        missing.check(windows);
        if (PolicyTraits.step(subject.policy(), step, RegionPolicy.Step.Mirror.class).isPresent()) {
            Feed.mirrored(analysis, subject.policy(), windows);
            mirroredAnswers = mirroredAnswers.plus(windows.canary());
        }
        Check check = analysis.closeCheck(now.wall());
        history.add(check.counts());
        note(check);
        current = true;
        time.judged(state());
        nextCheck = due(now) ? now.nanos() + interval().toNanos() : nextCheck;
        explored().ifPresent(explore -> bandit.chooseIfDue(explore, now));
        if (settleAt.filter(at -> now.nanos() >= at).isPresent()) {
            settleAt = Optional.empty();
            analysis.declare(declared());
        }
    }

    /** No further checks: the region went back, or serves nothing but the new version. */
    public void close() {
        closed = true;
    }

    public AnalysisState state() {
        return state(Map.of(), false);
    }

    /** @param signals what else hints at harm, and why */
    AnalysisState state(Map<Finding, String> signals, boolean signalsDue) {
        AnalysisState.AnalysisResult found = result(false);
        Optional<Check.Totals> ofStep = last.filter(check -> current).map(Check::totals);
        Optional<Verdict.Rollback> back = last.map(Check::verdict).filter(Verdict.Rollback.class::isInstance)
                .map(Verdict.Rollback.class::cast);
        Optional<String> doubt = doubt(judged(true));
        Map<Blocker, String> troubles = troubles();
        String held = Stream.of(lacking().stream(), troubles.values().stream(), doubt.stream()).flatMap(each -> each)
                .distinct().map(why -> why + "; ").collect(Collectors.joining());
        String words = held
                + last.map(it -> EvidenceReport.reason(it.verdict(), found, differences())).orElse("no check yet");
        return new AnalysisState(subject.model(), subject.rollout(), step, weight, time.since(), evidence, found, words,
                ofStep.map(Check.Totals::stepCanary).orElse(0L),
                ofStep.map(Check.Totals::stepStable).orElse(0L),
                back.filter(harm -> !harm.critical()).isPresent(),
                MetricWords.figures(MetricWords.past(weight, metrics()), differences(), mirrored),
                step < 0 || explored().isPresent() ? bandit.chosen() : weight,
                signals, signalsDue, result(true),
                last.map(Check::verdict).orElse(null) instanceof Verdict.Inconclusive late
                        ? held + late.missing()
                        : words,
                lasted, time.stepLasted(), time.watchedEarlier(), time.unseen(), attendance.visitors(),
                ofStep.filter(attendance::bypassed).isPresent(), blockers.health(),
                waiting.state(troubles.keySet(), Signals.doubted(differences()),
                        doubt.isPresent() && Signals.doubt(differences()).isPresent(), time));
    }

    /** @param extended whether there is more time than the policy's {@code maxDuration} */
    private AnalysisState.AnalysisResult result(boolean extended) {
        AnalysisState.AnalysisResult found = judged(extended);
        if (!found.sound()) {
            return found;
        }
        if (!current && (found != AnalysisState.AnalysisResult.PROMOTE || lacking().isPresent())) {
            return AnalysisState.AnalysisResult.NONE;
        }
        return lacking().isPresent()
                ? AnalysisState.AnalysisResult.PARTIAL
                : doubt(found).isPresent() ? AnalysisState.AnalysisResult.DOUBTFUL : found;
    }

    private AnalysisState.AnalysisResult judged(boolean extended) {
        boolean late = lasted.compareTo(analysis.settings().maxDuration()) >= 0;
        boolean doubted = Signals.doubtsUnproven(differences()) || unjudged().isPresent();
        return last.map(check -> EvidenceReport.result(check.verdict(), doubted, late))
                .map(seen -> extended && seen == AnalysisState.AnalysisResult.INCONCLUSIVE
                        ? AnalysisState.AnalysisResult.CONTINUE
                        : seen)
                .orElse(AnalysisState.AnalysisResult.NONE);
    }

    /** The metric that holds the step up, for people. */
    private Optional<String> doubt(AnalysisState.AnalysisResult found) {
        boolean lull = found == AnalysisState.AnalysisResult.NO_DATA && last.map(Check::totals)
                .filter(totals -> Math.min(totals.stepCanary(), totals.stepStable()) > 0).isPresent();
        return current && (found == AnalysisState.AnalysisResult.CONTINUE || lull)
                ? Signals.doubt(differences()).or(this::unjudged)
                : Optional.empty();
    }

    private Optional<String> unjudged() {
        return last.filter(_ -> current).flatMap(check -> missing.in(subject.policy(), step, check.totals()));
    }

    /** Why nothing goes forward by what is known; empty if it may. */
    Optional<String> lacking() {
        return blockers.found(totals()).values().stream().findFirst()
                .or(() -> last.filter(check -> current).map(Check::totals).flatMap(absence::lacking));
    }

    /** The checks' counts as they go with a failed analysis. */
    public Blob checkCounts(RecordJson json) {
        return CheckRecord.of(subject.rollout(), subject.region(), history.checks(), subject.policy()).blob(json);
    }

    public List<AgentStatus.Point> path() {
        return history.path();
    }

    /** The checks and their evidence, for the early warning. */
    Trace trace() {
        return history.trace();
    }

    /** Both arms' counts so far, per metric. */
    public List<MetricCounts> totals() {
        return last.map(check -> check.totals().cumulative()).orElse(List.of());
    }

    /** What each metric shows so far; empty before the first check. */
    public List<AgentStatus.Metric> metrics() {
        return last.map(check -> EvidenceReport.metrics(subject.policy(), check, List.of())).orElse(List.of());
    }

    /** Like {@link #metrics}, with the counts that each difference is of: for a quantile, those of the last check's step. */
    public List<AgentStatus.Metric> differences() {
        return last.map(check -> EvidenceReport.metrics(subject.policy(), check, ofLastStep)).orElse(List.of());
    }
}
