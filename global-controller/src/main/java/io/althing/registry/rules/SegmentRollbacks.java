package io.althing.registry.rules;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Dependency;
import io.althing.registry.Dependents;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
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
final class SegmentRollbacks {
    /** Files that agents check a version with, and that have no part in its answers. */
    private static final Set<String> REFERENCES = Set.of("reference-profile.json", "reference-answers.json");

    /** All segments' events must fit into the rollback's audit entry. A stop ends any number of ways back at once. */
    private static final int MOST_COPIES = 8;

    private SegmentRollbacks() {}

    /** @param version empty if the model is served no more */
    private record Leaving(ModelName model, Optional<VersionId> version) {}

    /** The outcome with what follows from it for segments. */
    static Outcome after(DecisionContext context, Outcome outcome) {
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
        List<Region> rid = all.stream().filter(region -> state.get(Table.TARGETS, Table.key(leaving.model(), region))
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
                state.get(Table.ROLLOUTS, e.rollout().value()).ifPresent(r -> left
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
        for (VersionId copy : copies(now.state(), segment, original).map(Use::version).distinct().toList()) {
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
                .map(SegmentRollbacks::digests).collect(Collectors.toSet());
        List<VersionId> copies = uses(story.state(), segment).filter(use -> behind.contains(use.region()))
                .map(Use::version).distinct()
                .filter(own -> !isCopy(before.state(), segment, own, base))
                .filter(own -> before.state().get(Table.VERSIONS, Table.key(segment.servedBy(), own))
                        .filter(copy -> skipped.contains(digests(copy))).isPresent())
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
        if (RolloutEnd.after(now, outcome) instanceof Outcome.Accepted accepted) {
            story.addAll(accepted.events());
        }
    }

    /** A version that a region serves, may return to, or waits for. */
    private record Use(VersionId version, Region region) {}

    private static Stream<Use> copies(RegistryState state, Segment segment, VersionId original) {
        return uses(state, segment).filter(use -> isCopy(state, segment, use.version(), original));
    }

    private static Stream<Use> uses(RegistryState state, Segment segment) {
        ModelName own = segment.servedBy();
        Stream<Use> had = Targets.served(state, own).stream().flatMap(target -> Stream
                .concat(RollbackTarget.served(state, target).stream().map(Served::version)
                        .filter(v -> state.get(Table.VERSIONS, Table.key(own, v))
                                .filter(row -> row.ready() && row.quarantineCause().isEmpty()).isPresent()),
                        named(target))
                .map(version -> new Use(version, target.region())));
        Stream<Use> moving = Stream.of(Rollouts.latest(state, own), Rollouts.beside(state, own))
                .flatMap(Optional::stream)
                .flatMap(rollout -> Rollouts.parts(state, rollout).stream()
                        .filter(part -> (EmergencyRollback.runs(rollout) && part.open())
                                || Rollouts.leaving(state, own, part))
                        .map(part -> new Use(rollout.version(), part.region())));
        return Stream.concat(moving, had);
    }

    private static Stream<VersionId> named(ServingTarget target) {
        return Stream.concat(target.canary().map(CanaryShare::version).stream(), target.stable().stream());
    }

    /** The regions asked for in which segments have the version's files, although the main model does not serve it. */
    static List<Region> regions(RegistryState state, Command.RollbackModel command, VersionId version) {
        return Segment.of(state, command.model()).stream().flatMap(segment -> copies(state, segment, version))
                .map(Use::region)
                .filter(region -> command.regions().isEmpty() || command.regions().contains(region))
                .filter(region -> state.get(Table.TARGETS, Table.key(command.model(), region))
                        .filter(t -> t.names(version)).isEmpty())
                .toList();
    }

    /** The main model's rollout whose canary in the region has files that the segment serves there. */
    static Optional<RolloutId> sharedCanary(RegistryState state, Segment segment, Region region) {
        return state.get(Table.TARGETS, Table.key(segment.model(), region)).flatMap(ServingTarget::canary)
                .filter(canary -> state.get(Table.TARGETS, Table.key(segment.servedBy(), region)).stream()
                        .flatMap(SegmentRollbacks::named)
                        .anyMatch(own -> isCopy(state, segment, own, canary.version())))
                .map(CanaryShare::rollout);
    }

    private static boolean isCopy(RegistryState state, Segment segment, VersionId own, VersionId original) {
        return state.get(Table.VERSIONS, Table.key(segment.servedBy(), own)).flatMap(copy -> state
                .get(Table.VERSIONS, Table.key(segment.model(), original)).filter(version -> sameFiles(version, copy)))
                .isPresent();
    }

    static boolean sameFiles(ModelVersion one, ModelVersion other) {
        return digests(one).equals(digests(other));
    }

    private static Set<Sha256> digests(ModelVersion version) {
        return version.artifacts().stream().filter(file -> !REFERENCES.contains(file.name())).map(Artifact::digest)
                .collect(Collectors.toSet());
    }
}
