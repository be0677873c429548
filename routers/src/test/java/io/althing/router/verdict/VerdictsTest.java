package io.althing.router.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.router.RouterConfig;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.SplitState;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.runtime.Registration;
import io.althing.web.FreePorts;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests are those of Argo Rollouts' `web` provider and of Flagger's `CallWebhook`. */
class VerdictsTest {
    private static final ModelName MODEL = new ModelName("rank");
    private static final String TOKEN = "0123456789abcdef";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = FreePorts.one();
    private final Path data;
    private TrafficRouter router;
    private long index;

    VerdictsTest(@TempDir Path data) throws IOException {
        this.data = data;
        this.router = open();
    }

    private TrafficRouter open() throws IOException {
        return new VerdictsConfig(Optional.of("127.0.0.1"), port, Files.writeString(data.resolve("token"), TOKEN),
                Optional.empty(), Optional.empty())
                .open(new RouterConfig.Parts(FileFenceStore.open(data.resolve("fences")), data, vertx,
                        (_, _) -> Registration.NONE, _ -> {}, (_, _) -> {},
                        (_, version) -> CompletableFuture.completedFuture(version.value().equals("bad"))))
                .router();
    }

    @AfterEach
    void close() {
        router.close();
        http.close();
        vertx.close().await();
    }

    private void target(String stable, int percentOfV2) {
        router.apply(new RouteTarget(MODEL, ++index, Optional.of(new VersionId(stable)),
                Optional.of(new CanaryShare(new RolloutId("01JDEMXAMP0000000000000000"), new VersionId("v2"),
                        percentOfV2 * 100, "salt")).filter(_ -> percentOfV2 > 0)));
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private String argo(String version, int weight) throws Exception {
        var answer = http.send(to("/v1/verdict?model=rank&version=" + version + "&weight=" + weight)
                .header("Authorization", "Bearer " + TOKEN).build(), HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() == 200
                ? new ObjectMapper().readTree(answer.body()).path("verdict").asText()
                : "error " + answer.statusCode();
    }

    private int flagger(String hook, int weight, String token) throws Exception {
        String body = """
                {"name":"rank","namespace":"ml","phase":"Progressing","checksum":"85d557f47b",\
                "metadata":{"model":"rank","token":"%s","version":"v2","weight":"%d"}}""".formatted(token, weight);
        return http.send(to("/v1/flagger/" + hook).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void argo_gets_each_weight_only_once_the_region_has_it() throws Exception {
        assertThat(argo("v2", 5)).isEqualTo("wait");
        target("v1", 5);
        assertThat(argo("v2", 5)).isEqualTo("pass");
        assertThat(argo("v1", 5)).as("a manifest that still names the stable version").isEqualTo("wait");
        assertThat(router.split(MODEL).stage()).isEqualTo(SplitState.Stage.WRITTEN);
        assertThat(argo("v2", 25)).isEqualTo("wait");
        assertThat(router.split(MODEL).stage()).isEqualTo(SplitState.Stage.ACCEPTED);
        target("v1", 25);
        assertThat(router.split(MODEL).stage()).isEqualTo(SplitState.Stage.WRITTEN);
        assertThat(argo("v2", 25)).isEqualTo("pass");
        assertThat(argo("v2", 100)).isEqualTo("wait");
        target("v2", 0);
        assertThat(argo("v2", 100)).isEqualTo("pass");
    }

    @Test
    void flagger_hears_yes_only_for_a_pass_and_rolls_back_only_for_a_failure() throws Exception {
        assertThat(flagger("confirm", 20, TOKEN)).isEqualTo(409);
        assertThat(flagger("rollback", 20, TOKEN)).isEqualTo(409);
        target("v1", 20);
        assertThat(flagger("confirm", 20, TOKEN)).isEqualTo(200);
        assertThat(flagger("confirm", 100, TOKEN)).isEqualTo(409);
        assertThat(flagger("rollback", 20, TOKEN)).isEqualTo(409);
        target("v1", 0);
        assertThat(flagger("confirm", 20, TOKEN)).isEqualTo(409);
        assertThat(flagger("rollback", 20, TOKEN)).isEqualTo(200);
    }

    @Test
    void a_rollback_fails_the_version_at_once_and_after_a_restart_until_it_is_rolled_out_again() throws Exception {
        target("v1", 25);
        target("v1", 10);
        assertThat(argo("v2", 5)).isEqualTo("fail");
        router.close();
        router = open();
        target("v1", 0);
        assertThat(argo("v2", 5)).isEqualTo("fail");
        target("v1", 5);
        assertThat(argo("v2", 5)).isEqualTo("pass");
    }

    @Test
    void a_version_that_another_region_rolled_back_fails_before_its_first_request() throws Exception {
        target("v1", 0);
        assertThat(argo("bad", 5)).isEqualTo("fail");
    }

    @Test
    void a_port_that_other_machines_reach_needs_tls() {
        assertThatThrownBy(() -> new VerdictsConfig(Optional.empty(), port, data.resolve("token"), Optional.empty(),
                Optional.empty()))
                .hasMessageContaining("give certificate and key");
    }

    @Test
    void a_wrong_token_or_question_gets_no_verdict() throws Exception {
        target("v1", 20);
        assertThat(flagger("confirm", 20, "other")).isEqualTo(401);
        assertThat(http.send(to("/v1/verdict?model=rank&version=v2&weight=5").build(),
                HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(401);
        assertThat(argo("v2", 0)).isEqualTo("error 400");
        assertThat(argo("", 5)).isEqualTo("error 400");
    }
}
