package io.althing.serving.runtime;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.InputCheck;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A runtime without models: each version gives fixed probabilities, and can be told to misbehave. */
public final class FakeModels implements ModelRuntime {
    public static final ModelSchema SCHEMA = new ModelSchema(
            List.of(new TensorSpec("input", "FP32", List.of(-1L, 64L))),
            List.of(new TensorSpec("output", "FP32", List.of(-1L, 10L))));

    /** How a version behaves from its next request on. */
    public enum Mood {
        ANSWERS, AWAY, BUSY, BUSY_LATE, FAILS, GIVES_NAN, HANGS, LOADS, REFUSES, RESTARTS, THROWS
    }

    private final Map<VersionId, Mood> moods = new ConcurrentHashMap<>();
    private final Map<VersionId, ModelSchema> schemas = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> freed = new CompletableFuture<>();
    private final Map<VersionId, CompletableFuture<Void>> freedAlone = new ConcurrentHashMap<>();
    public final AtomicInteger open = new AtomicInteger();
    public final Map<VersionId, AtomicInteger> asked = new ConcurrentHashMap<>();
    public final Map<VersionId, Role> roles = new ConcurrentHashMap<>();

    public void mood(VersionId version, Mood mood) {
        moods.put(version, mood);
    }

    public void schema(VersionId version, ModelSchema schema) {
        schemas.put(version, schema);
    }

    /** Lets hanging requests go. */
    public void free() {
        freed.complete(null);
    }

    /** Lets those of one version go. */
    public void free(VersionId version) {
        freed(version).complete(null);
    }

    private CompletableFuture<Void> freed(VersionId version) {
        return freedAlone.computeIfAbsent(version, name -> freed.copy());
    }

    @Override
    public LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared)
            throws ModelLoadException {
        if (!Files.isReadable(artifact) || !artifact.toString().endsWith(".onnx")) {
            throw new ModelLoadException(model, version, "its file " + artifact + " is not a model");
        }
        open.incrementAndGet();
        return new Fake(version, schemas.getOrDefault(version, SCHEMA));
    }

    @Override
    public String platform() {
        return "fake";
    }

    @Override
    public void close() {
        free();
    }

    private final class Fake implements LoadedModel {
        private final VersionId version;
        private final ModelSchema schema;
        private volatile boolean closed;

        Fake(VersionId version, ModelSchema schema) {
            this.version = version;
            this.schema = schema;
        }

        @Override
        public ModelSchema schema() {
            return schema;
        }

        @Override
        public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
            if (closed) {
                throw new IllegalStateException("the model is closed");
            }
            new InputCheck(schema).require(request);
            asked.computeIfAbsent(version, name -> new AtomicInteger()).incrementAndGet();
            switch (moods.getOrDefault(version, Mood.ANSWERS)) {
                case ANSWERS, GIVES_NAN, RESTARTS -> {
                }
                case AWAY -> throw new InferenceException(Fault.AWAY, "its server cannot be reached");
                case BUSY, LOADS -> throw new InferenceException(Fault.BUSY, "its server has too many requests");
                case BUSY_LATE -> {
                    hang();
                    throw new InferenceException(Fault.BUSY, "it waited too long in its server's queue");
                }
                case FAILS -> throw new InferenceException(Fault.MODEL, "this version fails");
                case REFUSES -> throw new InferenceException(Fault.REQUEST, "this version refuses");
                case THROWS -> throw new IllegalStateException("a bug");
                case HANGS -> hang();
            }
            int rows = (int) request.inputs().getFirst().shape()[0];
            float[] probabilities = new float[rows * 10];
            int digit = Math.floorMod(version.value().hashCode(), 10);
            float best = moods.get(version) == Mood.GIVES_NAN ? Float.NaN : 1;
            for (int row = 0; row < rows; row++) {
                probabilities[row * 10 + digit] = best;
            }
            return List.of(new Tensor.Floats("output", new long[]{rows, 10}, probabilities));
        }

        @Override
        public boolean restarting() {
            return moods.get(version) == Mood.RESTARTS;
        }

        @Override
        public boolean loading() {
            return moods.get(version) == Mood.LOADS;
        }

        @Override
        public void serves(Role role) {
            roles.put(version, role);
        }

        private void hang() {
            freed(version).join();
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                open.decrementAndGet();
            }
        }
    }
}
