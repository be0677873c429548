package io.althing.serving.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.backend.Runner;
import io.althing.serving.backend.Runners;
import io.althing.serving.backend.ServerRunnerTest;
import io.althing.serving.gateway.ArtifactCache;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.onnx.OnnxRuntimeModels;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Versions whose files lie in folders, and directories in which a server has left something. */
class VersionFilesTest {
    private static final ModelName MODEL = new ModelName("model");
    private static final VersionId V1 = new VersionId("v1");
    private static final String LONG = "x".repeat(250);
    private static final int DEEP = 20;

    @TempDir
    Path directory = Path.of("");
    private final Map<Sha256, byte[]> origin = new HashMap<>();

    private ArtifactCache cache() throws IOException {
        return ArtifactCache.open(directory.resolve("artifacts"),
                digest -> new ByteArrayInputStream(Objects.requireNonNull(origin.get(digest))));
    }

    private Sha256 publish(byte[] bytes) {
        Sha256 digest = Blob.of(bytes).digest();
        origin.put(digest, bytes);
        return digest;
    }

    private SortedMap<String, Sha256> files(String... names) {
        var files = new TreeMap<String, Sha256>();
        for (String name : names) {
            files.put(name, publish(name.getBytes(StandardCharsets.UTF_8)));
        }
        return files;
    }

    @ParameterizedTest
    @CsvSource({"artifacts/model.onnx, MLmodel, ''", "1/model.onnx, config.pbtxt, ''", "a/model.onnx, b/words, ''",
            "iris/MLmodel, iris/model.pkl, iris", "iris/data/model.onnx, iris/MLmodel, iris",
            "iris/MLmodel, reference-answers.json, iris", "model.onnx, weights/1, ''"})
    void the_directory_of_a_command_holds_all_files_of_the_version(String model, String other, String wanted)
            throws Exception {
        Path home = cache().together(files(model, other));
        Path told = directory.resolve("told");
        try (var runners = new Runners(directory.resolve("servers"))) {
            Runner runner = runners
                    .of(ServerRunnerTest.server("http://127.0.0.1:$port", Duration.ofMinutes(1), "sh", "-c",
                            "printf %s \"$1\" > \"$2\"", "$port", "$directory", told.toString()));
            assertThatThrownBy(
                    () -> runner.load(new WantedVersion(MODEL, V1, home.resolve(model), ModelSchema.UNKNOWN)))
                    .hasMessageContaining("exit code 0");
        }
        assertThat(told).hasContent(home.resolve(wanted).toString());
    }

    @Test
    void a_model_in_a_folder_is_compared_with_the_examples_of_its_version() throws Exception {
        Path home = cache().together(new TreeMap<>(Map.of("onnx/model.onnx",
                publish(Files.readAllBytes(Path.of("src/test/resources/outside/models/sklearn-default/model.onnx"))),
                Examples.NAME,
                publish("{\"inputs\": [[-1, 1, -1, 0]], \"outputs\": [1]}".getBytes(StandardCharsets.UTF_8)))));
        Path model = home.resolve("onnx/model.onnx");

        try (var runtime = new OnnxRuntimeModels()) {
            assertThatThrownBy(() -> Loading.ready(runtime, new WantedVersion(MODEL, V1, model, ModelSchema.UNKNOWN),
                    Examples.beside(model), Duration.ofSeconds(30)).close())
                    .hasMessageContaining("1 of 1 examples are answered otherwise");
        }
    }

    @Test
    void an_agent_starts_although_a_server_left_files_that_it_cannot_delete() throws Exception {
        Path before = cache().together(files("MLmodel"));
        try (var left = undeletable(before.resolve("__pycache__"))) {
            Path home = cache().together(files("model.pkl"));

            try (var there = Files.list(home)) {
                assertThat(there).containsExactly(home.resolve("model.pkl"));
            }
            assertThat(before.resolve("MLmodel")).doesNotExist();
        }
    }

    @Test
    void a_version_frees_its_disk_although_its_server_left_files_that_cannot_be_deleted() throws Exception {
        ArtifactCache cache = cache();
        var files = files("MLmodel");
        Path home = cache.together(files);
        try (var left = undeletable(home.resolve("__pycache__"))) {
            cache.discard(home, files.values().stream().map(cache::pin).toList());

            assertThat(cache.all()).isEmpty();
            assertThat(home.resolve("MLmodel")).doesNotExist();
        }
    }

    /** In place of another user's files: a path too long to be named stops root, too. */
    private AutoCloseable undeletable(Path top) throws IOException {
        Path aside = directory.resolve("aside");
        Files.createDirectory(top);
        for (int i = 0; i < DEEP; i++) {
            Files.move(top, Files.createDirectory(aside).resolve(LONG));
            Files.move(aside, top);
        }
        return () -> {
            for (int i = 0; i < DEEP; i++) {
                Files.move(top.resolve(LONG), aside);
                Files.delete(top);
                Files.move(aside, top);
            }
        };
    }
}
