package io.althing.agent;

import io.althing.agent.analysis.RolloutAnalyses;
import io.althing.agent.analysis.RolloutAnalysis;
import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.CheckRecord;
import io.althing.agent.plan.Ids;
import io.althing.agent.plan.LocalState;
import io.althing.agent.plan.Recovery;
import io.althing.agent.plan.RouterNeeds;
import io.althing.agent.plan.SafetyPlan;
import io.althing.agent.plan.TargetPlan;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.Inbox;
import io.althing.agent.port.Remembered;
import io.althing.agent.port.RetryingTasks;
import io.althing.agent.port.SharedAlpha;
import io.althing.agent.port.SplitProofs;
import io.althing.agent.probation.Probations;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmOverride;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.SplitState;
import io.althing.telemetry.count.ArmWindow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Does what a plan says, and remembers what came of it. Only on the agent's own thread. */
final class ActionExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(ActionExecutor.class);
    /** Rules by which the registry refuses what came a moment too late, as happens whenever regions speak at once. */
    private static final Set<String> OVERTAKEN = Set.of("settled", "outdated", "replayed", "reported-before",
            "not-watching");

    /** What lies on the agent's desk besides. */
    record Dependencies(Inbox inbox, RegistrySession session, RolloutAnalyses analyses,
            Map<RolloutId, Recovery> recovering,
            RetryingTasks retries, Lease lease, OwnPolicy policy, Attention attention) {}

    private final Region region;
    private final AgentParts parts;
    private final Dependencies dependencies;
    private final Placements placed = new Placements();
    private final SettledRequests settled = new SettledRequests();
    /** Under which ids things are said that were refused before. */
    private final Remembered<String, String> anew = new Remembered<>(SettledRequests.MOST);
    private final Map<ModelName, List<RegionPolicy.Tester>> testers = new HashMap<>();
    private final RouterReadings readings = new RouterReadings();
    private final Set<String> lanes = new HashSet<>();
    private final Installations installations;
    private final Rehearsals rehearsals;
    private final FetchedBlobs blobs;
    private final Probations probations;
    private final SplitProofs proofs;
    private Outbox outbox;

    ActionExecutor(Region region, AgentParts parts, Dependencies dependencies) {
        this.region = region;
        this.parts = parts;
        this.dependencies = dependencies;
        this.installations = new Installations(parts, dependencies.inbox(), lanes, dependencies.attention()::wake);
        this.rehearsals = new Rehearsals(parts, dependencies.inbox(), lanes, installations);
        this.blobs = new FetchedBlobs(parts, dependencies.inbox(), lanes);
        this.probations = new Probations(parts, dependencies.policy().files());
        this.proofs = new SplitProofs(parts.router());
        dependencies.analyses().provenBy(proofs);
        this.outbox = Outbox.of(parts.journal().entries());
        outbox.waiting().forEach(letter -> dependencies.attention().wake(letter.act().model()));
    }

    /** Writes down the rollback of a version that has failed its probation, and says whether there was one. The next plan moves the traffic. */
    boolean judgeProbations(RegionView view, AgentTime now) {
        Attention.Focus focus = dependencies.attention().on(view);
        probations.follow(focus.view(), focus.models(), now);
        dependencies.attention().narrow();
        Optional<JournalAct.WentBack> failed = probations.failed(view, outbox,
                new SharedAlpha(dependencies.lease().agents()));
        failed.ifPresent(act -> {
            journal(act);
            dependencies.analyses().find(act.rollout()).ifPresent(RolloutAnalysis::close);
        });
        return failed.isPresent();
    }

    private void journal(JournalAct.WentBack act) {
        LOG.warn("version {} of model {} is rolled back in this region: {}", act.version(), act.model(), act.why());
        parts.journal().append(act);
        dependencies.attention().wake(act.model());
        outbox = Outbox.of(parts.journal().entries());
    }

    void act(AgentAction action, RegionView view, AgentTime now) {
        switch (action) {
            case AgentAction.Install install -> installations.install(install, view, now);
            case AgentAction.Prepare prepare -> {
                if (installations.prepare(prepare)) {
                    settled.add(prepare.id());
                }
            }
            case AgentAction.Release release -> installations.release(release);
            case AgentAction.ApplyTarget apply -> readings
                    .allowed(apply.target(), placed(apply.target()), view)
                    .ifPresent(target -> applyOrNote(target, view, now));
            case AgentAction.ReadRouter read -> read(read.model(), dependencies.session().contact().allowsForward(now));
            case AgentAction.StartAnalysis start -> dependencies.analyses().start(start, now);
            case AgentAction.StopAnalysis stop -> dependencies.analyses().stop(stop);
            case AgentAction.LocalRollback back -> goBack(back, now);
            case AgentAction.Acknowledge known -> told(known.sequence(), known.how());
            case AgentAction.Fetch fetch -> blobs.fetch(fetch.digest(), now);
            case AgentAction.WatchRecovery watch -> watch(watch, view, now);
            case AgentAction.Rehearse rehearse -> rehearsals.rehearse(rehearse, now);
            case AgentAction.PlaceTesters place -> place(place);
            case AgentAction.Tell tell -> tell(tell, view);
        }
    }

    private void goBack(AgentAction.LocalRollback back, AgentTime now) {
        Optional<RolloutAnalysis> analysis = dependencies.analyses().find(back.rollout());
        Optional<Command.OpenRollbackVote> failedAnalysis = back.cause() == JournalAct.Cause.FAILED_ANALYSIS
                ? analysis.map(running -> failedAnalysis(back, running))
                : Optional.empty();
        journal(new JournalAct.WentBack(back.model(), back.rollout(), back.version(), back.cause(), back.why(),
                failedAnalysis));
        LocalState.Placed current = placed.all().get(back.model());
        if (back.rest() == 0) {
            analysis.ifPresent(RolloutAnalysis::close);
        }
        if (current != null) {
            ActualWeights actual = current.actual();
            dependencies.analyses().checkBeforeChange(back.model(), actual, now);
            var less = new RouteTarget(back.model(), Math.max(0, actual.index()), actual.stable(),
                    actual.canary().filter(share -> back.rest() > 0 && !readings.gone(back.rollout()))
                            .map(share -> share.at(back.rest())));
            if (installations.mayTakeOver(less, actual, now)) {
                route(less, false, now);
            }
        }
    }

    private Command.OpenRollbackVote failedAnalysis(AgentAction.LocalRollback back, RolloutAnalysis analysis) {
        AnalysisState state = analysis.state();
        return new Command.OpenRollbackVote(Ids.rollbackVote(back.rollout(), region, state.evidence().check()),
                back.rollout(), region, state.evidence(), back.why(), state.minor(), analysis.checkCounts(parts.json()),
                JournalRef.of(parts.journal().id(), back.rollout(), parts.journal().nextSequence()),
                Signature.UNSIGNED);
    }

    /** A confirmed target has no deadline, so a router that has left it and takes no orders counts as one that refuses the target. */
    private void applyOrNote(RouteTarget target, RegionView view, AgentTime now) {
        try {
            apply(target, view, now);
        } catch (RouterUnavailableException e) {
            RouterReadings.astray(view, placed(target))
                    .ifPresent(what -> installations.routed(target, Optional.of(what), false, now));
            throw e;
        }
    }

    private void apply(RouteTarget target, RegionView view, AgentTime now) {
        ActualWeights before = placed(target);
        Optional<String> beyond = beyondRouter(target, before, view);
        if (beyond.isPresent()) {
            installations.routed(target, beyond, true, now);
            return;
        }
        if (!installations.mayTakeOver(target, before, now)) {
            return;
        }
        boolean rollsOut = TargetPlan.rollsOut(view, target);
        if (target.canary().isEmpty() && target.stable().equals(before.stable())) {
            // users do not wait for the last check of a canary that goes
            route(target, rollsOut, now);
            dependencies.analyses().checkBeforeChange(target.model(), before, now);
            return;
        }
        dependencies.analyses().checkBeforeChange(target.model(), before, now);
        before.canary().filter(share -> TargetPlan.gains(share, target)).flatMap(share -> harm(share.rollout(), before))
                .ifPresentOrElse(back -> goBack(back, now), () -> route(target, rollsOut, now));
    }

    /** Why the canary that the target brings in cannot run under its policy behind the model's router. */
    private Optional<String> beyondRouter(RouteTarget target, ActualWeights before, RegionView view) {
        return target.canary().filter(_ -> before.canary().isEmpty() && target.stable().equals(before.stable()))
                .flatMap(share -> view.rollouts().stream()
                        .filter(part -> part.rollout().id().equals(share.rollout()) && part.part().serves())
                        .findFirst())
                .flatMap(part -> RouterNeeds.refusal(part.policy(), parts.router().of(target.model()).capabilities(),
                        parts.observations().of(target.model()).queried()));
    }

    /** What the last check found cannot wait for the next plan: that sees no canary once the version is the stable one. */
    private Optional<AgentAction.LocalRollback> harm(RolloutId rollout, ActualWeights actual) {
        boolean known = outbox.all().stream().anyMatch(letter -> letter.act().rollout().equals(rollout));
        return dependencies.analyses().find(rollout)
                .flatMap(analysis -> SafetyPlan.rollback(analysis.state(), analysis.subject().policy(), actual))
                .filter(back -> !known && back.cause() == JournalAct.Cause.FAILED_ANALYSIS);
    }

    private void route(RouteTarget planned, boolean rollsOut, AgentTime now) {
        if (dependencies.lease().named() && overtaken(planned, rollsOut, now)) {
            return;
        }
        ActualWeights before = placed(planned);
        RouteTarget target = dependencies.session().view()
                .flatMap(view -> readings.wouldUndo(parts.router(), planned, before, view)).orElse(planned);
        ActualWeights result = readings.send(parts.router(), target);
        place(result, parts.clock().now());
        refused(target, result, now);
        Level level = result.refusal().isPresent() && before.equals(placed(target)) ? Level.DEBUG : Level.INFO;
        LOG.atLevel(level).log("model {} is served as stable {}{} (index {})", result.model(),
                result.stable().map(Object::toString).orElse("none"),
                result.canary().map(share -> " and canary " + share.version() + " with " + share.share()).orElse(""),
                result.index());
    }

    /** Whether another agent has steered the same router, or a rollout would go forward by a plan that has become old. */
    private boolean overtaken(RouteTarget target, boolean rollsOut, AgentTime planned) {
        ActualWeights believed = placed(target);
        try {
            place(parts.router().actual(target.model()), planned);
        } catch (RouterUnavailableException e) {
            LOG.debug("the router does not say what it serves; a rollback must not wait for that", e);
        }
        ActualWeights found = placed(target);
        return TargetPlan.forward(target, found) && (!found.equals(believed)
                || (rollsOut && parts.clock().now().since(planned.nanos()).compareTo(LocalState.FRESH) > 0));
    }

    private ActualWeights placed(RouteTarget target) {
        return LocalState.actual(placed.all(), target.model());
    }

    /** Notes what is served. */
    void place(ActualWeights actual, AgentTime now) {
        LocalState.Placed before = placed.all().get(actual.model());
        var plain = new ActualWeights(actual.model(), actual.index(), actual.stable(), actual.canary(),
                Optional.empty());
        if (before == null || !before.actual().equals(plain)) {
            dependencies.attention().wake(actual.model());
            placed.put(new LocalState.Placed(plain, now, Optional.of(now.nanos()).filter(_ -> !builtIn(actual.model())),
                    parts.router().fence(actual.model())));
            readings.forget(actual.model());
            parts.observations().serves(plain);
        }
    }

    private void read(ModelName model, boolean quorum) {
        LocalState.Placed before = placed.all().get(model);
        lanes.add(AgentAction.ReadRouter.LANE);
        parts.background().execute(() -> {
            RouterReadings.Reading reading = RouterReadings.read(parts.router(), model);
            dependencies.inbox().post(() -> {
                lanes.remove(AgentAction.ReadRouter.LANE);
                reading.found().ifPresent(served -> dependencies.retries().over(RouterReadings.learning(model)));
                if (before != null && before.equals(placed.all().get(model))) {
                    compare(before, reading, quorum, parts.clock().now());
                }
            });
        });
    }

    private void compare(LocalState.Placed before, RouterReadings.Reading reading, boolean quorum, AgentTime now) {
        placed.put(before.read(now));
        readings.note(before.actual(), reading);
        reading.found().filter(readings::completes)
                .ifPresent(served -> dependencies.retries().over(AgentAction.moving(served.model())));
        Optional<ActualWeights> late = readings.carriedOut(before.actual(), reading);
        if (late.isPresent() || !quorum) {
            late.ifPresent(served -> place(served, now));
            return;
        }
        readings.strayed(before.actual(), reading, !dependencies.lease().named()).ifPresent(other -> {
            LOG.warn("the router serves {} of model {}, which this agent did not place; the target is applied again."
                    + " Check whether the router restarted", other.words(), other.model());
            proofs.repaired(other.model(), new SplitState.Repair(now.wall(), "the router had " + other.words()));
            place(other, now);
        });
    }

    /** A router that applies something else than it was asked for says why. A node without a quorum may have an old target. */
    private void refused(RouteTarget target, ActualWeights result, AgentTime now) {
        if (result.refusal().isPresent() && target.index() < result.index()
                && !dependencies.session().contact().linearizable()) {
            return;
        }
        if (result.refusal().isPresent() && target.stable().isEmpty() && result.stable().isPresent()) {
            // a stop has no version that could be named as the one that cannot be served
            throw new RouterUnavailableException(result.refusal().get());
        }
        installations.routed(target, result.refusal(), builtIn(target.model()), now);
    }

    private boolean builtIn(ModelName model) {
        return parts.router().of(model).capabilities().observation() == RouterCapabilities.Observation.BUILT_IN;
    }

    private void place(AgentAction.PlaceTesters place) {
        List<ArmOverride> wanted = place.testers().stream().map(tester -> new ArmOverride(tester.header(),
                tester.value(), tester.canary() ? Arm.CANARY : Arm.STABLE)).toList();
        testers.compute(place.model(), (_, _) -> wanted.isEmpty() ? null : place.testers());
        if (!parts.router().place(place.model(), wanted)) {
            LOG.warn("the policy lets callers choose their version of {} by a header, but the traffic service that this"
                    + " agent asks cannot do that; remove overrides from the policy", place.model());
        }
    }

    private void watch(AgentAction.WatchRecovery watch, RegionView view, AgentTime now) {
        Optional<VersionId> stable = LocalState.actual(placed.all(), watch.model()).stable();
        Optional<RegionView.Part> own = view.rollouts().stream()
                .filter(part -> part.rollout().id().equals(watch.rollout())).findFirst();
        own.ifPresent(part -> dependencies.analyses().observe(watch.model(), part.policy()));
        parts.observations().watch(watch.model(), watch.rollout(),
                own.map(part -> part.rollout().version()).filter(version -> !stable.equals(Optional.of(version))));
        parts.observations().outsideRollouts(watch.model());
        boolean idle = dependencies.analyses().find(watch.rollout()).filter(a -> a.attendance().nobodyCame())
                .isPresent();
        dependencies.recovering().put(watch.rollout(), new Recovery(now.nanos(),
                dependencies.analyses().totals(watch.rollout()), idle, ArmWindow.EMPTY));
    }

    private void tell(AgentAction.Tell tell, RegionView view) {
        if (tell.command() instanceof Command.ReportStepPassed passed
                && (readings.gone(passed.rollout()) || unproven(passed.rollout(), view))) {
            return;
        }
        Command signed = parts.signer().signed(view.clusterId(),
                tell.command() instanceof Command.OpenRollbackVote asked ? fitting(asked, view) : tell.command());
        String id = anew.getOrDefault(tell.requestId(), tell.requestId());
        CompletableFuture<RegistryAnswer<Long>> told = dependencies.lease().term()
                .filter(term -> signed instanceof Command.ReportStepPassed || signed instanceof Command.ReportFinding)
                .map(term -> parts.link().tell(Ids.inTerm(id, term), signed, term))
                .orElseGet(() -> parts.link().tell(id, signed));
        lanes.add(tell.lane());
        dependencies.inbox().when(told, answer -> {
            lanes.remove(tell.lane());
            dependencies.policy().heard(tell.command(), answer);
            heard(tell, answer);
        });
    }

    /** A policy without metrics has no analysis that would wait for the split, and no counts that could prove it. */
    private boolean unproven(RolloutId rollout, RegionView view) {
        return view.rollouts().stream()
                .filter(part -> part.rollout().id().equals(rollout) && !AnalysisSettings.judges(part.policy()))
                .map(part -> part.rollout().model()).anyMatch(model -> switch (parts.router().split(model).stage()) {
                    case WRITTEN -> true;
                    case ACCEPTED -> parts.router().of(model).capabilities()
                            .observation() == RouterCapabilities.Observation.LOGGED;
                    case SEEN -> false;
                });
    }

    /** The state of each split that is not the gateway's own. */
    List<AgentStatus.Split> splits() {
        return placed.serving().stream().filter(actual -> !builtIn(actual.model()))
                .map(actual -> new AgentStatus.Split(actual.model(),
                        parts.router().of(actual.model()).capabilities(), proofs.state(actual)))
                .toList();
    }

    private Command fitting(Command.OpenRollbackVote asked, RegionView view) {
        return CheckRecord.fitting(asked, view.rollouts().stream()
                .filter(part -> part.rollout().id().equals(asked.rollout())).map(RegionView.Part::policy).findFirst(),
                parts.json());
    }

    private void heard(AgentAction.Tell tell, RegistryAnswer<Long> answer) {
        String what = tell.command().getClass().getSimpleName();
        switch (answer) {
            case RegistryAnswer.Rejected<Long> rejected when rejected.passing() -> {
                AgentTime now = parts.clock().now();
                anew.put(tell.requestId(), Ids.anew(tell.requestId(), now.wall()));
                dependencies.retries().refused(tell.subject(), answer.words(), now);
            }
            case RegistryAnswer.Accepted<Long> accepted -> {
                dependencies.retries().over(tell.subject());
                settled.add(tell.requestId());
                boolean routine = tell.command() instanceof Command.SendHeartbeat
                        || tell.command() instanceof Command.ReportAgent;
                LOG.atLevel(routine ? Level.DEBUG : Level.INFO).log("{} of {} {}", what, region, answer.words());
                if (tell.letter() > 0) {
                    told(tell.letter(), answer.words());
                }
                dependencies.session().wrote(accepted.value());
            }
            case RegistryAnswer.Rejected<Long> rejected -> {
                dependencies.retries().over(tell.subject());
                settled.add(tell.requestId());
                LOG.atLevel(OVERTAKEN.contains(rejected.rule()) ? Level.INFO : Level.WARN).log("{} of {} {}", what,
                        region, answer.words());
                if (tell.letter() > 0 && rejected.rule().equals("replayed")) {
                    told(tell.letter(), answer.words());
                }
                dependencies.session().want();
            }
            case RegistryAnswer.NotNow<Long> notNow -> dependencies.session().lost(what + " " + answer.words());
            case RegistryAnswer.Unknown<Long> unknown -> dependencies.session().lost(what + " " + answer.words());
        }
    }

    /** Notes once that the registry knows of an act, whichever of answer and view says so first. */
    private void told(long sequence, String how) {
        if (outbox.waiting().stream().noneMatch(letter -> letter.sequence() == sequence)) {
            return;
        }
        parts.journal().append(new JournalAct.Told(sequence, how));
        outbox = Outbox.of(parts.journal().entries());
    }

    Placements placed() {
        return placed;
    }

    RouterReadings readings() {
        return readings;
    }

    Installations installations() {
        return installations;
    }

    Map<Sha256, Blob> blobs() {
        return blobs.all();
    }

    Map<RolloutId, LocalState.Rehearsed> rehearsals() {
        return rehearsals.results();
    }

    Map<ModelName, List<RegionPolicy.Tester>> testers() {
        return testers;
    }

    Probations probations() {
        return probations;
    }

    Outbox outbox() {
        return outbox;
    }

    LocalState.Asked asked() {
        return new LocalState.Asked(lanes, settled.at(dependencies.session().view().map(RegionView::index).orElse(0L)));
    }
}
