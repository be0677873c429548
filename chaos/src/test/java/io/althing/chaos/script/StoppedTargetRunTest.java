package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.althing.chaos.arena.Gateways;
import io.althing.chaos.arena.ServedModel;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drill is stopped while it brings its first version into service. */
class StoppedTargetRunTest {
    private static final String START = "POST /v1/rollouts";
    private static final String STOP = "POST /v1/models/althing-drill/stop";
    private static final ServedModel MODEL = ServedModel.train().named("althing-drill", "x");

    @TempDir
    private Path directory;
    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final DrillScript script = DrillScript.parse("d", "d.yaml", """
            question: Does a drill end when it is told to?
            duration: 10s
            timeline: [{at: 0s, for: 1s, fault: duplicate-requests}]
            """);

    StoppedTargetRunTest() throws IOException {}

    @BeforeEach
    void startTheNode() {
        node.createContext("/", exchange -> {
            asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
            exchange.getRequestBody().readAllBytes();
            byte[] body = "{\"ready\": true, \"items\": []}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Althing-Region", "a");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        node.start();
    }

    @AfterEach
    void stopIt() {
        http.shutdownNow();
        node.stop(0);
    }

    private TargetRun run() throws IOException {
        Files.writeString(directory.resolve("admin.token"), "secret\n");
        TargetConfig config = TargetConfig.read(Files.writeString(directory.resolve("cluster.yaml"), """
                nodes: {a: {region: eu-west, api: 'http://127.0.0.1:%d'}}
                tokenFile: admin.token
                """.formatted(node.getAddress().getPort())));
        return new TargetRun(config, config.client(http), new Runner(directory, directory, 1, "any", line -> {}));
    }

    /** A gateway that serves the first version once the action has ended. */
    private static Optional<DrillRun.Serving> servingAfter(Runnable action) {
        return Optional.of(new DrillRun.Serving(MODEL, (Gateways) Proxy.newProxyInstance(
                Gateways.class.getClassLoader(), new Class<?>[]{Gateways.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("regions")) {
                        return List.of("eu-west");
                    }
                    CompletableFuture.runAsync(action).get(30, TimeUnit.SECONDS);
                    return Optional.of(JsonNodes.object().put("stable", MODEL.version("good", 0)));
                })));
    }

    @Test
    void the_clean_up_does_not_wait_for_a_silent_region() throws Exception {
        TargetRun run = run();

        run.prepare(MODEL, servingAfter(() -> run.cleanUp(script)));

        assertThat(asked).containsSubsequence(START, STOP);
    }

    @Test
    void no_rollout_starts_after_the_clean_up() throws Exception {
        TargetRun run = run();
        run.cleanUp(script);

        assertThatThrownBy(() -> run.prepare(MODEL, servingAfter(() -> {}))).hasMessageContaining("stopped");
        assertThat(asked).doesNotContain(START);
    }
}
