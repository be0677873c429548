package io.althing.serving.oip;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.drift.ReferenceProfile;
import io.althing.canary.drift.ReferenceSketch;
import io.althing.earlywarning.RequestWatch;
import io.althing.serving.evidence.Arm;
import io.althing.telemetry.Sighting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestMetricsTest {
    private static final long[] ROW = {1, 2};

    @Test
    void a_row_with_a_missing_value_is_watched_for_drift() {
        Tensor row = new Tensor.Floats("x", ROW, new float[]{3, Float.NaN});

        assertThat(RequestMetrics.sight(List.of(row), List.of(), ModelSchema.UNKNOWN).orElseThrow().features())
                .containsExactly(3, Double.NaN);
    }

    @Test
    void the_order_in_which_a_caller_names_tensors_changes_nothing() {
        var schema = new ModelSchema(List.of(spec("age"), spec("visits")), List.of(spec("p"), spec("logit")));
        List<Tensor> inputs = List.of(one("visits", 7), one("age", 40));

        RequestMetrics.Sight seen = RequestMetrics.sight(inputs, List.of(one("logit", 3), one("p", 0.5f)), schema)
                .orElseThrow();

        assertThat(seen.input()).isEqualTo("age");
        assertThat(seen.score()).hasValue(0.5);
        assertThat(RequestMetrics.sight(inputs, List.of(one("logit", 3)), schema).orElseThrow().score()).isEmpty();
    }

    @Test
    void a_row_is_watched_also_if_an_upstream_takes_other_names_than_the_schema_has() {
        var schema = new ModelSchema(List.of(spec("x")), List.of(spec("p")));

        RequestMetrics.Sight seen = RequestMetrics.sight(List.of(one("input-0", 7)), List.of(one("p", 0.5f)), schema)
                .orElseThrow();

        assertThat(seen.features()).containsExactly(7);
        assertThat(seen.score()).hasValue(0.5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x[0]", "input-0[0]"})
    void an_only_input_is_compared_with_a_profile_under_the_name_of_the_schema_or_of_callers(String column) {
        var schema = new ModelSchema(List.of(spec("x")), List.of());
        var watch = new RequestWatch(
                Optional.of(ReferenceProfile.of(List.of(ReferenceSketch.of(column, new double[100])))), 1,
                Instant.EPOCH);
        RequestMetrics.Sight seen = RequestMetrics.sight(List.of(one("input-0", 7)), List.of(), schema).orElseThrow();

        watch.check(IntStream.range(0, 50).mapToObj(user -> new Sighting("user-" + user, Arm.CANARY, seen)).toList(),
                Instant.EPOCH);

        assertThat(watch.findings(1).getLast().logEvidence()).isGreaterThan(Math.log(1_000));
    }

    @Test
    void an_output_that_the_schema_does_not_name_is_no_score() {
        var schema = new ModelSchema(List.of(spec("x")), List.of(spec("p")));

        assertThat(RequestMetrics.sight(List.of(one("x", 7)), List.of(one("margin", -3)), schema).orElseThrow().score())
                .isEmpty();
    }

    @Test
    void a_list_with_an_answer_for_each_number_is_several_rows_unless_the_model_fixes_its_length() {
        List<Tensor> list = List.of(new Tensor.Floats("x", new long[]{2}, new float[]{3, 4}));
        List<Tensor> each = List.of(new Tensor.Floats("p", new long[]{2}, new float[]{0.1f, 0.9f}));

        assertThat(RequestMetrics.sight(list, each, ModelSchema.UNKNOWN)).isEmpty();
        assertThat(RequestMetrics.sight(list, each, listOf(-1))).isEmpty();
        assertThat(RequestMetrics.sight(list, each, listOf(2))).isPresent();
        assertThat(RequestMetrics.sight(list, List.of(one("p", 0.5f)), listOf(-1))).isPresent();
    }

    private static ModelSchema listOf(long length) {
        return new ModelSchema(List.of(new TensorSpec("x", "FP32", List.of(length))), List.of());
    }

    private static TensorSpec spec(String name) {
        return new TensorSpec(name, "FP32", List.of(-1L, 1L));
    }

    private static Tensor one(String name, float value) {
        return new Tensor.Floats(name, new long[]{1, 1}, new float[]{value});
    }

    @Test
    void a_row_of_texts_is_not() {
        Tensor row = new Tensor.Texts("x", ROW, new String[]{"a", "b"});

        assertThat(RequestMetrics.sight(List.of(row), List.of(), ModelSchema.UNKNOWN)).isEmpty();
    }
}
