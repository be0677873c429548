package io.althing.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.node.AgentMain;
import io.althing.node.NodeMain;
import io.althing.node.NodeSeams;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.NodeConfig;
import io.althing.node.trust.GenesisFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondAgentTest {
    private final Path dir;

    SecondAgentTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void an_agent_with_other_ports_on_the_directory_of_one_that_runs_is_refused() throws Exception {
        secret("region.key", Base64.getEncoder().encodeToString(new byte[32]));
        secret("agent.token", "a token");
        Path data = Files.createDirectory(dir.resolve("agent"));
        Files.writeString(data.resolve("journal"), "written\nby the first\n");
        DataLock first = DataLock.take(data);
        try (first) {
            assertThatThrownBy(() -> DataLock.take(data)).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("another process runs on the data directory " + data);
            assertThat(AgentMain.run(agent())).isEqualTo(ProcessExit.BAD_CONFIG);
        }
    }

    private AgentConfig agent() throws Exception {
        Path config = Files.writeString(dir.resolve("agent.yaml"), """
                region: eu-west
                api: http://127.0.0.1:7720
                token: agent.token
                key: region.key
                policy: policy.yaml
                data: agent
                gateway: {host: 127.0.0.1, port: 0}
                """);
        return AgentConfig.read(config);
    }

    private void secret(String name, String text) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(dir.resolve(name), text),
                PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void the_next_agent_may_have_the_directory_once_the_first_has_ended() throws Exception {
        DataLock.take(dir).close();
        DataLock.take(dir).close();
    }

    @Test
    void an_agent_on_the_directory_of_a_node_is_refused_before_it_writes() throws Exception {
        Path data = Files.createDirectories(dir.resolve("agent/raft")).resolveSibling("");
        Files.writeString(data.resolve("identity"), "of a node\n");
        secret("region.key", "no key, so that an agent that gets so far ends");

        assertThat(AgentMain.run(agent())).isEqualTo(ProcessExit.BAD_CONFIG);

        assertThat(data.toFile().list()).containsExactlyInAnyOrder("raft", "identity");
        assertThatThrownBy(() -> DataOwner.requireForAgent(data)).hasMessageContaining("data directory of a node");
    }

    @Test
    void a_node_is_refused_the_directory_of_an_agent_unless_its_own_data_are_there() throws Exception {
        Path data = Files.createDirectory(dir.resolve("agent"));
        Files.writeString(data.resolve("journal"), "");
        NodeConfig node = NodeConfig.read(Files.writeString(dir.resolve("node.yaml"), """
                {node: a, region: b, genesis: g, data: agent, tokens: t, raft: {listen: '127.0.0.1:0'},
                 api: {host: 127.0.0.1, port: 0}, audit: {log: k}}
                """));
        assertThatThrownBy(() -> NodeMain.start(node, NodeSeams.none(), fatal -> {}))
                .hasMessageContaining("data directory of an agent");

        Files.createDirectory(data.resolve("raft"));
        Files.writeString(data.resolve("identity"), "of a node\n");
        DataOwner.requireForNode(data);
    }

    @Test
    void a_node_with_other_ports_on_the_directory_of_one_that_runs_is_refused() throws Exception {
        GenesisFiles.create("town", "example.com/town", List.of("eu-1.eu-west@127.0.0.1:1")).write(dir);
        Path data = Files.createDirectories(dir.resolve("node/raft")).resolveSibling("");
        Files.writeString(data.resolve("identity"), "of a node\n");
        Files.writeString(data.resolve("format"), "format 1\n");
        NodeConfig second = NodeConfig.read(Files.writeString(dir.resolve("node.yaml"), """
                {node: eu-1, region: eu-west, genesis: genesis.json, data: node, tokens: none.json,
                 raft: {listen: "127.0.0.1:0"}, api: {host: 127.0.0.1, port: 0}, audit: {log: keys/log.key}}
                """));
        DataLock first = DataLock.take(data);
        try (first) {
            assertThatThrownBy(() -> NodeMain.start(second, NodeSeams.none(), fatal -> {}))
                    .isInstanceOf(ConfigException.class).hasMessageContaining("another process runs");
        }
    }
}
