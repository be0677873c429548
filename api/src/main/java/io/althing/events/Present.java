package io.althing.events;

import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What letters need of the registry's present state, which may be ahead of the entry that they tell of.
 *
 * @param unwatched whether a rollout was rolled back for good without a region that watches its users
 * @param followed whether every region has confirmed the target that the entry at an index of the log gave it for a model
 * @param served whether any region is to serve a version, or has not confirmed that it stopped
 * @param targets what each region is to serve of a model
 * @param lingers whether a region has yet to confirm that it no longer serves a rollout's version
 */
record Present(Predicate<RolloutId> unwatched, BiPredicate<ModelName, Long> followed,
        BiPredicate<ModelName, VersionId> served, Function<ModelName, List<ServingTarget>> targets,
        Predicate<RolloutId> lingers) {
    static Present of(RegistryStore store) {
        return new Present(
                id -> read(store, state -> state.get(Table.ROLLOUTS, id.value())
                        .filter(r -> r.state() == Rollout.State.ROLLED_BACK && r.ended(state)).isPresent()),
                (model, index) -> targets(store, model).stream()
                        .allMatch(target -> target.index() != index || target.confirmed()),
                (model, version) -> targets(store, model).stream()
                        .anyMatch(target -> target.names(version) || target.lingering().contains(version)),
                model -> targets(store, model),
                id -> read(store, state -> state.get(Table.ROLLOUTS, id.value()))
                        .filter(rollout -> targets(store, rollout.model()).stream()
                                .anyMatch(target -> target.lingering().contains(rollout.version())))
                        .isPresent());
    }

    /** Whether any region is to serve the version. */
    boolean wanted(ModelName model, VersionId version) {
        return targets.apply(model).stream().anyMatch(target -> target.names(version));
    }

    /** Whether one of the regions last reported the version, and has yet to confirm that it no longer serves it. */
    boolean lingersIn(ModelName model, VersionId version, Collection<Region> regions) {
        return targets.apply(model).stream()
                .anyMatch(target -> regions.contains(target.region()) && target.lingering().contains(version));
    }

    /** The regions that are to serve the version by a target from before that index of the log. */
    List<Region> keeping(ModelName model, VersionId version, long index) {
        return targets.apply(model).stream().filter(target -> target.names(version) && target.index() < index)
                .map(ServingTarget::region).sorted().toList();
    }

    private static List<ServingTarget> targets(RegistryStore store, ModelName model) {
        return read(store, state -> state.all(Table.TARGETS, model + "/"));
    }

    private static <T> T read(RegistryStore store, Function<RegistryState, T> query) {
        return store.read(new Consistency.Local(), query).join().value();
    }
}
