package io.althing.serving.gateway;

import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A gateway over fake models v1 and v2 of digits, a client, and a record of what the gateway reported. */
final class GatewayBed implements AutoCloseable {
    static final String BODY = "{\"inputs\":[{\"name\":\"input\",\"shape\":[1,64],\"datatype\":\"FP32\",\"data\":"
            + Collections.nCopies(64, 0.5) + "}]}";

    /** What the gateway reported of a request. */
    record Seen(ArmKey key, RequestOutcome request) {}

    private final Vertx vertx = Vertx.vertx();
    private final FakeModels models = new FakeModels();
    private final MemoryFences fences = new MemoryFences();
    private final List<Seen> seen = new CopyOnWriteArrayList<>();
    private final List<ModelName> turnedAway = new CopyOnWriteArrayList<>();
    private final AtomicLong skipped = new AtomicLong();
    private final GatewaySettings settings;
    private final Gateway gateway;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int port;

    GatewayBed() {
        this(new GatewaySettings.Namers.Everybody());
    }

    /** @param namers who may say whom requests are for */
    GatewayBed(GatewaySettings.Namers namers) {
        this(Gateways.settings(Duration.ofSeconds(4)).with(namers));
    }

    private GatewayBed(GatewaySettings settings) {
        this.settings = settings;
        this.gateway = second(settings);
    }

    /** For candidates that hang: it soon asks the stable version too. So does a stall of the machine, which is why the usual bed waits longer. */
    static GatewayBed hasty() {
        return new GatewayBed(Gateways.settings(Duration.ofMillis(600)));
    }

    Gateway second(GatewaySettings other) {
        var system = GatewayParts.Chance.system();
        return new Gateway(other, new GatewayParts(vertx, models, fences, observer(), FeedbackSink.none(),
                new GatewayParts.Chance(system.requestIds(), () -> System.nanoTime() + skipped.get(), system.workers()),
                Optional.of(() -> "# metrics\n")));
    }

    /** Moves the gateway's clock on, but not its timers. */
    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    private TrafficObserver observer() {
        return new TrafficObserver() {
            @Override
            public ArmObserver arm(ArmKey key) {
                return request -> seen.add(new Seen(key, request));
            }

            @Override
            public void routed(ActualWeights actual) {}

            @Override
            public void turnedAway(ModelName model) {
                turnedAway.add(model);
            }
        };
    }

    void start(Path directory) throws Exception {
        Path file = ModelRuntimeContract.fixture(directory);
        gateway.install(TrafficRouterContract.DIGITS, TrafficRouterContract.V1, file);
        gateway.install(TrafficRouterContract.DIGITS, TrafficRouterContract.V2, file);
        port = gateway.start();
    }

    Gateway gateway() {
        return gateway;
    }

    GatewaySettings settings() {
        return settings;
    }

    FakeModels models() {
        return models;
    }

    List<Seen> seen() {
        return seen;
    }

    List<ModelName> turnedAway() {
        return turnedAway;
    }

    int port() {
        return port;
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(uri(path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(uri(path)).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Asks the operations port, with its token. */
    HttpResponse<String> operation(String method, String path, String body) throws IOException, InterruptedException {
        return operationAs("Bearer " + Gateways.OPERATIONS.token().shown(), method, path, body);
    }

    HttpResponse<String> operationAs(String authorization, String method, String path, String body)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + gateway.operationsPort().orElseThrow() + path);
        return http.send(HttpRequest.newBuilder(uri).header("Authorization", authorization)
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> infer(String... headers) throws IOException, InterruptedException {
        return http.send(inference(headers), HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest inference(String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri("/v2/models/digits/infer"))
                .POST(HttpRequest.BodyPublishers.ofString(BODY));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return request.build();
    }

    CompletableFuture<HttpResponse<String>> inferAsync(String... headers) {
        return http.sendAsync(inference(headers), HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the request's id once the gateway has seen the connection end. */
    String inferAndLeave(String user) throws IOException {
        String id = "left-" + user;
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.getOutputStream()
                    .write(("POST /v2/models/digits/infer HTTP/1.1\r\nHost: localhost\r\nx-althing-unit: " + user
                            + "\r\nalthing-request-id: " + id + "\r\nContent-Length: "
                            + BODY.length() + "\r\n\r\n" + BODY).getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        return id;
    }

    static String header(HttpResponse<String> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }

    static String version(HttpResponse<String> answer) {
        return answer.body().replaceFirst("(?s).*\"model_version\":\"([^\"]*)\".*", "$1");
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    @Override
    public void close() {
        models.free();
        gateway.close();
        http.close();
        vertx.close().await();
    }
}
