package io.althing.serving.oip;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.vertx.core.buffer.Buffer;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the bodies of the Open Inference Protocol, version 2 (REST). */
public final class OipWriter {
    private static final JsonFactory JSON = JsonFactory.builder().enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    private OipWriter() {}

    /** What is written into a body. */
    public interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    /** An object with the fields the content writes. */
    public static byte[] object(Content fields) {
        try (ByteArrayBuilder bytes = new ByteArrayBuilder(512)) {
            write(bytes, fields);
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail to be written", e);
        }
    }

    private static byte[] object(Content fields, AnswerRoom room) throws IOException {
        try (ByteArrayBuilder bytes = new ByteArrayBuilder(512)) {
            write(new FilterOutputStream(bytes) {
                @Override
                public void write(byte[] more, int from, int length) throws IOException {
                    room.take(length);
                    out.write(more, from, length);
                }
            }, fields);
            return bytes.toByteArray();
        }
    }

    private static void write(OutputStream to, Content fields) throws IOException {
        try (JsonGenerator json = JSON.createGenerator(to)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        }
    }

    public static byte[] error(String message) {
        return object(json -> json.writeStringField("error", message));
    }

    /**
     * An answer, with those outputs as binary data that the request wants so.
     *
     * @throws IOException if there is no room for it
     */
    public static OipMessage response(ModelName model, VersionId version, OipRequest request, List<Tensor> outputs,
            AnswerRoom room) throws IOException {
        Optional<String> id = request.question().id();
        List<byte[]> behind = new ArrayList<>();
        byte[] head = object(json -> {
            json.writeStringField("model_name", model.value());
            json.writeStringField("model_version", version.value());
            if (id.isPresent()) {
                json.writeStringField("id", id.get());
            }
            json.writeArrayFieldStart("outputs");
            for (Tensor output : outputs) {
                if (request.wantsBinary(output)) {
                    behind.add(BinaryTensors.of(output));
                    room.take(behind.getLast().length);
                    announce(json, output, behind.getLast().length);
                } else {
                    tensor(json, output);
                }
            }
            json.writeEndArray();
        }, room);
        return behind.isEmpty() ? OipMessage.json(head) : joined(head, behind);
    }

    private static OipMessage joined(byte[] head, List<byte[]> behind) {
        var all = Buffer.buffer(head);
        behind.forEach(all::appendBytes);
        return OipMessage.of(all.getBytes(), head.length);
    }

    private static void announce(JsonGenerator json, Tensor tensor, int bytes) throws IOException {
        json.writeStartObject();
        head(json, tensor);
        json.writeObjectFieldStart("parameters");
        json.writeNumberField("binary_data_size", bytes);
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void outputs(JsonGenerator json, InferRequest request, boolean binary) throws IOException {
        if (!request.outputs().isEmpty()) {
            json.writeArrayFieldStart("outputs");
            for (String output : request.outputs()) {
                json.writeStartObject();
                json.writeStringField("name", output);
                if (binary) {
                    switchOn(json, "binary_data");
                }
                json.writeEndObject();
            }
            json.writeEndArray();
        }
    }

    public static byte[] request(InferRequest request) {
        return object(json -> {
            if (request.id().isPresent()) {
                json.writeStringField("id", request.id().get());
            }
            json.writeArrayFieldStart("inputs");
            for (Tensor input : request.inputs()) {
                tensor(json, input);
            }
            json.writeEndArray();
            outputs(json, request, false);
        });
    }

    /** A request whose inputs are binary tensor data, and which wants its outputs so. */
    public static OipMessage binaryRequest(InferRequest request) {
        List<byte[]> behind = request.inputs().stream().map(BinaryTensors::of).toList();
        return joined(object(json -> {
            switchOn(json, "binary_data_output");
            json.writeArrayFieldStart("inputs");
            for (int i = 0; i < behind.size(); i++) {
                announce(json, request.inputs().get(i), behind.get(i).length);
            }
            json.writeEndArray();
            outputs(json, request, true);
        }), behind);
    }

    private static void switchOn(JsonGenerator json, String parameter) throws IOException {
        json.writeObjectFieldStart("parameters");
        json.writeBooleanField(parameter, true);
        json.writeEndObject();
    }

    public static void specs(JsonGenerator json, String field, List<TensorSpec> specs) throws IOException {
        json.writeArrayFieldStart(field);
        for (TensorSpec spec : specs) {
            json.writeStartObject();
            json.writeStringField("name", spec.name());
            json.writeStringField("datatype", spec.datatype());
            json.writeFieldName("shape");
            long[] shape = spec.shape().stream().mapToLong(Long::longValue).toArray();
            json.writeArray(shape, 0, shape.length);
            if (spec.optional()) {
                switchOn(json, "optional");
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void tensor(JsonGenerator json, Tensor tensor) throws IOException {
        json.writeStartObject();
        head(json, tensor);
        json.writeArrayFieldStart("data");
        values(json, tensor, 0, tensor.size());
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void head(JsonGenerator json, Tensor tensor) throws IOException {
        json.writeStringField("name", tensor.name());
        json.writeStringField("datatype", tensor.datatype());
        json.writeFieldName("shape");
        json.writeArray(tensor.shape(), 0, tensor.shape().length);
    }

    /** Writes the values from one place up to before another, without brackets. A missing fraction is {@code null}. */
    public static void values(JsonGenerator json, Tensor tensor, int from, int to) throws IOException {
        switch (tensor) {
            case Tensor.Floats floats -> {
                for (int i = from; i < to; i++) {
                    float value = floats.values()[i];
                    if (Float.isNaN(value)) {
                        json.writeNull();
                    } else {
                        json.writeNumber(value);
                    }
                }
            }
            case Tensor.Doubles doubles -> {
                for (int i = from; i < to; i++) {
                    double value = doubles.values()[i];
                    if (Double.isNaN(value)) {
                        json.writeNull();
                    } else {
                        json.writeNumber(value);
                    }
                }
            }
            case Tensor.Longs longs -> {
                boolean truths = longs.datatype().equals(Datatype.BOOL.name());
                for (int i = from; i < to; i++) {
                    long value = longs.at(i);
                    if (truths) {
                        json.writeBoolean(value != 0);
                    } else {
                        json.writeNumber(value);
                    }
                }
            }
            case Tensor.Texts texts -> {
                for (int i = from; i < to; i++) {
                    json.writeString(texts.values()[i]);
                }
            }
        }
    }
}
