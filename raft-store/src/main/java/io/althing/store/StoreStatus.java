package io.althing.store;

import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a replica stands.
 *
 * @param leader the leader this node knows of
 * @param leads whether that is this node
 * @param lastIndex the last index in this node's log
 * @param appliedIndex the last index applied here
 * @param leaderSilence time since this node last had proof of a leader with a quorum; zero on the leader
 * @param age how old the state may be: that silence, or the time for which a committed entry has not been applied, if that is longer
 * @param auditSize entries in the audit log here
 * @param chainDigest digest chained over everything applied, equal on every replica at equal index
 * @param levels the feature level of the cluster as applied here, and of this node's build
 * @param fenced whether the node stopped serving after a fault
 */
public record StoreStatus(NodeId node, Optional<NodeId> leader, boolean leads, long term, long lastIndex,
        long appliedIndex, Duration leaderSilence, Duration age, long auditSize, Sha256 chainDigest,
        List<MemberStatus> members,
        Levels levels, boolean fenced) {
    public StoreStatus {
        members = List.copyOf(members);
    }

    /**
     * One member of the replication group.
     *
     * @param peer {@code node.region@host:port}
     */
    public record MemberStatus(NodeId node, String peer, boolean voter) {}
}
