package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.backup.Manifest;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.codec.RecordJson;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoverTest {
    private static final String NO_QUORUM = "{\"title\": \"No quorum\"}";
    private static final String STATE = "GET /v1/cluster/state?consistency=local";

    private final StringWriter said = new StringWriter();

    private int recover(Path dir, FakeRegion listed) throws IOException {
        Files.createDirectories(dir.resolve("machines"));
        new Endpoints("town", List.of(listed.endpoint()), Optional.empty(), Optional.empty())
                .write(dir.resolve("endpoints.json"));
        return Althing.commandLine(List.of(), "recover").setErr(new PrintWriter(said, true)).execute("recover",
                dir.resolve("place").toString(), "--into=" + dir.resolve("new"), "--reason=lost", "--new-secrets",
                "--seed=us-3.us@127.0.0.1:7700", "--token=secret", "--target=" + dir.resolve("endpoints.json"));
    }

    private static void survivesBeside(FakeRegion first, FakeRegion second) {
        first.answer("GET /v1/cluster", 200, """
                {"node": "us-1", "appliedIndex": 300, "members": [{"node": "us-2", "peer": "us-2.us@127.0.0.1:%d"}]}"""
                .formatted(second.endpoint().api().getPort() - 1)).answer("GET /v1/regions", 503, NO_QUORUM);
    }

    @Test
    void a_member_that_endpoints_json_does_not_list_is_taken_if_it_has_come_further(@TempDir Path dir)
            throws IOException {
        try (var first = new FakeRegion("us"); var second = new FakeRegion("us")) {
            survivesBeside(first, second);
            second.answer("GET /v1/cluster", 200, "{\"node\": \"us-2\", \"appliedIndex\": 301}")
                    .answer("GET /v1/regions", 503, NO_QUORUM);

            recover(dir, first);

            assertThat(second.asked).extracting(FakeRegion.Asked::line).contains(STATE);
            assertThat(first.asked).extracting(FakeRegion.Asked::line).doesNotContain(STATE);
        }
    }

    @ParameterizedTest
    @CsvSource({"401, us-2", "200, another"})
    void an_unlisted_member_that_refuses_or_is_another_node_is_passed_over(int status, String node, @TempDir Path dir)
            throws IOException {
        try (var first = new FakeRegion("us"); var second = new FakeRegion("us")) {
            survivesBeside(first, second);
            second.answer("GET /v1/cluster", status, "{\"node\": \"" + node + "\", \"appliedIndex\": 301}");

            recover(dir, first);

            assertThat(said.toString()).contains("us-2 is passed over");
            assertThat(first.asked).extracting(FakeRegion.Asked::line).contains(STATE);
        }
    }

    @Test
    void whoever_has_lost_every_listed_node_is_told_how_to_name_another(@TempDir Path dir) throws IOException {
        try (var us = new FakeRegion("us").answer("GET /v1/cluster", 502, "<html>")) {
            assertThat(recover(dir, us)).isEqualTo(ExitCode.UNREACHABLE);
            assertThat(said.toString()).contains("If another node is left", "endpoints.json");
        }
    }

    @Test
    void a_rehearsals_backup_that_is_ahead_of_the_survivor_is_named_with_the_way_out(@TempDir Path dir)
            throws IOException {
        String name = "20270101T000000.000Z";
        Files.write(Files.createDirectories(dir.resolve("place/backups")).resolve(name + ".json"),
                new RecordJson().write(Manifest.class, new Manifest(name, "town", Instant.EPOCH, "us",
                        180_000_000_000_000L, 1, "", 1, Sha256.of(""), 0, 0, List.of())));
        try (var us = new FakeRegion("us")) {
            us.answer("GET /v1/cluster", 200, "{\"appliedIndex\": 300}").answer("GET /v1/regions", 503,
                    NO_QUORUM);

            assertThat(recover(dir, us)).isEqualTo(ExitCode.REFUSED);
            assertThat(said.toString()).contains("althing restore", "rehearsal", "backups/" + name + ".json");
        }
    }
}
