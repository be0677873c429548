package io.althing.cli.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.VersionStatus;
import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import io.althing.cli.rollout.ExitCodesTest;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ArtifactFile;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rate limit that lets fewer requests through in a row than a command needs. */
class TightLimitTest {
    private final Path dir;
    private final StringWriter said = new StringWriter();
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east");

    TightLimitTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        FakeRegion.endpoints(us).write(dir.resolve("endpoints.json"));
    }

    private int run(String... words) {
        return Cli.ask(dir.resolve("endpoints.json"), said, words);
    }

    private void afterOneRefusal(String request, int status, String json) {
        us.answerOnce(request, 429, "<html>").answer(request, status, json);
    }

    @Test
    void a_registration_repeats_each_refused_request() throws IOException {
        Path model = Files.writeString(dir.resolve("weights"), "weights");
        Path schema = Files.writeString(dir.resolve("io.json"), "{}");
        String artifact = "/v1/artifacts/" + ArtifactFile.of(model).digest();
        afterOneRefusal("HEAD " + artifact, 404, FakeRegion.BLANK);
        afterOneRefusal("PUT " + artifact, 201, "{}");
        afterOneRefusal("POST /v1/models/m/versions", 201, "{\"model\": \"m\", \"version\": \"v1\"}");

        assertThat(run("version", "register", "--no-wait", "m", "v1", model.toString(), "--untried", "--io-schema",
                schema.toString())).as(said.toString()).isZero();
        assertThat(us.asked.stream().filter(asked -> asked.line().startsWith("POST")).map(FakeRegion.Asked::key)
                .distinct()).hasSize(1);
    }

    @Test
    void a_model_that_exists_is_read_after_a_refusal() {
        us.answer("POST /v1/models", 409, "{\"type\": \"https://althing.io/problems/already-exists\"}");
        afterOneRefusal("GET /v1/models/m", 200, "{\"model\": \"m\"}");

        assertThat(run("model", "create", "m", "--if-missing")).as(said.toString()).isZero();
    }

    @Test
    void a_watch_whose_stream_and_first_read_are_refused_reads_again() {
        us.answer("GET /v1/events?tags=false", 429, "<html>").answer("GET /v1/models/m/serving", 200,
                "{\"items\": []}");
        afterOneRefusal("GET /v1/rollouts/" + ExitCodesTest.ID, 200,
                "{\"rollout\": {\"model\": \"m\", \"state\": \"succeeded\"}}");

        assertThat(run("rollout", "watch", ExitCodesTest.ID)).as(said.toString()).isZero();
    }

    @Test
    void a_version_that_became_ready_while_its_files_were_held_up_is_not_called_late() throws Exception {
        String read = "GET /v1/models/m/versions/v1";
        us.answerOnce(read, 200, "{\"ready\": false, \"model\": \"m\"}").answer(read, 200, "{\"ready\": true}");
        var client = ApiClient.of(FakeRegion.endpoints(us), Optional.empty());
        Duration patience = Duration.ofSeconds(2);
        client.send(ApiRequest.get("/v1/models"));

        var registered = new Decoded<>(WholeAnswers.of(VersionStatus.class, "{\"model\": \"m\"}"), JsonNodes.object());

        Decoded<VersionStatus> version = ReadyVersion.await(() -> client, registered,
                patience, words -> {}, pending -> new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, patience.toMillis(), TimeUnit.MILLISECONDS).join());

        assertThat(version.value().row().ready()).isTrue();
    }

    @Test
    void a_rollout_that_was_just_requested_is_named_before_the_first_wait() {
        us.answer("POST /v1/rollouts", 201, "{\"id\": \"" + ExitCodesTest.ID + "\"}")
                .answer("GET /v1/events?tags=false", 200, "");
        afterOneRefusal("GET /v1/rollouts/" + ExitCodesTest.ID, 200, "{\"rollout\": {\"state\": \"aborted\"}}");

        run("rollout", "start", "m", "v2", "--watch");

        assertThat(said.toString()).contains("to follow it later: althing rollout watch " + ExitCodesTest.ID,
                "a rate limit");
    }

    @Test
    void a_watch_repeats_only_the_refused_read() {
        us.answer("GET /v1/events?tags=false", 200, "").answer("GET /v1/rollouts/" + ExitCodesTest.ID, 200,
                "{\"rollout\": {\"model\": \"m\", \"state\": \"succeeded\"}}");
        afterOneRefusal("GET /v1/models/m/serving", 200, "{\"items\": []}");

        assertThat(run("rollout", "watch", ExitCodesTest.ID)).as(said.toString()).isZero();
        assertThat(us.asked).filteredOn(asked -> asked.line().contains("/v1/rollouts/")).hasSize(1);
    }
}
