package io.althing.registry.rules.standing;

import io.althing.registry.CanaryShare;
import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which versions' files a region need not keep: by its policy, and only if no region serves them or may return to them. */
public final class Retention {
    /** The version before may turn out to be one that the region cannot load. */
    private static final int STEPS_BACK = 2;
    private static final Comparator<ModelVersion> AGE = Comparator.comparing(ModelVersion::createdAt)
            .thenComparing(ModelVersion::version);

    private Retention() {}

    /** The model's versions whose files the region deletes at that time. It spares those that any region served last, also before a stop. */
    public static List<ModelVersion> forgettable(RegistryState state, Region region, ModelName model, Instant now) {
        return versions(state, region, model).filter(forgets(state, region, model, now)).sorted(AGE.reversed())
                .toList();
    }

    /** Tells the {@link #forgettable} versions without holding the model's versions in memory. Valid as long as the state is. */
    public static Predicate<ModelVersion> forgets(RegistryState state, Region region, ModelName model, Instant now) {
        return forgets(state, rule(state, region, model), model, now);
    }

    /** The same under any rule; without one, all versions are kept. */
    public static Predicate<ModelVersion> forgets(RegistryState state, Optional<RegionPolicy.Retention> rule,
            ModelName model, Instant now) {
        if (rule.isEmpty()) {
            return version -> false;
        }
        List<VersionId> spared = Targets.all(state, model).stream()
                .flatMap(target -> Stream.concat(servedLast(state, target), cutShort(state, target).stream())).toList();
        return permits(state, rule.get(), model, now).and(version -> !spared.contains(version.version()));
    }

    /** Also those that are withdrawn, as by a stop: a person may roll one out again. */
    private static Stream<VersionId> servedLast(RegistryState state, ServingTarget target) {
        return state.all(Table.SERVED, Table.key(target.model(), target.region()) + "/").stream()
                .sorted(Comparator.comparingLong(Served::lastIndex).reversed()).map(Served::version)
                .filter(v -> Standings.sound(state, target.model(), v)).limit(STEPS_BACK + 1);
    }

    /** A version that is stopped while it is monitored has had nearly all users, but never was the stable one. */
    private static Optional<VersionId> cutShort(RegistryState state, ServingTarget target) {
        return Rollouts.latest(state, target.model()).map(Rollout::version)
                .filter(v -> target.stable().isEmpty() && Standings.sound(state, target.model(), v));
    }

    /** Tells the versions that the registry lets the region forget, whichever build its nodes run. */
    public static Predicate<ModelVersion> permits(RegistryState state, Region region, ModelName model, Instant now) {
        return rule(state, region, model).map(rule -> permits(state, rule, model, now)).orElse(version -> false);
    }

    private static Predicate<ModelVersion> permits(RegistryState state, RegionPolicy.Retention rule, ModelName model,
            Instant now) {
        Instant young = now.minus(Duration.ofMillis(rule.durationMillis()));
        Set<VersionId> needed = needed(state, model);
        Predicate<ModelVersion> superseded = superseded(newest(state, model, rule.versions()).iterator(),
                rule.versions());
        return version -> !version.artifacts().isEmpty() && version.createdAt().isBefore(young)
                && !needed.contains(version.version()) && superseded.test(version);
    }

    /** Versions with files, among them so many of the newest. */
    private static Stream<ModelVersion> newest(RegistryState state, ModelName model, int count) {
        if (!Index.covers(state, model + "/")) {
            return withFiles(state, model);
        }
        List<ModelVersion> found = new ArrayList<>();
        Index.versions(state, Index.Time.CREATED, Optional.of(model), Long.MAX_VALUE)
                .takeWhile(entry -> found.size() < count
                        || (count > 0 && entry.millis() == Index.millis(found.getLast().createdAt())))
                .forEach(entry -> state.get(Table.VERSIONS, entry.key()).filter(Index.Versions.WITH_FILES)
                        .ifPresent(found::add));
        return found.stream();
    }

    /** Whether so many versions are newer. All questions together read the versions at most once. */
    private static Predicate<ModelVersion> superseded(Iterator<ModelVersion> unread, int count) {
        var newest = new PriorityQueue<>(AGE);
        return version -> {
            while (count > 0 && (newest.size() < count || AGE.compare(newest.element(), version) <= 0)) {
                if (!unread.hasNext()) {
                    return false;
                }
                newest.add(unread.next());
                if (newest.size() > count) {
                    newest.remove();
                }
            }
            return true;
        };
    }

    private static Optional<RegionPolicy.Retention> rule(RegistryState state, Region region, ModelName model) {
        long active = Policies.active(state);
        return ModelPolicies.of(state, active, region, model).retention();
    }

    private static Stream<ModelVersion> versions(RegistryState state, Region region, ModelName model) {
        return rule(state, region, model).isPresent() ? withFiles(state, model) : Stream.empty();
    }

    private static Stream<ModelVersion> withFiles(RegistryState state, ModelName model) {
        return Index.Versions.WITH_FILES.of(state, model + "/");
    }

    /** Where rollbacks may lead the region. */
    public static Set<VersionId> waysBack(RegistryState state, ServingTarget target) {
        var ways = new HashSet<VersionId>();
        target.stable().ifPresent(stable -> {
            RollbackTarget.besideCanary(state, target).ifPresent(ways::add);
            Standings.served(state, target).stream().map(Served::version)
                    .filter(v -> !v.equals(stable) && Standings.sound(state, target.model(), v)).limit(STEPS_BACK)
                    .forEach(ways::add);
        });
        Stream.concat(List.copyOf(ways).stream(), target.canary().map(CanaryShare::version).stream())
                .forEach(version -> Dependencies.base(state, target.model(), version).ifPresent(ways::add));
        target.stable().flatMap(stable -> Dependencies.base(state, target.model(), stable)).flatMap(
                base -> RollbackTarget.of(state, target.aimed(Optional.of(base), Optional.empty(), target.index()),
                        base))
                .ifPresent(ways::add);
        return ways;
    }

    /** The versions that a region serves, is about to serve or may return to, and those with an alias. */
    public static Set<VersionId> needed(RegistryState state, ModelName model) {
        var needed = new HashSet<VersionId>();
        for (ServingTarget target : Targets.all(state, model)) {
            target.canary().ifPresent(canary -> needed.add(canary.version()));
            target.stable().ifPresent(needed::add);
            needed.addAll(waysBack(state, target));
        }
        Rollouts.running(state, model).map(Rollout::version).ifPresent(needed::add);
        state.get(Table.ACTIVE_ROLLOUTS, model.value())
                .flatMap(active -> Rollouts.of(state, active.rollout())).map(Rollout::version)
                .ifPresent(needed::add);
        state.all(Table.ALIASES, model + "/").stream().map(Alias::version).forEach(needed::add);
        Stream.of(DeclaredStage.STAGING, DeclaredStage.PRODUCTION)
                .flatMap(stage -> state
                        .range(Table.VERSIONS_BY_STAGE, VersionDetails.ofStage(model, stage), Optional.empty(), 1)
                        .stream())
                .forEach(row -> needed.add(row.value().version()));
        return needed;
    }
}
