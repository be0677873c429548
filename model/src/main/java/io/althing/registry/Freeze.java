package io.althing.registry;

import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.List;

/**
 * A time in which rollouts give no version to more users. Rollbacks are not affected.
 *
 * @param regions empty for every region
 * @param models names, where {@code *} at the end stands for any rest; empty for every model
 * @param except the models for which it was lifted, named in the same way
 * @param revision log index of the last change
 */
public record Freeze(FreezeId id, Instant since, Instant until, List<Region> regions, List<String> models,
        List<String> except, String reason, String by, long revision) {
    public Freeze {
        regions = List.copyOf(regions);
        models = List.copyOf(models);
        except = List.copyOf(except);
    }

    /** The freezes that have not ended at that time. */
    public static List<Freeze> active(RegistryState state, Instant at) {
        return state.all(Table.FREEZES, "").stream().filter(freeze -> at.isBefore(freeze.until())).toList();
    }

    /** Whether it is for the model in the region. */
    public boolean covers(ModelName model, Region region) {
        return covers(model) && isIn(region);
    }

    public boolean isIn(Region region) {
        return regions.isEmpty() || regions.contains(region);
    }

    /** Like {@link #covers}, but a segment is also frozen with its main model. */
    public boolean holds(RegistryState state, ModelName model, Region region) {
        ModelName main = Segment.mainModel(state, model);
        return isIn(region) && holds(model, main);
    }

    /** @param main the model itself, unless it is a segment's */
    public boolean holds(ModelName model, ModelName main) {
        return covers(model) || (covers(main) && !liftedFor(model));
    }

    private boolean covers(ModelName model) {
        return new Actor.Limits(models, List.of()).include(model) && !liftedFor(model);
    }

    private boolean liftedFor(ModelName model) {
        return !except.isEmpty() && new Actor.Limits(except, List.of()).include(model);
    }

    /** For people: "all models in eu-west, except fraud". */
    public String scope() {
        return new Actor.Limits(models, regions).words()
                + (except.isEmpty() ? "" : ", except " + String.join(", ", except));
    }
}
