package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Instant;

/**
 * The version that a person took back from a region last. The row lasts until the region takes a later step in a rollout of the model.
 *
 * @param index log index of the rollback, which may itself end a monitoring
 */
public record LastRollback(ModelName model, Region region, VersionId version, Instant at, long index) {}
