package io.althing.registry.artifact;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What goes into a model and what comes out, in the words of the Open Inference Protocol v2. */
public record IoSchema(List<Tensor> inputs, List<Tensor> outputs) {
    public static final IoSchema EMPTY = new IoSchema(List.of(), List.of());
    private static final Pattern CLASSES = Pattern.compile("(?i)label|class");
    private static final List<String> DATATYPES = List.of("BOOL", "UINT8", "UINT16", "UINT32", "UINT64", "INT8",
            "INT16", "INT32", "INT64", "FP16", "BF16", "FP32", "FP64", "BYTES");

    /** @throws IllegalArgumentException if an output is optional */
    public IoSchema {
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
        outputs.stream().filter(Tensor::isOptional).findFirst().ifPresent(output -> {
            throw new IllegalArgumentException("output '" + output.name() + "' is optional, which only inputs can be");
        });
    }

    /** Whether inputs or outputs are missing although the files' format has tensors, as that of a language model has not. */
    public boolean isIncompleteFor(List<Artifact> files) {
        return (inputs.isEmpty() || outputs.isEmpty())
                && files.stream().map(Artifact::format).anyMatch(IoSchema::isNeededBy);
    }

    /** Whether a model of this format must name its inputs and outputs. */
    public static boolean isNeededBy(String format) {
        return format.equalsIgnoreCase("onnx") || format.equalsIgnoreCase("mlflow");
    }

    /** What the registry stores although no request or answer can fit it, for people. */
    public Optional<String> mistake() {
        return mistake("input", inputs).or(() -> mistake("output", outputs));
    }

    private static Optional<String> mistake(String side, List<Tensor> tensors) {
        Set<String> names = new HashSet<>();
        for (Tensor tensor : tensors) {
            if (!DATATYPES.contains(tensor.datatype())) {
                return Optional.of(side + " '" + tensor.name() + "' has the datatype '" + tensor.datatype()
                        + "', which no gateway serves; write one of " + String.join(", ", DATATYPES));
            }
            if (!names.add(tensor.name())) {
                return Optional.of(side + " '" + tensor.name() + "' is listed twice");
            }
        }
        return Optional.empty();
    }

    /**
     * One named tensor.
     *
     * @param datatype an Open Inference Protocol v2 datatype, for example {@code FP32}
     * @param shape extents; -1 is a free extent, usually the batch
     * @param optional true for an input that callers may leave out; false is kept as empty
     * @param fill the value that the gateway then gives to each element; without one, the model gets no such input
     */
    public record Tensor(String name, String datatype, List<Long> shape, Optional<Boolean> optional,
            Optional<String> fill) {
        /** @throws IllegalArgumentException if the name is blank, an extent is below -1, or a required tensor has a fill */
        public Tensor {
            shape = List.copyOf(shape);
            optional = optional.filter(Boolean::booleanValue);
            if (name.isBlank() || datatype.isBlank()) {
                throw new IllegalArgumentException("a tensor needs a name and a datatype");
            }
            if (shape.stream().anyMatch(extent -> extent < -1)) {
                throw new IllegalArgumentException("tensor '" + name + "' has an extent below -1");
            }
            if (fill.isPresent() && optional.isEmpty()) {
                throw new IllegalArgumentException("tensor '" + name + "' has a fill, which needs \"optional\": true");
            }
        }

        /** An output, or a required input. */
        public Tensor(String name, String datatype, List<Long> shape) {
            this(name, datatype, shape, Optional.empty(), Optional.empty());
        }

        public boolean isOptional() {
            return optional.isPresent();
        }
    }

    /**
     * Whether an output is taken for the predicted class. The first such output is the prediction; without any, the first output is.
     *
     * @param place among the outputs, from 0
     */
    public static boolean isClass(int place, String name, String datatype, List<Long> shape) {
        boolean scores = datatype.startsWith("FP") || datatype.startsWith("BF") || (quantized(datatype)
                && (shape.stream().anyMatch(length -> length > 1) || shape.lastIndexOf(-1L) > 0));
        return !scores && (place == 0 || CLASSES.matcher(name).find());
    }

    /** Quantized models give their scores in 8 bits. Several wider numbers are ids, such as those of the best classes. */
    public static boolean quantized(String datatype) {
        return datatype.equals("UINT8") || datatype.equals("INT8");
    }
}
