package io.althing.registry.rules;

import io.althing.registry.Alias;
import io.althing.registry.FeatureLevel;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.PolicyState;
import io.althing.registry.Region;
import io.althing.registry.RegionPolicy;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Which versions' files a region need not keep: by its policy, and only if no region serves them or may return to them. */
public final class Retention {
    /** The version before may turn out to be one that the region cannot load. */
    private static final int STEPS_BACK = 2;

    private Retention() {}

    /** The model's versions whose files the region deletes at that time. It spares those that any region served last, also before a stop. */
    public static List<ModelVersion> forgettable(RegistryState state, Region region, ModelName model, Instant now) {
        List<VersionId> spared = state.all(Table.TARGETS, model + "/").stream()
                .flatMap(target -> Stream.concat(servedLast(state, target), cutShort(state, target).stream())).toList();
        return permitted(state, region, model, now).stream().filter(version -> !spared.contains(version.version()))
                .toList();
    }

    /** A stop retires all versions as ways back, but a person may roll one out again. */
    private static Stream<VersionId> servedLast(RegistryState state, ServingTarget target) {
        return state.all(Table.SERVED, Table.key(target.model(), target.region()) + "/").stream()
                .sorted(Comparator.comparingLong(Served::lastIndex).reversed()).map(Served::version)
                .filter(v -> WayBack.sound(state, target.model(), v)).limit(STEPS_BACK + 1);
    }

    /** A version that is stopped while it is monitored has had nearly all users, but never was the stable one. */
    private static Optional<VersionId> cutShort(RegistryState state, ServingTarget target) {
        return Rollbacks.latest(state, target.model()).map(Rollout::version)
                .filter(v -> target.stable().isEmpty() && WayBack.sound(state, target.model(), v));
    }

    /** Those that the registry lets the region forget, whichever build its nodes run. */
    static List<ModelVersion> permitted(RegistryState state, Region region, ModelName model, Instant now) {
        long active = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial).active();
        Optional<RegionPolicy.Retention> rule = ModelPolicies.of(state, active, region, model).retention();
        if (rule.isEmpty()) {
            return List.of();
        }
        Instant young = now.minus(Duration.ofMillis(rule.get().durationMillis()));
        Set<VersionId> needed = needed(state, model);
        return state.all(Table.VERSIONS, model + "/").stream().filter(version -> !version.artifacts().isEmpty())
                .sorted(Comparator.comparing(ModelVersion::createdAt).thenComparing(ModelVersion::version).reversed())
                .skip(rule.get().versions())
                .filter(version -> version.createdAt().isBefore(young) && !needed.contains(version.version()))
                .toList();
    }

    /** Where rollbacks may lead the region. */
    static Set<VersionId> waysBack(RegistryState state, ServingTarget target) {
        var ways = new HashSet<VersionId>();
        target.stable().ifPresent(stable -> {
            WayBack.of(state, target, stable).ifPresent(ways::add);
            if (FeatureLevel.agreed(state) >= FeatureLevel.RULES) {
                WayBack.served(state, target).stream().map(Served::version)
                        .filter(v -> !v.equals(stable) && WayBack.sound(state, target.model(), v)).limit(STEPS_BACK)
                        .forEach(ways::add);
            }
        });
        return ways;
    }

    private static Set<VersionId> needed(RegistryState state, ModelName model) {
        var needed = new HashSet<VersionId>();
        for (ServingTarget target : state.all(Table.TARGETS, model + "/")) {
            target.canary().ifPresent(canary -> needed.add(canary.version()));
            target.stable().ifPresent(needed::add);
            needed.addAll(waysBack(state, target));
        }
        Rollbacks.running(state, model).map(Rollout::version).ifPresent(needed::add);
        state.get(Table.ACTIVE_ROLLOUTS, model.value())
                .flatMap(active -> state.get(Table.ROLLOUTS, active.rollout().value())).map(Rollout::version)
                .ifPresent(needed::add);
        state.all(Table.ALIASES, model + "/").stream().map(Alias::version).forEach(needed::add);
        return needed;
    }
}
