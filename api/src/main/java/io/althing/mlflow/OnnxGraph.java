package io.althing.mlflow;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.althing.registry.artifact.IoSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The inputs and outputs that an ONNX file declares. Reads the file once and keeps no weights. The numbers are those of onnx.proto. */
final class OnnxGraph {
    /** Tags of fields with a length: the field's number, then three bits. */
    private static final int GRAPH = 7 << 3 | 2;
    private static final int WEIGHTS = 5 << 3 | 2;
    private static final int WEIGHTS_NAME = 8 << 3 | 2;
    private static final int INPUT = 11 << 3 | 2;
    private static final int OUTPUT = 12 << 3 | 2;
    /** Bytes of names and declarations that are kept. */
    private static final int MOST_BYTES = 4 << 20;
    private static final Map<Long, String> DATATYPES = Map.ofEntries(Map.entry(1L, "FP32"), Map.entry(2L, "UINT8"),
            Map.entry(3L, "INT8"), Map.entry(4L, "UINT16"), Map.entry(5L, "INT16"), Map.entry(6L, "INT32"),
            Map.entry(7L, "INT64"), Map.entry(8L, "BYTES"), Map.entry(9L, "BOOL"), Map.entry(10L, "FP16"),
            Map.entry(11L, "FP64"), Map.entry(12L, "UINT32"), Map.entry(13L, "UINT64"));

    private final CodedInputStream in;
    private final Set<String> weights = new HashSet<>();
    private final List<Optional<IoSchema.Tensor>> inputs = new ArrayList<>();
    private final List<IoSchema.Tensor> outputs = new ArrayList<>();
    private long kept;

    private interface FieldReader {
        void read() throws IOException;
    }

    private OnnxGraph(InputStream file) {
        this.in = CodedInputStream.newInstance(file);
    }

    /** Empty if the file is not ONNX, or if an input is no tensor of a known rank. Such an output is left out. */
    static IoSchema schema(InputStream file) throws IOException {
        var graph = new OnnxGraph(file);
        try {
            graph.fields(Map.of(GRAPH, graph::graph));
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            return IoSchema.EMPTY;
        }
        // older exporters list the weights among the inputs
        return graph.inputs.contains(Optional.empty())
                ? IoSchema.EMPTY
                : new IoSchema(graph.inputs.stream().flatMap(Optional::stream)
                        .filter(input -> !graph.weights.contains(input.name())).toList(), graph.outputs);
    }

    private void graph() throws IOException {
        message(Map.of(WEIGHTS, () -> message(Map.of(WEIGHTS_NAME, this::weightsName)),
                INPUT, () -> inputs.add(tensor(UnknownFieldSet.parseFrom(bytes()))),
                OUTPUT, () -> tensor(UnknownFieldSet.parseFrom(bytes())).ifPresent(outputs::add)));
    }

    private void weightsName() throws IOException {
        weights.add(new String(bytes(), StandardCharsets.UTF_8));
    }

    private void message(Map<Integer, FieldReader> readers) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        fields(readers);
        in.popLimit(outer);
    }

    private void fields(Map<Integer, FieldReader> readers) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldReader reader = readers.get(tag);
            if (reader == null) {
                in.skipField(tag);
            } else {
                reader.read();
            }
        }
    }

    private byte[] bytes() throws IOException {
        int size = in.readRawVarint32();
        kept += size + 16L;
        if (kept > MOST_BYTES) {
            throw new InvalidProtocolBufferException("the declarations are too long");
        }
        return in.readRawBytes(size);
    }

    /** A sequence of maps, as ZipMap makes it, is served as a table. */
    private static Optional<IoSchema.Tensor> tensor(UnknownFieldSet value) throws IOException {
        String name = value.getField(1).getLengthDelimitedList().stream().findFirst().map(ByteString::toStringUtf8)
                .orElse("");
        Optional<UnknownFieldSet> cell = part(value, 2, 4, 1, 5, 2, 1);
        if (cell.isPresent()) {
            return datatype(cell.get()).map(type -> new IoSchema.Tensor(name, type, List.of(-1L, -1L)));
        }
        Optional<UnknownFieldSet> shape = part(value, 2, 1, 2);
        if (shape.isEmpty()) {
            return Optional.empty();
        }
        List<Long> lengths = new ArrayList<>();
        for (ByteString dimension : shape.get().getField(1).getLengthDelimitedList()) {
            lengths.add(number(UnknownFieldSet.parseFrom(dimension)).filter(length -> length > 0).orElse(-1L));
        }
        return part(value, 2, 1).flatMap(OnnxGraph::datatype).map(type -> new IoSchema.Tensor(name, type, lengths));
    }

    private static Optional<UnknownFieldSet> part(UnknownFieldSet whole, int... path) throws IOException {
        UnknownFieldSet part = whole;
        for (int field : path) {
            var found = part.getField(field).getLengthDelimitedList();
            if (found.isEmpty()) {
                return Optional.empty();
            }
            part = UnknownFieldSet.parseFrom(found.getFirst());
        }
        return Optional.of(part);
    }

    private static Optional<String> datatype(UnknownFieldSet tensor) {
        return number(tensor).map(DATATYPES::get);
    }

    private static Optional<Long> number(UnknownFieldSet message) {
        return message.getField(1).getVarintList().stream().findFirst();
    }
}
