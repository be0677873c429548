package io.althing.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MeasuresTest {
    private static final long[] ROW = {1, 2};

    @Test
    void a_row_with_a_missing_value_is_watched_for_drift() {
        Tensor row = new Tensor.Floats("x", ROW, new float[]{3, Float.NaN});

        assertThat(Measures.sight(List.of(row), List.of()).orElseThrow().features()).containsExactly(3, Double.NaN);
    }

    @Test
    void a_row_of_texts_is_not() {
        Tensor row = new Tensor.Texts("x", ROW, new String[]{"a", "b"});

        assertThat(Measures.sight(List.of(row), List.of())).isEmpty();
    }
}
