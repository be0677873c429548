package io.althing.answer;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * What a rollback or a stop came to. A stop has no version, and none of the lists that follow it here.
 *
 * @param segments the segments' models that followed; empty if none did
 * @param displaced the rollouts of other versions that regions left with it
 * @param unchanged the regions whose traffic stays as it was
 * @param remaining the regions that keep the version, since they have no other
 */
public record TakenBack(long index, Optional<Long> auditIndex, List<Region> regions, Optional<List<ModelName>> segments,
        Optional<VersionId> version, Optional<List<Displaced>> displaced, Optional<List<Region>> unchanged,
        Optional<List<Region>> remaining) {
    public record Displaced(RolloutId rollout, VersionId version, List<Region> regions) {}
}
