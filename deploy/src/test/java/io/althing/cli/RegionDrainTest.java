package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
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
}
