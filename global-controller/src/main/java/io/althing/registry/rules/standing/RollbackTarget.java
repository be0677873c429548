package io.althing.registry.rules.standing;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Standing;
import io.althing.registry.Table;
import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Where a region goes when a version is taken back there. Every rollback, whoever decides it, asks here. */
public final class RollbackTarget {
    private RollbackTarget() {}

    /** The best version for the region in place of the condemned one; it may be the region's canary. */
    public static Optional<VersionId> of(RegistryState state, ServingTarget target, VersionId condemned) {
        return ranked(state, target, condemned).findFirst();
    }

    /** Where the region goes from its stable version if its canary is to stay one. */
    public static Optional<VersionId> besideCanary(RegistryState state, ServingTarget target) {
        return target.stable()
                .flatMap(stable -> ranked(state, target, stable).filter(v -> !target.names(v)).findFirst());
    }

    /**
     * The candidates, best first: the stable version beside a condemned canary; a micro-version's base; good versions, newest first, and among them last
     * the micro-versions of a base that has failed; a doubted version; a quarantined one that only the holdback still gets.
     */
    private static Stream<VersionId> ranked(RegistryState state, ServingTarget target, VersionId condemned) {
        ModelName model = target.model();
        Optional<VersionId> beside = target.stable().filter(v -> !v.equals(condemned));
        if (beside.filter(v -> !failedHoldback(state, target, condemned, v)).isPresent()) {
            return beside.stream();
        }
        Function<VersionId, Standing> standing = v -> v.equals(condemned)
                ? Standing.WITHDRAWN
                : Standings.of(state, model, target.region(), v);
        Predicate<VersionId> good = v -> standing.apply(v) == Standing.GOOD;
        Predicate<VersionId> wellBased = v -> Dependencies.base(state, model, v).map(standing).map(Standing::eligible)
                .orElse(true);
        List<VersionId> served = Standings.served(state, target).stream().map(Served::version).toList();
        Predicate<VersionId> fits = v -> shareCallers(state, model, v, condemned);
        return Stream.of(Dependencies.base(state, model, condemned).stream().filter(good),
                served.stream().filter(good.and(wellBased)), served.stream().filter(good),
                served.stream().filter(v -> standing.apply(v) == Standing.DOUBTED), beside.stream())
                .flatMap(Function.identity()).filter(fits);
    }

    /** Versions from before and after a stop may have other inputs and outputs. */
    public static boolean shareCallers(RegistryState state, ModelName model, VersionId one, VersionId other) {
        List<IoSchema> both = Stream.of(one, other)
                .flatMap(v -> state.get(Table.VERSIONS, Table.key(model, v)).stream())
                .map(ModelVersion::ioSchema).distinct().toList();
        return both.size() < 2 || new InterfaceChange(both.getFirst(), both.getLast()).breaks().isEmpty()
                || new InterfaceChange(both.getLast(), both.getFirst()).breaks().isEmpty();
    }

    /** Whether nearly all users have left the stable version for the condemned one, and the stable one is quarantined. */
    private static boolean failedHoldback(RegistryState state, ServingTarget target, VersionId condemned,
            VersionId stable) {
        return Standings.quarantined(state, target.model(), stable)
                && Rollouts.latest(state, target.model()).filter(r -> r.version().equals(condemned))
                        .flatMap(r -> Rollouts.part(state, r, target.region()))
                        .filter(RegionRollout::monitoring).isPresent();
    }

    /** Whether the region keeps a version that did no harm, because it would serve nothing without it. */
    public static boolean keeps(RegistryState state, ModelName model, Region region, VersionId version) {
        return Targets.of(state, model, region)
                .filter(t -> t.names(version) && of(state, t, version).isEmpty()).isPresent();
    }
}
