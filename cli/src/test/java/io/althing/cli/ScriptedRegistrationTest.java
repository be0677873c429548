package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.ArtifactFile;
import io.althing.client.JsonNodes;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code model create --if-missing} and {@code version register --wait}, as docs/reference/commands.md describes them. */
class ScriptedRegistrationTest {
    private static final String VERSION = "GET /v1/models/m/versions/v1";
    private static final String UPLOAD = "PUT /v1/artifacts/" + Sha256.of("weights");
    private static final String PENDING = """
            {"model": "m", "version": "v1", "ready": false, "verifiedIn": ["us"]}""";
    private static final String EXISTS = """
            {"type": "https://althing.io/problems/already-exists", "title": "Already exists"}""";

    @AutoClose
    private final FakeRegion region = new FakeRegion("us");
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Path home;

    ScriptedRegistrationTest(@TempDir Path home) throws IOException {
        this.home = home;
        FakeRegion.endpoints(region).write(home.resolve("endpoints.json"));
    }

    private int run(Stream<String> words) {
        return Cli.run(out, err,
                Stream.concat(words, Stream.of("--token=secret", "--target=" + home.resolve("endpoints.json")))
                        .toArray(String[]::new));
    }

    private int create(String... options) {
        return run(Stream.concat(Stream.of("model", "create", "m", "--owner=ben\r"), Stream.of(options)));
    }

    private int register(String... options) throws IOException {
        Path model = Files.writeString(home.resolve("model.bin"), "weights");
        Path schema = Files.writeString(home.resolve("schema.json"), "{\"inputs\": [], \"outputs\": []}");
        region.answer("PUT /v1/artifacts/" + ArtifactFile.of(model).digest(), 201, "{}")
                .answer("POST /v1/models/m/versions", 201, PENDING);
        return run(Stream.concat(
                Stream.of("version", "register", "m", "v1", model.toString(), "--untried", "--io-schema=" + schema),
                Stream.of(options)));
    }

    @Test
    void a_model_that_exists_is_printed_as_it_is_and_the_difference_is_named() {
        region.answer("POST /v1/models", 409, EXISTS).answer("GET /v1/models/m", 200,
                "{\"name\": \"m\", \"owner\": \"olga\", \"description\": \"old\"}");

        assertThat(create()).isEqualTo(1);
        assertThat(create("--if-missing")).isZero();
        assertThat(out.toString()).contains("m, owner olga: old");
        assertThat(err.toString()).contains("keeps its owner").doesNotContain("description");
        assertThat(List.copyOf(region.asked).getFirst().body()).contains("\"owner\":\"ben\"");
    }

    @Test
    void a_missing_model_is_created_and_another_refusal_stays_one() {
        region.answerOnce("POST /v1/models", 201, "{\"name\": \"m\", \"owner\": \"ben\"}").answer("POST /v1/models",
                403, "{\"title\": \"Not permitted\"}");

        assertThat(create("--if-missing")).isZero();
        assertThat(create("--if-missing")).isEqualTo(1);
        assertThat(err.toString()).contains("Not permitted");
    }

    @ParameterizedTest
    @ValueSource(ints = {503, 429, 500})
    void the_wait_outlasts_a_passing_fault_and_prints_the_ready_version_once(int status) throws IOException {
        region.answerOnce(VERSION, status, "{\"title\": \"Not now\"}").answer(VERSION, 200,
                PENDING.replace("false", "true"));

        assertThat(register("--wait", "-o", "json")).as(err.toString()).isZero();
        assertThat(JsonNodes.mapper().readTree(out.toString()).path("ready").asBoolean()).isTrue();
        assertThat(out.toString()).containsOnlyOnce("\"version\"");
    }

    @Test
    void a_wait_in_vain_says_that_the_version_is_registered() throws IOException {
        assertThat(register("--wait", "--timeout=0")).isEqualTo(1);
        assertThat(err.toString()).contains("m v1 is registered, but not ready after 0 s: verified in us");
        assertThat(register("--wait", "--timeout=0", "-o", "json")).isEqualTo(1);
        assertThat(err.toString()).contains("\"rule\":\"registered-not-ready\"");

        region.answer(VERSION, 401, "{\"title\": \"The token has expired\"}");
        assertThat(register()).isEqualTo(1);
        assertThat(err.toString()).containsSubsequence("is registered, but whether it is ready", "has expired");
    }

    @Test
    void a_version_that_is_deleted_or_replaced_during_the_wait_is_not_taken_for_ours() throws IOException {
        region.answer(VERSION, 404, "{\"type\": \"https://althing.io/problems/not-found\"}");
        assertThat(register("--wait", "-o", "json")).isEqualTo(1);
        assertThat(err.toString()).contains("deleted or renamed").doesNotContain("registered-not-ready");

        region.answer(VERSION, 200, "{\"ready\": false, \"artifacts\": [{\"digest\": \"abc\"}]}");
        assertThat(register("--wait", "--timeout=20")).isEqualTo(1);
        assertThat(err.toString()).contains("with other files");
    }

    @Test
    void a_timeout_without_a_wait_is_refused_before_anything_is_sent() throws IOException {
        assertThat(register("--no-wait", "--timeout=5")).isEqualTo(2);
        assertThat(register("--wait", "--timeout=-1")).isEqualTo(2);
        assertThat(region.asked).isEmpty();
    }

    @Test
    void a_file_that_no_region_verifies_is_sent_again_to_the_same_address() throws IOException {
        region.answer(VERSION, 200, PENDING.replace("[\"us\"]", "[]"));
        region.beforeAnswer = () -> {
            if (region.asked.stream().filter(asked -> asked.line().equals(UPLOAD)).count() > 1) {
                region.answer(VERSION, 200, PENDING.replace("false", "true"));
            }
        };

        assertThat(register("--wait", "--timeout=60")).as(err.toString()).isZero();
    }

    /** The first region takes the version and then fails, and the other one gets no file until the wait. */
    private FakeRegion answeringTheWait(FakeRegion other) throws IOException {
        FakeRegion.endpoints(region, other).write(home.resolve("endpoints.json"));
        region.answer(VERSION, 503, "{}");
        return other.answer("GET /v1/models?consistency=linearizable&pageSize=1", 503, "{}");
    }

    @Test
    void a_region_that_refuses_the_file_during_the_wait_gets_it_again() throws IOException {
        try (var eu = new FakeRegion("eu")) {
            answeringTheWait(eu).answerOnce(UPLOAD, 507, "{}")
                    .answer(UPLOAD, 201, "{}").answer(VERSION, 200, PENDING);
            eu.beforeAnswer = () -> {
                if (eu.asked.stream().filter(asked -> asked.line().equals(UPLOAD)).count() > 1) {
                    eu.answer(VERSION, 200, PENDING.replace("false", "true"));
                }
            };

            assertThat(register("--wait", "--timeout=60")).as(err.toString()).isZero();
            assertThat(err.toString()).containsOnlyOnce("stays pending");
        }
    }

    @Test
    void a_region_that_answers_the_wait_in_place_of_the_first_gets_the_file_once() throws IOException {
        try (var eu = new FakeRegion("eu")) {
            answeringTheWait(eu).answer(UPLOAD, 201, "{}")
                    .answerOnce(VERSION, 200, PENDING).answer(VERSION, 200, PENDING.replace("false", "true"));

            assertThat(register("--wait")).as(err.toString()).isZero();
            assertThat(eu.asked).filteredOn(asked -> asked.line().equals(UPLOAD)).hasSize(1);
        }
    }
}
