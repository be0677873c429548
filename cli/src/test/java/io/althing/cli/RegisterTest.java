package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.canary.drift.ReferenceSketch;
import io.althing.client.ArtifactFile;
import io.althing.client.ExitCode;
import io.althing.client.Tokens;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code althing version register} with files as exporters write them. */
class RegisterTest {
    private static final Path MODELS = Path.of("../gateway/src/test/resources/outside/models");

    @TempDir
    Path directory = Path.of("");
    private final StringWriter told = new StringWriter();

    private int register(FakeRegion region, Path model, String... options) throws Exception {
        FakeRegion.endpoints(region).write(directory.resolve("endpoints.json"));
        new Tokens(Map.of("operator", "secret")).write(directory.resolve("tokens.json"));
        List<String> words = new ArrayList<>(List.of("version", "register", "--no-wait", "m", "v1", model.toString(),
                "--target", directory.resolve("endpoints.json").toString()));
        words.addAll(List.of(options));
        String[] args = words.toArray(String[]::new);
        return Cli.run(told, args);
    }

    @Test
    void weights_in_a_second_file_come_with_the_model_and_its_tensors_are_read_off_the_file() throws Exception {
        Path model = MODELS.resolve("torch-weights-beside/model.onnx");
        try (var region = new FakeRegion("us-east")) {
            for (String file : List.of("model.onnx", "model.onnx.data")) {
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(model.resolveSibling(file)).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{\"model\":\"m\",\"version\":\"v1\"}");

            for (String option : List.of("--metric", "--parameter")) {
                assertThat(register(region, model, option, "=3")).isEqualTo(ExitCode.USAGE);
                assertThat(told.toString()).contains(option + " has a value without a name");
            }
            assertThat(register(region, model, "--metric=auc=0.9,f1=0.8", "--metric=loss=1", "--metric=loss=",
                    "--metric=recall = 1e-3",
                    "--parameter=lr=0.1,depth=3", "--parameter=tree=Tree(a=1, b=2)")).as(told.toString()).isZero();

            assertThat(told.toString())
                    .contains("metric auc is '0.9,f1=0.8'", "metric loss is ''", "parameter lr is",
                            "gives loss several values")
                    .doesNotContain("metric recall", "parameter tree");
            JsonNode body = new ObjectMapper().readTree(List.copyOf(region.asked).getLast().body());
            assertThat(body.at("/artifacts/1/name").asText()).isEqualTo("model.onnx.data");
            assertThat(body.at("/metrics/recall").asText()).isEqualTo("1e-3");
            assertThat(told.toString()).contains("without --examples nothing checks");
            assertThat(body.path("ioSchema")).hasToString("{\"inputs\":[{\"name\":\"x\",\"datatype\":\"FP32\","
                    + "\"shape\":[-1,4]}],\"outputs\":[{\"name\":\"scores\",\"datatype\":\"FP32\",\"shape\":[-1,3]}]}");
        }
    }

    @Test
    void a_language_model_needs_no_tensors_and_a_reference_no_file() throws Exception {
        Path weights = Files.writeString(directory.resolve("small.gguf"), "GGUF");
        try (var region = new FakeRegion("us-east")) {
            region.answer("PUT /v1/artifacts/" + ArtifactFile.of(weights).digest(), 201, "{}").answer(
                    "POST /v1/models/m/versions", 201,
                    "{\"model\":\"m\",\"version\":\"v1\",\"artifacts\":[],\"ready\":true}");

            assertThat(register(region, weights)).as(told.toString()).isZero();
            assertThat(List.copyOf(region.asked).getLast().body()).contains("\"format\":\"gguf\"", "\"inputs\":[]");
            assertThat(register(region, weights, "--format", "mlflow")).isEqualTo(ExitCode.USAGE);
            assertThat(register(region, weights, "--reference", "small")).isEqualTo(ExitCode.USAGE);

            assertThat(Cli.run(told, "version", "register", "m", "v1", "--reference", "team/llm:7", "--target",
                    directory.resolve("endpoints.json").toString())).as(told.toString()).isZero();
            assertThat(List.copyOf(region.asked).getLast().body()).contains("\"reference\":\"team/llm:7\"")
                    .doesNotContain("artifacts");
            assertThat(told.toString()).contains("m v1 is ready; it needs no files");
        }
    }

    @Test
    void parameters_of_the_training_come_from_the_lineage_s_file_and_the_command_line() throws Exception {
        Path model = MODELS.resolve("sklearn-default/model.onnx");
        Path lineage = Files.writeString(directory.resolve("lineage.json"),
                "{\"code\":\"4f2a\",\"parameters\":{\"epochs\":10,\"learning_rate\":0.1,\"layers\":[64,32]}}");
        try (var region = new FakeRegion("us-east")) {
            region.answer("PUT /v1/artifacts/" + ArtifactFile.of(model).digest(), 201, "{}");
            region.answer("POST /v1/models/m/versions", 201, "{\"model\":\"m\",\"version\":\"v1\"}");

            assertThat(register(region, model, "--lineage", lineage.toString(), "--parameter", "learning_rate =0.3"))
                    .as(told.toString()).isZero();

            assertThat(new ObjectMapper().readTree(List.copyOf(region.asked).getLast().body()).path("lineage"))
                    .hasToString("{\"code\":\"4f2a\",\"parameters\":"
                            + "{\"epochs\":\"10\",\"learning_rate\":\"0.3\",\"layers\":\"[64,32]\"}}");
        }
    }

    @Test
    void examples_go_with_the_version_if_the_model_answers_them_as_its_library_did() throws Exception {
        Path model = MODELS.resolve("sklearn-default/model.onnx");
        Path right = Files.writeString(directory.resolve("right.json"),
                "{\"inputs\": [[-1, 1, -1, 0], [2.5, -1.5, 3.5, 1]], \"outputs\": [0, 2]}");
        Path wrong = Files.writeString(directory.resolve("wrong.json"),
                "{\"inputs\": [[-1, 1, -1, 0], [2.5, -1.5, 3.5, 1]], \"outputs\": [0, 1]}");
        try (var region = new FakeRegion("us-east")) {
            for (Path file : List.of(model, right)) {
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(file).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{\"model\":\"m\",\"version\":\"v1\"}");

            assertThat(register(region, model, "--examples", wrong.toString())).isEqualTo(2);
            assertThat(region.asked).isEmpty();
            assertThat(told.toString()).contains("1 of 2 examples are answered otherwise",
                    "in example 2 'output_label' is 2, not 1");
            assertThat(register(region, model, "--examples", right.toString())).as(told.toString()).isZero();
            assertThat(told.toString()).doesNotContain("without --examples");

            JsonNode sent = new ObjectMapper().readTree(List.copyOf(region.asked).getLast().body()).path("artifacts");
            assertThat(sent.findValuesAsText("name")).containsExactly("model.onnx", "reference-answers.json");
            assertThat(sent.findValuesAsText("format")).containsExactly("onnx", "json");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1, 2, \"n/a\", 4]", "[1, 2, 3, 4, 0]"})
    void a_wrong_input_is_a_fault_of_its_example_and_not_of_the_model(String row) throws Exception {
        Path examples = Files.writeString(directory.resolve("rows.json"),
                "{\"inputs\": [[1, 2, 3, 4], " + row + "], \"outputs\": [0, 0]}");
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, MODELS.resolve("sklearn-default/model.onnx"), "--examples",
                    examples.toString())).isEqualTo(2);
        }
        assertThat(told.toString()).contains("rows.json does not fit", "in example 2,").doesNotContain("--untried");
    }

    @Test
    void a_parameter_without_a_value_is_refused_in_plain_words() throws Exception {
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, MODELS.resolve("sklearn-default/model.onnx"), "--parameter", "rate"))
                    .isEqualTo(2);
        }
        assertThat(told.toString()).contains("Value for option '--parameter' (NAME=VALUE)");
    }

    @Test
    void a_file_that_is_not_there_is_named_without_a_word_about_gateways() throws Exception {
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, Path.of("nowhere.onnx"))).isEqualTo(2);
        }
        assertThat(told.toString()).contains("nowhere.onnx does not exist; check the path").doesNotContain("gateway");
    }

    @Test
    void a_model_that_no_gateway_can_serve_is_refused_before_anything_is_sent() throws Exception {
        Path schema = Files.writeString(directory.resolve("io.json"),
                "{\"inputs\":[{\"name\":\"X\",\"datatype\":\"FP64\",\"shape\":[-1,4]}],\"outputs\":[]}");
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, MODELS.resolve("text/model.onnx"))).isEqualTo(2);
            assertThat(register(region, MODELS.resolve("sklearn-default/model.onnx"), "--io-schema", schema.toString()))
                    .isEqualTo(2);
            assertThat(region.asked).isEmpty();
        }
        assertThat(told.toString()).contains("is a pointer of Git LFS",
                "it declares input X FP64[-1, 4], and the model has X FP32[-1, 4]");
    }

    @Test
    void a_model_and_its_weights_may_be_symbolic_links_into_a_cache() throws Exception {
        Path exported = MODELS.resolve("torch-weights-beside").toAbsolutePath();
        try (var region = new FakeRegion("us-east")) {
            Path checkout = Files.createDirectory(directory.resolve("checkout"));
            for (String file : List.of("model.onnx", "model.onnx.data")) {
                Path cached = Files.createDirectories(directory.resolve(".cache/of-" + file)).resolve("content");
                Files.createSymbolicLink(checkout.resolve(file), Files.copy(exported.resolve(file), cached));
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(cached).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{}");
            Path latest = Files.createSymbolicLink(directory.resolve("latest.onnx"), exported.resolve("model.onnx"));

            assertThat(register(region, checkout.resolve("model.onnx"))).as(told.toString()).isZero();
            assertThat(register(region, latest)).as(told.toString()).isZero();
        }
    }

    @Test
    void weights_that_are_linked_to_another_disk_are_sent_with_a_warning() throws Exception {
        Path exported = MODELS.resolve("torch-weights-beside");
        Path model = Files.copy(exported.resolve("model.onnx"),
                Files.createDirectory(directory.resolve("run")).resolve("model.onnx"));
        Path weights = Files.copy(exported.resolve("model.onnx.data"), directory.resolve("large"));
        Files.setPosixFilePermissions(weights, PosixFilePermissions.fromString("rw-r--r--"));
        Files.createSymbolicLink(model.resolveSibling("model.onnx.data"), weights);
        try (var region = new FakeRegion("us-east")) {
            for (Path file : List.of(model, weights)) {
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(file).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{}");

            assertThat(register(region, model)).as(told.toString()).isZero();
        }
        assertThat(told.toString()).contains("large, outside its directory; that file is sent");
    }

    @Test
    void weights_are_found_beside_a_model_that_is_named_by_dots_behind_a_link() throws Exception {
        Path logs = Files.createDirectories(directory.resolve("run/logs"));
        try (var region = new FakeRegion("us-east")) {
            for (String file : List.of("model.onnx", "model.onnx.data")) {
                Path copy = Files.copy(MODELS.resolve("torch-weights-beside").resolve(file), logs.resolveSibling(file));
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(copy).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{}");
            Path latest = Files.createSymbolicLink(directory.resolve("latest"), logs);

            assertThat(register(region, latest.resolve("../model.onnx"))).as(told.toString()).isZero();
        }
    }

    @Test
    void examples_that_are_none_are_refused_although_the_model_is_not_tried() throws Exception {
        Path junk = Files.writeString(directory.resolve("junk.json"), "{\"inputs\": [[NaN]]}");
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, MODELS.resolve("sklearn-default/model.onnx"), "--untried", "--examples",
                    junk.toString())).isEqualTo(2);
        }
        assertThat(told.toString()).contains("junk.json holds no examples");
    }

    @Test
    void examples_too_large_for_agents_are_refused_also_without_a_trial() throws Exception {
        Path large = Files.writeString(directory.resolve("large.json"),
                "{\"inputs\": [[1]], \"outputs\": [1]}" + " ".repeat(16 << 20));
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, MODELS.resolve("sklearn-default/model.onnx"), "--untried", "--examples",
                    large.toString())).isEqualTo(2);
        }
        assertThat(told.toString()).contains("large.json is larger than the 16 MiB");
    }

    @Test
    void a_profile_that_powershell_saved_is_sent_as_agents_read_it() throws Exception {
        Path model = MODELS.resolve("sklearn-default/model.onnx");
        Path profile = Files.writeString(directory.resolve("profile.json"), "{\"schema\":1,\"sketches\":[]}");
        try (var region = new FakeRegion("us-east")) {
            for (Path file : List.of(model, profile)) {
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(file).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{}");
            Files.writeString(profile, "\uFEFF" + Files.readString(profile), StandardCharsets.UTF_16LE);

            assertThat(register(region, model, "--reference-profile", profile.toString())).as(told.toString()).isZero();
        }
    }

    @Test
    void a_profile_of_an_input_that_the_model_does_not_have_is_pointed_out() throws Exception {
        Path model = MODELS.resolve("sklearn-default/model.onnx");
        double[] values = IntStream.range(0, 50).asDoubleStream().toArray();
        var sketches = Stream.of("X[0]", "x[0]", "x[1]", "score").map(name -> ReferenceSketch.of(name, values))
                .toList();
        Path profile = Files.write(directory.resolve("profile.json"),
                ReferenceBlob.write(new RecordJson(), ReferenceProfile.of(sketches)).bytes());
        try (var region = new FakeRegion("us-east")) {
            register(region, model, "--reference-profile", profile.toString());
        }
        assertThat(told.toString()).contains("the reference profile names x, but the model reads X,", "such as X[0]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x:FP32:-1,2                | label:INT64:-1 | x[1] score | score: the model's first output, label, holds no fractions
            x:FP32:-1,2                | y:FP32:-1      | x[1] x[2] x[3] | x[2], x[3]: x ends with x[1]
            age:FP32:-1,1 n:INT64:-1,1 | y:FP32:-1      | age[0] n[0] | n[0]: only a request's first input is compared, and the model's first is age
            x:FP32:-1,20,15            | y:FP32:-1      | x[0] score | x[0], score: the model's first input, x, has more than 256 numbers
            words:BYTES:-1             | y:FP32:-1      | score | score: the model's first input, words, holds texts
            x:FP32:-1,256              | y:FP16:-1,3    | x[255] score |
            x:FP32:-1,-1,2             | y:FP64:-1      | x[9] score |
            x:FP32:3                   | y:FP32:1       | x[2] |
            """)
    void columns_of_a_profile_that_no_agent_compares_are_named(String inputs, String outputs, String columns,
            @Nullable String warning) throws Exception {
        double[] values = IntStream.range(0, 50).asDoubleStream().toArray();
        Path profile = Files.write(directory.resolve("profile.json"), ReferenceBlob.write(new RecordJson(),
                ReferenceProfile.of(Stream.of(columns.split(" ")).map(c -> ReferenceSketch.of(c, values)).toList()))
                .bytes());
        Path schema = Files.writeString(directory.resolve("io.json"),
                "{\"inputs\": %s, \"outputs\": %s}".formatted(tensors(inputs), tensors(outputs)));
        try (var region = new FakeRegion("us-east")) {
            register(region, MODELS.resolve("sklearn-default/model.onnx"), "--untried", "--io-schema",
                    schema.toString(), "--reference-profile", profile.toString());
        }
        assertThat(told.toString().lines().filter(line -> line.startsWith("warning"))).containsExactlyElementsOf(
                Stream.ofNullable(warning).map("warning: no drift will be found in "::concat).toList());
    }

    private static List<String> tensors(String brief) {
        return Stream.of(brief.split(" ")).map(tensor -> tensor.replaceFirst("(.*):(.*):(.*)",
                "{\"name\": \"$1\", \"datatype\": \"$2\", \"shape\": [$3]}")).toList();
    }

    @Test
    void a_format_in_capitals_is_tried_and_has_its_weights_too() throws Exception {
        Path model = MODELS.resolve("torch-weights-beside/model.onnx");
        try (var region = new FakeRegion("us-east")) {
            for (String file : List.of("model.onnx", "model.onnx.data")) {
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(model.resolveSibling(file)).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{}");

            assertThat(register(region, model, "--format", "ONNX")).as(told.toString()).isZero();
            assertThat(List.copyOf(region.asked).getLast().body()).contains("model.onnx.data", "scores");
        }
    }

    @Test
    void a_file_outside_the_model_s_directory_is_not_sent_as_its_weights() throws Exception {
        // a name of the same length keeps the file whole
        Path model = Files.writeString(Files.createDirectory(directory.resolve("downloads")).resolve("model.onnx"),
                Files.readString(MODELS.resolve("torch-weights-beside/model.onnx"), StandardCharsets.ISO_8859_1)
                        .replace("model.onnx.data", "../private.text"),
                StandardCharsets.ISO_8859_1);
        Files.writeString(directory.resolve("private.text"), "not for the registry");

        assertThat(namesSent(model, "--untried")).containsExactly("model.onnx");
        assertThat(told.toString()).contains("warning", "../private.text");
    }

    @Test
    void a_model_of_mlflow_is_registered_with_the_files_of_its_directory() throws Exception {
        Path model = directory.resolve(".models/iris");
        for (String name : List.of("MLmodel", "model.pkl", "code/helper.py", ".env", ".git/config")) {
            Files.createDirectories(model.resolve(name).resolveSibling(""));
            Files.writeString(model.resolve(name), name);
        }

        assertThat(namesSent(model, "--format", "mlflow")).containsExactly("MLmodel", "code/helper.py", "model.pkl");
    }

    @Test
    void a_directory_is_refused_before_anything_is_sent_if_it_is_empty_too_full_linked_or_to_be_tried()
            throws Exception {
        Path model = Files.createDirectory(directory.resolve("iris"));
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, model)).isEqualTo(2);
            assertThat(register(region, model, "--format", "mlflow")).isEqualTo(2);
            for (int i = 0; i <= 400; i++) {
                Files.createFile(model.resolve("part-" + i));
            }
            assertThat(register(region, model, "--format", "mlflow")).isEqualTo(2);
            Files.createSymbolicLink(model.resolve("link"), directory.resolve("tokens.json"));
            assertThat(register(region, model, "--format", "mlflow")).isEqualTo(2);

            assertThat(told.toString()).contains("name the ONNX file in it", "has no files", "more than 400 files",
                    "link is a symbolic link");
            assertThat(region.asked).isEmpty();
        }
    }

    @Test
    void a_directory_with_a_cluster_s_tokens_is_not_sent_but_a_tokenizer_of_that_name_is() throws Exception {
        Path work = Files.createDirectory(directory.resolve("work"));
        Path tokens = Files.writeString(work.resolve("tokens.json"), "{}");
        Path weights = Files.writeString(work.resolve("model.safetensors"), "weights");
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        Files.setPosixFilePermissions(weights, PosixFilePermissions.fromString("rw-------"));
        try (var region = new FakeRegion("us-east")) {
            assertThat(register(region, work, "--format", "mlflow")).isEqualTo(2);
            assertThat(told.toString()).contains("tokens.json looks like a key or a token");
            assertThat(region.asked).isEmpty();
        }

        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(namesSent(work, "--format", "mlflow")).containsExactly("model.safetensors", "tokens.json");
    }

    /** The files of a version that a region gets, which would take any file of the test. */
    private List<String> namesSent(Path model, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--io-schema", Files.writeString(directory.resolve("io.json"), "{}").toString()));
        try (var region = new FakeRegion("us-east"); Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                region.answer("PUT /v1/artifacts/" + ArtifactFile.of(file).digest(), 201, "{}");
            }
            region.answer("POST /v1/models/m/versions", 201, "{}");

            assertThat(register(region, model, words.toArray(String[]::new))).as(told.toString()).isZero();
            return new ObjectMapper().readTree(List.copyOf(region.asked).getLast().body()).path("artifacts")
                    .findValuesAsText("name");
        }
    }

    @Test
    void a_pointer_of_git_lfs_in_a_directory_is_named() throws Exception {
        Path model = Files.createDirectory(directory.resolve("clone"));
        Files.writeString(model.resolve("model.pkl"), "version https://git-lfs.github.com/spec/v1\n");
        try (var region = new FakeRegion("us-east")) {
            register(region, model, "--format", "mlflow");
        }
        assertThat(told.toString()).contains("model.pkl is a pointer of Git LFS");
    }
}
