package io.althing.serving.runtime;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import java.nio.file.Path;

/** Whatever can run models. Safe for use by several threads. */
public interface ModelRuntime extends AutoCloseable {
    /**
     * Makes a version ready to be asked. Blocks until it is; loading the same version twice gives two independent handles.
     *
     * @param artifact the version's file, its other files beside it, unchanged while the handle is open; a runtime that holds
     *        its own copy ignores it
     * @param declared what the version was registered to read and write; empty lists where nobody said
     * @throws ModelLoadException if it cannot be served; nothing stays behind
     */
    LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared) throws ModelLoadException;

    /** Loads a version that is about to get that role. */
    default LoadedModel load(WantedVersion wanted, Role role) throws ModelLoadException {
        return load(wanted.model(), wanted.version(), wanted.artifact(), wanted.declared());
    }

    /** Loads a version of which nobody said what it reads and writes. */
    default LoadedModel load(ModelName model, VersionId version, Path artifact) throws ModelLoadException {
        return load(model, version, artifact, ModelSchema.UNKNOWN);
    }

    /** Whether it must be told which of a version's files is the model. */
    default boolean needsFile() {
        return true;
    }

    /** What kind of runtime this is, in the protocol's {@code platform} field, such as {@code onnxruntime}. */
    String platform();

    /** Frees what the runtime itself holds; handles still open are to be closed before. */
    @Override
    void close();
}
