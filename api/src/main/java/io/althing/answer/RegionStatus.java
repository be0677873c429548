package io.althing.answer;

import io.althing.registry.Conflict;
import io.althing.registry.RegionRecord;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/**
 * A region with its targets, nodes and agents.
 *
 * @param moreQuiet how many {@linkplain TargetStatus#quiet quiet} targets with a stable version the caller had left out of {@code serving}
 * @param behind the versions that other regions promoted without it
 * @param advice what to do, if it takes part in no rollout
 */
public record RegionStatus(@Inline RegionRecord row, RegionAgents agents, List<TargetStatus> serving,
        Optional<Integer> moreQuiet, List<Node> nodes,
        List<Conflict> behind, Optional<String> advice) {
    /** @param voter empty while the node does not replicate */
    public record Node(NodeId node, String peer, boolean leads, Optional<Boolean> voter) {}

    public Region region() {
        return row.region();
    }

    public boolean absent() {
        return row.absent();
    }

    public boolean held() {
        return row.paused();
    }

    /** Whether it takes part in no rollout. */
    public boolean idle() {
        return absent() || held();
    }

    public List<Genesis.Member> members() {
        return nodes.stream().map(node -> new Genesis.Member(node.node(), region(), node.peer())).toList();
    }

    /** The models that it is meant to serve. */
    public List<ModelName> served() {
        return serving.stream().filter(target -> target.stable().isPresent()).map(TargetStatus::model).toList();
    }
}
