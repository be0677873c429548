package io.althing.checkpoint;

import io.althing.audit.note.NoteKey;
import io.althing.audit.note.NoteSigner;
import io.althing.audit.witness.CosignStore;
import io.althing.registry.values.NodeId;
import io.althing.web.Peers;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a node takes part in signing the audit log.
 *
 * @param log signs checkpoints as the log
 * @param trust whose cosignatures count
 * @param cosigning empty on a node that does not cosign for its region
 * @param peers the other nodes
 * @param outside witnesses of other operators that are shown every checkpoint
 * @param kept where the newest checkpoint survives a restart
 */
public record CheckpointSettings(NoteSigner log, TrustVersions trust, Optional<Cosigning> cosigning, Peers peers,
        List<Outside> outside, Path kept, Pace pace) {
    public CheckpointSettings {
        outside = List.copyOf(outside);
    }

    /**
     * A region's cosigning key and what it signed so far.
     *
     * @param memory durable; used by nobody else
     * @param after the node that cosigns with the same key as long as it is a member
     */
    public record Cosigning(NoteSigner key, CosignStore memory, Clock clock, Optional<NodeId> after) {
        /** On the only node with this key. */
        public Cosigning(NoteSigner key, CosignStore memory, Clock clock) {
            this(key, memory, clock, Optional.empty());
        }

        /** A node that has not joined yet does not know who is a member. */
        boolean mayBegin(NodeId self, List<NodeId> members) {
            return after.isEmpty() || (members.contains(self) && !members.contains(after.get()));
        }
    }

    /**
     * A witness of another operator.
     *
     * @param prefix what stands before {@code /add-checkpoint}
     */
    public record Outside(URI prefix, NoteKey key) {
        /** The address for logs, without a user and password. */
        String name() {
            return prefix.toString().replaceFirst("^([^/]*//)[^/]*@", "$1");
        }
    }

    /**
     * How often and how long.
     *
     * @param every how often it is looked whether there is something new
     * @param answer how long a cosigner may take
     * @param grace how long further cosignatures are waited for once there are enough
     */
    public record Pace(Duration every, Duration answer, Duration grace) {
        /** Every second; 2 s for an answer, 300 ms for those who are late. */
        public static Pace standard() {
            return new Pace(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofMillis(300));
        }
    }
}
