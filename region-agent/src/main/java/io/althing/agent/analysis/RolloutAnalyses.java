package io.althing.agent.analysis;

import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentPlan;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.Gating;
import io.althing.agent.port.AgentFiles;
import io.althing.agent.port.Observations;
import io.althing.agent.port.RetryingTasks;
import io.althing.agent.port.SharedAlpha;
import io.althing.agent.port.SplitProofs;
import io.althing.agent.port.VersionHost;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.RequestWatch;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.feedback.Snapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent's analyses, and their memories on disk. A lost memory costs evidence, never safety. */
public final class RolloutAnalyses {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutAnalyses.class);
    /** Of a memory; they take about 150 MB while they are read. */
    private static final long MOST_OBJECTS = 300_000;

    private final Region region;
    private final Observations observations;
    private final RecordJson json;
    private final AgentFiles files;
    private final AnalysisMemories memories;
    private final RolloutHistory history;
    private final Executor beside;
    private final VersionHost host;
    private final Map<RolloutId, RolloutAnalysis> analyses = new HashMap<>();
    private final Map<RolloutId, EarlyWarnings> warnings = new HashMap<>();
    private final Map<RolloutId, Telemetry.Shares> counted = new HashMap<>();
    /** What was stored at the last check. */
    private final Map<RolloutId, Checked> stored = new HashMap<>();
    /** The rollouts under a vote whose memories were looked for. */
    private Set<RolloutId> recalled = Set.of();
    private SharedAlpha alpha = new SharedAlpha(1);
    private Optional<SplitProofs> proofs = Optional.empty();

    /**
     * What past rollouts taught, and where versions' training is known.
     *
     * @param beside does what may take long
     */
    public record Learned(RolloutHistory history, VersionHost host, Executor beside) {}

    /** A memory whose users are packed only when it is written: a rollback must not wait for that. */
    private record Checked(AnalysisMemory rest, Optional<Snapshot> counted) {
        AnalysisMemory with(Optional<Blob> requests) {
            return new AnalysisMemory(rest.schema(), rest.rollout(), rest.analysis(), rest.checks(),
                    rest.earlierChecks(), requests, rest.labels(), counted.map(Snapshot::bytes).map(Blob::of),
                    rest.running(), rest.at());
        }
    }

    public RolloutAnalyses(Region region, Observations observations, RecordJson json, AgentFiles files,
            Learned learned) {
        this.region = region;
        this.observations = observations;
        this.json = json;
        this.files = files;
        this.history = learned.history();
        this.beside = learned.beside();
        this.memories = new AnalysisMemories(files, new Computing(beside));
        this.host = learned.host();
    }

    /** From now on a step's time runs only under a split that traffic has shown. */
    public void provenBy(SplitProofs splits) {
        proofs = Optional.of(splits);
    }

    /** So many agents take part in the analyses that begin from now on. */
    public void shareWith(int agents) {
        alpha = new SharedAlpha(agents);
    }

    public Map<RolloutId, AnalysisState> states() {
        return analyses.values().stream().map(this::state).collect(Collectors.toMap(AnalysisState::rollout, j -> j));
    }

    private AnalysisState state(RolloutAnalysis analysis) {
        // asked first: the early warnings may catch up between the two questions
        boolean behind = warnings(analysis).behind();
        return analysis.state(warnings(analysis).signals(analysis), behind);
    }

    public Optional<RolloutAnalysis> find(RolloutId rollout) {
        return Optional.ofNullable(analyses.get(rollout));
    }

    public Map<RolloutId, RolloutAnalysis> all() {
        return Map.copyOf(analyses);
    }

    public void start(AgentAction.StartAnalysis action, AgentTime now) {
        RolloutAnalysis analysis = analyses.computeIfAbsent(action.rollout(), id -> begin(action));
        if (!analysis.interruptedIn(action.step(), action.weightBasisPoints())) {
            observations.newStep(action.model(), action.rollout());
            proofs.ifPresent(splits -> splits.newStep(action.model()));
        }
        analysis.counts(observations.of(action.model()).counting());
        analysis.enter(action.step(), action.weightBasisPoints(), now);
    }

    private RolloutAnalysis begin(AgentAction.StartAnalysis action) {
        var subject = new RolloutAnalysis.Subject(action.model(), action.rollout(), region, action.policy(), alpha);
        observe(action.model(), action.policy());
        return remembered(subject).orElseGet(() -> new RolloutAnalysis(subject, action.lastCheck()));
    }

    /** The model's labels and values are counted by this policy from now on. */
    public void observe(ModelName model, RegionPolicy policy) {
        observations.labelWindow(model, PolicyTraits.labelWindow(policy).orElse(PolicyTraits.LABEL_WINDOW));
        observations.judge(model,
                Stream.concat(policy.analysis().metrics().stream().map(MetricRule::name),
                        Stream.of(MetricNames.AGREEMENT)).collect(Collectors.toSet()));
        observations.of(model).gate(model,
                Gating.metrics(policy).stream().map(MetricRule::name).collect(Collectors.toSet()));
        observations.agreeWithin(model, policy.agreement());
    }

    /** Reads the stored analyses of rollouts that are voted on: a region votes by its own checks, also after a restart. */
    public void recall(RegionView view) {
        Set<RolloutId> before = recalled;
        recalled = view.rollbackVotes().stream().map(vote -> vote.rollbackVote().rollout()).collect(Collectors.toSet());
        for (RegionView.Part part : view.rollouts()) {
            RolloutId id = part.rollout().id();
            if (recalled.contains(id) && !before.contains(id) && !analyses.containsKey(id)) {
                remembered(new RolloutAnalysis.Subject(part.rollout().model(), id, region, part.policy(), alpha))
                        .ifPresent(analysis -> analyses.put(id, analysis));
            }
        }
    }

    private Optional<RolloutAnalysis> remembered(RolloutAnalysis.Subject subject) {
        try {
            Optional<AnalysisMemory> kept = memory(subject.rollout());
            if (kept.isEmpty()) {
                return Optional.empty();
            }
            AnalysisMemory memory = kept.get();
            LOG.info("the analysis of rollout {} continues after check {}", subject.rollout(),
                    memory.checks().isEmpty() ? 0 : memory.checks().getLast().index());
            RolloutAnalysis analysis = RolloutAnalysis.resume(subject, memory);
            observe(subject.model(), subject.policy());
            memory.counted().ifPresent(who -> observations.resume(subject.model(), subject.rollout(), who));
            if (analysis.totals().stream().anyMatch(counts -> counts.canary().n() > 0)) {
                observations.of(subject.model()).hadRequests(subject.rollout());
            }
            memory.requests().ifPresent(seen -> warnings(analysis).resume(RequestWatch.restore(json, seen.bytes())));
            return Optional.of(analysis);
        } catch (IOException | RecordJson.Problem | IllegalArgumentException e) {
            LOG.warn("the stored analysis of rollout {} cannot be read ({}); the analysis starts again",
                    subject.rollout(), e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<AnalysisMemory> memory(RolloutId rollout) throws IOException {
        Optional<byte[]> kept = files.analysis(rollout);
        if (kept.filter(bytes -> objects(bytes) > MOST_OBJECTS).isPresent()) {
            throw new IllegalArgumentException("an earlier build wrote it with more checks than fit in memory");
        }
        return kept.map(bytes -> json.read(AnalysisMemory.class, bytes, RecordJson.Reading.EXACT));
    }

    /** What both versions showed in a rollout, also if the agent has restarted since; empty if nobody remembers. */
    public List<MetricCounts> totals(RolloutId rollout) {
        return find(rollout).map(RolloutAnalysis::totals).orElseGet(() -> {
            try {
                return memory(rollout).map(memory -> CheckCounts.totals(memory.checks())).orElse(List.of());
            } catch (IOException | RecordJson.Problem | IllegalArgumentException e) {
                LOG.warn(
                        "the stored analysis of rollout {} cannot be read ({}); its users cannot be compared with before",
                        rollout, e.getMessage());
                return List.of();
            }
        });
    }

    /** About how many JSON objects the bytes hold: that, not their length, is what reading them costs. */
    private static long objects(byte[] json) {
        long objects = 0;
        for (byte each : json) {
            objects += each == '{' ? 1 : 0;
        }
        return objects;
    }

    /** Time passed. Without a current view, every rollout was held up in it. */
    public void passes(AgentTime now, RegionView view, boolean current, boolean leads,
            Function<ModelName, ActualWeights> actual) {
        Set<RolloutId> held = current ? AgentPlan.waiting(view, now.wall()) : analyses.keySet();
        analyses.forEach((rollout, analysis) -> analysis.passes(now,
                held.contains(rollout) || analysis.awaitsUsers(leads),
                proofs.flatMap(splits -> splits.unproven(actual.apply(analysis.subject().model()))).isEmpty()));
        view.rollouts().forEach(part -> Optional.ofNullable(analyses.get(part.rollout().id()))
                .ifPresent(analysis -> analysis.follow(part, current)));
    }

    /** Takes the checks that are due for what is served. */
    public void checkIfDue(Function<ModelName, ActualWeights> actual, RetryingTasks retries, AgentTime now) {
        for (RolloutAnalysis analysis : analyses.values()) {
            retries.attempt(
                    "checking rollout " + analysis.subject().rollout() + " of model " + analysis.subject().model(),
                    now, () -> {
                        rememberRequests(analysis);
                        ActualWeights weights = actual.apply(analysis.subject().model());
                        if (analysis.due(now) && runs(analysis, weights) && isAvailable(analysis)) {
                            check(analysis, observations::ofRollout, weights, now);
                        }
                    });
        }
    }

    private static boolean runs(RolloutAnalysis analysis, ActualWeights actual) {
        return analysis.open()
                && actual.canary().filter(share -> share.rollout().equals(analysis.subject().rollout())).isPresent();
    }

    private boolean isAvailable(RolloutAnalysis analysis) {
        return observations.isAvailable(analysis.subject().model(), analysis.subject().rollout());
    }

    /** Takes a last check under the weight that is about to change, lest its arrivals be held against the next. */
    public void checkBeforeChange(ModelName model, ActualWeights actual, AgentTime now) {
        analyses.values().stream()
                .filter(analysis -> analysis.subject().model().equals(model) && runs(analysis, actual))
                .forEach(analysis -> check(analysis, observations::atOnce, actual, now));
    }

    /** The agent ends: stores the requests and labels that came since the last checks. */
    public void store(Function<ModelName, ActualWeights> actual, AgentTime now) {
        analyses.values().stream().map(analysis -> analysis.subject().model()).distinct()
                .forEach(model -> checkBeforeChange(model, actual.apply(model), now));
        memories.flush();
    }

    private void check(RolloutAnalysis analysis, BiFunction<ModelName, RolloutId, ArmWindows> numbers,
            ActualWeights actual, AgentTime now) {
        ModelName model = analysis.subject().model();
        try {
            ArmWindows came = numbers.apply(model, analysis.subject().rollout());
            ArmWindows seen = proofs.map(splits -> splits.evidence(actual, came)).orElse(came);
            boolean lacked = analysis.lacking().isPresent();
            analysis.blockers().source(observations.of(model).scraped(), observations.unequal(model),
                    observations.of(model).lastBucket(analysis.subject().rollout()));
            analysis.compared(observations.mirrored(model, analysis.subject().rollout()));
            analysis.routed(actual.canaryWeight());
            Visits visits = observations.visits(model, analysis.subject().rollout()).orElseGet(() -> Visits.of(seen));
            analysis.check(seen, visits, observations.of(model).missing(analysis.subject().rollout())
                    .or(() -> proofs.flatMap(splits -> splits.unproven(actual))), now);
            analysis.lacking().filter(why -> !lacked).ifPresent(why -> LOG.warn(
                    "rollout {} waits in {}: {}", analysis.subject().rollout(), region, why));
            noteShares(analysis);
            remember(analysis);
            warnings(analysis).check(analysis.trace(), observations.sightings(model, analysis.subject().rollout()),
                    () -> actual.canary().flatMap(share -> host.profile(model, share.version())), now.wall());
            warnings(analysis).found(analysis.state());
        } catch (UncheckedIOException e) {
            LOG.warn("the metrics of rollout {} cannot be read now ({}); the next check includes them",
                    analysis.subject().rollout(), e.getMessage());
        }
    }

    /** Tells when more or fewer of the users are counted than before. */
    private void noteShares(RolloutAnalysis analysis) {
        RolloutId rollout = analysis.subject().rollout();
        Telemetry.Shares now = observations.shares(analysis.subject().model(), rollout);
        Telemetry.Shares before = Optional.ofNullable(counted.put(rollout, now)).orElse(Telemetry.Shares.ALL);
        if (!now.equals(before)) {
            LOG.warn(
                    "rollout {} has more users or labels than the agent can remember: it counts {} of the users, and the"
                            + " labels of {}, the same share of both versions",
                    rollout, share(now.users()),
                    share(now.labels()));
        }
    }

    private static String share(double of) {
        return of == 1 ? "all" : "1 in " + Math.round(1 / of);
    }

    /** What else the rollout's checks and requests tell. */
    public EarlyWarnings warnings(RolloutAnalysis analysis) {
        return warnings.computeIfAbsent(analysis.subject().rollout(),
                rollout -> new EarlyWarnings(analysis.subject(), history, beside));
    }

    private void remember(RolloutAnalysis analysis) {
        var checked = new Checked(analysis.memory(),
                observations.counted(analysis.subject().model(), analysis.subject().rollout()));
        keep(analysis, checked);
        stored.put(analysis.subject().rollout(), checked);
    }

    /** A check is stored before its requests are compared. Its users count only once, so a restart must not lose what they showed. */
    private void rememberRequests(RolloutAnalysis analysis) {
        Checked last = stored.get(analysis.subject().rollout());
        if (last != null && warnings(analysis).hasNews()) {
            keep(analysis, last);
        }
    }

    private void keep(RolloutAnalysis analysis, Checked checked) {
        Optional<Blob> requests = warnings(analysis).remembered(json);
        memories.keep(analysis.subject().rollout(),
                () -> json.write(AnalysisMemory.class, checked.with(requests)));
    }

    public void stop(AgentAction.StopAnalysis action) {
        RolloutAnalysis analysis = analyses.remove(action.rollout());
        warnings.remove(action.rollout());
        counted.remove(action.rollout());
        stored.remove(action.rollout());
        if (analysis != null) {
            history.finished(action.rollout(), analysis.trace());
        }
        observations.forget(action.model(), action.rollout());
        memories.forget(action.rollout());
    }
}
