package io.althing.pool;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Map;

/**
 * An agent's answer to a reader of its {@link Backlog}.
 *
 * @param weights of its gateway's canaries, in basis points
 * @param halvings how often it asks the region to halve a model's users; see {@link Sampling}
 */
record Page(Entries entries, Map<RolloutId, Integer> weights, Map<ModelName, Integer> halvings) {
    /**
     * A place in a backlog.
     *
     * @param run tells the starts of an agent apart
     */
    record Place(long run, long entry) {
        /** Of a reader who has read nothing. */
        static final Place NONE = new Place(0, 0);
    }

    /**
     * Consecutive entries, each an {@link Observed} as {@link Wire} writes it.
     *
     * @param more whether further ones wait
     */
    record Entries(Place first, List<byte[]> all, boolean more) {
        Place next() {
            return new Place(first.run(), first.entry() + all.size());
        }
    }
}
