package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.backup.Manifest;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.codec.RecordJson;
import io.althing.registry.Sha256;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RecoverTest {
    @Test
    void a_rehearsals_backup_that_is_ahead_of_the_survivor_is_named_with_the_way_out(@TempDir Path dir)
            throws IOException {
        String name = "20270101T000000.000Z";
        Files.write(Files.createDirectories(dir.resolve("place/backups")).resolve(name + ".json"),
                new RecordJson().write(Manifest.class, new Manifest(name, "town", Instant.EPOCH, "us",
                        180_000_000_000_000L, 1, "", 1, Sha256.of(""), 0, 0, List.of())));
        try (var us = new FakeRegion("us")) {
            us.answer("GET /v1/cluster", 200, "{\"appliedIndex\": 300}").answer("GET /v1/regions", 503,
                    "{\"title\": \"No quorum\"}");
            new Endpoints("town", List.of(us.endpoint()), Optional.empty(), Optional.empty())
                    .write(dir.resolve("endpoints.json"));
            var said = new StringWriter();

            int code = Althing.commandLine(List.of(), "recover").setErr(new PrintWriter(said, true)).execute("recover",
                    dir.resolve("place").toString(), "--into=" + dir.resolve("new"), "--reason=lost", "--new-secrets",
                    "--seed=us-2.us@127.0.0.1:7700", "--token=secret", "--target=" + dir.resolve("endpoints.json"));

            assertThat(code).isEqualTo(ExitCode.REFUSED);
            assertThat(said.toString()).contains("althing restore", "rehearsal", "backups/" + name + ".json");
        }
    }
}
