package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionDrainTest {
    @Test
    void a_release_ends_the_drain_that_waits_for_users_to_leave(@TempDir Path dir) throws IOException {
        String region = """
                {"region": "eu-west", "paused": %s, "serving": [{"model": "digits", "stable": "v1"}]}""";
        try (var eu = new FakeRegion("eu-west")) {
            Path target = dir.resolve("endpoints.json");
            new Endpoints("test", List.of(eu.endpoint()), Optional.empty(), Optional.empty()).write(target);
            eu.answerOnce("GET /v1/regions/eu-west", 200, region.formatted(true))
                    .answer("GET /v1/regions/eu-west", 200, region.formatted(false))
                    .answer("GET /v1/regions", 200, "{\"items\": []}");
            var said = new StringWriter();
            int code = Althing.commandLine(List.of(), "region").setErr(new PrintWriter(said, true)).execute("region",
                    "drain", "eu-west", "--reason", "moving", "--timeout", "0", "--token", "secret", "--target",
                    target.toString());
            assertThat(said.toString()).contains("eu-west was released");
            assertThat(code).isEqualTo(ExitCode.REFUSED);
            assertThat(eu.asked).extracting(FakeRegion.Asked::line).noneMatch(line -> line.startsWith("POST"));
        }
    }

    @Test
    void a_second_node_that_tells_its_name_but_not_its_agents_is_named(@TempDir Path dir) throws IOException {
        try (var eu = new FakeRegion("eu-west"); var second = new FakeRegion("eu-west")) {
            Path target = Files.createDirectory(dir.resolve("machines")).resolveSibling("endpoints.json");
            new Endpoints("test", List.of(eu.endpoint()), Optional.empty(), Optional.empty()).write(target);
            String region = """
                    {"region": "eu-west", "paused": true, "serving": [{"model": "digits", "stable": "v1"}],
                     "nodes": [{"node": "eu-1", "peer": "127.0.0.1:%d"}, {"node": "eu-2", "peer": "127.0.0.1:%d"}]}"""
                    .formatted(eu.endpoint().api().getPort() - 1, second.endpoint().api().getPort() - 1);
            eu.answer("GET /v1/regions/eu-west", 200, region)
                    .answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}")
                    .answer("GET /v1/cluster", 200, "{\"node\": \"eu-1\"}")
                    .answer("GET /v1/agents", 200, "{\"items\": []}");
            second.answer("GET /v1/cluster", 200, "{\"node\": \"eu-2\"}").answer("GET /v1/agents", 429,
                    "{\"title\": \"Overloaded\"}");
            var said = new StringWriter();
            Althing.commandLine(List.of(), "region").setErr(new PrintWriter(said, true)).execute("region", "drain",
                    "eu-west", "--reason", "moving", "--timeout", "0", "--token", "secret", "--target",
                    target.toString());
            assertThat(said.toString()).contains("agents at eu-2 are not checked").doesNotContain("at eu-1");
        }
    }
}
