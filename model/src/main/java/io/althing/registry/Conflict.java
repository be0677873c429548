package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * A version that other regions promoted without a region.
 *
 * @param stable what the region itself is to serve
 */
public record Conflict(ModelName model, Optional<VersionId> stable, VersionId promoted, List<Region> promotedIn) {
    public Conflict {
        promotedIn = List.copyOf(promotedIn);
    }
}
