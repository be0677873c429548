package io.althing.raft.handover;

import io.althing.registry.values.NodeId;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What the hand-over needs of the process around the node.
 *
 * @param sealed whether builds of older rules refuse the data directory already
 * @param seal makes them refuse it, for good on return
 * @param cosigned how many audit entries this node has signed for; asked only of a node that waits for a hand-over
 * @param lost members for which the operator will not wait
 * @param paused told again and again whether a majority of the voters waits, so that nothing can be decided anywhere; false at last
 */
public record Upgrade(boolean sealed, Seal seal, Cosigned cosigned, Set<NodeId> lost, Consumer<Boolean> paused) {
    public interface Seal {
        void write() throws IOException;
    }

    public interface Cosigned {
        long entries() throws IOException;
    }

    /** For a node whose directory no other build opens, and that signs nothing. */
    public static Upgrade unguarded() {
        return new Upgrade(true, () -> {}, () -> 0, Set.of(), _ -> {});
    }
}
