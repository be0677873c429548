package io.althing.serving.openai;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.EventLoops;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.Gateways;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.Registration;
import io.althing.serving.runtime.WantedVersion;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A gateway before the stand-in, which runs the versions of the model {@code chat}, and a client. JSON is written with single quotes. */
public final class ChatBed implements AutoCloseable {
    public static final ModelName CHAT = new ModelName("chat");
    public static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    public static final String COMPLETIONS = "/v1/chat/completions";

    public final StandIn server;
    public final Gateway gateway;
    public final int port;
    public final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** Of the versions that are installed next. */
    public OpenAiSettings settings = OpenAiSettings.USUAL;
    private final Vertx vertx = EventLoops.start();
    private final Path directory;
    private long index;

    public ChatBed(Path directory, TrafficObserver observer, FeedbackSink feedback)
            throws IOException, InterruptedException {
        this.directory = directory;
        this.server = StandIn.start(vertx, 0);
        this.gateway = new Gateway(Gateways.settings(Duration.ofMillis(50)), new GatewayParts(vertx, new FakeModels(),
                new MemoryFences(), observer, feedback, GatewayParts.Chance.system(), Optional.empty()));
        gateway.speak(new OpenAiProtocol());
        this.port = gateway.start();
    }

    /** A version that is the stand-in's model of the same name. */
    public void install(String version, StandIn.Model model) throws IOException, ModelLoadException {
        server.with(version, model);
        install(version, "{'model':'" + version + "'}", Map.of());
    }

    public void install(String version, String preset, Map<String, String> tags)
            throws IOException, ModelLoadException {
        Path file = Files.writeString(Files.createDirectories(directory.resolve(version)).resolve(Preset.FILE),
                preset.replace('\'', '"'));
        var wanted = new WantedVersion(CHAT, new VersionId(version), Optional.of(file), ModelSchema.UNKNOWN,
                new Registration(Optional.empty(), tags, Map.of()));
        gateway.install(CHAT, wanted.version(), ModelSchema.UNKNOWN,
                new OpenAiConnector(settings).connect(Endpoint.of(Protocol.OPENAI, server.url()), wanted));
    }

    public void serve(String stable) {
        gateway.apply(new RouteTarget(CHAT, ++index, Optional.of(new VersionId(stable)), Optional.empty()));
    }

    /** Between the stable v1 and the canary v2. */
    public ActualWeights split(int basisPoints, boolean mirrored) {
        return gateway.apply(new RouteTarget(CHAT, ++index, Optional.of(new VersionId("v1")),
                Optional.of(new CanaryShare(ROLLOUT, new VersionId("v2"), basisPoints, "salt", mirrored))));
    }

    public HttpRequest.Builder request(String path, String fields) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(Duration.ofSeconds(30))
                .POST(HttpRequest.BodyPublishers.ofString(("{'model':'chat'," + fields + "}").replace('\'', '"')));
    }

    public HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** The fields of a user's streamed chat completion. */
    public static String streamed(String user) {
        return "'stream':true,'user':'" + user + "','messages':[{'role':'user','content':'Hello'}]";
    }

    public HttpResponse<String> stream(String user) throws IOException, InterruptedException {
        return send(request(COMPLETIONS, streamed(user)));
    }

    /** The status that a sender of feedback gets. */
    public String feedback(String id, String metric, double value) throws IOException, InterruptedException {
        return json(send(request("", "").header("Authorization", "Bearer " + Gateways.OPERATIONS.token().shown())
                .uri(URI.create("http://127.0.0.1:" + gateway.operationsPort().orElseThrow() + "/v1/feedback"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"model\":\"chat\",\"requestId\":\"" + id
                        + "\",\"values\":{\"" + metric + "\":" + value + "}}")))
                .body()).path("status").asText();
    }

    public static JsonNode json(String text) {
        try {
            return Json.tree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All but {@code [DONE]}. */
    public static List<JsonNode> events(String stream) {
        return stream.lines().filter(line -> line.startsWith("data: {"))
                .map(line -> json(line.substring("data: ".length())))
                .toList();
    }

    /** Of a streamed chat completion. */
    public static String text(String stream) {
        return events(stream).stream().map(event -> event.at("/choices/0/delta/content").asText(""))
                .collect(Collectors.joining());
    }

    public static String version(HttpResponse<?> answer) {
        return answer.headers().firstValue("althing-version").orElse("");
    }

    @Override
    public void close() {
        http.shutdownNow();
        gateway.close();
        server.close();
        vertx.close().await();
    }
}
