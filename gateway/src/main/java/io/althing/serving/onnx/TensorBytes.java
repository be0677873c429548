package io.althing.serving.onnx;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.BinaryTensors;
import io.althing.serving.oip.Datatype;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.runtime.WantedVersion;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How questions and answers travel between an agent and a model's process: for each tensor its name, datatype and shape, and the values as in
 * {@link BinaryTensors}. Reading the protocol's JSON twice more would take as long as a small model.
 */
final class TensorBytes {
    private static final Datatype[] KINDS = Datatype.values();

    private TensorBytes() {}

    private interface Content {
        void write(DataOutputStream out) throws IOException;
    }

    /** The number of a version in its process, with which all that the agent sends begins. */
    static byte[] of(int number) {
        return bytes(out -> out.writeInt(number));
    }

    static int number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt();
    }

    static byte[] of(int number, WantedVersion wanted) {
        return bytes(out -> {
            out.writeInt(number);
            text(out, wanted.model().value());
            text(out, wanted.version().value());
            text(out, wanted.artifact().toString());
            out.write(of(wanted.declared()));
        });
    }

    /** Of what the agent has written. */
    static WantedVersion wanted(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes).position(Integer.BYTES);
        return new WantedVersion(new ModelName(text(in)), new VersionId(text(in)), Path.of(text(in)),
                new ModelSchema(specs(in), specs(in)));
    }

    /** A question without its id. */
    static byte[] of(int number, InferRequest question) {
        return bytes(out -> {
            out.writeInt(number);
            out.writeInt(question.outputs().size());
            for (String output : question.outputs()) {
                text(out, output);
            }
            tensors(out, question.inputs());
        });
    }

    static byte[] of(List<Tensor> tensors) {
        return bytes(out -> tensors(out, tensors));
    }

    static byte[] of(ModelSchema schema) {
        return bytes(out -> {
            specs(out, schema.inputs());
            specs(out, schema.outputs());
        });
    }

    private static void specs(DataOutputStream out, List<TensorSpec> specs) throws IOException {
        out.writeInt(specs.size());
        for (TensorSpec spec : specs) {
            text(out, spec.name());
            text(out, spec.datatype());
            out.writeInt(spec.shape().size());
            for (long length : spec.shape()) {
                out.writeLong(length);
            }
            out.writeBoolean(spec.optional());
            out.writeBoolean(spec.fill().isPresent());
            if (spec.fill().isPresent()) {
                text(out, spec.fill().get());
            }
        }
    }

    private static byte[] bytes(Content content) {
        var bytes = new ByteArrayOutputStream(512);
        try {
            content.write(new DataOutputStream(bytes));
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail to be written", e);
        }
    }

    private static void text(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static void tensors(DataOutputStream out, List<Tensor> tensors) throws IOException {
        for (Tensor tensor : tensors) {
            text(out, tensor.name());
            out.writeByte(Datatype.valueOf(tensor.datatype()).ordinal());
            long[] shape = tensor.shape();
            out.writeByte(shape.length);
            for (long length : shape) {
                out.writeLong(length);
            }
            byte[] values = BinaryTensors.of(tensor);
            out.writeInt(values.length);
            out.write(values);
        }
    }

    /** @throws InferenceException if that is no question */
    static InferRequest question(byte[] bytes) throws InferenceException {
        return read(bytes, in -> {
            in.position(Integer.BYTES);
            List<String> outputs = new ArrayList<>();
            for (int left = in.getInt(); left > 0; left--) {
                outputs.add(text(in));
            }
            return new InferRequest(Optional.empty(), tensors(in), outputs);
        });
    }

    /** @throws InferenceException if those are no tensors, whatever else the bytes are */
    static List<Tensor> tensors(byte[] bytes) throws InferenceException {
        return read(bytes, TensorBytes::tensors);
    }

    /** @throws IOException if that is no schema */
    static ModelSchema schema(byte[] bytes) throws IOException {
        try {
            return read(bytes, in -> new ModelSchema(specs(in), specs(in)));
        } catch (InferenceException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static List<TensorSpec> specs(ByteBuffer in) {
        List<TensorSpec> specs = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            String name = text(in);
            String datatype = text(in);
            List<Long> shape = new ArrayList<>();
            for (int dimensions = in.getInt(); dimensions > 0; dimensions--) {
                shape.add(in.getLong());
            }
            boolean optional = in.get() != 0;
            Optional<String> fill = in.get() != 0 ? Optional.of(text(in)) : Optional.empty();
            specs.add(new TensorSpec(name, datatype, shape, optional, fill));
        }
        return specs;
    }

    private interface Reader<T> {
        T read(ByteBuffer in) throws InferenceException;
    }

    private static <T> T read(byte[] bytes, Reader<T> reader) throws InferenceException {
        try {
            return reader.read(ByteBuffer.wrap(bytes));
        } catch (InferenceException | BufferUnderflowException | IndexOutOfBoundsException
                | IllegalArgumentException e) {
            throw new InferenceException(InferenceException.Fault.MODEL, "the model's process says what cannot be read",
                    e);
        }
    }

    private static List<Tensor> tensors(ByteBuffer in) throws InferenceException {
        List<Tensor> tensors = new ArrayList<>();
        BinaryTensors values = new BinaryTensors(in);
        while (in.hasRemaining()) {
            String name = text(in);
            Datatype datatype = KINDS[in.get()];
            long[] shape = new long[Byte.toUnsignedInt(in.get())];
            for (int i = 0; i < shape.length; i++) {
                shape[i] = in.getLong();
            }
            tensors.add(values.next(name, name, datatype, shape, in.getInt()));
        }
        return tensors;
    }

    private static String text(ByteBuffer in) {
        int length = in.getInt();
        ByteBuffer text = in.slice(in.position(), length);
        in.position(in.position() + length);
        return StandardCharsets.UTF_8.decode(text).toString();
    }
}
