package io.althing.serving.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.althing.serving.oip.Datatype;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;
import org.junit.jupiter.api.Test;

class TensorBytesTest {
    private static final List<Tensor> ALL = List.of(
            new Tensor.Floats("a", new long[]{1, 2}, new float[]{-0.0f, Float.POSITIVE_INFINITY}),
            new Tensor.Floats("b", Datatype.FP16, new long[]{2}, new float[]{0.5f, 65504}),
            new Tensor.Doubles("c", new long[]{1}, new double[]{Math.PI}),
            new Tensor.Longs("d", Datatype.UINT8, new long[]{3}, new long[]{0, 128, 255}),
            new Tensor.Longs("e", new long[]{}, new long[]{Long.MIN_VALUE}),
            new Tensor.Texts("Größe", new long[]{2, 1}, new String[]{"", "þing"}));
    private static final RecursiveComparisonConfiguration BY_VALUES = RecursiveComparisonConfiguration.builder()
            .withEqualsForType(
                    (one, other) -> one.name().equals(other.name()) && one.datatype().equals(other.datatype())
                            && Arrays.equals(one.shape(), other.shape()) && Arrays.equals(one.values(), other.values()),
                    Tensor.Longs.class)
            .build();

    @Test
    void tensors_of_every_type_arrive_as_they_were() throws Exception {
        InferRequest question = TensorBytes
                .question(TensorBytes.of(7, new InferRequest(Optional.empty(), ALL, List.of("x", "y"))));

        assertThat(question.outputs()).containsExactly("x", "y");
        assertThat(question.inputs()).usingRecursiveComparison(BY_VALUES).isEqualTo(ALL);
        assertThat(TensorBytes.tensors(TensorBytes.of(ALL))).usingRecursiveComparison(BY_VALUES).isEqualTo(ALL);
    }

    @Test
    void whatever_a_hostile_process_says_is_read_or_is_the_models_fault() {
        byte[] good = TensorBytes.of(ALL);
        Random random = new Random(17);
        int refused = 0;
        for (int i = 0; i < 50_000; i++) {
            byte[] bytes = Arrays.copyOf(good, 1 + random.nextInt(good.length));
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            try {
                TensorBytes.tensors(bytes);
            } catch (InferenceException e) {
                assertThat(e.fault()).isEqualTo(InferenceException.Fault.MODEL);
                refused++;
            }
        }
        assertThat(refused).isBetween(25_000, 49_999);
    }

    @Test
    void a_schema_arrives_as_it_was_and_one_that_is_cut_off_is_refused() throws Exception {
        var schema = new ModelSchema(List.of(new TensorSpec("Größe", "BYTES", List.of(-1L, 1L))),
                List.of(new TensorSpec("label", "INT64", List.of()), new TensorSpec("p", "FP32", List.of(-1L))));
        byte[] bytes = TensorBytes.of(schema);

        assertThat(TensorBytes.schema(bytes)).isEqualTo(schema);
        assertThatIOException().isThrownBy(() -> TensorBytes.schema(Arrays.copyOf(bytes, bytes.length - 1)));
    }
}
