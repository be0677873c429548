package io.althing.serving.route;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Optional;

/**
 * What a model's traffic should become.
 *
 * @param index the log index this was decided at; orders forward moves
 * @param stable the version for everyone not in the canary; empty to serve nothing
 * @param canary the new version and its share, if one is on trial
 */
public record RouteTarget(ModelName model, long index, Optional<VersionId> stable, Optional<CanaryShare> canary) {
    /** @throws IllegalArgumentException if the index is negative, the weight is not within 0…10000, or a canary has no stable version to be compared with */
    public RouteTarget {
        if (index < 0) {
            throw new IllegalArgumentException("an index is not negative: " + index);
        }
        canary.ifPresent(Bucketing::requireWeight);
        if (stable.isEmpty() && canary.isPresent()) {
            throw new IllegalArgumentException(
                    "model '" + model + "': a canary needs a stable version beside it; make the first version stable");
        }
    }
}
