package io.althing.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MeasuresTest {
    private static final long[] ROW = {1, 2};

    @Test
    void a_row_with_a_missing_value_is_watched_for_drift() {
        Tensor row = new Tensor.Floats("x", ROW, new float[]{3, Float.NaN});

        assertThat(Measures.sight(List.of(row), List.of(), ModelSchema.UNKNOWN).orElseThrow().features())
                .containsExactly(3, Double.NaN);
    }

    @Test
    void the_order_in_which_a_caller_names_tensors_changes_nothing() {
        var schema = new ModelSchema(List.of(spec("age"), spec("visits")), List.of(spec("p"), spec("logit")));
        List<Tensor> inputs = List.of(one("visits", 7), one("age", 40));

        Measures.Sight seen = Measures.sight(inputs, List.of(one("logit", 3), one("p", 0.5f)), schema).orElseThrow();

        assertThat(seen.input()).isEqualTo("age");
        assertThat(seen.score()).hasValue(0.5);
        assertThat(Measures.sight(inputs, List.of(one("logit", 3)), schema).orElseThrow().score()).isEmpty();
    }

    @Test
    void a_row_is_watched_also_if_an_upstream_takes_other_names_than_the_schema_has() {
        var schema = new ModelSchema(List.of(spec("x")), List.of(spec("p")));

        Measures.Sight seen = Measures.sight(List.of(one("input-0", 7)), List.of(one("predict", 0.5f)), schema)
                .orElseThrow();

        assertThat(seen.features()).containsExactly(7);
        assertThat(seen.score()).hasValue(0.5);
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

        assertThat(Measures.sight(List.of(row), List.of(), ModelSchema.UNKNOWN)).isEmpty();
    }
}
