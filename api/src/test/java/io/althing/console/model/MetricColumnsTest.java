package io.althing.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricColumnsTest {

    @Test
    void validation_comes_before_training_and_single_classes_come_last() {
        assertThat(MetricColumns.of(
                Stream.of("f1_0", "f1_0", "f1_1", "f1_2", "f1_3", "f1_4", "f1_5", "auc", "loss", "recall", "accuracy",
                        "val_auc", "val_ndcg_at_10", "val_accuracy")))
                .isEqualTo(
                        new MetricColumns(List.of("auc", "loss", "val_accuracy", "val_auc", "val_ndcg_at_10"), true));
    }

    @ParameterizedTest
    @CsvSource({"0.9348258390950491, 0.93483", "1234567.89, 1234568", "1e-05, 1e-05", "0.90, 0.90", "nan, nan",
            "3.4028234663852886e+38, 3.4028E+38", "99999.5, 100000", ".123456789012e-9, 1.2346E-10",
            "far too long a text, far too long…"})
    void a_value_has_five_significant_digits(String value, String shown) {
        assertThat(MetricColumns.brief(value)).isEqualTo(shown);
    }
}
