package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.node.config.AgentConfig;
import io.althing.node.config.KeyFiles;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.process.ProcessExit;
import io.althing.node.trust.GenesisFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnCertificateStartTest {
    @Test
    void a_node_without_its_api_key_is_refused_before_it_joins(@TempDir Path dir) throws Exception {
        GenesisFiles.create("town", "example.com/town", List.of("eu-1.eu-west@127.0.0.1:1")).write(dir);
        NodeConfig node = NodeConfig.read(Files.writeString(dir.resolve("node.yaml"), """
                {node: eu-1, region: eu-west, genesis: genesis.json, data: node, tokens: none.json,
                 raft: {listen: "127.0.0.1:0"}, audit: {log: keys/log.key},
                 api: {host: 127.0.0.1, port: 0, certificate: own.pem, key: own.key}}
                """));
        assertThatThrownBy(() -> NodeMain.start(node, NodeSeams.none(), fatal -> {}))
                .isInstanceOf(ConfigException.class).hasMessageContaining("own.key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gateway: {host: 127.0.0.1, port: 0, certificate: own.pem, key: own.key}",
            "gateway: {host: 127.0.0.1, port: 0}\noperations: {port: 0, token: token, certificate: own.pem, key: own.key}"})
    void an_agent_without_the_key_of_a_port_needs_a_person(String ports, @TempDir Path dir) throws Exception {
        var _ = KeyFiles.create(dir.resolve("region.key"));
        Files.setPosixFilePermissions(Files.writeString(dir.resolve("token"), "a-token-that-is-long-enough"),
                PosixFilePermissions.fromString("rw-------"));
        AgentConfig agent = AgentConfig.read(Files.writeString(dir.resolve("agent.yaml"), """
                region: eu-west
                api: http://127.0.0.1:25499
                token: token
                key: region.key
                policy: policy.yaml
                data: agent
                """ + ports));
        assertThat(AgentMain.run(agent)).isEqualTo(ProcessExit.BAD_CONFIG);
    }
}
