package io.althing.agent;

import io.althing.registry.ModelName;
import io.althing.serving.ActualWeights;
import io.althing.serving.CanaryShare;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Holds what a router of the user's own says that it serves against what the agent placed. Only two readings in a row count. Not thread-safe. */
final class RouterReadings {
    private final Map<ModelName, ActualWeights> last = new HashMap<>();
    /** Canaries that are gone from the router. That may be somebody's rollback, so they are not put back. */
    private final Map<ModelName, CanaryShare> gone = new HashMap<>();

    /**
     * Takes a reading in.
     *
     * @param found empty if the router did not answer
     * @return what it serves, if that has a stable version or a rollout's canary that the agent did not place
     */
    Optional<ActualWeights> strayed(ActualWeights placed, Optional<ActualWeights> found) {
        ActualWeights earlier = last.remove(placed.model());
        found.ifPresent(reading -> last.put(placed.model(), reading));
        Optional<ActualWeights> twice = found.filter(reading -> reading.equals(earlier));
        gone.remove(placed.model());
        twice.filter(reading -> reading.canary().isEmpty()).flatMap(reading -> placed.canary())
                .ifPresent(share -> gone.put(placed.model(), share));
        return twice.filter(reading -> !reading.stable().equals(placed.stable()) || reading.canary()
                .filter(share -> placed.canary()
                        .filter(own -> own.rollout().equals(share.rollout()) && own.version().equals(share.version()))
                        .isEmpty())
                .isPresent());
    }

    /** Something else is placed for the model. */
    void forget(ModelName model) {
        last.remove(model);
        gone.remove(model);
    }

    /** The canaries that are gone, a sentence each. */
    Stream<String> missing() {
        return gone.entrySet().stream().map(e -> "the router gives nobody " + e.getKey() + " " + e.getValue().version()
                + ", which this agent placed. To send it again, restart the agent; to end its rollout: althing rollout abort "
                + e.getValue().rollout()).sorted();
    }
}
