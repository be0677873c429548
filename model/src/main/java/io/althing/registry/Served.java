package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Optional;

/**
 * That a version was a region's target and the region confirmed that it served it.
 *
 * @param retired whether the region does not go back to it by itself: it did harm there, could not be served, or people stopped it
 * @param broughtBy the rollout by which it became a rollback target there; empty if a rollback brought it, or an earlier release
 */
public record Served(ModelName model, Region region, VersionId version, long firstIndex, long lastIndex,
        boolean retired, Optional<RolloutId> broughtBy) {
    public Served retire() {
        return new Served(model, region, version, firstIndex, lastIndex, true, broughtBy);
    }
}
