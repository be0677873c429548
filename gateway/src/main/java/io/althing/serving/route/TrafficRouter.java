package io.althing.serving.route;

import io.althing.registry.Segment;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whatever divides a region's traffic between versions. Called by the region's agent, from any thread; calls may block.
 *
 * <p>The contract, the same for every adapter: a target that moves forward (raises the canary's weight, brings in another
 * canary, changes the stable version) is taken only with an index at or above the highest ever seen for the model; that index is
 * on disk before a canary grows. A target that only makes things safer (a lower weight for the same canary, no canary, nothing served) is
 * taken at once whatever its index. Repeating a target changes nothing. A router that lost its memory of what it served serves
 * no canary until told.
 *
 * <p>A split is written, accepted, and then seen in traffic: see {@link #split}. What somebody else changes is repaired.
 */
public interface TrafficRouter extends AutoCloseable {
    /**
     * Makes the target the traffic, or as much of it as is allowed, and answers with what is now served.
     *
     * @throws RouterUnavailableException if what is served cannot be learned; the target may still take effect
     */
    ActualWeights apply(RouteTarget target);

    /**
     * What is served for a model, whether or not it was told anything about it.
     *
     * @throws RouterUnavailableException if it cannot be learned
     */
    ActualWeights actual(ModelName model);

    /** How far the model's latest split has come; at once. A router that is in the requests' path need not say. */
    default SplitState split(ModelName model) {
        return SplitState.SEEN;
    }

    /** What it remembers of a model across a restart; empty if it does not say. */
    default Optional<FenceStore.Fence> fence(ModelName model) {
        return Optional.empty();
    }

    /**
     * Gives callers with one of these headers a version of their own choice, from now on; replaces the model's earlier list.
     *
     * @return false if this router cannot, so that nobody is placed
     */
    default boolean place(ModelName model, List<ArmOverride> testers) {
        return testers.isEmpty();
    }

    /**
    * Hands the users of each segment to its model while that is served; the first that fits counts. Replaces the earlier list.
    *
    * @return why this router cannot, and what to do
    */
    default Optional<String> segment(List<Segment> segments) {
        return Optional.of(
                "your own router is not told of segments; let it choose the segment's model itself, or stop that model here");
    }

    /**
     * Has the previous version answer what the model's version on probation fails, and tells of its requests; empty ends that.
     *
     * @return false if this router cannot
     */
    default boolean probation(ModelName model, Optional<OnProbation> version) {
        return false;
    }

    /** Whether an alarm of errors fails a probation: the router has no fallback, but can take a stable version's users back. */
    default boolean leavesProbationToWatch() {
        return false;
    }

    /** Names the optional inputs and the outputs that callers may use although a version lacks them; replaces the model's earlier ones. */
    default void allow(ModelName model, IoSchema additions) {}

    /** Names the models that the region serves, before they are loaded here; replaces the earlier set. */
    default void expect(Set<ModelName> models) {}

    /** Names every model for which the region has a target. No other is loaded again, whatever was served before a restart. */
    default void awaitOnly(Set<ModelName> models) {}

    /** The router that has this model, where one stands for several. */
    default TrafficRouter of(ModelName model) {
        return this;
    }

    /** What this router can do. */
    RouterCapabilities capabilities();

    @Override
    void close();
}
