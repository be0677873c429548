package io.althing.agent.probation;

import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.CheckRecord;
import io.althing.agent.plan.Ids;
import io.althing.agent.port.AgentFiles;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.SharedAlpha;
import io.althing.registry.Probation;
import io.althing.registry.RegionEvidence;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Margin;
import io.althing.serving.evidence.ProbationEvidence;
import io.althing.serving.route.OnProbation;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/** The versions on probation in the region: tells the router of them, and finds those that have failed. For the agent's thread. */
public final class Probations {
    private static final Duration KEEP = Duration.ofSeconds(1);

    /** @param calm how it is shown unless it is a suspect */
    private record Running(Probation probation, OnProbation shared, AgentStatus.Probationer calm) {}

    private final AgentParts parts;
    private final ProbationMemory memory;
    private final SortedMap<ModelName, Running> running = new TreeMap<>();
    /** Those of them that have failed a request. Any thread adds to it. */
    private final Set<ModelName> suspects = new ConcurrentSkipListSet<>();
    private final Map<ModelName, ProbationEvidence.Pairs> kept = new HashMap<>();
    /** No probation ends before. */
    private Instant nextEnd = Instant.MAX;
    private long keptAt;

    public Probations(AgentParts parts, AgentFiles files) {
        this.parts = parts;
        this.memory = new ProbationMemory(files, parts.json(), parts.background());
        this.keptAt = parts.clock().now().nanos();
    }

    /**
     * Begins and ends probations as the view and the time say. Without a way back there is none.
     *
     * @param models those that the view is of; of the others only the time can end a probation
     */
    public void follow(RegionView view, Set<ModelName> models, AgentTime now) {
        Set<ModelName> over = new TreeSet<>(models);
        for (ServingTarget target : view.targets()) {
            target.probation().filter(probation -> probation.runs(now.wall()))
                    .flatMap(probation -> wayBack(view, target, probation)
                            .map(back -> running(target.model(), probation, back)))
                    .filter(own -> parts.router().probation(target.model(), Optional.of(own.shared())))
                    .ifPresent(own -> {
                        running.put(target.model(), own);
                        over.remove(target.model());
                        endsAtTheLatest(own);
                    });
        }
        if (!now.wall().isBefore(nextEnd)) {
            nextEnd = Instant.MAX;
            running.forEach((model, own) -> {
                if (own.probation().runs(now.wall())) {
                    endsAtTheLatest(own);
                } else {
                    over.add(model);
                }
            });
        }
        over.forEach(this::end);
        suspects.retainAll(running.keySet());
        if (now.since(keptAt).compareTo(KEEP) >= 0 && memory.idle()) {
            keptAt = now.nanos();
            suspects().forEach(own -> keep(own.getKey(), own.getValue()));
        }
    }

    private void endsAtTheLatest(Running own) {
        nextEnd = own.probation().until().filter(nextEnd::isAfter).orElse(nextEnd);
    }

    private Stream<Map.Entry<ModelName, Running>> suspects() {
        return suspects.stream()
                .flatMap(model -> Stream.ofNullable(running.get(model)).map(own -> Map.entry(model, own)));
    }

    private Running running(ModelName model, Probation probation, VersionId back) {
        Optional<Running> before = Optional.ofNullable(running.get(model))
                .filter(was -> was.probation().rollout().equals(probation.rollout()));
        if (before.filter(was -> was.probation().equals(probation) && was.shared().previous().equals(back))
                .isPresent()) {
            return before.get();
        }
        OnProbation shared = before.map(Running::shared).orElseGet(() -> begin(model, probation, back));
        shared.fallsBackTo(back);
        return new Running(probation, shared, shown(model, probation, shared));
    }

    private OnProbation begin(ModelName model, Probation probation, VersionId back) {
        ProbationEvidence evidence = memory.recall(model, probation);
        suspects.remove(model);
        if (!evidence.pairs().equals(ProbationEvidence.Pairs.NONE)) {
            suspects.add(model);
        }
        var shared = new OnProbation(probation.version(), back, evidence);
        shared.onFirstRescue(() -> suspects.add(model));
        return shared;
    }

    private void end(ModelName model) {
        if (running.remove(model) != null) {
            parts.router().probation(model, Optional.empty());
            kept.remove(model);
            memory.keep(model, Optional.empty());
        }
    }

    /** Whether any version has failed a request on its probation, so that its evidence may change at any time. */
    public boolean suspicious() {
        return !suspects.isEmpty();
    }

    /** A version that is still monitored is the target's canary. */
    private static Optional<VersionId> wayBack(RegionView view, ServingTarget target, Probation probation) {
        return target.stable().filter(stable -> !stable.equals(probation.version()))
                .or(() -> Optional.ofNullable(view.back().get(target.model())));
    }

    private void keep(ModelName model, Running own) {
        if (!own.shared().read(ProbationEvidence::pairs)
                .equals(kept.getOrDefault(model, ProbationEvidence.Pairs.NONE))) {
            ProbationMemory.Kept now = own.shared()
                    .read(evidence -> ProbationMemory.of(own.probation().rollout(), evidence));
            kept.put(model, now.pairs());
            memory.keep(model, Optional.of(now));
        }
    }

    /** The rollback, for the journal's next entry, of a version whose harm is proven and that the region has not taken back yet. */
    public Optional<JournalAct.WentBack> failed(RegionView view, Outbox outbox, SharedAlpha alpha) {
        return suspects().filter(entry -> {
            Running own = entry.getValue();
            return alpha.of(own.shared().read(ProbationEvidence::wealth).mixture())
                    .atLeast(VoteCounting.bound(own.probation().alpha()))
                    && outbox.all().stream().map(Outbox.Letter::act).noneMatch(
                            act -> act.rollout().equals(own.probation().rollout()) && act.failedAnalysis().isPresent());
        }).findFirst().flatMap(
                entry -> entry.getValue().shared()
                        .read(evidence -> rollback(view, entry.getKey(), entry.getValue(), evidence, alpha)));
    }

    private Optional<JournalAct.WentBack> rollback(RegionView view, ModelName model, Running failing,
            ProbationEvidence own, SharedAlpha alpha) {
        Probation probation = failing.probation();
        RolloutId rollout = probation.rollout();
        long check = 1 + view.rollouts().stream().filter(part -> part.rollout().id().equals(rollout))
                .mapToLong(part -> part.part().lastCheck()).max().orElse(0);
        RegionEvidence evidence = alpha.of(evidence(check, probation, own));
        String why = probation.version() + " failed its probation: " + failing.shared().previous() + " answered "
                + failing.shared().rescued() + " requests that it failed; evidence of 1 in "
                + evidence.rollback().oneIn() + " that this exceeds the error margin";
        return Optional.of(evidence).filter(still -> still.rollback().atLeast(VoteCounting.bound(probation.alpha())))
                .map(proof -> new JournalAct.WentBack(model, rollout, probation.version(),
                        JournalAct.Cause.FAILED_ANALYSIS, why,
                        Optional.of(new Command.OpenRollbackVote(Ids.rollbackVote(rollout, view.region(), -check),
                                rollout, view.region(), proof, why, false,
                                CheckRecord.of(rollout, view.region(), own.pairs()).blob(parts.json()),
                                JournalRef.of(parts.journal().id(), rollout, parts.journal().nextSequence()),
                                Signature.UNSIGNED))));
    }

    private static RegionEvidence evidence(long check, Probation probation, ProbationEvidence own) {
        ComponentWealth wealth = own.wealth();
        ProbationEvidence.Pairs pairs = own.pairs();
        Margin margin = Margin.ofFailures(probation.margin());
        int all = pairs.pairs().length();
        return new RegionEvidence(check, wealth.mixture(), LogWealth.ONE,
                List.of(new RegionEvidence.Metric(Probation.METRIC, MetricRule.Kind.RATE,
                        "increase beyond " + margin.ratio() + " times and " + margin.shift(), BigDecimal.ONE,
                        wealth.components(), new RegionEvidence.ArmCounts(all, pairs.failures()),
                        new RegionEvidence.ArmCounts(all, pairs.previousFailures()))));
    }

    public List<AgentStatus.Probationer> shown() {
        return running.entrySet().stream()
                .map(entry -> suspects.contains(entry.getKey())
                        ? shown(entry.getKey(), entry.getValue().probation(), entry.getValue().shared())
                        : entry.getValue().calm())
                .toList();
    }

    private static AgentStatus.Probationer shown(ModelName model, Probation probation, OnProbation shared) {
        return new AgentStatus.Probationer(model, probation, shared.previous(), shared.rescued(),
                shared.read(ProbationEvidence::wealth).mixture());
    }
}
