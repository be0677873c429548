package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSecretsTest {
    private static String run(String... words) {
        var out = new StringWriter();
        assertThat(Althing.commandLine(List.of(), words).setOut(new PrintWriter(out)).execute(words))
                .isEqualTo(ExitCode.OK);
        return out.toString();
    }

    @Test
    void agents_get_their_own_files_and_none_of_the_node(@TempDir Path town) throws IOException {
        run("cluster", "init", town.toString(), "--cluster-id", "town", "--agent-host", "{node}-agent", "--seed",
                "us-1.us-east@us-1.example.com:7700");
        Path machine = town.resolve("machines/us-1");
        Map<String, JsonNode> byName = JsonNodes.mapper().readTree(run("cluster", "secrets", machine.toString()))
                .path("items").valueStream()
                .collect(Collectors.toMap(item -> item.at("/metadata/name").asText(), item -> item.path("data")));
        JsonNode data = JsonNodes.tree(byName);
        assertThat(byName).containsOnlyKeys("us-1", "us-1-keys", "us-1-tls", "us-1-trust", "us-1-agent", "us-1-policy");
        assertThat(data.path("us-1-agent").fieldNames()).toIterable().containsExactlyInAnyOrder("agent.json",
                "agent.token", "operations.token", "proxy.token");
        assertThat(JsonNodes.mapper().readTree(data.path("us-1-agent").path("agent.json").binaryValue()).path("name")
                .asText()).isEqualTo("$hostname");
        assertThat(data.path("us-1").path("node.token").binaryValue())
                .isEqualTo(Files.readAllBytes(machine.resolve("node.token")));
        assertThat(data.path("us-1-policy").path("policy.yaml").asText())
                .isEqualTo(Files.readString(machine.resolve("policy.yaml")));
    }
}
