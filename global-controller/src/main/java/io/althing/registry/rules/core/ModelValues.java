package io.althing.registry.rules.core;

import io.althing.registry.RegistryState;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** What can be derived for the models that have had a rollout, kept by {@link PerModel}. For the states of one replica; thread-safe. */
public final class ModelValues<V> {
    private final BiFunction<RegistryState, ModelName, Optional<V>> derivation;
    private final PerModel<Optional<V>> derived;
    private final SortedMap<ModelName, V> values = new TreeMap<>();

    /** @param derivation pure; empty for a model without a value */
    public ModelValues(BiFunction<RegistryState, ModelName, Optional<V>> derivation) {
        this.derivation = derivation;
        this.derived = new PerModel<>(derivation);
    }

    /** Those of this state or a later one, in the order of the models' names. */
    public synchronized List<V> in(RegistryState state) {
        return state.stamped().map(now -> {
            derived.follow(state, now, (model, value) -> values.compute(model, (_, _) -> value.orElse(null)));
            return List.copyOf(values.values());
        }).orElseGet(() -> PerModel.names(state).flatMap(model -> derivation.apply(state, model).stream()).toList());
    }
}
