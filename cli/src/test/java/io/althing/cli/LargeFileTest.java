package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.ArtifactFile;
import io.althing.client.ExitCode;
import io.althing.client.Tokens;
import io.althing.local.Processes;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Model files that are larger than the memory of the process that sends them. */
class LargeFileTest {
    @Test
    @Tag("long")
    void a_model_of_150_mebibytes_is_registered_in_48_and_its_progress_told(@TempDir Path dir) throws Exception {
        Path model = dir.resolve("model.onnx");
        try (var file = new RandomAccessFile(model.toFile(), "rw")) {
            file.setLength(150L << 20);
        }
        Path schema = Files.writeString(dir.resolve("io.json"), "{\"inputs\":[],\"outputs\":[]}");
        String digest = ArtifactFile.of(model).digest();
        Path told = dir.resolve("told");
        try (var region = new FakeRegion("us-east")) {
            region.answer("GET /v1/models/large", 200, "{}");
            region.answer("PUT /v1/artifacts/" + digest, 201, "{}").answer("POST /v1/models/large/versions", 201,
                    "{\"model\":\"large\",\"version\":\"1.0\",\"ready\":true}");
            FakeRegion.endpoints(region).write(dir.resolve("endpoints.json"));
            new Tokens(Map.of("operator", "secret")).write(dir.resolve("tokens.json"));
            int exit = new ProcessBuilder(
                    Processes.java(List.of("-Xmx48m", "-XX:+UseSerialGC"), "io.althing.cli.Althing", "version",
                            "register", "large", "1.0", model.toString(), "--io-schema", schema.toString(),
                            "--untried",
                            "--target", dir.resolve("endpoints.json").toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(told.toFile()).start().waitFor();
            assertThat(exit).as(Files.readString(told)).isZero();
            assertThat(Files.readString(told)).contains("sent 50 % of model.onnx (150 MiB)",
                    "large 1.0 is ready");
            assertThat(region.asked).last().satisfies(
                    asked -> assertThat(asked.body()).contains(digest, "\"size\":" + (150L << 20)));
        }
    }

    @Test
    void an_upload_waits_out_a_rate_limit_and_sends_only_the_rest(@TempDir Path dir) throws Exception {
        Path model = Files.write(dir.resolve("model.onnx"), new byte[16 << 20]);
        String path = "/v1/artifacts/" + ArtifactFile.of(model).digest();
        String state = "GET " + path + "/upload";
        String broken = "PUT " + path + "?offset=16777000";
        String rest = "PUT " + path + "?offset=16777100";
        try (var region = new FakeRegion("us-east")) {
            region.answer(state, 200, "{\"offset\": 16777000, \"maxBytes\": 99999999}").answer(rest, 201, "{}")
                    .answerOnce(state, 429, FakeRegion.UNTYPED).answer(broken, 503, FakeRegion.UNTYPED);
            region.beforeAnswer = () -> region.asked.stream().filter(asked -> asked.line().equals(broken))
                    .forEach(asked -> region.answer(state, 200, "{\"offset\": 16777100}"));
            FakeRegion.endpoints(region).write(dir.resolve("endpoints.json"));
            var told = new StringWriter();

            int exit = Cli.ask(dir.resolve("endpoints.json"), told, "artifact", "put", model.toString());

            assertThat(exit).as("%s", told).isZero();
            assertThat(region.asked).extracting(FakeRegion.Asked::line).containsSubsequence(state, state)
                    .endsWith(broken, state, rest).containsOnlyOnce(broken).doesNotContain("PUT " + path);
        }
    }

    @ParameterizedTest
    @CsvSource({"version register m v1 --untried, GET /v1/models/m, 404, false",
            "version register m v1 --untried, GET /v1/models/m, 401, false",
            "version register m v1 --untried, GET /v1/artifacts/DIGEST/upload, 403, false",
            "artifact put, PUT /v1/artifacts/none, 401, false",
            "artifact put, GET /v1/artifacts/DIGEST/upload, 403, false",
            "version register m v1 --untried, GET /v1/models/m, 503, true",
            "artifact put, PUT /v1/artifacts/none, 400, true"})
    @Tag("long")
    void a_large_file_is_not_sent_if_it_is_sure_to_be_refused(String command, String question, int status,
            boolean sent, @TempDir Path dir) throws Exception {
        Path model = Files.write(dir.resolve("model.onnx"), new byte[16 << 20]);
        String digest = ArtifactFile.of(model).digest();
        String upload = "PUT /v1/artifacts/" + digest;
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of(model.toString(), "--token=secret", "--target=" + dir.resolve("endpoints.json")));
        if (command.startsWith("version")) {
            words.add("--io-schema=" + Files.writeString(dir.resolve("io.json"), "{\"inputs\":[],\"outputs\":[]}"));
        }
        String[] args = words.toArray(String[]::new);
        var told = new StringWriter();
        try (var region = new FakeRegion("us-east")) {
            region.answer("GET /v1/models/m", 200, "{}").answer(upload, 201, "{}")
                    .answer("POST /v1/models/m/versions", 201, "{\"ready\": true}")
                    .answer(question.replace("DIGEST", digest), status, "{}");
            FakeRegion.endpoints(region).write(dir.resolve("endpoints.json"));
            int exit = Cli.run(told, args);
            assertThat(region.asked).filteredOn(asked -> asked.line().equals(upload)).hasSize(sent ? 1 : 0);
            assertThat(exit).as("%s", told).isEqualTo(sent ? ExitCode.OK : ExitCode.REFUSED);
        }
    }
}
