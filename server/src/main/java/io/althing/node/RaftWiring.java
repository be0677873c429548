package io.althing.node;

import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.raft.formation.ClusterSeeds;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.formation.RaftSettings;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A node's configuration and genesis in Raft's own terms. */
record RaftWiring(RaftNodeConfig config) {
    static RaftWiring of(NodeConfig node, Genesis genesis) throws ConfigException {
        try {
            List<Member> seeds = genesis.seeds().stream().map(RaftWiring::member).toList();
            HostPort listen = HostPort.parse(node.raft().listen());
            NodeId id = new NodeId(node.node());
            Member self = seeds.stream().filter(s -> s.node().equals(id)).findFirst()
                    .orElseGet(() -> new Member(id, new Region(node.region()),
                            node.raft().advertise().map(HostPort::parse).orElse(listen)));
            List<Member> join = node.raft().join().stream().map(Member::parse).filter(other -> !other.node().equals(id))
                    .toList();
            Map<NodeId, HostPort> dial = new TreeMap<>();
            node.raft().dial().forEach((peer, address) -> dial.put(new NodeId(peer), HostPort.parse(address)));
            return new RaftWiring(
                    new RaftNodeConfig(self,
                            new ClusterSeeds(genesis.clusterId(),
                                    join.isEmpty() || seeds.contains(self) ? seeds : join),
                            node.data(),
                            new RaftNodeConfig.Network(listen, dial, node.toPeers().files()),
                            settings(node.raft().timing().orElse(NodeConfig.Timing.REGIONAL))));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("node " + node.node() + ": " + e.getMessage(), e);
        }
    }

    private static Member member(Genesis.Member seed) {
        return new Member(seed.node(), seed.region(), HostPort.parse(seed.peer()));
    }

    private static RaftSettings settings(NodeConfig.Timing timing) {
        return RaftSettings.defaults().with(switch (timing) {
            case REGIONAL -> RaftSettings.Timing.regional();
            case CONTINENTAL -> RaftSettings.Timing.continental();
            case GLOBAL -> RaftSettings.Timing.global();
        });
    }
}
