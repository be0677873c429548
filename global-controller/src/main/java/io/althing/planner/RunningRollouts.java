package io.althing.planner;

import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.rules.core.PerModel;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.values.ModelName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the rollouts that may wait for a region, without reading every model's latest one. For the states of one replica; thread-safe. */
public final class RunningRollouts {
    private final PerModel<Optional<Rollout>> latest = new PerModel<>(
            (state, model) -> Rollouts.latest(state, model).filter(Silence::waitsForRegions));
    private final Map<ModelName, Rollout> running = new HashMap<>();

    /** Those of this state or a later one, and perhaps others. */
    public synchronized List<Rollout> in(RegistryState state) {
        return state.stamped().map(now -> {
            latest.follow(state, now, (model, rollout) -> running.compute(model, (_, _) -> rollout.orElse(null)));
            return List.copyOf(running.values());
        }).orElseGet(() -> Silence.latest(state));
    }
}
