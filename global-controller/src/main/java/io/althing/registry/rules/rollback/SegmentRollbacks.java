package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.Dependency;
import io.althing.registry.Dependents;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.Copies;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Segments follow their main model, in the same log entry, when it is stopped or when files that they have too are rolled back. */
public final class SegmentRollbacks {

    /** All segments' events must fit into the rollback's audit entry. A stop ends any number of ways back at once. */
    private static final int MOST_COPIES = 8;

    private SegmentRollbacks() {}

    /** @param version empty if the model is served no more */
    private record Leaving(ModelName model, Optional<VersionId> version) {}

    /** The outcome with what follows from it for segments. */
    public static Outcome after(DecisionContext context, Outcome outcome) {
        if (!(outcome instanceof Outcome.Accepted accepted)) {
            return outcome;
        }
        Map<Leaving, List<Region>> left = left(context.state(), accepted.events());
        left.keySet().removeIf(leaving -> Segment.of(context.state(), leaving.model()).isEmpty());
        if (left.isEmpty()) {
            return outcome;
        }
        var story = new PendingEvents(context);
        story.addAll(accepted.events());
        if (!(context.proposal().command() instanceof Command.RollbackModel)) {
            List.copyOf(left.keySet()).forEach(leaving -> left.computeIfPresent(leaving,
                    (same, regions) -> regions.isEmpty() ? without(story.state(), leaving).orElse(null) : regions));
        }
        left.forEach((leaving, regions) -> Segment.of(context.state(), leaving.model())
                .forEach(segment -> {
                    follow(story, context.in(story.state()), segment, leaving, regions);
                    leaving.version()
                            .ifPresent(version -> leaveMicroVersions(story, context, segment, version));
                }));
        return story.accepted();
    }

    /** Where the main model has left a quarantined version, since one region's verdict may move only that region; empty if nowhere. */
    private static Optional<List<Region>> without(RegistryState state, Leaving leaving) {
        List<Region> all = Presence.all(state);
        List<Region> rid = all.stream().filter(region -> Targets.of(state, leaving.model(), region)
                .filter(target -> leaving.version().filter(target::names).isPresent()).isEmpty()).toList();
        return Optional.of(rid).filter(some -> !some.isEmpty()).map(some -> some.equals(all) ? List.of() : some);
    }

    /** What leaves which regions; an empty list stands for all. */
    private static Map<Leaving, List<Region>> left(RegistryState state, List<Event> events) {
        Map<Leaving, List<Region>> left = new LinkedHashMap<>();
        for (Event event : events) {
            if (event instanceof Event.VersionQuarantined e) {
                left.put(new Leaving(e.model(), Optional.of(e.version())), List.of());
            } else if (event instanceof Event.ModelRolledBack e && !e.regions().isEmpty()) {
                left.merge(new Leaving(e.model(), Optional.of(e.version())), e.regions(), SegmentRollbacks::both);
            } else if (event instanceof Event.RegionRolledBack e && e.watching()) {
                Rollouts.of(state, e.rollout()).ifPresent(r -> left
                        .merge(new Leaving(r.model(), Optional.of(r.version())), List.of(e.region()),
                                SegmentRollbacks::both));
            } else if (event instanceof Event.TargetChanged e && e.stable().isEmpty()) {
                left.merge(new Leaving(e.model(), Optional.empty()), List.of(e.region()), SegmentRollbacks::both);
            }
        }
        return left;
    }

    private static List<Region> both(List<Region> known, List<Region> more) {
        return known.isEmpty() ? known : Stream.concat(known.stream(), more.stream()).distinct().toList();
    }

    /** @param now with the story's own state */
    private static void follow(PendingEvents story, DecisionContext now, Segment segment, Leaving leaving,
            List<Region> regions) {
        if (leaving.version().isEmpty()) {
            add(story, now, StopServing.stop(now,
                    new Command.StopServing(segment.servedBy(), regions, ""), new Cause.MainModelUnserved()));
            return;
        }
        VersionId original = leaving.version().get();
        for (VersionId copy : Copies.copies(now.state(), segment, original).map(Copies.Use::version).distinct()
                .toList()) {
            add(story, now,
                    EmergencyRollback.rollback(now, new Command.RollbackModel(segment.servedBy(), Optional.of(copy),
                            Optional.empty(), regions, ""), new Cause.SameFiles(segment.model(), original)));
        }
    }

    /** Where the main model has just gone back behind a base's micro-versions, the segment rolls back all its copies of them. */
    private static void leaveMicroVersions(PendingEvents story, DecisionContext before, Segment segment,
            VersionId left) {
        ModelName main = segment.model();
        Function<RegistryState, List<Region>> within = state -> Targets.served(state, main).stream()
                .filter(target -> target.stable()
                        .filter(stable -> stable.equals(left) || Dependencies.continues(state, main, stable, left))
                        .isPresent())
                .map(ServingTarget::region).toList();
        List<Region> still = within.apply(story.state());
        List<Region> behind = within.apply(before.state()).stream().filter(region -> !still.contains(region)).toList();
        if (behind.isEmpty()) {
            return;
        }
        VersionId base = Dependencies.base(before.state(), main, left).orElse(left);
        Set<Set<Sha256>> skipped = Dependents.OF_BASE.of(before.state(), Dependency.on(main, base))
                .flatMap(micro -> before.state().get(Table.VERSIONS, micro.key()).stream())
                .map(Standings::digests).collect(Collectors.toSet());
        List<VersionId> copies = Copies.uses(story.state(), segment).filter(use -> behind.contains(use.region()))
                .map(Copies.Use::version).distinct()
                .filter(own -> !Copies.isCopy(before.state(), segment, own, base))
                .filter(own -> before.state().get(Table.VERSIONS, Table.key(segment.servedBy(), own))
                        .filter(copy -> skipped.contains(Standings.digests(copy))).isPresent())
                .toList();
        DecisionContext now = before.in(story.state());
        if (copies.size() > MOST_COPIES) {
            add(story, now, StopServing.stop(now, new Command.StopServing(segment.servedBy(), behind,
                    ""), new Cause.MainModelWentBack(true)));
            return;
        }
        // the oldest first, so that a target changes once
        for (VersionId copy : copies.reversed()) {
            add(story, now, EmergencyRollback.rollback(now, new Command.RollbackModel(segment.servedBy(),
                    Optional.of(copy), Optional.empty(), behind, ""), new Cause.MainModelWentBack(false)));
        }
    }

    /** A refusal means that the segment has nothing to give up in those regions. */
    private static void add(PendingEvents story, DecisionContext now, Outcome outcome) {
        if (Settlement.settle(now, outcome) instanceof Outcome.Accepted accepted) {
            story.addAll(accepted.events());
        }
    }
}
