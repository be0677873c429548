package io.althing.serving.route;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A router's memory across restarts: per model, the highest index it has seen and the stable version it last served. */
public interface FenceStore {
    /**
     * What is remembered about a model.
     *
     * @param highestIndex the highest index seen
     * @param stable the stable version last active, to be loaded first after a restart
     */
    record Fence(ModelName model, long highestIndex, Optional<VersionId> stable) {}

    /** What is remembered about each model, in no particular order. */
    List<Fence> all();

    /** What is remembered about one model. */
    Optional<Fence> find(ModelName model);

    /**
     * Replaces what is remembered about a model. On return it survives loss of power.
     *
     * @throws IOException if it could not be made durable; then the earlier memory holds
     */
    void remember(Fence fence) throws IOException;

    /**
     * Like {@link #remember} for several models, in one write if the store can.
     *
     * @throws IOException if not all could be made durable
     */
    default void rememberAll(List<Fence> fences) throws IOException {
        for (Fence fence : fences) {
            remember(fence);
        }
    }

    /**
     * Remembers a fence unless it is remembered already. A store that can write beside its caller waits no longer than the patience.
     *
     * @return false if it is still being written
     */
    default boolean remember(Fence fence, Duration patience) throws IOException {
        if (!find(fence.model()).equals(Optional.of(fence))) {
            remember(fence);
        }
        return true;
    }
}
