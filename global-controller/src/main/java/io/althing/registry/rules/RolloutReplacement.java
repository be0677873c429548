package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a rollout that starts ends of the model's rollout before. While it waits for approvals, the one before goes on. */
final class RolloutReplacement {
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

    /** Some regions leave a rollout that waits for approvals; without any others it ends. */
    static void leave(PendingEvents story, Rollout beside, Predicate<Region> which, Cause cause) {
        Withdrawals.takeOut(story, beside, which, cause);
        if (Rollouts.allLeft(story.state(), beside)) {
            story.add(new Event.RolloutMoved(beside.id(), Rollout.State.ABORTED, cause));
        }
    }

    /** Regions that are taken out of a rollout also leave the next one of its version, or an approval would bring that back to them. */
    static void withdraw(PendingEvents story, Rollout rollout, List<Region> regions, Cause cause) {
        Rollouts.again(story.state(), rollout).ifPresent(next -> leave(story, next, regions::contains, cause));
    }

    /** A version that failed is brought to nobody by an approval that comes later. */
    static void condemned(PendingEvents story, ModelName model, VersionId version, Cause cause) {
        Rollouts.awaiting(story.state(), model, version).ifPresent(r -> leave(story, r, region -> true, cause));
    }

    /** The regions that still compare the rollout's version, go back from it, or watch their users. */
    static List<Region> watched(RegistryState state, Rollout rollout) {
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
            return Optional.of(DecisionContext.notNow("not-served", "no region of rollout " + next.id() + " serves "
                    + next.model()
                    + " any more, so nothing can be compared with " + next.version()
                    + ". Request it again: althing rollout abort " + next.id()));
        }
        return former.filter(r -> Rollouts.voting(context.state(), r)).map(RolloutReplacement::voting)
                .or(() -> former.filter(r -> r.state().active()).map(r -> inFlight(context, next.model(), r.id())))
                .or(() -> former.flatMap(r -> AgentLeases.rolledBackIn(context.state(), r)))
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
        return DecisionContext.notNow("open-rollback-vote", "the regions vote on a rollback of " + former.version()
                + "; wait for the result, or end its rollout: althing rollout abort " + former.id());
    }

    static Outcome inFlight(DecisionContext context, ModelName model, RolloutId active) {
        return DecisionContext.notNow("rollout-in-flight", "rollout " + active + " of model '" + model
                + "' has not ended; wait, or end it: althing rollout abort " + active
                + context.state().get(Table.ROLLOUTS, active.value())
                        .map(rollout -> lossByAbort(context.state(), rollout)).orElse(""));
    }

    private static String lossByAbort(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        String promoted = names(parts.stream().filter(RegionRollout::full)
                .filter(part -> !part.had(rollout.version())));
        String waiting = names(
                parts.stream().filter(part -> !part.full() && !part.left()));
        Optional<String> resume = Optional.of("althing rollout resume " + rollout.id())
                .filter(command -> rollout.state() == Rollout.State.PAUSED);
        if (waiting.isEmpty() && !promoted.isEmpty() && rollout.state() != Rollout.State.ROLLING_BACK) {
            return ". That also takes " + rollout.version() + " from " + promoted
                    + resume.map("; to keep it there: "::concat).orElse("");
        }
        return promoted.isEmpty() || waiting.isEmpty() || rollout.state() == Rollout.State.ROLLING_BACK
                ? ""
                : ". That also takes " + rollout.version() + " from " + promoted
                        + "; to end it only in the other regions: althing rollback "
                        + rollout.model() + " " + rollout.version() + " --regions " + waiting + " --reason TEXT"
                        + resume.map(", then: "::concat).orElse("");
    }

    private static String names(Stream<RegionRollout> parts) {
        return parts.map(part -> part.region().value()).collect(Collectors.joining(","));
    }

    /** Ends the monitoring of the rollout before, whose version is the stable one from then on, and the watch over its users. */
    static void begin(PendingEvents story, DecisionContext context, ModelName model, RolloutId next) {
        Rollouts.running(context.state(), model).filter(r -> r.state() == Rollout.State.MONITORING)
                .ifPresent(former -> monitored(story, context, former, next));
        story.addAll(unwatched(story.state(), model, next));
    }

    private static void monitored(PendingEvents story, DecisionContext context, Rollout former, RolloutId next) {
        Rollouts.parts(context.state(), former).stream().filter(RegionRollout::monitoring)
                .forEach(part -> story.addAll(RolloutSteps.monitored(former, part)));
        List<RegionRollout> left = Rollouts.parts(story.state(), former).stream().filter(p -> !p.full()).toList();
        boolean everywhere = left.isEmpty();
        Cause cause = new Cause.MonitoringReplaced(next).and(everywhere
                ? List.of()
                : List.of(ShortCauses.of(RolloutEnd.partly(story.state(), former, left), LONGEST_CAUSE)));
        story.add(new Event.RolloutMoved(former.id(),
                everywhere ? Rollout.State.SUCCEEDED : Rollout.State.SUCCEEDED_PARTLY, cause));
        if (everywhere) {
            story.addAll(RolloutEnd.cleared(story.state(), former, cause).toList());
        } else {
            story.addAll(RegionExit.cleared(story.state(), former, List.of()).toList());
        }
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
}
