package io.althing.serving.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.Gateways;
import io.althing.serving.oip.AnswerRoom;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipWriter;
import io.althing.serving.oip.Tensor;
import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.protocol.Outbound;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.WantedVersion;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The upstream is another gateway over ONNX Runtime. */
class UpstreamRuntimeTest extends ModelRuntimeContract {
    private final Vertx vertx = Vertx.vertx();
    private final OnnxRuntimeModels behind = new OnnxRuntimeModels();
    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicLong now = new AtomicLong();
    private Optional<HttpServer> door = Optional.empty();
    private final Gateway upstream = Gateways.over(vertx, behind, new MemoryFences());

    @Override
    protected ModelRuntime runtime(Path artifact) throws Exception {
        upstream.start();
        upstream.install(DIGITS, V1, artifact);
        door = Optional.of(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
        door.get().setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        door.get().createContext("/", this::passOn);
        door.get().start();
        return new UpstreamRuntime(URI.create("http://127.0.0.1:" + door.get().getAddress().getPort()),
                Duration.ofSeconds(5));
    }

    /** Single versions are asked on the operations port, which wants a token that model servers do not. */
    private void passOn(HttpExchange exchange) throws IOException {
        URI there = URI
                .create("http://127.0.0.1:" + upstream.operationsPort().orElseThrow() + exchange.getRequestURI());
        byte[] body = exchange.getRequestBody().readAllBytes();
        HttpRequest request = HttpRequest.newBuilder(there)
                .header("Authorization", "Bearer " + Gateways.OPERATIONS.token().shown())
                .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body)).build();
        try {
            HttpResponse<byte[]> answer = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
            exchange.getResponseBody().write(answer.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        exchange.close();
    }

    /** The version that is asked at this very address. */
    private UpstreamModel at(URI address) {
        return new UpstreamModel(new Upstream(Endpoint.of(Protocol.OIP, address), new Servers(now::get)),
                new OipDialect(""), new WantedVersion(DIGITS, V1, directory, ModelSchema.UNKNOWN), ModelSchema.UNKNOWN,
                false);
    }

    @AfterEach
    void stop() {
        door.ifPresent(server -> server.stop(0));
        http.close();
        upstream.close();
        behind.close();
        vertx.close().await();
    }

    @Test
    void a_server_that_does_not_answer_is_named() {
        try (UpstreamRuntime nobody = new UpstreamRuntime(URI.create("http://127.0.0.1:1"), Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> nobody.load(DIGITS, V1, directory)).isInstanceOf(ModelLoadException.class)
                    .hasMessageContaining("http://127.0.0.1:1").hasMessageContaining("check that it runs");
        }
    }

    @Test
    void a_server_that_begins_an_answer_and_never_ends_it_holds_no_thread_up() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                UpstreamRuntime runtime = new UpstreamRuntime(URI.create("http://127.0.0.1:" + server.getLocalPort()),
                        Duration.ofMillis(300))) {
            Thread.ofVirtual().start(() -> begin(server));

            assertThatThrownBy(() -> runtime.load(DIGITS, V1, directory)).isInstanceOf(ModelLoadException.class)
                    .hasMessageContaining("no whole answer within 300 ms");
        }
    }

    @Test
    void a_server_that_has_too_many_requests_is_no_version_that_fails() throws Exception {
        HttpServer busy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        busy.createContext("/429", exchange -> answer(exchange, 429));
        busy.createContext("/503", exchange -> answer(exchange, 503));
        busy.createContext("/500", exchange -> answer(exchange, 500));
        busy.start();
        try {
            Map.of(429, Fault.BUSY, 503, Fault.BUSY, 500, Fault.UPSTREAM).forEach((status, fault) -> {
                var model = at(URI.create("http://127.0.0.1:" + busy.getAddress().getPort() + "/" + status));
                assertThatThrownBy(
                        () -> model.relay(OipMessage.json(new byte[0]), Duration.ofSeconds(5), AnswerRoom.alone()))
                        .isInstanceOfSatisfying(InferenceException.class, e -> assertThat(e.fault()).isEqualTo(fault))
                        .hasMessageContaining("Exceeds maximum queue size");
            });
        } finally {
            busy.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {503, 404})
    void a_few_requests_that_are_turned_away_far_apart_are_no_failures_of_a_seldom_asked_canary(int status)
            throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> answer(exchange, status));
        server.start();
        try {
            var model = at(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
            for (int request = 1; request <= 10; request++) {
                Fault fault = request < 10 ? Fault.BUSY : Fault.UPSTREAM;
                assertThatThrownBy(
                        () -> model.relay(OipMessage.json(new byte[0]), Duration.ofSeconds(5), AnswerRoom.alone()))
                        .isInstanceOfSatisfying(InferenceException.class, e -> assertThat(e.fault()).isEqualTo(fault));
                now.addAndGet(Duration.ofHours(1).toNanos());
            }
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"401, true, 401, REQUEST", "403, true, 403, REQUEST", "431, false, 431, REQUEST",
            "401, false, 200, REQUEST", "403, false, 200, REQUEST", "403, false, 503, REQUEST",
            "406, false, 200, REQUEST", "412, false, 200, REQUEST", "414, false, 200, REQUEST",
            "302, false, 200, REQUEST", "303, true, 200, REQUEST", "302, false, 302, UPSTREAM",
            "307, false, 200, UPSTREAM", "405, true, 200, UPSTREAM", "401, false, 401, UPSTREAM",
            "403, false, 403, UPSTREAM", "500, true, 200, UPSTREAM"})
    void a_caller_whom_the_server_refuses_makes_no_version_fail_unless_it_refuses_the_gateway(int status, boolean token,
            int ready, Fault fault) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> answer(exchange, status));
        server.createContext("/ready", exchange -> answer(exchange, ready));
        server.start();
        URI at = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try {
            var model = at(at);
            var request = new OipMessage(new byte[0], 0,
                    token ? Map.of("authorization", List.of("Bearer expired")) : Map.of(), "");

            assertThatThrownBy(() -> model.relay(request, Duration.ofSeconds(5), AnswerRoom.alone()))
                    .hasMessageContaining("answers " + status)
                    .isInstanceOfSatisfying(InferenceException.class, e -> assertThat(e.fault()).isEqualTo(fault));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_server_that_has_restarted_and_still_loads_the_version_is_no_version_that_fails() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> answer(exchange, 404));
        server.start();
        try {
            var model = at(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
            for (int seconds = 0; seconds <= 300; seconds += 20) {
                Fault fault = seconds < 300 ? Fault.BUSY : Fault.UPSTREAM;
                assertThatThrownBy(
                        () -> model.relay(OipMessage.json(new byte[0]), Duration.ofSeconds(5), AnswerRoom.alone()))
                        .isInstanceOfSatisfying(InferenceException.class, e -> assertThat(e.fault()).isEqualTo(fault));
                now.addAndGet(Duration.ofSeconds(20).toNanos());
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_server_that_restarts_soon_after_it_loaded_a_canary_is_away_for_both_versions() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Connection", "close");
            answer(exchange, 200);
        });
        server.start();
        try (UpstreamRuntime runtime = new UpstreamRuntime(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Duration.ofSeconds(5), now::get)) {
            UpstreamModel stable = runtime.load(DIGITS, V1, directory, ModelSchema.UNKNOWN);
            now.addAndGet(Duration.ofMinutes(10).toNanos());
            UpstreamModel canary = runtime.load(DIGITS, new VersionId("v2"), directory, ModelSchema.UNKNOWN);
            now.addAndGet(Duration.ofSeconds(2).toNanos());
            server.stop(0);

            for (UpstreamModel version : List.of(canary, stable)) {
                assertThatThrownBy(
                        () -> version.relay(OipMessage.json(new byte[0]), Duration.ofSeconds(5), AnswerRoom.alone()))
                        .isInstanceOfSatisfying(InferenceException.class,
                                e -> assertThat(e.fault()).isEqualTo(Fault.AWAY))
                        .as("what users are told").hasMessageNotContaining("127.0.0.1");
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_server_whose_machine_is_gone_is_away_though_nothing_refuses_connections() throws Exception {
        List<Socket> queue = new ArrayList<>();
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI there = URI.create("http://127.0.0.1:" + silent.getLocalPort());
            var model = at(there);
            now.addAndGet(Duration.ofMinutes(2).toNanos());
            fill(silent, queue);

            assertThatThrownBy(() -> model.relay(OipMessage.json(new byte[0]), Duration.ofSeconds(5),
                    AnswerRoom.alone())).isInstanceOfSatisfying(InferenceException.class,
                            e -> assertThat(e.fault()).isEqualTo(Fault.AWAY));
        } finally {
            for (Socket waiting : queue) {
                waiting.close();
            }
        }
    }

    /** Until the system drops what else wants to connect. */
    private static void fill(ServerSocket server, List<Socket> queue) throws IOException {
        while (true) {
            var socket = new Socket();
            queue.add(socket);
            try {
                socket.connect(server.getLocalSocketAddress(), 200);
            } catch (SocketTimeoutException full) {
                return;
            }
        }
    }

    private static void answer(HttpExchange exchange, int status) throws IOException {
        byte[] body = "{\"error\":\"Exceeds maximum queue size\"}".getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Test
    void the_models_server_is_shown_the_callers_authorization_and_never_the_operations_token() throws Exception {
        var shown = new LinkedBlockingQueue<Optional<String>>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestURI().getPath().endsWith("/infer")) {
                shown.add(Optional.ofNullable(exchange.getRequestHeaders().getFirst("authorization")));
            }
            answer(exchange, 200);
        });
        server.start();
        Vertx own = Vertx.vertx();
        try (UpstreamRuntime runtime = new UpstreamRuntime(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Duration.ofSeconds(5));
                Gateway gateway = Gateways.over(own, runtime, new MemoryFences())) {
            int port = gateway.start();
            gateway.install(DIGITS, V1, fixture(directory));
            assertThat(gateway.apply(TrafficRouterContract.stable(1, V1)).refusal()).isEmpty();
            for (var asked : Map.of(port, "Bearer of-the-caller", gateway.operationsPort().orElseThrow(),
                    "Bearer " + Gateways.OPERATIONS.token().shown()).entrySet()) {
                http.send(HttpRequest
                        .newBuilder(URI.create("http://127.0.0.1:" + asked.getKey() + "/v2/models/digits/infer"))
                        .header("Authorization", asked.getValue())
                        .POST(HttpRequest.BodyPublishers.ofByteArray(OipWriter.request(rows(1)))).build(),
                        HttpResponse.BodyHandlers.ofString());
            }
            assertThat(shown).contains(Optional.of("Bearer of-the-caller"), Optional.empty())
                    .doesNotContain(Optional.of("Bearer " + Gateways.OPERATIONS.token().shown()));
        } finally {
            own.close().await();
            server.stop(0);
        }
    }

    @Test
    void an_answer_that_trickles_is_given_up_when_nobody_waits_for_it_any_more() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> begin(server));
            var model = at(URI.create("http://127.0.0.1:" + server.getLocalPort()));

            assertThatThrownBy(
                    () -> model.relay(OipMessage.json(new byte[0]), Duration.ofMillis(300), AnswerRoom.alone()))
                    .isInstanceOf(InferenceException.class).hasMessageContaining("no whole answer within 300 ms")
                    .extracting(late -> ((InferenceException) late).fault())
                    .isEqualTo(InferenceException.Fault.LATE);
        }
    }

    /** As uvicorn, which runs MLServer and KServe: it logs the exception after its answer, and then closes without having said so. */
    @Test
    void a_request_is_not_lost_with_the_connection_on_which_another_has_failed() throws Exception {
        Set<HttpConnection> closing = ConcurrentHashMap.newKeySet();
        int port = vertx.createHttpServer().requestHandler(request -> request.body().onSuccess(body -> {
            if (closing.contains(request.connection())) {
                request.connection().close();
            } else if (body.length() == 0) {
                closing.add(request.connection());
                request.response().setStatusCode(500).end("ValueError: no rows");
            } else {
                request.response().end("answered");
            }
        })).listen(0, "127.0.0.1").await().actualPort();
        URI at = URI.create("http://127.0.0.1:" + port);
        Duration patience = Duration.ofSeconds(5);
        var upstream = new Upstream(Endpoint.of(Protocol.OIP, at));

        assertThat(upstream.ask(Outbound.post("/", Map.of(), new byte[0]), patience).body())
                .asString(StandardCharsets.UTF_8).isEqualTo("ValueError: no rows");
        assertThat(upstream.ask(Outbound.post("/", Map.of(), new byte[1]), patience).body())
                .asString(StandardCharsets.UTF_8).isEqualTo("answered");
    }

    /** As KServe does with a model that passes the request's id on. */
    @Test
    void a_server_that_fails_without_an_id_answers_the_agents_own_questions() throws Exception {
        int port = vertx.createHttpServer().requestHandler(request -> request.body().onSuccess(body -> request
                .response().setStatusCode(body.toJsonObject().containsKey("id") ? 200 : 500)
                .end("{\"outputs\":[{\"name\":\"y\",\"datatype\":\"INT64\",\"shape\":[1],\"data\":[2]}]}")))
                .listen(0, "127.0.0.1").await().actualPort();
        URI at = URI.create("http://127.0.0.1:" + port);
        assertThat(at(at).infer(InferRequest.of(), Duration.ofSeconds(5))).extracting(Tensor::name)
                .containsExactly("y");
    }

    private static void begin(ServerSocket server) {
        try (Socket caller = server.accept()) {
            caller.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\n{".getBytes(StandardCharsets.ISO_8859_1));
            caller.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
