package io.althing.cli.rollout;

import io.althing.cli.catalog.SegmentCommands;
import io.althing.client.ApiClient;
import io.althing.registry.Freeze;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.Collection;

/** Tells which of the API's freezes hold a model's rollouts. */
public record ModelFreezes(ModelName model, ModelName main) {

    public static ModelFreezes of(ApiClient client, ModelName model) {
        return new ModelFreezes(model, SegmentCommands.mainModel(client, model));
    }

    /** In any region. */
    boolean holds(Freeze freeze) {
        return freeze.holds(model, main);
    }

    /** In one of these regions. */
    public boolean holds(Freeze freeze, Collection<Region> regions) {
        return holds(freeze) && regions.stream().anyMatch(freeze::isIn);
    }
}
