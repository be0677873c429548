package io.althing.serving.upstream;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.Addresses;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.Credentials;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.ServerProcess;
import io.althing.serving.runtime.WantedVersion;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;

/** Loads versions from a server of the Open Inference Protocol for tests, whether it says that they are ready or not. */
public final class UpstreamRuntime implements ModelRuntime {
    private static final String VERSION = "$version";

    private final String base;
    private final Duration timeout;
    private final TensorConnector connector;

    /**
     * @param base such as {@code http://models.internal:8000}, without the {@code /v2}; {@code $model} and {@code $version} in it stand
     *        for the registry's names, and with {@code $version} each address has one version, which the path does not name. A server that
     *        has a name of its own for its model is given in full, such as {@code http://127.0.0.1:8000/v2/models/mlflow-model}
     * @param timeout how long one question may take, answer included
     */
    public UpstreamRuntime(URI base, Duration timeout) {
        this(base, timeout, System::nanoTime);
    }

    UpstreamRuntime(URI base, Duration timeout, LongSupplier nanoClock) {
        this.base = Addresses.withoutPassword(base, "upstream").toString().replaceFirst("/+$", "");
        this.timeout = timeout;
        this.connector = new TensorConnector(OipDialect::new, new Servers(nanoClock));
    }

    @Override
    public UpstreamModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared)
            throws ModelLoadException {
        var endpoint = new Endpoint(Protocol.OIP, URI.create(filled(base, model.value(), version.value())),
                Optional.empty(), base.contains(VERSION), Credentials.NONE, timeout, OptionalInt.empty(),
                Endpoint.USUAL_LOADING, ServerProcess.FOREIGN);
        return connector.describe(endpoint, new WantedVersion(model, version, artifact, declared));
    }

    @Override
    public boolean needsFile() {
        return false;
    }

    @Override
    public String platform() {
        return "upstream";
    }

    @Override
    public void close() {
        // connections end by themselves
    }

    private static String filled(String base, String model, String version) {
        return base.replace("$model", model).replace(VERSION, version);
    }
}
