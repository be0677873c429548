package io.althing.registry.rules;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a version needs in a region: its feature sets, its components and its base. They hold up rollouts, and never a rollback. */
public final class Dependencies {
    public static final String RULE = "dependency";

    private Dependencies() {}

    /** Why a version of the model cannot have the lineage. */
    static Optional<Outcome> unfit(RegistryState state, ModelName model, Lineage lineage) {
        Set<ModelName> named = new HashSet<>(Set.of(model));
        for (Dependency component : lineage.allComponents()) {
            if (!named.add(component.ref().model())) {
                return Optional.of(DecisionContext.invalid("lineage.components", component,
                        "a region has one stable version of a model, so name other models than " + model
                                + ", each once"));
            }
            if (state.get(Table.VERSIONS, component.ref().key()).isEmpty()) {
                return Optional.of(
                        DecisionContext.unknownName("lineage.components", component,
                                "no such version; register it first"));
            }
        }
        return lineage.base().flatMap(base -> state.get(Table.VERSIONS, Table.key(model, base)).isEmpty()
                ? Optional.of(DecisionContext.unknownName("lineage.base", base, "no such version of this model"))
                : base(state, model, base).map(full -> DecisionContext.invalid("lineage.base", base,
                        "is a micro-version itself; name " + full + " as the base and " + base + " as the parent")));
    }

    /** A component cannot be deleted or renamed, so only those who may change its model can name it. */
    static Optional<Outcome> foreign(DecisionContext context, Lineage lineage) {
        Actor actor = context.actor();
        return actor.limits()
                .flatMap(limits -> lineage.allComponents().stream()
                        .filter(component -> !limits.include(component.ref().model())).findFirst())
                .map(component -> DecisionContext.refuse(new Rejection.NotPermitted(actor.id(),
                        context.proposal().command().getClass().getSimpleName(),
                        "the component " + component + " could no longer be deleted, and the token of '" + actor.id()
                                + "' is not for " + component.ref().model() + "; use a token for both models")));
    }

    /** The base of a micro-version. */
    static Optional<VersionId> base(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version)).flatMap(found -> found.lineage().base());
    }

    /** Whether the version is a micro-version of the other one or of its base, and so may have learnt the same. */
    static boolean continues(RegistryState state, ModelName model, VersionId version, VersionId other) {
        return base(state, model, version).filter(its -> its.equals(base(state, model, other).orElse(other)))
                .isPresent();
    }

    /** Why the version cannot be rolled out in all these regions. */
    static Optional<Outcome> refusal(RegistryState state, ModelVersion version, List<Region> scope) {
        String fit = scope.stream().filter(region -> obstacle(state, version, List.of(region)).isEmpty())
                .map(Region::value).collect(Collectors.joining(","));
        return obstacle(state, version, scope).map(why -> DecisionContext.notNow(RULE,
                why + (fit.isEmpty() ? "" : ". To begin elsewhere, request this rollout with --regions " + fit)));
    }

    /** What the region has lost since the rollout was requested. */
    static Optional<Cause> lacking(RegistryState state, Place place) {
        return state.get(Table.VERSIONS, Table.key(place.rollout().model(), place.rollout().version()))
                .flatMap(version -> obstacle(state, version, List.of(place.region()))).map(Cause.Text::new);
    }

    /** What the versions of the target need and the region does not serve, for people. */
    public static List<String> unmet(RegistryState state, ServingTarget target) {
        return Stream.concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(target.model(), version)).stream())
                .flatMap(version -> missing(state, version, List.of(target.region()))).toList();
    }

    private static Optional<String> obstacle(RegistryState state, ModelVersion version, List<Region> regions) {
        return missing(state, version, regions).findFirst().or(() -> version.lineage().base().flatMap(base -> {
            List<Region> without = regions.stream().filter(region -> !canReturn(state, version.model(), region, base))
                    .toList();
            return Optional.of(without).filter(some -> !some.isEmpty()).map(some -> version.model() + " "
                    + version.version() + " is a micro-version, and "
                    + Sentences.names(some) + " could not return to its base " + base
                    + ", which has failed, was stopped or was never served there. Register it as a full version, or first: althing rollout start "
                    + version.model() + " " + base + " " + TokenDecisions.option(some));
        }));
    }

    private static boolean canReturn(RegistryState state, ModelName model, Region region, VersionId base) {
        return RollbackTarget.sound(state, model, base) && (state.get(Table.SERVED, Table.key(model, region, base))
                .filter(served -> !served.retired()).isPresent() || stable(state, new VersionRef(model, base), region));
    }

    private static Stream<String> missing(RegistryState state, ModelVersion version, List<Region> regions) {
        return Stream.concat(
                version.lineage().allFeatures().stream()
                        .flatMap(features -> lack(regions, region -> FeatureSets.served(state, features, region),
                                "the feature set " + features + ", which is not served in ",
                                without -> ". Once the feature store serves it there: althing features serve "
                                        + features + " " + TokenDecisions.option(without))),
                version.lineage().allComponents().stream().map(Dependency::ref).flatMap(component -> lack(regions,
                        region -> stable(state, component, region),
                        "the component " + component.model() + " " + component.version()
                                + ", which is not the stable version of most users in ",
                        without -> remedy(state, component, without))))
                .map(what -> version.model() + " " + version.version() + " needs " + what);
    }

    private static Stream<String> lack(List<Region> regions, Predicate<Region> has, String what,
            Function<List<Region>, String> remedy) {
        List<Region> without = regions.stream().filter(has.negate()).toList();
        return without.isEmpty()
                ? Stream.empty()
                : Stream.of(what + Sentences.names(without) + remedy.apply(without));
    }

    /** Another rollout would be refused while the component's own runs, or would end its monitoring. */
    private static String remedy(RegistryState state, VersionRef component, List<Region> without) {
        String start = "althing rollout start " + component.model() + " " + component.version() + " ";
        boolean failed = state
                .get(Table.VERSIONS, component.key()).flatMap(row -> Segments.quarantineCause(state, row)).isPresent();
        return Stream
                .concat(Rollouts.beside(state, component.model()).stream(),
                        Rollouts.running(state, component.model()).stream())
                .filter(rollout -> rollout.version().equals(component.version()))
                .findFirst().map(rollout -> {
                    List<Region> outside = without.stream()
                            .filter(region -> state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region))
                                    .filter(part -> !part.left()).isEmpty())
                            .toList();
                    return ". First wait for the end of its rollout: althing rollout watch " + rollout.id()
                            + " --until-monitored"
                            + (outside.isEmpty()
                                    ? ""
                                    : ". That one leaves out " + Sentences.names(outside) + ", so then: " + start
                                            + TokenDecisions.option(outside));
                })
                .orElseGet(() -> failed
                        ? ". It is quarantined: use a version that does not need it, by a rollback or a rollout"
                        : ". To serve it there: " + start + TokenDecisions.option(without));
    }

    /** Whether the version is the stable one of at least half of the users by the region's target, and has users by its last report. */
    private static boolean stable(RegistryState state, VersionRef component, Region region) {
        return state.get(Table.TARGETS, Table.key(component.model(), region))
                .filter(target -> target.stable().equals(Optional.of(component.version())))
                .filter(target -> target.fault().filter(fault -> fault.version().equals(component.version())).isEmpty())
                .filter(target -> target.canary().map(CanaryShare::live).orElse(0) <= BasisPoints.FULL / 2)
                .flatMap(ServingTarget::actual).filter(actual -> actual.answersWith(component.version())).isPresent();
    }

    /** Why other versions keep this one from losing its name. */
    static Optional<String> use(RegistryState state, ModelName model, VersionId version) {
        Dependency needed = Dependency.on(model, version);
        return Dependents.OF_COMPONENT.of(state, needed).findFirst()
                .map(user -> "it is a component of " + user.model() + " " + user.version()
                        + "; first delete all that this lists: althing version list --component " + needed)
                .or(() -> Dependents.OF_BASE.of(state, needed).findFirst()
                        .map(micro -> "it is the base of " + micro.version()
                                + "; first delete all that this lists: althing version list " + model + " --base "
                                + version));
    }

    /** Why versions of other models keep this model from losing its name. */
    static Optional<String> use(RegistryState state, ModelName model) {
        return Dependents.OF_COMPONENT.of(state, model).findFirst().map(
                user -> "it is a component of " + user.model() + " " + user.version() + "; delete that version first");
    }
}
