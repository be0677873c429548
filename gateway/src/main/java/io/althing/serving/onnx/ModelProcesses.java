package io.althing.serving.onnx;

import io.althing.files.Trees;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.RestartedModel;
import io.althing.serving.runtime.TimeLimits;
import io.althing.serving.runtime.VersionFiles;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * Runs ONNX files, each version in a process of its own: no model can read a key, spend another version's memory or time, or end the agent. A
 * process that ends is started again.
 */
public final class ModelProcesses implements ModelRuntime {
    /** What a version may use if nobody says otherwise. */
    public static final long USUAL_MEMORY = 4L << 30;

    /** Every system takes a socket's path of 100 bytes, and 30 of them are for its own directory and name. */
    private static final int LONGEST_PATH = 70;

    private final Sandbox sandbox;
    private final Duration patience;
    private final Path sockets;
    private final TimeLimits limits = new TimeLimits();
    private final int askers = Runtime.getRuntime().availableProcessors() + 1;
    private final ScheduledThreadPoolExecutor starts = new ScheduledThreadPoolExecutor(1,
            Thread.ofPlatform().name("models").daemon(true).factory());

    /**
     * @param memoryBytes how much memory the process of a version may use
     * @param patience how long a caller is kept waiting
     */
    public ModelProcesses(long memoryBytes, Duration patience) {
        this(memoryBytes, patience, Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** With the usual patience. */
    public ModelProcesses(long memoryBytes) {
        this(memoryBytes, Loading.USUAL_DEADLINE);
    }

    /** @param temporary where sockets are made; may be relative, which it is not in a model's process */
    ModelProcesses(long memoryBytes, Duration patience, Path temporary) {
        this.patience = patience;
        this.sandbox = Sandbox.of(memoryBytes);
        Path usual = temporary.toAbsolutePath();
        this.sockets = usual.toString().getBytes(StandardCharsets.UTF_8).length <= LONGEST_PATH
                ? usual
                : Path.of("/tmp");
    }

    @Override
    public LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared)
            throws ModelLoadException {
        var wanted = new WantedVersion(model, version, artifact.toAbsolutePath(), declared);
        return new RestartedProcess(() -> start(wanted), model + " " + version, starts);
    }

    private RestartedModel.Life<NonBlockingModel> start(WantedVersion wanted) throws ModelLoadException {
        try {
            // systems remove temporary directories that were unused for some days, so none is kept between starts
            Path own = Files.createTempDirectory(Files.createDirectories(sockets), "models");
            try {
                ModelProcess process = ModelProcess.start((socket, times) -> process(wanted, socket, times),
                        own.resolve("m"), askers, limits, patience, wanted);
                return new RestartedModel.Life<>(process, process.end(), process::kill);
            } finally {
                Trees.delete(own);
            }
        } catch (IOException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(), "there is no place for its socket: " + e,
                    e);
        }
    }

    private Process process(WantedVersion wanted, Path socket, int times) throws IOException {
        Path file = wanted.artifact();
        try {
            // a sandbox ends with the thread that started it, and this one stays
            return starts.submit(() -> sandbox.start(List.of(VersionFiles.home(file), socket.resolveSibling("")),
                    ModelServer.class.getName(),
                    List.of(wanted.model().value(), wanted.version().value(), file.toString(), socket.toString(),
                            "" + times, "" + ModelProcess.LONGEST_ANSWER, "" + patience.toMillis())))
                    .get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the agent stops", e);
        }
    }

    @Override
    public String platform() {
        return "onnxruntime";
    }

    /** Models that are still open end with this process. */
    @Override
    public void close() {
        starts.shutdown();
    }
}
