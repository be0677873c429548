package io.althing.registry.rules.standing;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Dependency;
import io.althing.registry.Dependents;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.VersionRef;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.values.Actor;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a version needs in a region: its feature sets, its components and its base. They hold up rollouts, and never a rollback. */
public final class Dependencies {
    public static final String RULE = "dependency";

    private Dependencies() {}

    /** Why a version of the model cannot have the lineage. */
    public static Optional<Outcome> unfit(RegistryState state, ModelName model, Lineage lineage) {
        Set<ModelName> named = new HashSet<>(Set.of(model));
        for (Dependency component : lineage.allComponents()) {
            if (!named.add(component.ref().model())) {
                return Optional.of(DecisionContext.invalid("lineage.components", component,
                        RolloutRefusal.COMPONENT_TWICE, model));
            }
            if (state.get(Table.VERSIONS, component.ref().key()).isEmpty()) {
                return Optional.of(
                        DecisionContext.unknownName("lineage.components", component,
                                RolloutRefusal.UNKNOWN_COMPONENT));
            }
        }
        return lineage.base().flatMap(base -> state.get(Table.VERSIONS, Table.key(model, base)).isEmpty()
                ? Optional.of(DecisionContext.unknownName("lineage.base", base, RolloutRefusal.UNKNOWN_BASE))
                : base(state, model, base).map(full -> DecisionContext.invalid("lineage.base", base,
                        RolloutRefusal.BASE_IS_MICRO, full, base)));
    }

    /** A component cannot be deleted or renamed, so only those who may change its model can name it. */
    public static Optional<Outcome> foreign(DecisionContext context, Lineage lineage) {
        Actor actor = context.actor();
        return actor.limits()
                .flatMap(limits -> lineage.allComponents().stream()
                        .filter(component -> !limits.include(component.ref().model())).findFirst())
                .map(component -> DecisionContext.refuse(new Rejection.NotPermitted(actor.id(),
                        context.proposal().command().getClass().getSimpleName(),
                        Cause.Refused.of(RolloutRefusal.FOREIGN_COMPONENT, component, actor.id(),
                                component.ref().model()))));
    }

    /** The base of a micro-version. */
    public static Optional<VersionId> base(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version)).flatMap(found -> found.lineage().base());
    }

    /** Whether the version is a micro-version of the other one or of its base, and so may have learnt the same. */
    public static boolean continues(RegistryState state, ModelName model, VersionId version, VersionId other) {
        return base(state, model, version).filter(its -> its.equals(base(state, model, other).orElse(other)))
                .isPresent();
    }

    /** Why the version cannot be rolled out in all these regions. */
    public static Optional<Outcome> refusal(RegistryState state, ModelVersion version, List<Region> scope) {
        List<Region> fit = scope.stream().filter(region -> obstacle(state, version, List.of(region)).isEmpty())
                .toList();
        return obstacle(state, version, scope).map(why -> DecisionContext.notNow(RULE,
                Advice.clauses(why, Advice.when(!fit.isEmpty(), RolloutRefusal.BEGIN_ELSEWHERE, Advice.commas(fit)))));
    }

    /** What the region has lost since the rollout was requested. */
    public static Optional<Cause> lacking(RegistryState state, Place place) {
        return state.get(Table.VERSIONS, Table.key(place.rollout().model(), place.rollout().version()))
                .flatMap(version -> obstacle(state, version, List.of(place.region())));
    }

    /** What the versions of the target need and the region does not serve, for people. */
    public static List<String> unmet(RegistryState state, ServingTarget target) {
        return Stream.concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(target.model(), version)).stream())
                .flatMap(version -> missing(state, version, List.of(target.region()))).map(Sentences::of).toList();
    }

    private static Optional<Cause> obstacle(RegistryState state, ModelVersion version, List<Region> regions) {
        ModelName model = version.model();
        return missing(state, version, regions).findFirst().or(() -> version.lineage().base().stream()
                .flatMap(base -> lack(regions, region -> canReturn(state, model, region, base),
                        without -> Cause.Refused.of(RolloutRefusal.NEEDS_BASE, model, version.version(), without, base,
                                Advice.start(model, base, without))))
                .findFirst());
    }

    private static boolean canReturn(RegistryState state, ModelName model, Region region, VersionId base) {
        return Standings.of(state, model, region, base).eligible()
                || (Standings.sound(state, model, base) && stable(state, new VersionRef(model, base), region));
    }

    private static Stream<Cause> missing(RegistryState state, ModelVersion version, List<Region> regions) {
        return Stream.concat(
                version.lineage().allFeatures().stream().flatMap(features -> lack(regions,
                        region -> state.get(Table.FEATURE_SETS, Table.key(features, region)).isPresent(),
                        without -> Cause.Refused.of(RolloutRefusal.NEEDS_FEATURES, version.model(), version.version(),
                                features, without, Advice.commas(without)))),
                version.lineage().allComponents().stream().map(Dependency::ref).flatMap(component -> lack(regions,
                        region -> stable(state, component, region),
                        without -> Cause.Refused.of(RolloutRefusal.NEEDS_COMPONENT, version.model(), version.version(),
                                component.model(), component.version(),
                                without, remedy(state, component, without)))));
    }

    private static Stream<Cause> lack(List<Region> regions, Predicate<Region> has,
            Function<List<Region>, Cause> cause) {
        List<Region> without = regions.stream().filter(has.negate()).toList();
        return without.isEmpty() ? Stream.empty() : Stream.of(cause.apply(without));
    }

    /** Another rollout would be refused while the component's own runs, or would end its monitoring. */
    private static Cause remedy(RegistryState state, VersionRef component, List<Region> without) {
        ModelName model = component.model();
        boolean failed = state.get(Table.VERSIONS, component.key())
                .flatMap(row -> Standings.quarantineCause(state, row)).isPresent();
        return Stream.concat(Rollouts.beside(state, model).stream(), Rollouts.running(state, model).stream())
                .filter(rollout -> rollout.version().equals(component.version())).findFirst().map(rollout -> {
                    List<Region> outside = without.stream()
                            .filter(region -> Rollouts.part(state, rollout, region).filter(part -> !part.left())
                                    .isEmpty())
                            .toList();
                    return Cause.Refused.of(RolloutRefusal.AWAIT_COMPONENT, rollout.id(),
                            Advice.when(!outside.isEmpty(), RolloutRefusal.COMPONENT_LEFT_OUT, outside,
                                    Advice.start(model, component.version(), outside)));
                }).orElseGet(() -> failed
                        ? Cause.Refused.of(RolloutRefusal.COMPONENT_QUARANTINED)
                        : Cause.Refused.of(RolloutRefusal.SERVE_COMPONENT,
                                Advice.start(model, component.version(), without)));
    }

    /** Whether the version is the stable one of at least half of the users by the region's target, and has users by its last report. */
    private static boolean stable(RegistryState state, VersionRef component, Region region) {
        return Targets.of(state, component.model(), region)
                .filter(target -> target.stable().equals(Optional.of(component.version())))
                .filter(target -> target.fault().filter(fault -> fault.version().equals(component.version())).isEmpty())
                .filter(target -> target.canary().map(CanaryShare::live).orElse(0) <= BasisPoints.FULL / 2)
                .flatMap(ServingTarget::actual).filter(actual -> actual.answersWith(component.version())).isPresent();
    }

    /** Why other versions keep this one from losing its name. */
    public static Optional<Cause> use(RegistryState state, ModelName model, VersionId version) {
        Dependency needed = Dependency.on(model, version);
        return Dependents.OF_COMPONENT.of(state, needed).findFirst()
                .<Cause>map(user -> Cause.Refused.of(RolloutRefusal.USED_AS_COMPONENT, user.model(), user.version(),
                        needed))
                .or(() -> Dependents.OF_BASE.of(state, needed).findFirst()
                        .map(micro -> Cause.Refused.of(RolloutRefusal.USED_AS_BASE, micro.version(), model, version)));
    }

    /** Why versions of other models keep this model from losing its name. */
    public static Optional<Cause> use(RegistryState state, ModelName model) {
        return Dependents.OF_COMPONENT.of(state, model).findFirst().map(
                user -> Cause.Refused.of(RolloutRefusal.MODEL_IS_COMPONENT, user.model(), user.version()));
    }
}
