package io.althing.catalog;

import io.althing.registry.LastRollback;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the regions serve and have served of one model. Its size does not depend on the number of versions. */
final class Service {
    private final Map<VersionId, SortedMap<Region, Stage>> known = new HashMap<>();

    private Service() {}

    /** Reads it once, for any number of the model's versions. */
    static Service of(RegistryState state, ModelName model) {
        var service = new Service();
        for (ServingTarget target : state.all(Table.TARGETS, model + "/")) {
            Region region = target.region();
            List<Served> served = state.all(Table.SERVED, Table.key(model, region) + "/");
            served.forEach(row -> service.note(row.version(), region,
                    left(row, served) ? Stage.ROLLED_BACK : Stage.DEPRECATED));
            rolledBack(state, target).forEach(version -> service.note(version, region, Stage.ROLLED_BACK));
            target.canary().ifPresent(canary -> service.note(canary.version(), region, Stage.CANARY));
            target.stable().ifPresent(stable -> service.note(stable, region, Stage.PRODUCTION));
        }
        return service;
    }

    /** The versions that a region has or had. */
    Set<VersionId> versions() {
        return known.keySet();
    }

    private void note(VersionId version, Region region, Stage stage) {
        known.computeIfAbsent(version, first -> new TreeMap<>()).put(region, stage);
    }

    /** A stop retires versions, too; only a rollback also returns to an earlier one. */
    private static boolean left(Served row, List<Served> all) {
        return row.retired() && all.stream()
                .anyMatch(other -> other.firstIndex() < row.firstIndex() && other.lastIndex() > row.lastIndex());
    }

    /** A canary has no {@link Served} row, and a rollback shows in those rows only once the region has confirmed it. */
    private static Stream<VersionId> rolledBack(RegistryState state, ServingTarget target) {
        Optional<VersionId> canary = state.get(Table.LATEST_ROLLOUTS, target.model().value())
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()))
                .filter(rollout -> state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), target.region()))
                        .filter(part -> part.phase() == RegionRollout.Phase.ROLLED_BACK && part.step() >= 0)
                        .isPresent())
                .map(Rollout::version);
        return Stream.concat(canary.stream(),
                state.get(Table.LAST_ROLLBACKS, Table.key(target.model(), target.region()))
                        .filter(last -> moved(state, target, last)).map(LastRollback::version).stream());
    }

    /** A rollback moves nobody if the region has never had the version, or has replaced it; a lifted quarantine undoes that one. */
    private static boolean moved(RegistryState state, ServingTarget target, LastRollback last) {
        return target.index() == last.index()
                || state.get(Table.SERVED, Table.key(last.model(), last.region(), last.version()))
                        .filter(row -> row.retired() || target.index() > last.index()).isPresent();
    }

    /** The stages of one of the model's versions. The declared stage counts only if no region has had the version. */
    Stages stages(ModelVersion version, Optional<String> quarantine, DeclaredStage declared) {
        var regions = new TreeMap<>(known.getOrDefault(version.version(), Collections.emptySortedMap()));
        Optional<Stage> failed = quarantine.map(why -> Stage.ROLLED_BACK);
        regions.replaceAll((region, stage) -> stage == Stage.DEPRECATED ? failed.orElse(stage) : stage);
        return new Stages(regions.values().stream().max(Comparator.naturalOrder()).or(() -> failed)
                .orElse(switch (declared) {
                    case NONE -> Stage.TRAINING;
                    case STAGING, PRODUCTION -> Stage.STAGED;
                    case ARCHIVED -> Stage.DEPRECATED;
                }), regions);
    }
}
