package io.althing.router.envoy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.files.DurableFiles;
import io.althing.router.RouterConfig;
import io.althing.serving.route.SplitState.Stage;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.Registration;
import io.althing.web.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test asks as an Envoy does; {@code chaos/stacks.sh envoy} runs the real one. */
class EnvoyRouterTest extends TrafficRouterContract {
    private static final String TOKEN = "0123456789abcdef";

    private final Vertx vertx = Vertx.vertx();
    private final Path data;
    private final int port = FreePorts.consecutive(1);

    EnvoyRouterTest(@TempDir Path data) throws IOException {
        this.data = data;
        Files.writeString(data.resolve("envoy-clusters-" + port), "digits/v1 127.0.0.1:1\ndigits/v2 127.0.0.1:2\n");
        DurableFiles.replaceSecret(data.resolve("token"), TOKEN.getBytes(StandardCharsets.UTF_8));
    }

    private static EnvoyConfig config(String listen, Optional<Path> token) {
        return new EnvoyConfig(listen, "$reference", Optional.empty(), Optional.empty(), Optional.empty(), token,
                Optional.empty(), Optional.empty());
    }

    @Override
    protected TrafficRouter open() throws IOException {
        return config("127.0.0.1:" + port, Optional.of(data.resolve("token")))
                .open(new RouterConfig.Parts(fences, data, vertx, (_, _) -> Registration.NONE, _ -> {}, (_, _) -> {}))
                .router();
    }

    @Override
    protected void tearDown() {
        vertx.close().await();
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private HttpResponse<String> routes(String token) throws Exception {
        return post("/v3/discovery:routes",
                JsonObject.of("node", JsonObject.of("id", "one", "metadata", JsonObject.of("token", token))).encode());
    }

    @Test
    void a_split_stays_written_until_an_envoy_says_that_it_has_it() throws Exception {
        router().apply(canary(3, FIRST, 500));
        assertThat(router().split(DIGITS).awaited()).contains("no Envoy asks");

        assertThat(routes(TOKEN).body()).contains("\"digits/v2\",\"weight\":500");

        assertThat(router().split(DIGITS).stage()).isEqualTo(Stage.WRITTEN);
        assertThat(router().split(DIGITS).awaited()).contains("one at 127.0.0.1");
    }

    @Test
    void before_it_is_told_anything_a_restarted_router_serves_the_version_that_a_rollback_went_to() throws Exception {
        router().apply(stable(3, V2));
        router().apply(stable(4, V1));

        restart();

        assertThat(routes(TOKEN).body()).contains("digits/v1").doesNotContain("digits/v2");
    }

    @Test
    void a_restarted_router_drops_the_route_of_a_model_that_is_no_longer_its_own() throws Exception {
        router().apply(stable(3, V1));
        restart();

        router().awaitOnly(Set.of(DIGITS));
        assertThat(routes(TOKEN).body()).contains("digits/v1");
        router().awaitOnly(Set.of());
        assertThat(routes(TOKEN).body()).doesNotContain("digits");
    }

    @Test
    void without_the_token_nobody_gets_routes_or_sends_logs() throws Exception {
        assertThat(routes("another").statusCode()).isEqualTo(401);
        assertThat(post("/v1/logs", "").statusCode()).isEqualTo(401);
        assertThatThrownBy(() -> config("0.0.0.0:7704", Optional.empty())).hasMessageContaining("give token");
        assertThatThrownBy(() -> config("0.0.0.0:7704", Optional.of(data.resolve("token"))))
                .hasMessageContaining("give certificate");
    }
}
