package io.althing.mlflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.althing.registry.artifact.IoSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class OnnxGraphTest {
    private static final IoSchema.Tensor X = new IoSchema.Tensor("x", "FP32", List.of(-1L, -1L));
    private static final IoSchema.Tensor LABEL = new IoSchema.Tensor("label", "INT64", List.of(-1L));

    private static ByteString field(int number, ByteString... parts) {
        return UnknownFieldSet.newBuilder()
                .addField(number,
                        UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFrom(List.of(parts)))
                                .build())
                .build().toByteString();
    }

    private static ByteString text(int number, String text) {
        return field(number, ByteString.copyFromUtf8(text));
    }

    private static ByteString first(long value) {
        return UnknownFieldSet.newBuilder().mergeVarintField(1, (int) value).build().toByteString();
    }

    private static ByteString tensor(int side, String name, int type, ByteString... dimensions) {
        return field(side, text(1, name), field(2, field(1, first(type), field(2, dimensions))));
    }

    @Test
    void inputs_are_those_that_are_no_weights_and_a_sequence_of_maps_is_a_table() throws IOException {
        ByteString open = field(1, text(2, "rows"));
        ByteString maps = field(4, field(1, field(5, first(7), field(2, field(1, first(1))))));
        ByteString model = field(7, tensor(11, "x", 1, open, field(1, first(4))), tensor(11, "w", 1),
                field(5, text(9, "weights"), text(8, "w")), tensor(12, "label", 7, open),
                field(12, text(1, "p"), field(2, maps)));

        assertThat(OnnxGraph.schema(model.newInput()))
                .isEqualTo(new IoSchema(List.of(new IoSchema.Tensor("x", "FP32", List.of(-1L, 4L))),
                        List.of(LABEL, new IoSchema.Tensor("p", "FP32", List.of(-1L, -1L)))));
        assertThat(OnnxGraph.schema(model.substring(0, model.size() - 3).newInput())).isEqualTo(IoSchema.EMPTY);
    }

    @Test
    void a_signature_counts_only_where_it_agrees_with_the_graph() {
        ModelFile file = ModelFile.of("""
                flavors: {onnx: {data: model.onnx}}
                signature:
                  inputs: '[{"name": "x", "type": "tensor", "tensor-spec": {"dtype": "float32", "shape": [-1, 4]}}]'
                  outputs: '[{"name": "guess", "type": "tensor", "tensor-spec": {"dtype": "int64", "shape": [-1]}}]'
                """.getBytes(StandardCharsets.UTF_8));

        assertThat(file.with(new IoSchema(List.of(X), List.of(LABEL))).schema())
                .isEqualTo(new IoSchema(List.of(new IoSchema.Tensor("x", "FP32", List.of(-1L, 4L))), List.of(LABEL)));
    }
}
