package io.althing.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.agent.GatewayHost;
import io.althing.agent.port.VersionHost;
import io.althing.registry.CanaryShare;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.backend.Runner;
import io.althing.serving.gateway.ArtifactCache;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Registration;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Model files as other people's tools write them, each registered, installed and asked as a user would. */
class ModelsFromOutsideTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final VersionId V1 = new VersionId("v1");
    private static final double CLOSE = 1e-4;

    @TempDir
    static Path directory = Path.of("");
    private static final Vertx VERTX = Vertx.vertx();
    private static final Map<Sha256, Path> REGISTERED = new HashMap<>();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static Optional<Gateway> gateway = Optional.empty();
    private static Optional<VersionHost> host = Optional.empty();
    private static int port;

    private static Path folder() throws Exception {
        return Path.of(Objects.requireNonNull(ModelsFromOutsideTest.class.getResource("/outside/models/cases.json"))
                .toURI()).resolveSibling("");
    }

    @BeforeAll
    static void start() throws IOException {
        var started = new Gateway(
                GatewaySettings.standard(new Region("eu-west"), new GatewaySettings.Address("127.0.0.1", 0)),
                new GatewayParts(VERTX, new OnnxRuntimeModels(), FileFenceStore.open(directory.resolve("fences")),
                        TrafficObserver.none(), FeedbackSink.none(), GatewayParts.Chance.system(), Optional.empty()));
        port = started.start();
        gateway = Optional.of(started);
        var own = new GatewayHost(started, ArtifactCache.open(directory.resolve("artifacts"),
                digest -> Files.newInputStream(Objects.requireNonNull(REGISTERED.get(digest)))));
        var runner = new Runner.OfFiles(new OnnxRuntimeModels(), Loading.USUAL_DEADLINE);
        host = Optional.of(version -> own.install(version, Registration.NONE, runner));
    }

    @AfterAll
    static void stop() {
        gateway.ifPresent(Gateway::close);
        VERTX.close().await();
    }

    static Stream<String> files() throws Exception {
        List<String> names = new ArrayList<>();
        JSON.readTree(folder().resolve("cases.json").toFile())
                .forEach(found -> names.add(found.path("folder").asText()));
        return names.stream();
    }

    private static JsonNode found(String name) throws Exception {
        for (JsonNode found : JSON.readTree(folder().resolve("cases.json").toFile())) {
            if (found.path("folder").asText().equals(name)) {
                return found;
            }
        }
        throw new IllegalArgumentException(name);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void a_model_from_elsewhere_is_served_as_its_maker_answers_or_refused_with_the_reason(String name)
            throws Exception {
        JsonNode found = found(name);
        ModelVersion version = registered(found);
        VersionHost installer = host.orElseThrow();
        if (found.has("refused")) {
            assertThatThrownBy(() -> installer.install(version)).isInstanceOf(ModelLoadException.class)
                    .hasMessageContaining(found.path("refused").asText());
            return;
        }
        installer.install(version);
        gateway.orElseThrow().apply(new RouteTarget(version.model(), 1, Optional.of(V1), Optional.empty()));

        HttpResponse<String> answer = HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v2/models/" + name + "/infer"))
                        .POST(HttpRequest.BodyPublishers.ofString(found.path("request").toString())).build(),
                HttpResponse.BodyHandlers.ofString());

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertSame(found.path("answer"), JSON.readTree(answer.body()).path("outputs"));
    }

    @Test
    void a_model_of_one_library_is_a_canary_beside_that_of_another() throws Exception {
        ModelName flowers = new ModelName("flowers");
        VersionHost installer = host.orElseThrow();
        installer.install(as(registered(found("xgboost-classifier")), flowers, V1));
        installer.install(as(registered(found("lightgbm-classifier")), flowers, new VersionId("v2")));

        ActualWeights result = gateway.orElseThrow().apply(new RouteTarget(flowers, 1, Optional.of(V1),
                Optional.of(new CanaryShare(new RolloutId("01JDEMXAMP0000000000000000"), new VersionId("v2"), 5000,
                        "salt"))));

        assertThat(result.refusal()).isEmpty();
    }

    @Test
    void a_fixed_batch_whose_rows_depend_on_each_other_is_not_filled_up() throws Exception {
        ModelName ranking = new ModelName("ranking");
        host.orElseThrow().install(as(registered(found("ranker")), ranking, V1));
        gateway.orElseThrow().apply(new RouteTarget(ranking, 1, Optional.of(V1), Optional.empty()));

        HttpResponse<String> answer = HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v2/models/ranking/infer"))
                        .POST(HttpRequest.BodyPublishers.ofString("""
                                {"inputs": [{"name": "x", "datatype": "FP32", "shape": [2, 1], "data": [2, 1]}]}"""))
                        .build(),
                HttpResponse.BodyHandlers.ofString());

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
    }

    private static ModelVersion as(ModelVersion version, ModelName model, VersionId name) {
        return new ModelVersion(model, name, "", version.artifacts(), version.ioSchema(), version.lineage(),
                version.metrics(), version.verifiedIn(), true, Optional.empty(), version.createdAt(), 1);
    }

    private static void assertSame(JsonNode expected, JsonNode outputs) {
        assertThat(outputs).hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            JsonNode wanted = expected.get(i);
            JsonNode output = outputs.get(i);
            for (String field : List.of("name", "datatype", "shape")) {
                assertThat(output.path(field)).as(wanted.path("name") + "." + field).isEqualTo(wanted.path(field));
            }
            for (int at = 0; at < wanted.path("data").size(); at++) {
                JsonNode value = wanted.path("data").get(at);
                if (value.isTextual()) {
                    assertThat(output.path("data").get(at)).isEqualTo(value);
                } else {
                    assertThat(output.path("data").get(at).doubleValue()).isCloseTo(value.doubleValue(),
                            org.assertj.core.api.Assertions.within(CLOSE * Math.max(1, Math.abs(value.doubleValue()))));
                }
            }
        }
    }

    private static ModelVersion registered(JsonNode found) throws Exception {
        String name = found.path("folder").asText();
        List<Artifact> artifacts = new ArrayList<>();
        for (JsonNode file : found.path("files")) {
            Path path = folder().resolve(name).resolve(file.asText());
            var digest = new Sha256(HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(path))));
            REGISTERED.put(digest, path);
            artifacts.add(new Artifact(file.asText(), "onnx", digest, Files.size(path)));
        }
        return new ModelVersion(new ModelName(name), V1, "", artifacts,
                new IoSchema(tensors(found.at("/schema/inputs")), tensors(found.at("/schema/outputs"))),
                Lineage.unknown(),
                new TreeMap<>(), List.of(), true, Optional.empty(), Instant.EPOCH, 1);
    }

    private static List<IoSchema.Tensor> tensors(JsonNode declared) {
        List<IoSchema.Tensor> tensors = new ArrayList<>();
        for (JsonNode tensor : declared) {
            List<Long> shape = new ArrayList<>();
            tensor.path("shape").forEach(length -> shape.add(length.longValue()));
            tensors.add(new IoSchema.Tensor(tensor.path("name").asText(), tensor.path("datatype").asText(), shape));
        }
        return tensors;
    }
}
