package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.node.config.NodeConfig;
import io.althing.node.trust.GenesisFiles;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.store.StoreStatus;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberApisTest {
    private static final Genesis GENESIS = GenesisFiles
            .create("town", "town.example", List.of("a.us@a:7700", "b.eu@b:7700", "c.ap@c:7700")).genesis();

    @TempDir
    Path home;

    private List<String> hosts(String raft, String api, String... members) throws Exception {
        Path file = Files.writeString(home.resolve("node.json"),
                "{node: " + members[0]
                        + ", region: us, genesis: g, data: d, tokens: t, audit: {log: l}, raft: {listen: 'x:7700', "
                        + raft + "}, api: {host: x, " + api + "}}");
        return new MemberApis(NodeConfig.read(file), GENESIS).of(Stream.of(members)
                .map(name -> new StoreStatus.MemberStatus(new NodeId(name), name + ".us@" + name + ":7700", true))
                .toList()).stream()
                .map(URI::getHost).toList();
    }

    @Test
    void a_seed_finds_a_new_member_forgets_one_that_left_and_keeps_its_relay() throws Exception {
        assertThat(hosts("", "port: 7701, peers: ['https://b:7701', 'https://relay']", "a", "c", "d"))
                .containsExactly("relay", "d");
    }

    @Test
    void a_node_that_joined_finds_all_members() throws Exception {
        assertThat(hosts("join: ['a.us@a:7700']", "port: 7701", "d", "c", "e")).containsExactly("c", "e");
    }

    @Test
    void a_node_with_other_ports_guesses_no_address() throws Exception {
        assertThat(hosts("", "port: 443, peers: ['https://b']", "a", "b", "d")).containsExactly("b");
    }
}
