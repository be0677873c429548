package io.althing.registry.rules.rollback;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Leftovers;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.rules.standing.WellServed;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which events change a version's {@link Standing} in a region. */
public final class StandingEvolution {
    /** So many versions of a model are remembered as served in a region. */
    private static final int MOST_SERVED = 100;

    private StandingEvolution() {}

    /** Runs before the target changes: the versions that it stops naming get the mark of the cause's {@link Terms}. */
    public static void leaving(Draft draft, Event.TargetChanged e) {
        if (Terms.of(e.cause()).mark() == Terms.Mark.WITHDRAWN) {
            Targets.of(draft, e.model(), e.region()).ifPresent(before -> {
                ServingTarget after = before.aimed(e.stable(), e.canary(), before.index());
                Stream.concat(before.stable().stream(), before.canary().map(CanaryShare::version).stream())
                        .filter(version -> !after.names(version))
                        .forEach(version -> Standings.withdraw(draft, e.model(), version, List.of(e.region())));
            });
        }
    }

    /** Runs after the event's other changes. */
    public static void apply(Draft draft, Event event, Applied at) {
        switch (event) {
            case Event.ActualReported e ->
                e.actual().stable().ifPresent(version -> served(draft, e.model(), e.region(), version, at));
            case Event.RegionAdvanced e when e.promoted() -> Place.of(draft, e.rollout(), e.region())
                    .flatMap(place -> place.target(draft)).ifPresent(target -> replaced(draft, target, at));
            case Event.RegionRolledBack e -> withdrawIf(draft, e.rollout(), e.region(),
                    place -> (e.watching() || Rollouts.foundHarm(place.part()))
                            && !awaitsVote(draft, place, e)
                            && !WellServed.outlasts(draft, place.rollout(), e.region()));
            // the vote tells what failed: a region that has left for more than the version's speed does not return to it
            case Event.VoteCast e -> withdrawIf(draft, e.rollout(), e.vote().region(),
                    place -> Rollouts.foundHarm(place.part())
                            && WellServed.before(draft, place.rollout(), place.region())
                            && !WellServed.outlasts(draft, place.rollout(), place.region()));
            case Event.FindingReported e when e.finding() == Finding.INVALID ->
                withdrawIf(draft, e.rollout(), e.region(), place -> !place.part().had(place.rollout().version()));
            case Event.RegionCannotServe e when !outage(draft, e) ->
                Standings.withdraw(draft, e.model(), e.version(), List.of(e.region()));
            case Event.RollbackVoteSettled e -> draft.get(Table.ROLLBACK_VOTES, e.rollbackVote().value())
                    .filter(vote -> Rollouts.of(draft, vote.rollout())
                            .filter(r -> WellServed.onlySlower(draft, r)).isEmpty())
                    .ifPresent(vote -> {
                        List<Region> barred = RollbackVoteDecisions.barred(draft, vote);
                        Standings.withdraw(draft, vote.model(), vote.version(), barred);
                        Leftovers.stopped(draft, vote.model(), vote.version(), barred);
                    });
            case Event.RolloutMoved e when e.state() == Rollout.State.ABORTED ->
                Rollouts.of(draft, e.rollout())
                        .ifPresent(r -> aborted(draft, r));
            // one that quarantines the version needs no more, and lifting the quarantine undoes it
            case Event.ModelRolledBack e when draft.get(Table.VERSIONS, Table.key(e.model(), e.version()))
                    .filter(v -> v.quarantineCause().isPresent() && v.revision() == at.index()).isEmpty() -> {
                Standings.withdraw(draft, e.model(), e.version(), e.regions());
                Leftovers.stopped(draft, e.model(), e.version(), e.kept().orElseGet(List::of));
            }
            // a stopped segment does not follow its main model's rollbacks, and its users have that model to return to
            case Event.ServingStopped e when Segment.heldBy(draft, e.model()).isPresent() ->
                e.regions().forEach(region -> draft.all(Table.SERVED, Table.key(e.model(), region) + "/")
                        .forEach(served -> Standings.withdraw(draft, e.model(), served.version(), List.of(region))));
            default -> {
            }
        }
    }

    /** A verdict leaves the rollout just before its vote is cast, and only that tells whether more than the version's speed failed. */
    private static boolean awaitsVote(Draft draft, Place place, Event.RegionRolledBack e) {
        return e.cause().main() instanceof Cause.AnalysisFailed && Presence.present(draft, e.region())
                && WellServed.before(draft, place.rollout(), e.region());
    }

    private static void withdrawIf(Draft draft, RolloutId id, Region region, Predicate<Place> condition) {
        Place.of(draft, id, region).filter(condition)
                .ifPresent(place -> Standings.withdraw(draft, place.rollout().model(), place.rollout().version(),
                        List.of(region)));
    }

    /** Regions that got the version by the rollout do not return to it, unless it had served well there before. */
    private static void aborted(Draft draft, Rollout rollout) {
        Predicate<RegionRollout> brought = part -> part.begun() && !part.had(rollout.version());
        Leftovers.stopped(draft, rollout.model(), rollout.version(), Rollouts.regions(draft, rollout, brought));
        Standings.withdraw(draft, rollout.model(), rollout.version(), Rollouts.regions(draft, rollout,
                brought.and(
                        part -> !keeps(draft, rollout, part) && !WellServed.before(draft, rollout, part.region()))));
    }

    /** Whether the region has to serve the version on, for want of another. */
    private static boolean keeps(Draft draft, Rollout rollout, RegionRollout part) {
        return Targets.of(draft, rollout.model(), part.region())
                .filter(t -> t.stable().equals(Optional.of(rollout.version()))).isPresent();
    }

    /**
     * A rollout that goes all at once may replace a version as soon as its monitoring is over, before the region confirms it as the stable one. It is
     * no way back if its own rollback replaces it.
     */
    private static void replaced(Draft draft, ServingTarget target, Applied at) {
        target.actual().filter(actual -> actual.weightBasisPoints() > 0 && target.fault().isEmpty())
                .flatMap(ServingTarget.Actual::canary).filter(version -> target.stable().equals(Optional.of(version)))
                .filter(version -> draft.get(Table.LAST_ROLLBACKS, Table.key(target.model(), target.region()))
                        .filter(last -> last.version().equals(version)).isEmpty())
                .ifPresent(version -> served(draft, target.model(), target.region(), version, at));
    }

    /** Whether the region has confirmed the version as its stable one, and no running rollout brought it there. */
    private static boolean outage(Draft draft, Event.RegionCannotServe e) {
        Optional<VersionId> version = Optional.of(e.version());
        return Targets.of(draft, e.model(), e.region()).filter(t -> t.stable().equals(version))
                .flatMap(ServingTarget::actual).flatMap(ServingTarget.Actual::stable).equals(version)
                && Rollouts.running(draft, e.model()).filter(r -> r.version().equals(e.version()))
                        .filter(r -> !Rollouts.hasFromEarlier(draft, r, e.region())).isEmpty();
    }

    private static void served(Draft draft, ModelName model, Region region, VersionId version, Applied at) {
        String key = Table.key(model, region, version);
        Optional<Served> before = draft.get(Table.SERVED, key);
        long first = before.map(Served::firstIndex).orElse(at.index());
        Optional<RolloutId> broughtBy = before.filter(row -> !row.retired()).map(Served::broughtBy)
                .orElseGet(() -> Rollouts.running(draft, model).filter(r -> r.version().equals(version))
                        .map(Rollout::id));
        draft.put(Table.SERVED, key, new Served(model, region, version, first, at.index(), false, broughtBy));
        if (before.isEmpty()) {
            forgetOldest(draft, Table.key(model, region) + "/");
        }
    }

    /** Whoever looks for a way back reads all that a region served: the newest are enough. Micro-versions displace at most half of the others. */
    private static void forgetOldest(Draft draft, String region) {
        List<Served> served = draft.all(Table.SERVED, region);
        if (served.size() > MOST_SERVED) {
            List<Served> micro = served.stream()
                    .filter(one -> Dependencies.base(draft, one.model(), one.version()).isPresent()).toList();
            (micro.size() > MOST_SERVED / 2 ? micro : served).stream().min(Comparator.comparingLong(Served::lastIndex))
                    .ifPresent(oldest -> draft.delete(Table.SERVED, region + oldest.version()));
        }
    }

}
