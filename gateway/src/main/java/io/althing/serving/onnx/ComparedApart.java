package io.althing.serving.onnx;

import io.althing.registry.values.ModelName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The models whose compared versions run in processes of their own. A place is for both sides, since a canary that ran alone beside a stable version
 * that shares would not be timed alike. Safe for use by several threads.
 */
final class ComparedApart {
    private static final int MOST = 32;
    /** A place outlasts the loading of a canary, and the time between two steps. */
    private static final Duration KEPT = Duration.ofSeconds(10);

    /** When each was last known to be compared. */
    private final Map<ModelName, Long> places = new HashMap<>();

    /**
     * Whether the model has a place, or gets one now.
     *
     * @param room for how many models there is memory
     */
    synchronized boolean admits(ModelName model, long room, long now) {
        boolean admitted = places.containsKey(model) || places.size() < Math.min(MOST, room);
        if (admitted) {
            places.put(model, now);
        }
        return admitted;
    }

    /** Frees the places of the models that have not been compared for a while. */
    synchronized void follow(Set<ModelName> compared, long now) {
        places.replaceAll((model, since) -> compared.contains(model) ? now : since);
        places.values().removeIf(since -> now - since > KEPT.toNanos());
    }
}
