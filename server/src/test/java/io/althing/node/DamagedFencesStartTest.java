package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.node.config.AgentConfig;
import io.althing.node.config.KeyFiles;
import io.althing.node.process.ProcessExit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DamagedFencesStartTest {
    @ParameterizedTest
    @ValueSource(strings = {"fences", "router-fences"})
    void an_agent_with_damaged_fences_needs_a_person(String file, @TempDir Path dir) throws Exception {
        var _ = KeyFiles.create(dir.resolve("region.key"));
        Files.setPosixFilePermissions(Files.writeString(dir.resolve("token"), "a-token-that-is-long-enough"),
                PosixFilePermissions.fromString("rw-------"));
        Files.writeString(Files.createDirectory(dir.resolve("agent")).resolve(file), "{\"digits\": {\"highe");
        AgentConfig agent = AgentConfig.read(Files.writeString(dir.resolve("agent.yaml"), """
                region: eu-west
                api: http://127.0.0.1:25499
                router: http://127.0.0.1:25499
                token: token
                key: region.key
                policy: policy.yaml
                data: agent
                gateway: {host: 127.0.0.1, port: 0}
                """));

        assertThat(AgentMain.run(agent)).isEqualTo(ProcessExit.STATE_DAMAGED);
    }
}
