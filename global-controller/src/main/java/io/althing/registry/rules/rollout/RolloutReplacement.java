package io.althing.registry.rules.rollout;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Wait;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.rollback.Lifecycle;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;

/** What a rollout that starts ends of the model's rollout before. While it waits for approvals, the one before goes on. */
public final class RolloutReplacement {

    private RolloutReplacement() {}

    /** The rollout before, if regions may still have something to do for it; while it has, the next one waits beside it. */
    static Optional<Rollout> former(RegistryState state, ModelName model, RolloutId next) {
        return Rollouts.latest(state, model).filter(rollout -> !rollout.id().equals(next))
                .filter(rollout -> rollout.state().active() || !watched(state, rollout).isEmpty()
                        || rollout.state() == Rollout.State.MONITORING);
    }

    /** The regions that still compare the rollout's version, go back from it, or watch their users. */
    public static List<Region> watched(RegistryState state, Rollout rollout) {
        return switch (rollout.state()) {
            case ROLLING_BACK -> Targets.unconfirmed(state, rollout);
            case MONITORING, ROLLED_BACK -> Rollouts.parts(state, rollout).stream()
                    .filter(p -> p.monitoring()
                            || p.watching() || promoting(state, rollout, p))
                    .map(RegionRollout::region).toList();
            case SUCCEEDED_PARTLY, ESCALATED, ABORTED -> Rollouts.parts(state, rollout).stream()
                    .filter(p -> p.watching() && Presence.present(state, p.region()))
                    .map(RegionRollout::region).toList();
            case AWAITING_APPROVAL, RUNNING, PAUSED, SUCCEEDED, RECOVERED -> List.of();
        };
    }

    /** Whether the region got the version for everybody and has yet to confirm it. */
    private static boolean promoting(RegistryState state, Rollout rollout, RegionRollout part) {
        return part.phase() == RegionRollout.Phase.PROMOTED
                && Targets.of(state, rollout.model(), part.region())
                        .filter(t -> t.names(rollout.version()) && !t.confirmed()).isPresent();
    }

    /** Why an approved rollout cannot start yet; empty if it can. */
    static Optional<Outcome> refusal(DecisionContext context, Rollout next) {
        Optional<Rollout> former = former(context.state(), next.model(), next.id());
        boolean stopped = next.kind() == Rollout.Kind.CANARY && next.scope().stream()
                .allMatch(r -> Targets.of(context.state(), next.model(), r)
                        .flatMap(target -> target.stable()).isEmpty());
        if (stopped) {
            return Optional.of(DecisionContext.notNow("not-served", RolloutRefusal.NOTHING_TO_COMPARE, next.id(),
                    next.model(), next.version()));
        }
        return former.filter(r -> Rollouts.voting(context.state(), r)).map(RolloutReplacement::voting)
                .or(() -> former.filter(r -> r.state().active()).map(r -> inFlight(context, next.model(), r.id())))
                .or(() -> former.flatMap(r -> rolledBackIn(context.state(), r)))
                .or(() -> monitoringGoesOn(context, next.model()));
    }

    /** Why the model's next rollout may not end the monitoring of the one before. */
    static Optional<Outcome> monitoringGoesOn(DecisionContext context, ModelName model) {
        return monitoringAsked(context, model).or(() -> Freezes.monitoring(context, model));
    }

    /** Refuses the model's next rollout while a region has asked in the monitoring of the one before. */
    static Optional<Outcome> monitoringAsked(DecisionContext context, ModelName model) {
        RegistryState state = context.state();
        return Rollouts.running(state, model).filter(r -> r.state() == Rollout.State.MONITORING)
                .filter(r -> Rollouts.parts(state, r).stream()
                        .anyMatch(part -> InconclusiveDecisions.inMonitoring(state, part)))
                .map(r -> inFlight(context, model, r.id()));
    }

    static Outcome voting(Rollout former) {
        return DecisionContext.notNow("open-rollback-vote", RolloutRefusal.FORMER_IN_VOTE, former.version(),
                former.id());
    }

    static Outcome inFlight(DecisionContext context, ModelName model, RolloutId active) {
        return DecisionContext.notNow("rollout-in-flight", RolloutRefusal.IN_FLIGHT, active, model,
                Rollouts.of(context.state(), active)
                        .map(rollout -> lossByAbort(context.state(), rollout)));
    }

    private static Cause lossByAbort(RegistryState state, Rollout rollout) {
        List<Region> promoted = Rollouts.promoted(state, rollout);
        List<Region> open = Rollouts.regions(state, rollout, RegionRollout::open);
        boolean paused = rollout.state() == Rollout.State.PAUSED;
        return Advice.when(!promoted.isEmpty(), RolloutRefusal.ALSO_TAKES, rollout.version(), Advice.commas(promoted),
                open.isEmpty()
                        ? Advice.when(paused, RolloutRefusal.KEEP_BY_RESUME, rollout.id())
                        : Cause.Refused.of(RolloutRefusal.END_ELSEWHERE,
                                Advice.rollback(rollout.model(), rollout.version(), open, Optional.empty()),
                                Advice.when(paused, RolloutRefusal.THEN_RESUME, rollout.id())));
    }

    /** The rollout takes the place of the model's latest one. */
    static void begin(PendingEvents story, ModelName model, RolloutId next) {
        Rollouts.latest(story.state(), model).filter(former -> !former.id().equals(next))
                .ifPresent(former -> Lifecycle.replace(story, former, next));
    }

    /** Refuses to end the rollout's monitoring while that would promote a version that an agent has rolled back. */
    static Optional<Outcome> rolledBackIn(RegistryState state, Rollout rollout) {
        return rollout.scope().stream().flatMap(region -> Place.of(state, rollout.id(), region).stream())
                .filter(place -> place.part().compares())
                .flatMap(place -> RollCalls.rolledBack(state, place.region(), rollout.id())
                        .map(agent -> unreported(state, place, agent)).stream())
                .findFirst();
    }

    public static Outcome unreported(RegistryState state, Place place, String agent) {
        Rollout rollout = place.rollout();
        Region region = place.region();
        return DecisionContext.notNow(Wait.AGENT_ROLLED_BACK, RegionRefusal.AGENT_ROLLED_BACK, agent, region,
                rollout.model(), rollout.version(),
                rollout.state() == Rollout.State.PAUSED ? Cause.Refused.of(RegionRefusal.RESUME_AND, rollout.id()) : "",
                new Cause.WayOut(StepGates.exit(state, place)));
    }
}
