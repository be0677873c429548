package io.althing.registry.rules.rollback;

import io.althing.registry.Index;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.stream.Stream;

/** What a rollback can still do about a version that no region serves. */
final class Unserved {
    private Unserved() {}

    /** Whether a person names such a version, and it could come back. */
    static boolean named(RegistryState state, Command.RollbackModel command, VersionId version) {
        return command.version().isPresent()
                && (!command.regions().isEmpty() || !Standings.quarantined(state, command.model(), version))
                && regions(state, command, version).findAny().isPresent();
    }

    /** The regions asked for that would return to the version; without any, those that had it {@link #formerly}. */
    static Stream<Region> regions(RegistryState state, Command.RollbackModel command, VersionId version) {
        List<Region> returning = Targets.in(Targets.all(state, command.model()), command.regions()).stream()
                .filter(t -> !t.names(version)
                        && Standings.served(state, t).stream().anyMatch(s -> s.version().equals(version)))
                .map(ServingTarget::region).toList();
        return returning.isEmpty() ? formerly(state, command, version) : returning.stream();
    }

    /** The regions whose stable version or canary it was, if no region has it now and the command would quarantine it. */
    static Stream<Region> formerly(RegistryState state, Command.RollbackModel command, VersionId version) {
        List<ServingTarget> targets = Targets.all(state, command.model());
        boolean open = command.regions().isEmpty()
                && command.to().isEmpty()
                && !Standings.quarantined(state, command.model(), version)
                && targets.stream().noneMatch(target -> target.names(version));
        if (!open) {
            return Stream.empty();
        }
        List<Region> all = targets.stream().map(ServingTarget::region).toList();
        List<Region> stable = all.stream()
                .filter(region -> state.get(Table.SERVED, Table.key(command.model(), region, version)).isPresent())
                .toList();
        return stable.isEmpty()
                ? tried(state, command.model(), version).filter(all::contains).distinct()
                : stable.stream();
    }

    /** The regions that took a step in one of the version's rollouts, unless the last of these is still being decided. */
    private static Stream<Region> tried(RegistryState state, ModelName model, VersionId version) {
        if (Rollouts.latest(state, model).filter(r -> r.version().equals(version)
                && (Rollouts.runs(r) || Rollouts.voting(state, r))).isPresent()) {
            return Stream.empty();
        }
        return Index.rollouts(state, model).filter(r -> r.version().equals(version))
                .flatMap(r -> Rollouts.parts(state, r).stream()).filter(part -> part.begun())
                .map(RegionRollout::region);
    }

}
