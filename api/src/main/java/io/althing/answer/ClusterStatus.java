package io.althing.answer;

import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * The replication group as one node sees it.
 *
 * @param featureLevel of the node's data
 * @param buildLevel of the node's program
 */
public record ClusterStatus(NodeId node, Optional<NodeId> leader, boolean leads, long term, long lastIndex,
        long appliedIndex, long leaderSilenceMillis, long auditSize, Sha256 chainDigest, int featureLevel,
        int buildLevel, boolean fenced, List<Member> members) {
    public record Member(NodeId node, String peer, boolean voter) {}
}
