package io.althing.registry.rules.rollback;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.core.Deadlines;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Derives what follows from the regions' parts in a rollout: their targets, and the rollout's state. Only this class changes a target. */
public final class Settlement {
    private Settlement() {}

    /**
     * Gives regions their targets: the stable version is the given one, and the canary follows from the region's part in the model's latest rollout.
     * Other regions lose a canary whose rollout they have left.
     *
     * @param stable empty for a region that is to serve nothing
     */
    public static void targets(PendingEvents story, ModelName model, Map<Region, Optional<VersionId>> stable,
            Cause cause) {
        RegistryState state = story.state();
        var goals = new TreeMap<>(stable);
        Targets.served(state, model).stream()
                .filter(target -> target.canary().isPresent() && canary(state, model, target.region()).isEmpty())
                .forEach(target -> goals.putIfAbsent(target.region(), target.stable()));
        goals.forEach((region, version) -> story
                .add(new Event.TargetChanged(model, region, version, canary(state, model, region), cause)));
    }

    private static Optional<CanaryShare> canary(RegistryState state, ModelName model, Region region) {
        return state.get(Table.LATEST_ROLLOUTS, model.value())
                .flatMap(latest -> Place.of(state, latest.rollout(), region))
                .filter(place -> place.part().compares())
                .map(place -> new CanaryShare(place.rollout().id(), place.rollout().version(),
                        place.part().weightBasisPoints(),
                        place.rollout().saltIn(region), place.share() == Wait.Share.COPIES));
    }

    /** The region's monitoring is over: the holdback gets the version, too. Its last step remains the one before. */
    public static void promote(PendingEvents story, Rollout rollout, RegionRollout part) {
        story.add(new Event.RegionAdvanced(rollout.id(), part.region(), part.step(), BasisPoints.FULL, part.stepSince(),
                RegionRollout.Phase.PROMOTED));
        targets(story, rollout.model(), Map.of(part.region(), Optional.of(rollout.version())), new Cause.Promoted());
    }

    /**
     * Ends a rollout that all its regions have left. It is rolled back, so that their confirmations are awaited. It is aborted if it has none to
     * await: it was never approved and no person takes its version back, it waits beside another, or its version stays for want of another.
     */
    static void end(PendingEvents story, RolloutId id, Cause cause) {
        RegistryState state = story.state();
        Rollout rollout = state.get(Table.ROLLOUTS, id.value()).orElseThrow();
        boolean atOnce = Terms.of(cause).end() == Terms.End.AT_ONCE;
        boolean open = Rollouts.runs(rollout) || (atOnce && rollout.state() == Rollout.State.ROLLING_BACK);
        if (open && Rollouts.allLeft(state, rollout) && (atOnce || !Rollouts.voting(state, rollout))) {
            closeRollbackVote(state, rollout, cause).ifPresent(story::add);
            boolean nobody = atOnce
                    ? Rollouts.isBeside(state, rollout) || cause.parts().anyMatch(Cause.Kept.class::isInstance)
                    : rollout.state() == Rollout.State.AWAITING_APPROVAL;
            story.addAll(moved(rollout, nobody ? Rollout.State.ABORTED : Rollout.State.ROLLING_BACK, cause));
        }
    }

    /** Runs after each command: the outcome, and after what it accepted the moves of the rollouts concerned. */
    public static Outcome settle(DecisionContext context, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> settle(context, accepted.events());
            case Outcome.Rejected rejected -> rejected;
        };
    }

    private static Outcome settle(DecisionContext context, List<Event> events) {
        Set<RolloutId> concerned = new LinkedHashSet<>();
        events.forEach(event -> concerned(context.state(), event).forEach(concerned::add));
        if (events.stream().anyMatch(Event.RegionRemoved.class::isInstance)) {
            // a rollback may have waited for nothing but its confirmation
            context.state().all(Table.LATEST_ROLLOUTS, "").forEach(latest -> concerned.add(latest.rollout()));
        }
        concerned.addAll(waitedForAbsent(context.state(), events));
        if (concerned.isEmpty()) {
            return DecisionContext.accept(events);
        }
        var story = new PendingEvents(context);
        story.addAll(events);
        for (RolloutId id : concerned) {
            Stranded.beforeApproval(story, id, events);
            List<Event> next = next(story.state(), id);
            while (!next.isEmpty()) {
                story.addAll(next);
                next = next(story.state(), id);
            }
            context.state().get(Table.ROLLOUTS, id.value()).filter(before -> before.state().analysed())
                    .flatMap(_ -> story.state().get(Table.ROLLOUTS, id.value()))
                    .filter(after -> !after.state().analysed())
                    .ifPresent(ended -> Verdicts.atEnd(story, context.actor(), ended));
            Recoveries.withoutVerdict(context.state(), story.state(), id).ifPresent(story::add);
            ReportDeadlines.awaits(story.state(), id, events).ifPresent(story::add);
        }
        return story.accepted();
    }

    private static Stream<RolloutId> concerned(RegistryState state, Event event) {
        return switch (event) {
            case Event.RegionAdvanced e -> Stream.of(e.rollout());
            case Event.RegionRolledBack e -> Stream.of(e.rollout());
            case Event.RegionExcused e -> Stream.of(e.rollout());
            case Event.RegionRecovery e -> Stream.of(e.rollout());
            case Event.RolloutMoved e -> Stream.of(e.rollout());
            case Event.RollbackVoteSettled e ->
                state.get(Table.ROLLBACK_VOTES, e.rollbackVote().value()).map(RollbackVote::rollout).stream();
            case Event.ActualReported e -> ReportDeadlines.awaiting(state, e.model(), e.region());
            case Event.TargetChanged e -> ReportDeadlines.awaiting(state, e.model(), e.region());
            case Event.ModelRolledBack e -> e.regions().stream()
                    .flatMap(region -> Rollouts.brought(state, e.model(), e.version(), region).stream());
            default -> Stream.empty();
        };
    }

    static List<Event> next(RegistryState state, RolloutId id) {
        Optional<Rollout> found = state.get(Table.ROLLOUTS, id.value());
        if (found.isEmpty()) {
            return List.of();
        }
        Rollout rollout = found.get();
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        return switch (rollout.state()) {
            case RUNNING, MONITORING -> done(state, rollout, parts);
            case ROLLING_BACK -> Targets.unconfirmed(state, rollout).isEmpty()
                    ? moved(rollout, Rollout.State.ROLLED_BACK, new Cause.RollbackConfirmed().and(rollout.cause()))
                    : List.of();
            case ROLLED_BACK, SUCCEEDED, SUCCEEDED_PARTLY, ABORTED -> Recoveries.verdict(state, rollout, parts);
            case PAUSED -> back(parts).size() == parts.size() && !Rollouts.voting(state, rollout)
                    ? moved(rollout, Rollout.State.ROLLING_BACK, parts.getLast().cause())
                    : List.of();
            case AWAITING_APPROVAL, RECOVERED, ESCALATED -> List.of();
        };
    }

    static List<Event> moved(Rollout rollout, Rollout.State to, Cause cause) {
        return List.of(new Event.RolloutMoved(rollout.id(), to, cause));
    }

    /** Success is what regions confirmed, not what was decided. */
    private static List<Event> done(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        if (Rollouts.voting(state, rollout)) {
            return List.of();
        }
        if (parts.stream().anyMatch(RegionRollout::open)) {
            return Stranded.next(state, rollout, parts);
        }
        List<RegionRollout> back = back(parts);
        if (back.size() == parts.size()) {
            return moved(rollout, Rollout.State.ROLLING_BACK, back.getLast().cause());
        }
        if (!ReportDeadlines.awaited(state, rollout, parts).isEmpty()) {
            return List.of();
        }
        if (monitored(parts)) {
            return rollout.state() == Rollout.State.MONITORING
                    ? List.of()
                    : moved(rollout, Rollout.State.MONITORING, new Cause.HasAllTraffic(rollout.version()));
        }
        List<Region> silent = Targets.unconfirmed(state, rollout).stream()
                .filter(r -> back.stream().noneMatch(p -> p.region().equals(r))).toList();
        if (!silent.isEmpty()) {
            return moved(rollout,
                    silent.size() + back.size() < parts.size()
                            ? Rollout.State.SUCCEEDED_PARTLY
                            : Rollout.State.ESCALATED,
                    new Cause.FellSilent(silent).and(back.stream().map(RegionRollout::cause).toList()));
        }
        if (!back.isEmpty()) {
            return moved(rollout, Rollout.State.SUCCEEDED_PARTLY, partly(state, rollout, back));
        }
        List<Region> held = Presence.all(state).stream()
                .filter(r -> !rollout.scope().contains(r) && !Presence.takesPart(state, r)).toList();
        return moved(rollout, Rollout.State.SUCCEEDED, new Cause.Confirmed(rollout.version(), held));
    }

    /** Why a rollout succeeded partly. A region that left it may serve its version, as a rollback target or from an earlier rollout. */
    public static Cause partly(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        Predicate<Cause.Left> serves = left -> state.get(Table.TARGETS, Table.key(rollout.model(), left.region()))
                .filter(target -> target.serving(rollout.version())).isPresent();
        List<Cause.Left> left = parts.stream().map(part -> new Cause.Left(part.region(), part.cause())).toList();
        return new Cause.Partly(rollout.version(), left.stream().filter(serves.negate()).toList(),
                left.stream().filter(serves).toList());
    }

    public static List<RegionRollout> back(List<RegionRollout> parts) {
        return parts.stream().filter(RegionRollout::left).toList();
    }

    static boolean monitored(List<RegionRollout> parts) {
        return parts.stream().anyMatch(RegionRollout::monitoring);
    }

    static Optional<Event> closeRollbackVote(RegistryState state, Rollout rollout, Cause cause) {
        return rollout.rollbackVote().flatMap(b -> state.get(Table.ROLLBACK_VOTES, b.value()))
                .filter(b -> b.result() == RollbackVote.Result.OPEN)
                .map(b -> new Event.RollbackVoteSettled(b.id(), RollbackVote.Result.UNDECIDED,
                        new RollbackVote.Counts(0, 0, 0, b.voters().size(), 0, Optional.empty(), cause)));
    }

    /**
     * Rollouts that waited for a report of the region that the events make absent, even if it had left them. They may end now, as many as a tick
     * would end; the others do at their deadlines.
     */
    static List<RolloutId> waitedForAbsent(RegistryState before, List<Event> events) {
        return events.stream().filter(Event.RegionAbsent.class::isInstance).map(Event.RegionAbsent.class::cast)
                .flatMap(absent -> before.all(Table.LATEST_ROLLOUTS, "").stream()
                        .flatMap(latest -> before.get(Table.ROLLOUTS, latest.rollout().value()).stream())
                        .filter(r -> r.state().analysed()
                                && ReportDeadlines.silent(before, r).contains(absent.region())))
                .map(Rollout::id).limit(Deadlines.AT_ONCE).toList();
    }

}
