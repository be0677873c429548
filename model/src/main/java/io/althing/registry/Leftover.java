package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * What rollbacks have left unsettled in a region. It outlasts the rollout that caused it.
 *
 * @param unconfirmed versions that the region was to serve and then to leave, and it has confirmed neither
 * @param kept the stable version, if it was rolled back, aborted or voted down there
 * @param emptied whether the region serves nothing because it had no way back
 * @param skipped the version that a rollback sent the region to, if it could not serve that and went further back
 * @param owed the rollouts whose version the region was told to leave for harm since it last confirmed a target
 */
public record Leftover(ModelName model, Region region, List<VersionId> unconfirmed, Optional<VersionId> kept,
        boolean emptied, Optional<ServingTarget.Fault> skipped, Optional<List<RolloutId>> owed) {
    public Leftover {
        unconfirmed = List.copyOf(unconfirmed);
    }

    /** Of a region in which all is settled. */
    public static Leftover none(ModelName model, Region region) {
        return new Leftover(model, region, List.of(), Optional.empty(), false, Optional.empty(), Optional.empty());
    }

    public Leftover withUnconfirmed(List<VersionId> versions) {
        return new Leftover(model, region, versions, kept, emptied, skipped, owed);
    }

    public Leftover withKept(Optional<VersionId> version) {
        return new Leftover(model, region, unconfirmed, version, emptied, skipped, owed);
    }

    public Leftover withEmptied(boolean nothing) {
        return new Leftover(model, region, unconfirmed, kept, nothing, skipped, owed);
    }

    public Leftover withSkipped(Optional<ServingTarget.Fault> fault) {
        return new Leftover(model, region, unconfirmed, kept, emptied, fault, owed);
    }

    public Leftover withOwed(List<RolloutId> rollouts) {
        return new Leftover(model, region, unconfirmed, kept, emptied, skipped,
                Optional.of(rollouts).filter(some -> !some.isEmpty()));
    }
}
