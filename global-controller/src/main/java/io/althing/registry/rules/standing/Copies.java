package io.althing.registry.rules.standing;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which of a segment's versions have the files of its main model's. */
public final class Copies {
    private Copies() {}

    /** A version that a region serves, may return to, or waits for. */
    public record Use(VersionId version, Region region) {}

    public static Stream<Use> copies(RegistryState state, Segment segment, VersionId original) {
        return uses(state, segment).filter(use -> isCopy(state, segment, use.version(), original));
    }

    public static Stream<Use> uses(RegistryState state, Segment segment) {
        ModelName own = segment.servedBy();
        Stream<Use> had = Targets.served(state, own).stream().flatMap(target -> Stream
                .concat(Standings.served(state, target).stream().map(Served::version)
                        .filter(v -> state.get(Table.VERSIONS, Table.key(own, v))
                                .filter(row -> row.ready() && row.quarantineCause().isEmpty()).isPresent()),
                        named(target))
                .map(version -> new Use(version, target.region())));
        Stream<Use> moving = Stream.of(Rollouts.latest(state, own), Rollouts.beside(state, own))
                .flatMap(Optional::stream)
                .flatMap(rollout -> Rollouts.parts(state, rollout).stream()
                        .filter(part -> (Rollouts.runs(rollout) && part.open())
                                || Rollouts.leaving(state, own, part))
                        .map(part -> new Use(rollout.version(), part.region())));
        return Stream.concat(moving, had);
    }

    private static Stream<VersionId> named(ServingTarget target) {
        return Stream.concat(target.canary().map(CanaryShare::version).stream(), target.stable().stream());
    }

    /** The regions asked for in which segments have the version's files, although the main model does not serve it. */
    public static List<Region> regions(RegistryState state, Command.RollbackModel command, VersionId version) {
        return Segment.of(state, command.model()).stream().flatMap(segment -> copies(state, segment, version))
                .map(Use::region)
                .filter(region -> command.regions().isEmpty() || command.regions().contains(region))
                .filter(region -> Targets.of(state, command.model(), region)
                        .filter(t -> t.names(version)).isEmpty())
                .toList();
    }

    /** The main model's rollout whose canary in the region has files that the segment serves there. */
    public static Optional<RolloutId> sharedCanary(RegistryState state, Segment segment, Region region) {
        return Targets.of(state, segment.model(), region).flatMap(ServingTarget::canary)
                .filter(canary -> Targets.of(state, segment.servedBy(), region).stream()
                        .flatMap(Copies::named)
                        .anyMatch(own -> isCopy(state, segment, own, canary.version())))
                .map(CanaryShare::rollout);
    }

    public static boolean isCopy(RegistryState state, Segment segment, VersionId own, VersionId original) {
        return state.get(Table.VERSIONS, Table.key(segment.servedBy(), own)).flatMap(copy -> state
                .get(Table.VERSIONS, Table.key(segment.model(), original))
                .filter(version -> Standings.sameFiles(version, copy)))
                .isPresent();
    }
}
