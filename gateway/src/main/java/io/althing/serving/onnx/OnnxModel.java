package io.althing.serving.onnx;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.InputCheck;
import io.althing.serving.oip.MissingValues;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.TimeLimits;
import io.althing.serving.runtime.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** One ONNX session. */
final class OnnxModel implements LoadedModel {
    /** What all sessions of a runtime share: ONNX Runtime itself, and what ends runs. */
    record Shared(OrtEnvironment environment, TimeLimits limits) {}

    /** A request of so many rows gives its memory back. A smaller one is quicker if it finds that of the last. */
    private static final int BATCH = 256;

    private final Shared shared;
    private final OrtSession session;
    private final ModelSchema schema;
    private final InputCheck check;
    private final Set<String> allOutputs;
    /** By input; a name is empty where the file gives none. */
    private final Map<String, List<String>> dimensions = new HashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Optional<InferRequest> answered;

    OnnxModel(Shared shared, OrtSession session, ModelSchema schema) throws OrtException {
        this(shared, session, schema, Optional.empty());
    }

    private OnnxModel(Shared shared, OrtSession session, ModelSchema schema, Optional<InferRequest> answered)
            throws OrtException {
        this.answered = answered;
        this.shared = shared;
        this.session = session;
        this.schema = schema;
        this.check = new InputCheck(schema);
        this.allOutputs = new LinkedHashSet<>(schema.outputs().stream().map(TensorSpec::name).toList());
        session.getInputInfo().forEach((name, input) -> {
            if (input.getInfo() instanceof TensorInfo tensor) {
                dimensions.put(name, List.of(tensor.getDimensionNames()));
            }
        });
    }

    /** This session, with what the trial and the declared schema tell about it. */
    OnnxModel with(Trial.Answered trial, ModelSchema declared) throws OrtException {
        return new OnnxModel(shared, session, trial.seen(schema, declared, tables()), Optional.of(trial.request()));
    }

    /** The outputs that come as maps and leave as tables, which therefore have as many columns each time. */
    private Set<String> tables() throws OrtException {
        return session.getOutputInfo().values().stream().filter(OnnxTensors::isTable).map(NodeInfo::getName)
                .collect(Collectors.toSet());
    }

    @Override
    public ModelSchema schema() {
        return schema;
    }

    @Override
    public Optional<InferRequest> answered() {
        return answered;
    }

    @Override
    public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
        if (closed.get()) {
            throw new IllegalStateException("the model is closed");
        }
        check.require(request);
        if (check.hasNoRows(request)) {
            return check.nothing(request);
        }
        Set<String> wanted = request.outputs().isEmpty() ? allOutputs : new LinkedHashSet<>(request.outputs());
        Map<String, OnnxTensor> inputs = new HashMap<>();
        try {
            for (Tensor tensor : request.inputs()) {
                inputs.put(tensor.name(), OnnxTensors.toOnnx(shared.environment(), tensor));
            }
            return run(inputs, wanted, wanted.equals(allOutputs) ? Optional.empty() : MissingValues.of(request),
                    patience);
        } catch (OrtException e) {
            throw OnnxReason.ofRequest(request, e)
                    .or(() -> check.unequalRows(request).or(() -> unequalLengths(request))
                            .map(unequal -> unequal + "; the model says: " + OnnxReason.of(e)))
                    .map(refused -> new InferenceException(Fault.REQUEST, refused, e))
                    .orElseGet(() -> new InferenceException(Fault.MODEL, "the model failed: " + OnnxReason.of(e), e));
        } finally {
            inputs.values().forEach(OnnxTensor::close);
        }
    }

    /** A likely cause where the model fails: lengths differ that its file calls by one name. */
    private Optional<String> unequalLengths(InferRequest request) {
        record Length(String input, long value) {}
        Map<String, Length> first = new HashMap<>();
        for (Tensor input : request.inputs()) {
            List<String> names = dimensions.getOrDefault(input.name(), List.of());
            for (int i = 0; i < names.size(); i++) {
                var length = new Length(input.name(), input.shape()[i]);
                Length other = first.computeIfAbsent(names.get(i), name -> length);
                if (!names.get(i).isEmpty() && other.value() != length.value()) {
                    return Optional.of("the dimension '" + names.get(i) + "' is " + other.value() + " in "
                            + other.input() + " and " + length.value() + " in " + length.input());
                }
            }
        }
        return Optional.empty();
    }

    /** @param missing if present, the outputs that are not wanted are computed too: they show whether the model reads missing values */
    private List<Tensor> run(Map<String, OnnxTensor> inputs, Set<String> wanted, Optional<MissingValues> missing,
            Duration patience) throws OrtException, InferenceException {
        Set<String> computed = missing.isPresent() ? allOutputs : wanted;
        try (OnnxRun run = new OnnxRun(shared.limits(), patience)) {
            if (isBatch(inputs)) {
                run.givesMemoryBack();
            }
            try (OrtSession.Result result = session.run(inputs, computed, run.options())) {
                for (String name : computed) {
                    if (missing.isPresent() && !wanted.contains(name)) {
                        missing.get().requireRead(OnnxTensors.fromOnnx(name, result.get(name).orElseThrow()));
                    }
                }
                List<Tensor> outputs = new ArrayList<>(wanted.size());
                for (String name : wanted) {
                    outputs.add(OnnxTensors.fromOnnx(name, result.get(name).orElseThrow()));
                }
                return outputs;
            } catch (OrtException e) {
                if (run.ended()) {
                    throw new InferenceException(Fault.LATE,
                            "the model gave no answer within " + patience.toMillis() + " ms and was stopped", e);
                }
                throw e;
            }
        }
    }

    private static boolean isBatch(Map<String, OnnxTensor> inputs) {
        for (OnnxTensor input : inputs.values()) {
            long[] shape = input.getInfo().getShape();
            if (shape.length > 0 && shape[0] >= BATCH) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            try {
                session.close();
            } catch (OrtException e) {
                throw new IllegalStateException("an ONNX session cannot be closed", e);
            }
        }
    }
}
