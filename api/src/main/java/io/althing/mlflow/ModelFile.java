package io.althing.mlflow;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.althing.registry.artifact.IoSchema;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * What the file {@code MLmodel} says of a model.
 *
 * @param schema as MLServer has it, or as the signature has it for ONNX; without inputs or outputs if the signature does not give tensors
 * @param trainer the library that made the model, with its version
 * @param graph the name of the ONNX file
 */
record ModelFile(IoSchema schema, Optional<String> trainer, Optional<String> run, Optional<String> graph) {
    static final String NAME = "MLmodel";
    static final int MOST_BYTES = 1 << 20;
    static final ModelFile NONE = new ModelFile(IoSchema.EMPTY, Optional.empty(), Optional.empty(), Optional.empty());

    private static final int MOST_TENSORS = 256;
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Map<String, String> COLUMNS = Map.of("boolean", "BOOL", "integer", "INT32", "long", "INT64",
            "float", "FP32", "double", "FP64",
            "string", "BYTES", "binary", "BYTES", "datetime", "BYTES");

    /** A file that cannot be understood says nothing: MLflow's server registers such a model too. */
    static ModelFile of(byte[] bytes) {
        try {
            Object file = new Load(LoadSettings.builder().build()).loadFromInputStream(new ByteArrayInputStream(bytes));
            boolean onnx = at(file, "flavors", "onnx").isPresent();
            Optional<String> flavor = text(file, "flavors", "python_function", "loader_module")
                    .map(module -> module.replaceFirst("^mlflow\\.", ""));
            return new ModelFile(
                    new IoSchema(tensors(file, "inputs", onnx), tensors(file, "outputs", onnx)),
                    flavor.map(name -> name
                            + text(file, "flavors", name, name + "_version").map(version -> " " + version).orElse("")),
                    text(file, "run_id"), text(file, "flavors", "onnx", "data"));
        } catch (YamlEngineException | JsonProcessingException | IllegalArgumentException | StackOverflowError e) {
            return NONE;
        }
    }

    /** An ONNX graph is what runs. The signature counts where it agrees, since it may fix lengths that the graph leaves open. */
    ModelFile with(IoSchema declared) {
        IoSchema both = new IoSchema(
                schema.inputs().size() == declared.inputs().size() && agree(schema.inputs(), declared.inputs())
                        ? schema.inputs()
                        : declared.inputs(),
                !schema.outputs().isEmpty() && agree(schema.outputs(), declared.outputs())
                        ? schema.outputs()
                        : declared.outputs());
        return declared.inputs().isEmpty() || declared.outputs().isEmpty()
                || declared.inputs().size() + declared.outputs().size() > MOST_TENSORS
                        ? this
                        : new ModelFile(both, trainer, run, graph);
    }

    private static boolean agree(List<IoSchema.Tensor> signature, List<IoSchema.Tensor> declared) {
        return signature.stream().allMatch(told -> declared.stream().anyMatch(real -> real.name().equals(told.name())
                && real.datatype().equals(told.datatype()) && real.shape().size() == told.shape().size()));
    }

    private static Optional<Object> at(Object file, String... path) {
        Optional<Object> found = Optional.ofNullable(file);
        for (String key : path) {
            found = found.flatMap(value -> value instanceof Map<?, ?> fields
                    ? Optional.ofNullable(fields.get(key))
                    : Optional.empty());
        }
        return found;
    }

    private static Optional<String> text(Object file, String... path) {
        return at(file, path).filter(String.class::isInstance).map(String.class::cast);
    }

    private static List<IoSchema.Tensor> tensors(Object file, String side, boolean onnx)
            throws JsonProcessingException {
        JsonNode specs = JSON.readTree(text(file, "signature", side).orElse("[]"));
        boolean output = side.equals("outputs");
        List<IoSchema.Tensor> tensors = new ArrayList<>();
        for (JsonNode spec : specs) {
            JsonNode tensor = spec.path("tensor-spec");
            Optional<String> type = tensor.isObject()
                    ? datatype(tensor.path("dtype").asText())
                    : Optional.ofNullable(COLUMNS.get(spec.path("type").asText()));
            if (type.isEmpty() || specs.size() > MOST_TENSORS
                    || (onnx && !(spec.hasNonNull("name") && tensor.isObject()))) {
                return List.of();
            }
            List<Long> shape = tensor.isObject()
                    ? tensor.path("shape").valueStream().map(JsonNode::asLong).toList()
                    : List.of(-1L, 1L);
            tensors.add(new IoSchema.Tensor(
                    spec.path("name").asText(output ? "output-" + (tensors.size() + 1) : "input-" + tensors.size()),
                    type.get(),
                    output && !onnx && shape.size() == 1 ? List.of(shape.getFirst(), 1L) : shape,
                    Optional.of(true).filter(optional -> !output && !spec.path("required").asBoolean(true)),
                    Optional.empty()));
        }
        return tensors;
    }

    private static Optional<String> datatype(String numpy) {
        if (numpy.matches("bool|u?int(8|16|32|64)|float(16|32|64)")) {
            return Optional.of(numpy.replace("float", "fp").toUpperCase(Locale.ROOT));
        }
        return Optional.of("BYTES").filter(bytes -> numpy.matches("object|str.*|bytes.*"));
    }
}
