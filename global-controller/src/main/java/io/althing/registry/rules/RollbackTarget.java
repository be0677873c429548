package io.althing.registry.rules;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Where a region goes when a version is taken back there. Every rollback, whoever decides it, asks here. */
final class RollbackTarget {
    private RollbackTarget() {}

    /**
     * What the region serves beside the condemned version; else the newest version that the registry had the region serve, that the region
     * confirmed, and that never failed; else nothing. A version in doubt comes last, and so does a holdback's version that has failed.
     * A micro-version returns to its base.
     *
     * @param condemned what may not serve on
     */
    static Optional<VersionId> of(RegistryState state, ServingTarget target, VersionId condemned) {
        Optional<VersionId> present = target.stable().filter(v -> !v.equals(condemned));
        if (present.filter(v -> !failedHoldback(state, target, condemned, v)).isPresent()) {
            return present;
        }
        List<VersionId> others = served(state, target).stream().map(Served::version).filter(v -> !v.equals(condemned))
                .filter(v -> target.canary().filter(c -> c.version().equals(v)).isEmpty()).toList();
        Predicate<VersionId> sound = v -> sound(state, target.model(), v);
        Predicate<VersionId> trusted = sound
                .and(v -> !doubted(state, target.model(), v) && !rolledBackByAgent(state, target, v));
        Optional<VersionId> base = Dependencies.base(state, target.model(), condemned);
        // a micro-version has learnt all that its base has
        Predicate<VersionId> wellBased = v -> Dependencies.base(state, target.model(), v)
                .map(its -> others.contains(its) && sound.test(its)).orElse(true);
        return base.filter(others::contains).filter(trusted).or(() -> Stream.of(trusted.and(wellBased), trusted, sound)
                .flatMap(fit -> others.stream().filter(fit)).findFirst()).or(() -> present);
    }

    /** Whether regions vote on the version, or a person has yet to decide what their vote left open. */
    private static boolean doubted(RegistryState state, ModelName model, VersionId version) {
        return Rollouts.running(state, model)
                .filter(r -> r.version().equals(version))
                .filter(r -> Rollouts.voting(state, r)
                        || (Rollouts.undecidedVote(state, r).isPresent()
                                && (r.state() == Rollout.State.PAUSED || failureStands(state, r))))
                .isPresent();
    }

    /** An agent that dies before it reports its rollback leaves only its roll call, which outlasts the region's part in the rollout. */
    private static boolean rolledBackByAgent(RegistryState state, ServingTarget target, VersionId version) {
        return Rollouts.latest(state, target.model())
                .filter(r -> r.version().equals(version))
                .flatMap(r -> AgentLeases.rolledBack(state, target.region(), r.id())).isPresent();
    }

    /** A resume decides nothing about a failed analysis. */
    private static boolean failureStands(RegistryState state, Rollout rollout) {
        return Rollouts.failedIn(state, rollout).isPresent();
    }

    /** Whether nearly all users have left the stable version for the condemned one, and the stable one is quarantined. */
    private static boolean failedHoldback(RegistryState state, ServingTarget target, VersionId condemned,
            VersionId stable) {
        return state.get(Table.VERSIONS, Table.key(target.model(), stable)).flatMap(ModelVersion::quarantineCause)
                .isPresent()
                && Rollouts.latest(state, target.model()).filter(r -> r.version().equals(condemned))
                        .flatMap(r -> state.get(Table.REGION_ROLLOUTS, Table.key(r.id(), target.region())))
                        .filter(RegionRollout::monitoring).isPresent();
    }

    /** Whether the region keeps a version that did no harm, because it would serve nothing without it. */
    static boolean keeps(RegistryState state, ModelName model, Region region, VersionId version) {
        return state
                .get(Table.TARGETS, Table.key(model, region))
                .filter(t -> t.names(version) && of(state, t, version).isEmpty()).isPresent();
    }

    /**
     * The way back of a region that may give up its canary for it: if that served everybody well before, it is as good a way back as any.
     * While regions vote on it, it is the last.
     */
    static Optional<VersionId> orCanary(RegistryState state, ServingTarget target, VersionId condemned) {
        boolean doubted = target.canary().flatMap(c -> state.get(Table.ROLLOUTS, c.rollout().value()))
                .filter(r -> Rollouts.voting(state, r)).isPresent();
        return Optional.of(target).filter(t -> doubted).flatMap(t -> of(state, t, condemned))
                .or(() -> of(state, target.alone(), condemned));
    }

    /**
     * The rollout whose version is to have all users but the holdback, while they still get one that was taken back. They go on to it if the
     * holdback's way back cannot be served.
     */
    static Optional<Rollout> onward(RegistryState state, ServingTarget target) {
        boolean harmed = target.actual()
                .filter(actual -> actual.weightBasisPoints() == 0).flatMap(ServingTarget.Actual::stable)
                .filter(target.lingering()::contains).filter(v -> !sound(state, target.model(), v)
                        || served(state, target).stream().noneMatch(s -> s.version().equals(v)))
                .isPresent();
        return target.canary().filter(share -> harmed)
                .flatMap(share -> Place.of(state, share.rollout(), target.region()))
                .filter(place -> place.part().monitoring())
                .filter(place -> StepGates.undecided(state, place).isEmpty()).map(Place::rollout);
    }

    /** What the region served and confirmed as its target, and did not itself roll back since; newest first. */
    static List<Served> served(RegistryState state, ServingTarget target) {
        return state.all(Table.SERVED, Table.key(target.model(), target.region()) + "/").stream()
                .filter(s -> !s.retired()).sorted(Comparator.comparingLong(Served::lastIndex).reversed()).toList();
    }

    /** Whether the region has a way back from what it serves that is not that version. Nothing replaces a micro-version's base. */
    static boolean besides(RegistryState state, ModelName model, Region region, VersionId version) {
        return state.get(Table.TARGETS, Table.key(model, region)).stream()
                .flatMap(t -> served(state, t).stream().map(Served::version).filter(v -> !t.names(v)))
                .anyMatch(v -> !v.equals(version) && sound(state, model, v))
                && !isBaseOfServed(state, model, region, version);
    }

    private static boolean isBaseOfServed(RegistryState state, ModelName model, Region region, VersionId version) {
        return state.get(Table.TARGETS, Table.key(model, region)).flatMap(ServingTarget::stable)
                .flatMap(stable -> Dependencies.base(state, model, stable)).equals(Optional.of(version));
    }

    static boolean sound(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version))
                .filter(v -> v.ready() && Segments.quarantineCause(state, v).isEmpty()).isPresent();
    }

    /** Advice that names a version to which one of the regions would return but for its quarantine; empty if there is none. */
    static String ifLifted(RegistryState state, List<ServingTarget> stuck, VersionId condemned) {
        return stuck.stream()
                .flatMap(target -> served(state, target).stream()).filter(s -> !s.version().equals(condemned))
                .flatMap(s -> state.get(Table.VERSIONS, Table.key(s.model(), s.version())).stream())
                .filter(v -> v.ready() && v.quarantineCause().isPresent()).findFirst()
                .map(v -> ". If " + v.version() + " is good after all, lift its quarantine and roll back again")
                .orElse("");
    }

    /** Advice that names a version to which one of the regions would return if enough regions had its files; empty if there is none. */
    static String ifRestored(RegistryState state, List<ServingTarget> stuck, VersionId condemned) {
        return stuck.stream()
                .flatMap(target -> served(state, target).stream()).filter(s -> !s.version().equals(condemned))
                .flatMap(s -> state.get(Table.VERSIONS, Table.key(s.model(), s.version())).stream())
                .filter(v -> !v.ready() && Segments.quarantineCause(state, v).isEmpty()).findFirst()
                .map(v -> ". Too few regions hold the files of " + v.version()
                        + "; to return to it, give it an alias, then: althing artifact put FILE")
                .orElse("");
    }
}
