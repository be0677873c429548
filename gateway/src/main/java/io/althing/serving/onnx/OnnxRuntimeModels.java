package io.althing.serving.onnx;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.SequenceInfo;
import ai.onnxruntime.TensorInfo;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.FixedBatch;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.LostRows;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.TimeLimits;
import io.althing.serving.runtime.Trial;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Runs ONNX files inside this process, on the CPU. Each question is answered by the thread that asks, and ended when its time is over.
 * A version is tried before it is given out: what a file says of its outputs is often not what comes.
 */
public final class OnnxRuntimeModels implements ModelRuntime {
    private final OnnxModel.Shared shared;
    private final Duration patience;
    private final Optional<Path> examples;

    /** Starts ONNX Runtime, of which a process has one. */
    public OnnxRuntimeModels() {
        this(Loading.USUAL_DEADLINE, Optional.empty());
    }

    /**
     * @param patience how long a caller is kept waiting
     * @param examples of the models it will load; those beside a model if that is empty
     */
    OnnxRuntimeModels(Duration patience, Optional<Path> examples) {
        this.shared = new OnnxModel.Shared(OnnxEnvironment.get(), new TimeLimits());
        this.patience = patience;
        this.examples = examples;
    }

    @Override
    public LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared)
            throws ModelLoadException {
        try {
            Optional<String> fault = OnnxFile.fault(artifact);
            if (fault.isPresent()) {
                throw new ModelLoadException(model, version, fault.get());
            }
            return tried(new WantedVersion(model, version, artifact, declared));
        } catch (IOException e) {
            throw new ModelLoadException(model, version, "its file cannot be read: " + e, e);
        }
    }

    /** What the file itself says that the model reads and writes. */
    ModelSchema told(WantedVersion wanted) throws ModelLoadException {
        try (OnnxModel opened = open(wanted.model(), wanted.version(), wanted.artifact())) {
            return opened.schema();
        }
    }

    private OnnxModel open(ModelName model, VersionId version, Path artifact) throws ModelLoadException {
        try (OrtSession.SessionOptions options = options()) {
            OrtSession session = shared.environment().createSession(artifact.toString(), options);
            try {
                return new OnnxModel(shared, session, schema(model, version, session));
            } catch (ModelLoadException | OrtException e) {
                session.close();
                throw e;
            }
        } catch (OrtException e) {
            throw new ModelLoadException(model, version,
                    "ONNX Runtime does not load its file '" + artifact.getFileName() + "': " + OnnxReason.of(e), e);
        }
    }

    private LoadedModel tried(WantedVersion wanted) throws ModelLoadException, IOException {
        ModelName model = wanted.model();
        VersionId version = wanted.version();
        OnnxModel opened = open(model, version, wanted.artifact());
        try {
            Optional<Path> file = examples.or(() -> Examples.beside(wanted.artifact()));
            var known = new Trial.Known(file.map(one -> Examples.some(one, opened.schema())).orElse(List.of()),
                    OnnxFile.categories(wanted.artifact()));
            Trial.Answered answered = Trial.withTwoRows(opened, Trial.ask(opened, wanted.declared(), known, patience));
            return LostRows.around(
                    FixedBatch.around(opened.with(answered, wanted.declared()), answered, known.examples()),
                    wanted.artifact(), file);
        } catch (IOException e) {
            opened.close();
            throw e;
        } catch (InferenceException e) {
            opened.close();
            throw ModelLoadException.unanswered(model, version, e);
        } catch (OrtException | RuntimeException e) {
            opened.close();
            throw new ModelLoadException(model, version, "its answers are not understood: " + e.getMessage(), e);
        }
    }

    @Override
    public String platform() {
        return "onnxruntime";
    }

    /** Runs that go on are still ended at their time. The environment belongs to the process and may be in use by another runtime. */
    @Override
    public void close() {
        // nothing of its own is left
    }

    private static OrtSession.SessionOptions options() throws OrtException {
        OrtSession.SessionOptions options = new OrtSession.SessionOptions();
        options.setIntraOpNumThreads(1);
        options.setInterOpNumThreads(1);
        options.setSessionLogLevel(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
        return options;
    }

    private static ModelSchema schema(ModelName model, VersionId version, OrtSession session)
            throws OrtException, ModelLoadException {
        List<TensorSpec> inputs = new ArrayList<>();
        for (NodeInfo node : session.getInputInfo().values()) {
            if (node.getInfo() instanceof TensorInfo tensor && OnnxTensors.UNSIGNED.containsKey(tensor.onnxType)) {
                throw new ModelLoadException(model, version, "input '" + node.getName() + "' is "
                        + OnnxTensors.UNSIGNED.get(tensor.onnxType) + ", which ONNX Runtime cannot be given from Java;"
                        + " export the model with an input of INT64, or serve it by an upstream");
            }
            inputs.add(spec(node).orElseThrow(() -> notServed(model, version, "input", node)));
        }
        List<TensorSpec> outputs = new ArrayList<>();
        for (NodeInfo node : session.getOutputInfo().values()) {
            outputs.add(OnnxTensors.isTable(node)
                    ? new TensorSpec(node.getName(), "FP32", List.of(-1L, -1L))
                    : spec(node).orElseThrow(() -> notServed(model, version, "output", node)));
        }
        return new ModelSchema(inputs, outputs);
    }

    private static Optional<TensorSpec> spec(NodeInfo node) {
        return node.getInfo() instanceof TensorInfo tensor
                ? OnnxTensors.kind(tensor).map(kind -> new TensorSpec(node.getName(), kind.name(),
                        Arrays.stream(tensor.getShape()).boxed().toList()))
                : Optional.empty();
    }

    private static ModelLoadException notServed(ModelName model, VersionId version, String side, NodeInfo node) {
        String what = node.getInfo() instanceof TensorInfo tensor
                ? "a tensor of " + tensor.onnxType.name().replaceFirst(".*_", "").toLowerCase(java.util.Locale.ROOT)
                : node.getInfo() instanceof SequenceInfo ? "a sequence" : "a map";
        return new ModelLoadException(model, version, side + " '" + node.getName() + "' is " + what
                + ", which the inference protocol cannot carry; export the model with tensors of numbers or texts, or serve it by"
                + " an upstream");
    }
}
