package io.althing.serving.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ai.onnxruntime.OrtSession;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.Rows;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.time.Poll;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OnnxRuntimeModelsTest extends ModelRuntimeContract {
    @Override
    protected ModelRuntime runtime(Path artifact) {
        return new OnnxRuntimeModels();
    }

    static Path outside(String model) throws Exception {
        return Path.of(Objects
                .requireNonNull(OnnxRuntimeModelsTest.class.getResource("/outside/models/" + model + "/model.onnx"))
                .toURI());
    }

    /** A request to the model that adds ones in a loop. */
    static InferRequest rounds(float rounds) {
        return InferRequest.of(new Tensor.Floats("x", new long[]{1, 2}, new float[]{rounds, 0}));
    }

    @Test
    void a_file_that_is_no_model_is_refused_with_what_to_do() throws Exception {
        try (OnnxRuntimeModels runtime = new OnnxRuntimeModels()) {
            Path text = Files.writeString(directory.resolve("text.onnx"), "tree\nversion=v4\n");
            assertThatThrownBy(() -> runtime.load(DIGITS, V1, text)).isInstanceOf(ModelLoadException.class)
                    .hasMessageContaining("'text.onnx' is text, not a model; export the model to ONNX");
            Path damaged = Files.write(directory.resolve("damaged.onnx"), new byte[]{8, 8, 58, 100, 1, 2, 3});
            assertThatThrownBy(() -> runtime.load(DIGITS, V1, damaged)).isInstanceOf(ModelLoadException.class)
                    .hasMessageContaining("ONNX Runtime does not load its file 'damaged.onnx': ");
        }
    }

    /** The classes of two rows, of which the second ends with that value. */
    private static List<Tensor> classAlone(String name, float last) throws Exception {
        try (OnnxRuntimeModels runtime = new OnnxRuntimeModels();
                LoadedModel model = runtime.load(DIGITS, V1, outside(name))) {
            var rows = (Tensor.Floats) Rows.pick(model.answered().orElseThrow().inputs().getFirst(), 0, 0);
            rows.values()[rows.size() - 1] = last;
            return model.infer(new InferRequest(Optional.empty(), List.of(rows),
                    List.of(model.schema().outputs().getFirst().name())));
        }
    }

    @Test
    void who_asks_for_the_class_alone_gets_none_from_a_model_that_does_not_read_missing_values() throws Exception {
        for (String name : List.of("sklearn-default", "sklearn-clusters")) {
            assertThatThrownBy(() -> classAlone(name, Float.NaN))
                    .isInstanceOfSatisfying(InferenceException.class,
                            e -> assertThat(e.fault()).isEqualTo(InferenceException.Fault.REQUEST))
                    .hasMessageContaining("does not read missing values");
        }
        assertThat(classAlone("lightgbm-classifier", Float.NaN)).singleElement().extracting(Tensor::size).isEqualTo(2);
    }

    @Test
    void who_asks_for_the_class_alone_gets_none_where_an_infinite_value_leaves_no_scores() {
        assertThatThrownBy(() -> classAlone("sklearn-default", Float.POSITIVE_INFINITY)).isInstanceOfSatisfying(
                InferenceException.class, e -> assertThat(e.fault()).isEqualTo(InferenceException.Fault.REQUEST));
    }

    @Test
    void a_category_that_training_never_saw_is_the_callers_fault() throws Exception {
        try (OnnxRuntimeModels runtime = new OnnxRuntimeModels();
                LoadedModel model = runtime.load(DIGITS, V1, outside("sklearn-strict-categories"))) {
            InferRequest known = model.answered().orElseThrow();
            Tensor[] inputs = known.inputs().stream()
                    .map(input -> input.name().equals("plan")
                            ? new Tensor.Longs("plan", new long[]{known.inputs().getFirst().shape()[0], 1},
                                    new long[input.size()])
                            : input)
                    .toArray(Tensor[]::new);

            assertThatThrownBy(() -> model.infer(InferRequest.of(inputs)))
                    .isInstanceOfSatisfying(InferenceException.class,
                            e -> assertThat(e.fault()).isEqualTo(InferenceException.Fault.REQUEST))
                    .hasMessageContaining("none of the categories that the model was trained with");
        }
    }

    @Test
    void a_run_that_takes_too_long_is_stopped_and_the_model_goes_on() throws Exception {
        try (OnnxRuntimeModels runtime = new OnnxRuntimeModels();
                LoadedModel model = runtime.load(DIGITS, V1, outside("loops"))) {
            long asked = System.nanoTime();

            assertThatThrownBy(() -> model.infer(rounds(2e9f), Duration.ofMillis(300)))
                    .isInstanceOf(InferenceException.class)
                    .hasMessageContaining("no answer within 300 ms and was stopped");

            assertThat(Duration.ofNanos(System.nanoTime() - asked)).isLessThan(Duration.ofMinutes(1));
            assertThat(((Tensor.Floats) model.infer(rounds(4)).getFirst()).values()).containsExactly(4, 4);
        }
    }

    /** A process that is told to stop while a model runs, and does so when the run has ended. */
    static final class Stopped {
        private Stopped() {}

        public static void main(String[] args) throws Exception {
            LoadedModel model = new OnnxRuntimeModels().load(DIGITS, V1, Path.of(args[0]));
            Thread runs = Thread.ofPlatform().daemon(true).start(() -> {
                try {
                    model.infer(rounds(2e9f), Duration.ofMillis(1500));
                } catch (InferenceException e) {
                    System.out.println(e.getMessage());
                    model.close();
                    System.out.println("closed");
                }
            });
            Poll.every(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1)).until(() -> !runs.isAlive() || Stream
                    .of(runs.getStackTrace()).findFirst()
                    .filter(top -> top.isNativeMethod() && top.getClassName().equals(OrtSession.class.getName()))
                    .isPresent());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                try {
                    runs.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
            System.exit(7);
        }
    }

    @Test
    void a_process_told_to_stop_while_a_model_runs_does_not_crash() throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"), "-XX:-CreateCoredumpOnCrash",
                "-XX:ErrorFile=" + directory.resolve("crash"), "-cp",
                System.getProperty("java.class.path"), Stopped.class.getName(), outside("loops").toString()))
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();

        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        String said = Files.readString(output, StandardCharsets.UTF_8);
        assertThat(process.exitValue()).as(said).isEqualTo(7);
        assertThat(said.lines()).contains("the model gave no answer within 1500 ms and was stopped", "closed");
        assertThat(directory.resolve("crash")).doesNotExist();
    }

    @Test
    void a_model_reads_no_file_but_those_of_its_version() throws Exception {
        Path secret = Files.writeString(directory.resolve("region.key"), "sixteen letters!");
        Path home = Files.createDirectory(directory.resolve("version"));
        byte[] model = Files.readAllBytes(outside("weights-elsewhere"));
        Path file = Files.write(home.resolve("model.onnx"), model);
        try (OnnxRuntimeModels runtime = new OnnxRuntimeModels()) {
            assertThat(OnnxFile.weightFiles(file)).isEqualTo(Set.of("../../../keys/region.key"));
            assertThatThrownBy(() -> runtime.load(DIGITS, V1, file)).isInstanceOf(ModelLoadException.class)
                    .hasMessageContaining("which is not one of the version's files");
            assertThat(secret).exists();
        }
    }
}
