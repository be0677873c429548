package io.althing.serving.oip;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.Agreement;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When two answers to the same request agree. */
class AnswerSampleTest {
    private static AnswerSample sample(Tensor output) {
        return Prediction.sample(List.of(new long[]{output.shape()[0], 4}), List.of(output), ModelSchema.UNKNOWN)
                .orElseThrow();
    }

    private static AnswerSample row(String name, float... values) {
        return sample(new Tensor.Floats(name, new long[]{1, values.length}, values));
    }

    private static Agreement rule(@Nullable BigDecimal tolerance, @Nullable BigDecimal cosine) {
        return new Agreement(Optional.ofNullable(tolerance), Optional.ofNullable(cosine));
    }

    /** The same vector for each length, plus so much noise. */
    private static float[] vector(int length, double noise) {
        var own = new Random(1);
        var other = new Random(2);
        float[] values = new float[length];
        for (int i = 0; i < length; i++) {
            values[i] = (float) (own.nextGaussian() + noise * other.nextGaussian());
        }
        return values;
    }

    @ParameterizedTest
    @CsvSource({"0.6, 0.9, , true", "0.49, 0.51, , false", "200, 215, , true", "200, 230, , false", "200, 0, , false",
            "-0.3, -0.35, , true", "0.49, 0.51, 0.05, true", "0.6, 0.9, 0.05, false", "200, 201, 0.001, false",
            "7, 7, 0, true"})
    void numbers_agree_within_a_tolerance_and_probabilities_by_their_side_unless_one_is_set(float stable, float canary,
            BigDecimal tolerance, boolean agree) {
        assertThat(row("y", stable).agrees(row("y", canary), rule(tolerance, null))).isEqualTo(agree);
    }

    @ParameterizedTest
    @CsvSource({"384, 0.1, , true", "384, 0.1, 0.999, false", "384, 100, , false", "384, 0.5, 0.8, true",
            "8, 0.3, 0.999, false", "100000, 0.1, , true", "100000, 1, , false"})
    void vectors_agree_by_their_cosine(int length, double noise, BigDecimal cosine, boolean agree) {
        assertThat(row("y", vector(length, 0)).agrees(row("y", vector(length, noise)), rule(null, cosine)))
                .isEqualTo(agree);
    }

    @Test
    void a_vector_of_zeros_or_of_another_length_agrees_with_no_embedding() {
        AnswerSample stable = row("y", vector(384, 0));

        assertThat(stable.agrees(row("y", new float[384]), Agreement.USUAL)).isFalse();
        assertThat(stable.agrees(row("y", vector(256, 0)), Agreement.USUAL)).isFalse();
    }

    @Test
    void scores_of_classes_agree_by_the_largest() {
        float[] one = vector(100, 0);
        float[] other = vector(100, 3);
        one[7] = 20;
        other[7] = 20;

        assertThat(row("logits", one).agrees(row("logits", other), Agreement.USUAL)).isTrue();
        assertThat(row("y", 0.1f, 0.9f).agrees(row("y", 0.45f, 0.55f), Agreement.USUAL)).isTrue();
        assertThat(row("y", 0.51f, 0.49f).agrees(row("y", 0.49f, 0.51f), Agreement.USUAL)).isFalse();
    }

    @Test
    void a_batch_is_judged_by_its_first_row() {
        AnswerSample stable = sample(new Tensor.Longs("label", new long[]{2}, new long[]{3, 4}));

        assertThat(stable.prediction()).contains("3");
        assertThat(stable.agrees(sample(new Tensor.Longs("label", new long[]{2}, new long[]{0, 4})), Agreement.USUAL))
                .isFalse();
    }
}
