package io.althing.serving.route;

import java.util.Set;

/**
 * What a router can do. A policy that needs more is refused.
 *
 * @param name the adapter, for people
 * @param weightStep the smallest difference in weight it can make, in basis points
 * @param stickiness whether a unit keeps its side while weights grow
 * @param observation whether it reports requests, errors and latency by itself
 */
public record RouterCapabilities(String name, int weightStep, Stickiness stickiness, Observation observation,
        Set<Feature> features) {
    public RouterCapabilities {
        features = Set.copyOf(features);
    }

    /** Of a router that has every feature, or leaves them to the user's own service. */
    public RouterCapabilities(String name, int weightStep, Stickiness stickiness, Observation observation) {
        this(name, weightStep, stickiness, observation, Set.of(Feature.values()));
    }

    /** Whether a unit keeps its side. */
    public enum Stickiness {
        /** By {@link Bucketing}. */
        BY_UNIT,
        /** The version is drawn for each request. */
        PER_REQUEST,
        /** Left to the user's own service. */
        UNKNOWN
    }

    /** Where the numbers about requests come from. */
    public enum Observation {
        /** The router sees each request. */
        BUILT_IN,
        /** It reads each request in its proxy's log, and proves the split by that. */
        LOGGED,
        /** They have to be sent, or read from the user's own metrics. The agent proves the split by these counts. */
        EXTERNAL
    }

    /** What a policy may need besides weights. */
    public enum Feature {
        /** Copies of requests for the canary. */
        MIRROR,
        /** Callers who choose their version by a header. */
        TESTERS,
        /** What the gateway reads from answers, such as tokens and their cost. */
        MEASURES
    }
}
