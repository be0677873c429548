package io.althing.registry.command;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;

/** What a {@link Command} touches; a caller's region and a token's limits are checked against it. */
public interface CommandScope {
    /** A statement of a region, which nobody else may make for it. */
    interface OfRegion {
        Region region();
    }

    interface OnModel {
        ModelName model();
    }

    interface OnRollout {
        RolloutId rollout();
    }

    /** Changes what regions serve. */
    interface InRegions {
        /** Empty for every region. */
        List<Region> regions();
    }
}
