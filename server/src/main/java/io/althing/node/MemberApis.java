package io.althing.node;

import io.althing.node.config.NodeConfig;
import io.althing.raft.formation.Member;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.store.StoreStatus;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The other members' APIs: those of {@code api.peers}, without seeds that have left, and with the members that the configuration cannot know. Their
 * addresses follow from {@link MachinePort}, unless this node's own ports do not, or it reaches them through {@code raft.dial}.
 */
record MemberApis(NodeConfig config, Genesis genesis) {
    List<URI> of(List<StoreStatus.MemberStatus> members) {
        if (members.isEmpty() || config.api().port() != MachinePort.API.of(config.raft().listen())) {
            return config.api().peers();
        }
        Set<URI> apis = new LinkedHashSet<>(config.api().peers());
        genesis.seeds().stream()
                .filter(seed -> members.stream().noneMatch(member -> address(member).equals(seed.peer())))
                .forEach(seed -> apis.remove(api(seed.peer())));
        members.stream().filter(member -> !isConfigured(member.node()))
                .forEach(member -> apis.add(api(address(member))));
        return List.copyOf(apis);
    }

    private static String address(StoreStatus.MemberStatus member) {
        return Member.parse(member.peer()).address().toString();
    }

    private boolean isConfigured(NodeId node) {
        return node.value().equals(config.node()) || config.raft().dial().containsKey(node.value())
                || (config.raft().join().isEmpty()
                        && genesis.seeds().stream().anyMatch(seed -> seed.node().equals(node)));
    }

    private URI api(String peer) {
        return MachinePort.API.at(config.api().plaintext().orElse(false) ? "http" : "https", peer);
    }
}
