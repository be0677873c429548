package io.althing.serving.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.AnswerRoom;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipReader;
import io.althing.serving.oip.Rows;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.runtime.Categories;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Trial;
import io.althing.serving.runtime.UpstreamRelay;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.runtime.WarmUp;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A forest of two classes, asked what scikit-learn answered. */
class ExamplesTest {
    private static final String ROWS = "\"inputs\": [[-1, 0.2, -1, -0.5], [1.5, -1, 2, 0.6]]";

    private final Path file;

    ExamplesTest(@TempDir Path directory) {
        this.file = directory.resolve(Examples.NAME);
    }

    private void register(String examples) throws Exception {
        register("two-classes-forest", examples);
    }

    private void register(String model, String examples) throws Exception {
        Files.writeString(file, examples);
        Path onnx = Path.of(Objects
                .requireNonNull(ExamplesTest.class.getResource("/outside/models/" + model + "/model.onnx")).toURI());
        TrialProcess.here(new WantedVersion(new ModelName("model"), new VersionId("v1"), onnx, ModelSchema.UNKNOWN),
                Optional.of(file));
    }

    private String refusal(String examples) {
        var refused = new Object() {
            String why = "";
        };
        assertThatThrownBy(() -> register(examples)).isInstanceOfSatisfying(ModelLoadException.class,
                e -> refused.why = e.why());
        return refused.why;
    }

    @Test
    void the_examples_say_how_far_a_number_may_differ() throws Exception {
        String coarse = "{\"inputs\": [[-1, 0.2, -1, -0.5]], \"outputs\": {\"output_probability\": [[0.98, 0.02]]}";

        assertThat(refusal(coarse + "}")).contains("differ by up to 0.015", "\"tolerance\"");
        register(coarse + ", \"tolerance\": 0.02, \"batch\": 8}");
        assertThat(refusal(coarse + ", \"tolerance\": \"1 %\"}")).contains("'tolerance' must be a number");
    }

    @Test
    void a_version_that_answers_as_the_library_that_trained_it_is_taken() throws Exception {
        register("{" + ROWS + ", \"outputs\": [0, 1]}");
        register("{\"inputs\": {\"X\": [[-1, 0.2, -1, -0.5]]}, \"outputs\": {\"output_label\": [0],"
                + " \"output_probability\": [[0.99437, 0.00563]]}}");
    }

    @Test
    void a_forest_that_differs_only_where_values_are_missing_is_refused_with_the_remedy_for_that() {
        String rows = "{\"inputs\": [[-1, 0.2, -1, -0.5], [NaN, -1, 2, 0.6], [1.5, null, 2, 0.6]], \"outputs\": ";

        assertThat(refusal(rows + "[0, 7, 7]}")).contains("2 of them lack a value", "SimpleImputer");
        assertThat(refusal(rows + "[7, 7, 7]}")).contains("Export the model again").doesNotContain("SimpleImputer");
    }

    @Test
    void a_forest_that_differs_only_where_its_trees_tie_is_refused_with_the_remedy_for_that() {
        String rows = "{" + ROWS + ", \"outputs\": {\"output_label\": [1, 0], \"output_probability\": ";

        assertThat(refusal(rows + "[[0.5, 0.5], [0.5, 0.5]]}}")).contains("2 of them", "odd number of trees");
        assertThat(refusal(rows + "[[0.5, 0.5], [0.6, 0.4]]}}")).contains("Export the model again");
        assertThat(refusal(rows + "[[0, 0], [1, 1]]}}")).contains("Export the model again");
    }

    /** A server that answers its input, and whose clock moves on by the time that this takes. */
    private static final class Echo implements UpstreamRelay {
        private final long millisARequest;
        private final long millisARow;
        private final List<Integer> asked = new ArrayList<>();
        private long now;

        Echo(long millisARequest, long millisARow) {
            this.millisARequest = millisARequest;
            this.millisARow = millisARow;
        }

        @Override
        public ModelSchema schema() {
            List<TensorSpec> column = List.of(new TensorSpec("x", "FP32", List.of(-1L, 1L)));
            return new ModelSchema(column, column);
        }

        @Override
        public Answer relay(OipMessage request, Duration patience, AnswerRoom room) throws InferenceException {
            List<Tensor> inputs = OipReader.request(request).question().inputs();
            asked.add(inputs.getFirst().size());
            now += Duration.ofMillis(millisARequest + millisARow * asked.getLast()).toNanos();
            return new Answer(request, inputs);
        }

        @Override
        public void close() {}
    }

    private List<Integer> rowsAsked(Echo server) throws Exception {
        return rowsAsked(server, server);
    }

    private List<Integer> rowsAsked(LoadedModel model, Echo server) throws Exception {
        List<Integer> rows = IntStream.range(0, 300).boxed().toList();
        Files.writeString(file, "{\"inputs\": " + rows + ", \"outputs\": " + rows + "}");
        assertThat(Examples.difference(model, file, () -> server.now)).isEmpty();
        assertThat(server.asked.stream().mapToInt(Integer::intValue).sum()).isEqualTo(rows.size());
        return server.asked;
    }

    @Test
    void examples_do_not_keep_a_slow_server_from_its_other_callers() throws Exception {
        assertThat(rowsAsked(new Echo(0, 250))).allMatch(rows -> rows <= 2);
        assertThat(rowsAsked(new Echo(5, 20))).allMatch(rows -> rows * 20 < 1000);
        assertThat(rowsAsked(new Echo(0, 3000))).allMatch(rows -> rows <= 2);
    }

    @Test
    void a_model_that_has_time_for_one_row_only_is_tried_and_warmed_with_one() throws Exception {
        var server = new Echo(0, 6000);
        Files.writeString(file, "{\"inputs\": [1, 2], \"outputs\": [1, 2]}");
        var examples = new Trial.Known(Examples.some(file, server.schema()), Categories.NONE);

        WarmUp.run(server, ModelSchema.UNKNOWN, examples, Duration.ofSeconds(10));
        WarmUp.run(server, ModelSchema.UNKNOWN, Trial.Known.NOTHING, Duration.ofSeconds(10));

        assertThat(server.asked).containsOnly(1);
    }

    @Test
    void a_server_to_which_more_rows_make_little_difference_gets_many_examples_at_once() throws Exception {
        assertThat(rowsAsked(new Echo(5, 1))).contains(100).hasSizeLessThan(10);
        assertThat(rowsAsked(new Echo(2000, 1))).contains(100).hasSizeLessThan(10);
    }

    /** The same as a model that the agent runs itself, which takes so many rows at least. */
    private record Own(Echo echo, int least) implements LoadedModel {
        @Override
        public ModelSchema schema() {
            return echo.schema();
        }

        @Override
        public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
            if (Rows.of(request.inputs().getFirst()) < least) {
                throw new InferenceException(InferenceException.Fault.MODEL, "too few rows");
            }
            return echo.infer(request, patience);
        }

        @Override
        public void close() {}
    }

    @Test
    void examples_take_a_heavy_model_no_more_memory_and_time_than_three_rows() throws Exception {
        var echo = new Echo(0, 1300);
        assertThat(rowsAsked(new Own(echo, 1), echo)).containsOnly(3);
    }

    @Test
    void a_model_that_needs_many_rows_gets_its_examples_together() throws Exception {
        var echo = new Echo(0, 25);
        assertThat(rowsAsked(new Own(echo, 10), echo)).containsExactly(300);
    }

    @Test
    void examples_of_grey_pictures_take_little_more_memory_than_their_file() throws Exception {
        ModelSchema schema = new Echo(0, 0).schema();
        String picture = "[" + "[0], ".repeat(783) + "[0]]";
        Files.writeString(file, "{\"inputs\": [" + (picture + ", ").repeat(199) + picture + "], \"outputs\": ["
                + "0, ".repeat(199) + "0]}");
        assertThat(Examples.some(file, schema)).hasSize(2);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        Examples.some(file, schema);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8 * Files.size(file));
    }

    @Test
    void examples_may_be_written_in_utf_16() throws Exception {
        Files.writeString(file, "{\"inputs\": [1, 2], \"outputs\": [1, 2]}", StandardCharsets.UTF_16);
        assertThat(Examples.difference(new Echo(0, 0), file, () -> 0)).isEmpty();
    }

    @Test
    void the_examples_of_a_ranker_are_one_list() throws Exception {
        register("ranker", "{\"inputs\": [[1], [1], [1], [1]], \"outputs\": [0.25, 0.25, 0.25, 0.25]}");
    }

    @Test
    void examples_may_have_missing_values() throws Exception {
        register("lightgbm-missing-values",
                "{\"inputs\": [[null, -1, 0, 0], [NaN, 1, 0, 0], [0.5, -1, 0, 0]], \"outputs\": [1, 0, 0]}");
    }

    @Test
    void a_model_that_refuses_invented_values_is_tried_with_its_examples() throws Exception {
        register("sklearn-strict-codes", "{\"inputs\": [[30, 50], [70, 70]], \"outputs\": [0, 1]}");
    }

    @Test
    void a_version_that_answers_otherwise_is_refused_and_told_where() {
        assertThat(refusal("{" + ROWS + ", \"outputs\": [0, 0]}")).startsWith("1 of 2 examples are answered otherwise")
                .contains("in example 2 'output_label' is 1, not 0");
        assertThat(refusal("{" + ROWS + ", \"outputs\": {\"output_probability\": [[0.99437, 0.00563], [0.5, 0.5]]}}"))
                .contains("in example 2 'output_probability'");
    }

    @Test
    void one_example_of_hundred_may_fall_on_the_other_side_of_a_threshold() throws IOException {
        StringBuilder inputs = new StringBuilder("[-1, 0.2, -1, -0.5]");
        StringBuilder outputs = new StringBuilder("1");
        for (int i = 1; i < 100; i++) {
            inputs.append(", [-1, 0.2, -1, -0.5]");
            outputs.append(", 0");
        }
        assertThat(org.assertj.core.api.Assertions
                .catchThrowable(() -> register("{\"inputs\": [" + inputs + "], \"outputs\": [" + outputs + "]}")))
                .isNull();
    }

    @Test
    void a_file_that_holds_no_examples_of_the_model_is_refused_with_what_is_wrong() {
        assertThat(refusal("{" + ROWS + ", \"outputs\": [0]}")).contains("2 rows of inputs, and 1 of 'output_label'");
        assertThat(refusal("{" + ROWS + "}")).contains("need 'outputs'").contains("output_label, output_probability");
        assertThat(refusal("{\"inputs\": {\"age\": [1]}, \"outputs\": [0]}")).contains("need 'inputs'");
        assertThat(refusal("{\"inputs\": [], \"outputs\": []}")).contains("0 rows");
        assertThat(refusal("inputs")).contains("no JSON");
        assertThat(refusal("{" + ROWS + ", \"outputs\": [0, ")).contains("no JSON");
        assertThat(refusal("{" + ROWS + ", \"outputs\": [0, 1]} {}")).contains("no JSON");
    }

    @Test
    void an_infinite_answer_of_the_library_equals_no_finite_one() {
        assertThat(
                refusal("{" + ROWS + ", \"outputs\": {\"output_probability\": [[0.99437, 0.00563], [1e999, 1e999]]}}"))
                .contains("in example 2");
    }

    @Test
    void class_names_that_read_as_the_same_number_are_different_answers() throws Exception {
        register("sklearn-emoji", "{\"inputs\": [[\"plain\"], [\"👎\"]], \"outputs\": [\"01\", \"😢\"]}");
        assertThatThrownBy(() -> register("sklearn-emoji", "{\"inputs\": [[\"plain\"]], \"outputs\": [\"1\"]}"))
                .hasMessageContaining("is 01, not 1");
    }
}
