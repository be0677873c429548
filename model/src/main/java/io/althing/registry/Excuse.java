package io.althing.registry;

import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;

/**
 * That a rollout goes on without a region, for a reason that says nothing about its version.
 *
 * @param absent whether regions that require this one go on, too
 */
public record Excuse(RolloutId rollout, Region region, boolean absent) {}
