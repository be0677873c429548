package io.althing.registry.rules.core;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.policy.Finding;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads what regions are to serve, and what they may still serve against that. */
public final class Targets {
    private Targets() {}

    public static List<ServingTarget> all(RegistryState state, ModelName model) {
        return state.all(Table.TARGETS, model + "/");
    }

    public static List<ServingTarget> served(RegistryState state, ModelName model) {
        return all(state, model).stream().filter(t -> t.stable().isPresent()).toList();
    }

    public static List<ServingTarget> in(List<ServingTarget> targets, List<Region> regions) {
        return targets.stream().filter(t -> regions.isEmpty() || regions.contains(t.region())).toList();
    }

    /** What the region may still serve against its target: what it last reported, and versions that it never confirmed. */
    public static List<VersionId> lingering(RegistryState state, ServingTarget target) {
        long reported = target.actual().map(ServingTarget.Actual::index).orElse(0L);
        Optional<VersionId> unconfirmed = (target.confirmed()
                ? Optional.<Rollout>empty()
                : Rollouts.latest(state, target.model()))
                .filter(r -> !target.names(r.version()))
                .filter(r -> Rollouts.part(state, r, target.region())
                        .filter(p -> p.begun() && reported < p.revision()
                                && !p.findings().contains(Finding.INVALID) && !revisedByRecovery(p))
                        .isPresent())
                .map(Rollout::version);
        return Stream.of(target.lingering(), unconfirmed.stream().toList(),
                Leftovers.of(state, target.model(), target.region()).unconfirmed()).flatMap(List::stream).distinct()
                .toList();
    }

    /** Then the part's revision is later than its rollback, and only {@link Leftovers} knows whether that was confirmed. */
    private static boolean revisedByRecovery(RegionRollout part) {
        return part.recovery() != RegionRollout.Recovery.NONE
                && part.recovery() != RegionRollout.Recovery.WATCHING;
    }

    public static Optional<ServingTarget> of(RegistryState state, ModelName model, Region region) {
        return state.get(Table.TARGETS, Table.key(model, region));
    }

    public static List<ServingTarget> of(RegistryState state, Region region) {
        return state.all(Table.TARGETS, "").stream().filter(t -> t.region().equals(region)).toList();
    }

    /** The regions of the rollout that have not said yet that they serve what they should; during a rollback also others that may still serve its version. */
    public static List<Region> unconfirmed(RegistryState state, Rollout rollout) {
        boolean back = rollout.state() == Rollout.State.ROLLING_BACK;
        Stream<Region> own = rollout.scope().stream()
                .filter(r -> of(state, rollout.model(), r).filter(t -> !t.confirmed()).isPresent());
        Stream<Region> others = back
                ? all(state, rollout.model()).stream()
                        .filter(t -> lingering(state, t).contains(rollout.version())).map(ServingTarget::region)
                : Stream.empty();
        return Stream.concat(own, others).distinct().toList();
    }

    public static boolean named(RegistryState state, Rollout rollout) {
        return all(state, rollout.model()).stream().anyMatch(t -> t.names(rollout.version()));
    }

    /** Whether the region's last word is that all its users get the version, with the one before only loaded beside it. */
    public static boolean switched(RegistryState state, Rollout rollout, RegionRollout part) {
        return part.full()
                && part.weightBasisPoints() == BasisPoints.FULL
                && of(state, rollout.model(), part.region()).flatMap(ServingTarget::actual)
                        .filter(actual -> actual.weightBasisPoints() == BasisPoints.FULL)
                        .flatMap(ServingTarget.Actual::canary).equals(Optional.of(rollout.version()));
    }

    /** Whether the region has a step to take, to compare versions, or to confirm its last step. */
    public static boolean unfinished(RegistryState state, Rollout rollout, RegionRollout part) {
        return part.open() || part.compares()
                || (part.full() && unconfirmed(state, rollout).contains(part.region()));
    }

    /** Those of the regions that are to serve the rollout's version. */
    public static List<Region> naming(RegistryState state, Rollout rollout, Predicate<Region> which) {
        return served(state, rollout.model()).stream().filter(t -> t.names(rollout.version()))
                .map(ServingTarget::region)
                .filter(which).toList();
    }

    /** The regions that a command names; without any, all. */
    public static Predicate<Region> asked(List<Region> regions) {
        return region -> regions.isEmpty() || regions.contains(region);
    }
}
