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
import java.util.stream.Stream;

/** Derives what follows from the regions' parts in a rollout: their targets, and after each command the rollout's moves. Only this class changes a target. */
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
        concerned.stream().filter(id -> Rollouts.of(story.state(), id).isPresent())
                .forEach(id -> settle(story, context, id, events));
        return story.accepted();
    }

    /** @param events those of the command itself */
    private static void settle(PendingEvents story, DecisionContext context, RolloutId id, List<Event> events) {
        Stranded.beforeApproval(story, id, events);
        story.addWhileAny(() -> Lifecycle.next(story.state(), story.rollout(id)));
        Rollouts.of(context.state(), id).ifPresent(before -> {
            if (before.state().analysed() && !story.rollout(id).state().analysed()) {
                Verdicts.atEnd(story, context.actor(), story.rollout(id));
            }
            Lifecycle.withoutVerdict(story, context.state(), before);
        });
        ReportDeadlines.awaits(story.state(), id, events).ifPresent(story::add);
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
                    .flatMap(region -> Rollouts.brought(state, e.model(), e.version(), region).stream())
                    .map(Rollout::id);
            default -> Stream.empty();
        };
    }

    /**
     * Rollouts that waited for a report of the region that the events make absent, even if it had left them. They may end now, as many as a tick
     * would end; the others do at their deadlines.
     */
    static List<RolloutId> waitedForAbsent(RegistryState before, List<Event> events) {
        return events.stream().filter(Event.RegionAbsent.class::isInstance).map(Event.RegionAbsent.class::cast)
                .flatMap(absent -> before.all(Table.LATEST_ROLLOUTS, "").stream()
                        .flatMap(latest -> Rollouts.of(before, latest.rollout()).stream())
                        .filter(r -> r.state().analysed()
                                && ReportDeadlines.silent(before, r).contains(absent.region())))
                .map(Rollout::id).limit(Deadlines.AT_ONCE).toList();
    }

}
