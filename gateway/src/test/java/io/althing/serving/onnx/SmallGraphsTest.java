package io.althing.serving.onnx;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.InputCheck;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OutputCheck;
import io.althing.serving.oip.Rows;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.runtime.Categories;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.SampleRequests;
import io.althing.serving.runtime.WantedVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ONNX files of one or two operators; {@code graphs/make.py} writes them. */
class SmallGraphsTest {
    static Path file(String graph) throws Exception {
        return Path.of(Objects.requireNonNull(SmallGraphsTest.class.getResource("/graphs/" + graph + ".onnx")).toURI());
    }

    private static Tensor answer(String graph, Tensor... inputs) throws Exception {
        try (var runtime = new OnnxRuntimeModels(); LoadedModel model = runtime.load(DIGITS, V1, file(graph))) {
            InferRequest request = InferRequest.of(inputs);
            List<Tensor> outputs = model.infer(request);
            new OutputCheck(model.schema(), model.blame()).require(request, outputs);
            return outputs.getFirst();
        }
    }

    private static void assertRefused(String words, String graph, Tensor... inputs) {
        assertThatThrownBy(() -> answer(graph, inputs))
                .isInstanceOfSatisfying(InferenceException.class, e -> assertThat(e.fault()).isEqualTo(Fault.REQUEST))
                .hasMessageContaining(words);
    }

    private static Tensor rows(String name, int width, float... values) {
        return new Tensor.Floats(name, new long[]{values.length / width, width}, values);
    }

    @Test
    void a_model_that_squeezes_its_output_answers_one_row_too() throws Exception {
        assertThat(answer("squeeze", rows("x", 1, 7)).shape()).isEmpty();
    }

    @Test
    void a_length_that_a_file_keeps_from_its_export_fails_no_answer() throws Exception {
        assertThat(answer("traced", rows("x", 3, 1, 2, 3)).shape()).containsExactly(1, 3);
    }

    @Test
    void rows_of_a_fixed_batch_whose_answers_differ_in_length_are_not_mixed() {
        assertRefused("send 1 at a time", "ragged", rows("x", 3, 1, 1, 0, 0, 0, 1, 1, 1, 1));
    }

    @Test
    void an_id_that_an_embedding_does_not_have_is_the_callers_fault() {
        assertRefused("index 99 is outside", "embedding", new Tensor.Longs("x", new long[]{1}, new long[]{99}));
    }

    @Test
    void an_id_beyond_a_table_that_is_read_by_indexing_is_the_callers_fault() {
        assertRefused("index 99 is outside", "indexed", new Tensor.Longs("x", new long[]{1, 1}, new long[]{99}));
    }

    @Test
    void an_id_beyond_a_table_that_is_read_by_elements_is_the_callers_fault() {
        assertRefused("an index is outside", "elements", new Tensor.Longs("x", new long[]{1}, new long[]{99}));
    }

    @Test
    void a_category_that_naive_bayes_never_saw_is_the_callers_fault() {
        assertRefused("index 7 is none of the 3 categories", "categories", rows("x", 1, 7));
        assertRefused("index -1 is none of the 3 categories", "categories", rows("x", 1, -1));
    }

    @Test
    void a_missing_value_that_a_binarizer_refuses_is_the_callers_fault() {
        assertRefused("does not read missing values", "binarized-root", rows("x", 1, Float.NaN));
    }

    @Test
    void a_nan_or_a_neighbour_that_the_model_computes_itself_is_its_own_fault() {
        for (String graph : List.of("binarized-root", "neighbours")) {
            assertThatThrownBy(() -> answer(graph, rows("x", 1, -1))).isInstanceOfSatisfying(InferenceException.class,
                    e -> assertThat(e.fault()).isEqualTo(Fault.MODEL));
        }
    }

    @Test
    void doubles_that_differ_in_the_last_bit_do_not_make_a_fixed_batch_a_ranker() {
        Tensor answer = new Tensor.Doubles("y", new long[]{1}, new double[]{0.3});

        assertThat(Rows.alike(answer, new Tensor.Doubles("y", new long[]{1}, new double[]{0.1 + 0.2}))).isTrue();
        assertThat(Rows.alike(answer, new Tensor.Doubles("y", new long[]{1}, new double[]{0.3000001}))).isFalse();
    }

    @Test
    void columns_with_different_numbers_of_rows_are_the_callers_fault() {
        assertRefused("[x 2, z 1]", "columns", rows("x", 1, 1, 2), rows("z", 1, 1));
    }

    @Test
    void a_mask_of_another_length_than_its_words_is_the_callers_fault() {
        assertRefused("'length' is 3 in x and 2 in z", "masked", rows("x", 3, 1, 2, 3), rows("z", 2, 1, 1));
    }

    @Test
    void a_column_without_rows_beside_one_with_rows_is_the_callers_fault() throws Exception {
        assertRefused("input 'x' has no rows", "columns", rows("x", 1), rows("z", 1, 1));
        assertThat(answer("columns", rows("x", 1), rows("z", 1)).size()).isZero();
    }

    @Test
    void a_request_has_no_rows_though_an_input_of_fixed_size_has_values() throws Exception {
        var check = new InputCheck(new ModelSchema(List.of(new TensorSpec("x", "FP32", List.of(-1L, 1L)),
                new TensorSpec("threshold", "FP32", List.of(1L, 1L))), List.of()));
        InferRequest request = InferRequest.of(rows("x", 1), rows("threshold", 1, 0.5f));

        check.require(request);
        assertThat(check.hasNoRows(request)).isTrue();
    }

    @Test
    void half_an_emoji_and_a_zero_reach_the_model_as_valid_text() throws Exception {
        assertThat(echo("good \ud83d")).isEqualTo("good ?");
        assertThat(echo("a\0b")).isEqualTo("a\uFFFDb");
    }

    private static String echo(String text) throws Exception {
        return ((Tensor.Texts) answer("echo", new Tensor.Texts("x", new long[]{1}, new String[]{text}))).values()[0];
    }

    private static ModelSchema tried(Path file, ModelSchema declared, Optional<Path> examples) throws Exception {
        return TrialProcess.here(new WantedVersion(DIGITS, V1, file, declared), examples);
    }

    private static void register(String graph, Path directory, String inputs, String outputs) throws Exception {
        tried(file(graph), ModelSchema.UNKNOWN, Optional.of(Files.writeString(
                directory.resolve(Examples.NAME), "{\"inputs\": " + inputs + ", \"outputs\": " + outputs + "}")));
    }

    @Test
    void a_model_that_takes_one_row_only_is_compared_with_its_examples(@TempDir Path directory) throws Exception {
        register("single", directory, "[[1], [2], [3]]", "[1, 2, 3]");
        assertThatThrownBy(() -> register("single", directory, "[[1], [2], [3]]", "[1, 2, 4]"))
                .hasMessageContaining("in example 3");
    }

    @Test
    void an_export_that_gives_several_rows_one_answer_is_not_registered_though_it_answers_each_example_alone(
            @TempDir Path directory) {
        for (String inputs : List.of("[[1, 3], [4, 6]]", "[[1, 3], [5]]")) {
            assertThatThrownBy(() -> register("merged", directory, inputs, "[2, 5]"))
                    .isInstanceOf(ModelLoadException.class).hasMessageContainingAll("'y'", "x.shape[0]");
        }
    }

    @Test
    void a_registered_version_that_gives_several_rows_one_answer_answers_only_single_rows(@TempDir Path directory)
            throws Exception {
        Path examples = Files.writeString(directory.resolve(Examples.NAME),
                "{\"inputs\": [[1, 3], [4, 6]], \"outputs\": [2, 5]}");
        var wanted = new WantedVersion(DIGITS, V1, Files.copy(file("merged"), directory.resolve("m.onnx")),
                ModelSchema.UNKNOWN);
        try (var runtime = new OnnxRuntimeModels();
                LoadedModel model = Loading.ready(runtime, wanted, Optional.of(examples),
                        GatewaySettings.Patience.USUAL)) {
            assertThat(((Tensor.Floats) model.infer(InferRequest.of(rows("x", 2, 1, 3))).getFirst()).values())
                    .containsExactly(2);
            assertThatThrownBy(() -> model.infer(InferRequest.of(rows("x", 2, 1, 3, 4, 6))))
                    .isInstanceOfSatisfying(InferenceException.class, e -> assertThat(e.fault()).isEqualTo(Fault.MODEL))
                    .hasMessageContaining("one row at a time");
        }
    }

    @Test
    void examples_may_differ_in_length(@TempDir Path directory) throws Exception {
        register("traced", directory, "[[1, 2], [3], [4, 5, 6]]", "[[1, 2], [3], [4, 5, 6]]");
    }

    @Test
    void examples_whose_answers_differ_in_length_are_asked_one_by_one(@TempDir Path directory) throws Exception {
        register("nonzero", directory, "[[1, 0], [1, 1], [0, 0]]", "[[0], [0, 1], []]");
    }

    @Test
    void one_example_of_hundred_may_have_an_answer_of_another_length(@TempDir Path directory) throws Exception {
        register("nonzero", directory, "[[1, 1]" + ", [1, 0]".repeat(99) + "]", "[[0]" + ", [0]".repeat(99) + "]");
        assertThatThrownBy(() -> register("nonzero", directory, "[[1, 1]]", "[[0]]"))
                .hasMessageContaining("in example 1 'y' has 2 values, not 1");
    }

    @Test
    void an_answer_of_another_length_does_not_shift_those_of_the_examples_beside_it(@TempDir Path directory)
            throws Exception {
        register("nonzero", directory, "[[1, 1]" + ", [0, 1], [1, 0]".repeat(50) + "]",
                "[[1]" + ", [1], [0]".repeat(50) + "]");
    }

    @Test
    void a_ranker_takes_one_user_with_many_items() throws Exception {
        assertThat(((Tensor.Floats) answer("user-and-items", rows("x", 1, 7), rows("z", 1, 1, 2, 3))).values())
                .containsExactly(7, 1, 7, 2, 7, 3);
        assertThat(((Tensor.Floats) answer("user-and-items", rows("x", 1, 7, 8), rows("z", 1, 1, 2))).values())
                .as("items that do not depend on each other").containsExactly(7, 1, 8, 2);
    }

    @Test
    void a_rankers_list_is_not_asked_item_by_item_where_the_user_is_repeated() throws Exception {
        assertThat(((Tensor.Floats) answer("shares-for-user", rows("x", 1, 7), rows("z", 1, 1, 1))).values())
                .containsOnly(0.5f);
        assertThatThrownBy(() -> answer("shares-for-user", rows("x", 1, 7, 7), rows("z", 1, 1, 1)))
                .isInstanceOf(InferenceException.class);
    }

    @Test
    void a_model_that_needs_a_list_of_more_than_two_rows_is_served() throws Exception {
        assertThat(((Tensor.Floats) answer("best-three", rows("x", 1, 1, 4, 9, 2))).values()).containsExactly(9, 4, 2);
    }

    @Test
    void a_model_that_fails_on_invented_values_is_refused_with_the_remedies() throws Exception {
        var twoRows = new ModelSchema(List.of(new TensorSpec("x", "FP32", List.of(2L, 1L))), List.of());
        Path file = file("best-three");
        assertThatThrownBy(() -> tried(file, twoRows, Optional.empty()))
                .hasMessageContainingAll("--examples", "ioSchema");
    }

    @Test
    void invented_rows_differ_whatever_their_width_so_that_they_show_a_dependence() {
        for (long width = 1; width <= 100; width++) {
            var ranker = new ModelSchema(List.of(new TensorSpec("x", "FP32", List.of(10L, width))), List.of());
            var samples = new SampleRequests(ranker, ModelSchema.UNKNOWN, Categories.NONE);
            Tensor rows = samples.request(samples.sizes().getFirst()).inputs().getFirst();

            assertThat(Rows.alike(Rows.pick(rows, 0), Rows.pick(rows, 1))).as("width %d", width).isFalse();
        }
    }

    @Test
    void a_rankers_fixed_list_is_not_filled_up_though_its_scores_are_small() {
        assertRefused("must have shape [1000, 1]", "long-list", rows("x", 1, 1, 2));
    }

    @Test
    void a_rankers_fixed_list_of_ids_is_not_filled_up() {
        assertRefused("must have shape [1000]", "list-of-ids", new Tensor.Longs("x", new long[]{2}, new long[]{0, 1}));
    }

    @Test
    void a_rankers_fixed_list_is_not_filled_up_though_small_values_are_all_alike_to_it() {
        assertRefused("must have shape [4, 1]", "list-of-prices", rows("x", 1, 10, 20));
    }

    @Test
    void a_rankers_fixed_list_is_not_filled_up_if_only_its_examples_show_the_dependence(@TempDir Path directory)
            throws Exception {
        Path examples = Files.writeString(directory.resolve(Examples.NAME),
                "{\"inputs\": [50, 10, 50, 10], \"outputs\": [0.5, 0, 0.5, 0]}");

        assertThat(tried(file("list-of-counts"), ModelSchema.UNKNOWN, Optional.of(examples))
                .inputs().getFirst().shape()).containsExactly(4L);
    }

    @Test
    void a_fixed_batch_that_fails_on_large_values_is_filled_up() throws Exception {
        assertThat(((Tensor.Floats) answer("batch-of-categories",
                new Tensor.Floats("x", new long[]{2}, new float[]{2, 0}))).values()).containsExactly(9, 7);
    }

    private static ModelSchema registered(String graph, long width) throws Exception {
        return tried(file(graph), new ModelSchema(List.of(), outputs(width)), Optional.empty());
    }

    private static List<TensorSpec> outputs(long width) {
        return List.of(new TensorSpec("y", "FP32", List.of(-1L, width)));
    }

    @Test
    void a_file_that_does_not_tell_its_width_stands_in_for_one_that_does_and_the_reverse() throws Exception {
        var two = new ModelSchema(List.of(), outputs(2));
        assertThat(two.faultsOf(registered("two-targets", 2))).isEmpty();
        assertThat(registered("two-targets", -1).faultsOf(two)).isEmpty();

        assertThatThrownBy(() -> registered("two-targets", 3)).hasMessageContaining("another width");
        var three = new ModelSchema(List.of(), outputs(3));
        try (var runtime = new OnnxRuntimeModels();
                LoadedModel model = runtime.load(DIGITS, V1, file("two-targets"), three)) {
            assertThat(three.faultsOf(model.schema())).hasSize(1);
        }
    }

    @Test
    void rows_that_depend_on_each_other_stay_together_though_one_row_was_declared() throws Exception {
        var declared = new ModelSchema(List.of(new TensorSpec("x", "FP32", List.of(1L, 1L))), List.of());
        try (var runtime = new OnnxRuntimeModels();
                LoadedModel model = runtime.load(DIGITS, V1, file("shares"), declared)) {
            assertThat(((Tensor.Floats) model.infer(InferRequest.of(rows("x", 1, 3, 3))).getFirst()).values())
                    .containsExactly(0.5f, 0.5f);
        }
    }

    @Test
    void a_version_whose_examples_callers_would_get_500_for_is_not_registered(@TempDir Path directory) {
        assertThatThrownBy(() -> register("logarithm", directory, "[1, 0, 0]", "[0, -Infinity, -Infinity]"))
                .isInstanceOf(ModelLoadException.class).hasMessageContainingAll("2 of 3", "example 2", "500");
    }

    @Test
    void examples_may_have_no_number_as_the_answer_to_a_missing_value(@TempDir Path directory) throws Exception {
        register("logarithm", directory, "[1, NaN, null]", "[0, NaN, NaN]");
    }

    @Test
    void a_registered_version_loads_though_its_examples_have_infinite_answers(@TempDir Path directory)
            throws Exception {
        Path examples = Files.writeString(directory.resolve(Examples.NAME),
                "{\"inputs\": [1, 0], \"outputs\": [0, -Infinity]}");
        try (var runtime = new OnnxRuntimeModels()) {
            Loading.ready(runtime, new WantedVersion(DIGITS, V1, file("logarithm"), ModelSchema.UNKNOWN),
                    Optional.of(examples), GatewaySettings.Patience.USUAL).close();
        }
    }

    @Test
    void a_fixed_batch_is_asked_no_further_rows_once_the_time_is_over() throws Exception {
        try (var runtime = new OnnxRuntimeModels();
                LoadedModel model = runtime.load(DIGITS, V1, file("batch-of-categories"))) {
            InferRequest many = InferRequest.of(new Tensor.Floats("x", new long[]{9}, new float[9]));

            assertThatThrownBy(() -> model.infer(many, Duration.ofNanos(1))).isInstanceOfSatisfying(
                    InferenceException.class, e -> assertThat(e.fault()).isEqualTo(Fault.LATE));
        }
    }
}
