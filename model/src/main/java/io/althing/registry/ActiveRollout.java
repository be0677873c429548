package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;

/** Names a model's rollout that has not ended, or its latest one, so that finding it needs no scan. */
public record ActiveRollout(ModelName model, RolloutId rollout) {}
