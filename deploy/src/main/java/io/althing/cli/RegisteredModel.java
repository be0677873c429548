package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Trouble;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.codec.RecordJson;
import io.althing.registry.IoSchema;
import io.althing.registry.ModelName;
import io.althing.registry.VersionId;
import io.althing.serving.ModelFile;
import io.althing.serving.ModelLoadException;
import io.althing.serving.ModelSchema;
import io.althing.serving.TensorSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A model's file before it is registered: whoever registers it learns at once what every region's agent would say later. */
final class RegisteredModel {
    private RegisteredModel() {}

    static SortedMap<String, Path> weights(Path file) {
        try {
            return ModelFile.weights(file);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, Trouble.with(file, e), e);
        }
    }

    /** What the version is registered to read and write: what was declared, if the model agrees, or what the model says. */
    static JsonNode tried(ModelName model, VersionId version, Path file, Optional<JsonNode> declared,
            Optional<Path> examples) {
        try {
            ModelSchema seen = ModelFile.tried(model, version, WholePath.of(file),
                    declared.map(RegisteredModel::schema).orElse(ModelSchema.UNKNOWN), examples);
            return declared.orElseGet(() -> json(seen));
        } catch (ModelLoadException e) {
            throw new UserError(ExitCode.USAGE, "no region's gateway can serve " + file + ": " + e.why()
                    + ". If another server runs it, register it with --untried", e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, file + " and its weights cannot be put into one temporary directory ("
                    + e + "); copy them into one directory, and register the copy", e);
        } catch (ModelFile.Untried e) {
            throw new UserError(ExitCode.USAGE, file + " cannot be tried here, for " + e.getMessage()
                    + "; register with --untried and --io-schema", e);
        }
    }

    private static ModelSchema schema(JsonNode declared) {
        try {
            return ModelSchema.of(new RecordJson().read(IoSchema.class,
                    declared.toString().getBytes(StandardCharsets.UTF_8), RecordJson.Reading.REQUEST));
        } catch (RecordJson.Problem e) {
            throw new UserError(ExitCode.USAGE, "--io-schema: " + e.getMessage(), e);
        }
    }

    private static JsonNode json(ModelSchema seen) {
        ObjectNode json = JsonNodes.object();
        tensors(json.putArray("inputs"), seen.inputs());
        tensors(json.putArray("outputs"), seen.outputs());
        return json;
    }

    private static void tensors(ArrayNode into, List<TensorSpec> tensors) {
        for (TensorSpec tensor : tensors) {
            ArrayNode shape = into.addObject().put("name", tensor.name()).put("datatype", tensor.datatype())
                    .putArray("shape");
            tensor.shape().forEach(length -> shape.add(length));
        }
    }
}
