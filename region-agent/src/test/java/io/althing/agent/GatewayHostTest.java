package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.agent.backend.Backends;
import io.althing.agent.backend.Entry;
import io.althing.agent.backend.HostByModel;
import io.althing.agent.backend.Steering;
import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.link.RegistryLink;
import io.althing.agent.port.VersionHost;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.canary.drift.ReferenceSketch;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.backend.Runner;
import io.althing.serving.backend.Runners;
import io.althing.serving.backend.ServerRunnerTest;
import io.althing.serving.gateway.ArtifactCache;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Registration;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.upstream.UpstreamRuntime;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.time.Poll;
import io.althing.web.FreePorts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayHostTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final VersionId V1 = new VersionId("v1");
    private static final ReferenceProfile PROFILE = ReferenceProfile.of(List.of(ReferenceSketch.of("input[0]",
            IntStream.range(0, 100).mapToDouble(i -> i).toArray())));
    private static final Runner.OfFiles ONNX = new Runner.OfFiles(new OnnxRuntimeModels(), Duration.ofSeconds(10));

    @TempDir
    Path directory = Path.of("");
    private final TreeMap<Sha256, Blob> store = new TreeMap<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    private Artifact artifact(String name, String format, Blob blob) {
        store.put(blob.digest(), blob);
        return new Artifact(name, format, blob.digest(), blob.bytes().length);
    }

    private Optional<ReferenceProfile> installedWith(Blob profile) throws Exception {
        return installedWith(profile, ONNX);
    }

    private Optional<ReferenceProfile> installedWith(Blob profile, Runner runner) throws Exception {
        return hosting((host, gateway) -> {
            host.install(version(V1, artifact(ReferenceBlob.NAME, "json", profile), model()), Registration.NONE,
                    runner);
            assertThat(gateway.installed(DIGITS)).containsExactly(V1);
            return host.profile(DIGITS, V1);
        });
    }

    private Artifact model() throws IOException {
        try (InputStream in = Objects
                .requireNonNull(Gateway.class.getResourceAsStream("/io/althing/serving/digits-v1.onnx"))) {
            return artifact("model.onnx", "onnx", Blob.of(in.readAllBytes()));
        }
    }

    private interface Use<T> {
        T of(GatewayHost host, Gateway gateway) throws Exception;
    }

    private <T> T hosting(Use<T> use) throws Exception {
        ArtifactCache cache = ArtifactCache.open(directory.resolve("artifacts"), this::open);
        Vertx vertx = Vertx.vertx();
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> 0)
                .and(new TrafficMeters(meters));
        GatewayParts parts = new GatewayParts(vertx, ONNX.runtime(),
                FileFenceStore.open(directory.resolve("fences")), telemetry, FeedbackSink.none(),
                GatewayParts.Chance.system(), Optional.empty());
        try (Gateway gateway = new Gateway(
                GatewaySettings.standard(new Region("eu-west"), new GatewaySettings.Address("127.0.0.1", 0)), parts)) {
            return use.of(new GatewayHost(gateway, cache), gateway);
        } finally {
            vertx.close().await();
        }
    }

    private static ModelVersion version(VersionId id, Artifact... artifacts) {
        return version(DIGITS, id, artifacts);
    }

    private static ModelVersion version(ModelName model, VersionId id, Artifact... artifacts) {
        return new ModelVersion(model, id, "", List.of(artifacts), new IoSchema(List.of(), List.of()),
                Lineage.unknown(),
                new TreeMap<>(), List.of(), true, Optional.empty(), Instant.EPOCH, 1);
    }

    private InputStream open(Sha256 digest) throws IOException {
        Blob blob = store.get(digest);
        if (blob == null) {
            throw new IOException("no artifact " + digest);
        }
        return new ByteArrayInputStream(blob.bytes());
    }

    @Test
    void what_training_showed_comes_with_the_version_whatever_the_order_of_its_artifacts() throws Exception {
        assertThat(installedWith(ReferenceBlob.write(new RecordJson(), PROFILE))).contains(PROFILE);
    }

    private static void until(BooleanSupplier holds) throws InterruptedException {
        assertThat(Poll.every(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1)).until(holds::getAsBoolean)).isTrue();
    }

    /** Runs ONNX once it may. */
    private record Waiting(CompletableFuture<Void> may, CompletableFuture<Void> asked) implements Runner {
        Waiting() {
            this(new CompletableFuture<>(), new CompletableFuture<>());
        }

        @Override
        public LoadedModel load(WantedVersion wanted) throws ModelLoadException {
            asked.complete(null);
            may.join();
            return ONNX.load(wanted);
        }

        @Override
        public boolean needsFile() {
            return true;
        }
    }

    @Test
    void a_model_moves_to_its_new_backend_while_that_of_another_still_loads() throws Exception {
        var other = new ModelName("other");
        var link = (RegistryLink) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{RegistryLink.class}, (_, method, _) -> method.getName().equals("registration")
                        ? Registration.NONE
                        : CompletableFuture.completedFuture(new RegistryAnswer.NotNow<>("no node")));
        var slow = new Waiting();
        var quick = new Waiting();
        quick.may().complete(null);
        hosting((host, gateway) -> {
            var steering = new Steering(gateway, new ScriptedTraffic(new FakeRouter(), () -> 0, 0, Map.of()),
                    Optional.empty());
            BiFunction<String, Runner, Entry> entry = (models, runner) -> new Entry(
                    new RegionPolicy.Selector(List.of(models), List.of()), Optional.of(runner), steering,
                    Duration.ofMinutes(2));
            var backends = new Backends(List.of(entry.apply("*", ONNX)), _ -> Map.of());
            var byModel = new HostByModel(backends, host, link, Optional::empty);
            byModel.install(version(DIGITS, V1, model()));
            byModel.install(version(other, V1, model()));

            backends.replace(List.of(entry.apply("other", slow), entry.apply("*", ONNX)));
            assertThat(byModel.follow()).isFalse();
            assertThat(slow.asked()).succeedsWithin(Duration.ofMinutes(1));
            backends.replace(List.of(entry.apply("other", slow), entry.apply("*", quick)));
            assertThat(byModel.follow()).isFalse();
            until(() -> byModel.troubles().count() == 1);
            assertThat(host.runsElsewhere(DIGITS, V1, quick)).isFalse();
            assertThat(byModel.troubles()).singleElement().asString().startsWith("other v1 still runs");

            slow.may().complete(null);
            until(byModel::follow);
            return assertThat(byModel.troubles().toList()).hasSize(0);
        });
    }

    @Test
    void an_encoder_and_a_decoder_are_refused_only_where_one_file_must_be_named() throws Exception {
        ModelVersion two = version(V1, model(), artifact("decoder.onnx", "onnx", Blob.of(new byte[]{1})));

        assertThatThrownBy(() -> installBy(two, "$file")).hasMessageContaining("it has 2 models");
        assertThatThrownBy(() -> installBy(two, "$directory")).hasMessageContaining("'command' does not start");
    }

    private void installBy(ModelVersion version, String argument) throws Exception {
        try (var runners = new Runners(directory.resolve("started"))) {
            Runner runner = runners.of(ServerRunnerTest.server("http://127.0.0.1:$port", Duration.ofSeconds(1),
                    directory.resolve("missing").toString(), argument, "$port"));
            hosting((host, _) -> {
                host.install(version, Registration.NONE, runner);
                return true;
            });
        }
    }

    /** Notes what it is asked to load, and loads the model of digits. */
    private record Noting(String name, List<String> asked, boolean works) implements Runner {
        @Override
        public LoadedModel load(WantedVersion wanted) throws ModelLoadException {
            asked.add(name + " " + wanted.artifact().getFileName());
            if (!works) {
                throw ModelLoadException.loading(wanted.model(), wanted.version(), "not yet");
            }
            return ONNX.load(wanted);
        }

        @Override
        public boolean needsFile() {
            return true;
        }
    }

    @Test
    void a_version_moves_to_another_backend_only_once_that_has_it() throws Exception {
        List<String> asked = new ArrayList<>();
        hosting((host, gateway) -> {
            host.move(DIGITS, V1, Registration.NONE, new Noting("unloaded", asked, true));
            host.install(version(V1, model()), Registration.NONE, new Noting("first", asked, true));
            gateway.apply(new RouteTarget(DIGITS, 1, Optional.of(V1), Optional.empty()));
            assertThatThrownBy(() -> host.move(DIGITS, V1, Registration.NONE, new Noting("absent", asked, false)))
                    .isInstanceOf(ModelLoadException.class);
            for (String name : List.of("first", "second", "second")) {
                host.move(DIGITS, V1, Registration.NONE, new Noting(name, asked, true));
            }
            assertThat(laidOut()).isOne();
            return assertThat(gateway.actual(DIGITS).stable()).contains(V1);
        });
        assertThat(asked).containsExactly("first model.onnx", "absent model.onnx", "second model.onnx");
    }

    @Test
    void the_weights_of_a_language_model_are_its_file_and_a_server_that_loads_them_says_so() throws Exception {
        List<String> asked = new ArrayList<>();
        Blob some = Blob.of(new byte[]{1});
        ModelVersion version = version(V1, artifact("README.md", "gguf", some), artifact("chat.json", "gguf", some),
                artifact("small.gguf", "gguf", some));

        hosting((host, _) -> assertThatThrownBy(
                () -> host.install(version, Registration.NONE, new Noting("server", asked, false)))
                .isInstanceOf(VersionHost.StillLoading.class));

        assertThat(asked).containsExactly("server small.gguf");
    }

    @Test
    void a_version_serves_though_its_profile_is_damaged() throws Exception {
        assertThat(installedWith(Blob.of("{}".getBytes(StandardCharsets.UTF_8)))).isEmpty();
    }

    @Test
    void a_version_that_answers_otherwise_than_its_library_gets_no_traffic_in_any_region() throws Exception {
        Blob wrong = Blob.of(("{\"inputs\": [" + IntStream.range(0, 64).mapToObj(i -> "0.5").toList()
                + "], \"outputs\": [[-1, -1, -1, -1, -1, -1, -1, -1, -1, -1]]}").getBytes(StandardCharsets.UTF_8));

        hosting((host, gateway) -> {
            ModelVersion version = version(V1, artifact(Examples.NAME, "json", wrong), model());
            assertThatThrownBy(() -> host.install(version, Registration.NONE, ONNX))
                    .isInstanceOf(ModelLoadException.class)
                    .hasMessageContaining("1 of 1 examples are answered otherwise");
            assertThat(gateway.installed(DIGITS)).isEmpty();
            return version;
        });
    }

    @Test
    void fifty_versions_one_after_the_other_leave_as_much_behind_as_three() throws Exception {
        List<Long> counted = new ArrayList<>();
        List<Long> left = hosting((host, gateway) -> {
            var sizes = new ArrayList<Long>();
            for (int i = 1; i <= 50; i++) {
                Blob weights = Blob.of(new byte[100_000 + i]);
                host.install(version(new VersionId("v" + i), model(), artifact("weights.bin", "bin", weights)),
                        Registration.NONE, ONNX);
                gateway.apply(new RouteTarget(DIGITS, i, Optional.of(new VersionId("v" + i)), Optional.empty()));
                if (i > 2) {
                    host.release(DIGITS, new VersionId("v" + (i - 2)));
                }
                assertThat(gateway.installed(DIGITS)).hasSize(Math.min(i, 2));
                sizes.add(onDisk());
                counted.add((long) meters.getMeters().size());
            }
            return sizes;
        });
        assertThat(left.get(49)).isCloseTo(left.get(2), Offset.offset(1_000L));
        assertThat(counted.get(49)).isEqualTo(counted.get(2)).isPositive();
    }

    @Test
    void a_version_keeps_its_files_when_another_with_the_same_files_goes() throws Exception {
        VersionId v2 = new VersionId("v2");
        hosting((host, gateway) -> {
            host.install(version(V1, model()), Registration.NONE, ONNX);
            host.install(version(v2, model()), Registration.NONE, ONNX);
            assertThat(laidOut()).isEqualTo(2);
            host.release(DIGITS, V1);
            assertThat(laidOut()).isEqualTo(1);
            host.release(DIGITS, v2);
            return assertThat(onDisk()).isZero();
        });
    }

    @Test
    void a_version_wanted_for_recordings_and_for_traffic_at_once_is_laid_out_once() throws Exception {
        hosting((host, gateway) -> {
            ModelVersion version = version(V1, model());
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (Future<?> installed : threads.invokeAll(Collections.nCopies(4, () -> {
                    host.install(version, Registration.NONE, ONNX);
                    return V1;
                }))) {
                    installed.get();
                }
            }
            assertThat(laidOut()).isEqualTo(1);
            host.release(DIGITS, V1);
            return assertThat(onDisk()).isZero();
        });
    }

    @Test
    void other_files_under_a_loaded_name_replace_it_unless_it_has_users() throws Exception {
        ModelVersion lost = version(V1, model());
        ModelVersion registered = version(V1, model(), artifact("weights.bin", "bin", Blob.of(new byte[9])));
        hosting((host, gateway) -> {
            host.install(lost, Registration.NONE, ONNX);
            host.install(registered, Registration.NONE, ONNX);
            gateway.apply(new RouteTarget(DIGITS, 1, Optional.of(V1), Optional.empty()));

            assertThatThrownBy(() -> host.install(lost, Registration.NONE, ONNX)).isInstanceOf(IOException.class);
            return assertThat(host.files(DIGITS, V1)).contains(RegisteredFiles.of(registered));
        });
    }

    private long laidOut() throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve("artifacts"))) {
            return all.filter(file -> file.endsWith("model.onnx")).count();
        }
    }

    private long onDisk() throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve("artifacts"))) {
            return all.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        }
    }

    @Test
    void a_models_server_that_does_not_answer_is_no_reason_to_give_the_version_up() {
        var nobody = new Runner.OfFiles(
                new UpstreamRuntime(URI.create("http://127.0.0.1:" + FreePorts.one()), Duration.ofSeconds(1)),
                Duration.ofSeconds(1));

        assertThatThrownBy(() -> installedWith(Blob.of(new byte[0]), nobody)).isInstanceOf(IOException.class)
                .hasMessageContaining("does not answer");
    }
}
