package io.althing.registry.rules.rollout;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Event;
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
import io.althing.registry.rules.rollback.Settlement;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a rollout that starts ends of the model's rollout before. While it waits for approvals, the one before goes on. */
public final class RolloutReplacement {
    /** Bytes; the entry of the next rollout must have room for them. */
    private static final int LONGEST_CAUSE = 2_000;

    private RolloutReplacement() {}

    /** The rollout before, if regions may still have something to do for it; while it has, the next one waits beside it. */
    static Optional<Rollout> former(RegistryState state, ModelName model, RolloutId next) {
        return state.get(Table.LATEST_ROLLOUTS, model.value()).map(latest -> latest.rollout())
                .filter(id -> !id.equals(next)).flatMap(id -> state.get(Table.ROLLOUTS, id.value()))
                .filter(rollout -> rollout.state().active() || !watched(state, rollout).isEmpty()
                        || rollout.state() == Rollout.State.MONITORING);
    }

    /** The regions that still compare the rollout's version, go back from it, or watch their users. */
    public static List<Region> watched(RegistryState state, Rollout rollout) {
        return switch (rollout.state()) {
            case ROLLING_BACK -> Targets.unconfirmed(state, rollout);
            case MONITORING, ROLLED_BACK -> Rollouts.parts(state, rollout).stream()
                    .filter(p -> p.monitoring()
                            || p.recovery() == RegionRollout.Recovery.WATCHING || promoting(state, rollout, p))
                    .map(RegionRollout::region).toList();
            case SUCCEEDED_PARTLY, ESCALATED, ABORTED -> Rollouts.parts(state, rollout).stream()
                    .filter(p -> p.recovery() == RegionRollout.Recovery.WATCHING && Presence.present(state, p.region()))
                    .map(RegionRollout::region).toList();
            case AWAITING_APPROVAL, RUNNING, PAUSED, SUCCEEDED, RECOVERED -> List.of();
        };
    }

    /** Whether the region got the version for everybody and has yet to confirm it. */
    private static boolean promoting(RegistryState state, Rollout rollout, RegionRollout part) {
        return part.phase() == RegionRollout.Phase.PROMOTED
                && state.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                        .filter(t -> t.names(rollout.version()) && !t.confirmed()).isPresent();
    }

    /** Why an approved rollout cannot start yet; empty if it can. */
    static Optional<Outcome> refusal(DecisionContext context, Rollout next) {
        Optional<Rollout> former = former(context.state(), next.model(), next.id());
        boolean stopped = next.kind() == Rollout.Kind.CANARY && next.scope().stream()
                .allMatch(r -> context.state().get(Table.TARGETS, Table.key(next.model(), r))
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
                context.state().get(Table.ROLLOUTS, active.value())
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

    /** Ends the monitoring of the rollout before, whose version is the stable one from then on, and the watch over its users. */
    static void begin(PendingEvents story, DecisionContext context, ModelName model, RolloutId next) {
        Rollouts.running(context.state(), model).filter(r -> r.state() == Rollout.State.MONITORING)
                .ifPresent(former -> monitored(story, context, former, next));
        story.addAll(unwatched(story.state(), model, next));
    }

    private static void monitored(PendingEvents story, DecisionContext context, Rollout former, RolloutId next) {
        Rollouts.parts(context.state(), former).stream().filter(RegionRollout::monitoring)
                .forEach(part -> Settlement.promote(story, former, part));
        List<RegionRollout> left = Rollouts.parts(story.state(), former).stream().filter(p -> !p.full()).toList();
        boolean everywhere = left.isEmpty();
        Cause cause = new Cause.MonitoringReplaced(next).and(everywhere
                ? List.of()
                : List.of(ShortCauses.of(Settlement.partly(story.state(), former, left), LONGEST_CAUSE)));
        story.add(new Event.RolloutMoved(former.id(),
                everywhere ? Rollout.State.SUCCEEDED : Rollout.State.SUCCEEDED_PARTLY, cause));

    }

    /** Nobody would see any more whether users recovered. */
    private static List<Event> unwatched(RegistryState state, ModelName model, RolloutId next) {
        var events = new ArrayList<Event>();
        state.get(Table.LATEST_ROLLOUTS, model.value()).filter(latest -> !latest.rollout().equals(next))
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value())).ifPresent(former -> {
                    var cause = new Cause.RecoveryCutShort(next, List.of());
                    List<RegionRollout> watching = Rollouts.parts(state, former).stream()
                            .filter(p -> p.recovery() == RegionRollout.Recovery.WATCHING).toList();
                    List<Region> silent = former.state() == Rollout.State.ROLLING_BACK
                            ? Targets.unconfirmed(state, former)
                            : List.of();
                    watching.forEach(
                            p -> events.add(new Event.RegionRecovery(former.id(), p.region(), false, cause,
                                    Optional.empty())));
                    boolean open = former.state() == Rollout.State.ROLLING_BACK
                            || former.state() == Rollout.State.ROLLED_BACK;
                    if (open && !(watching.isEmpty() && silent.isEmpty())) {
                        events.add(new Event.RolloutMoved(former.id(), Rollout.State.ESCALATED,
                                new Cause.RecoveryCutShort(next, silent)));
                    }
                });
        return events;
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
