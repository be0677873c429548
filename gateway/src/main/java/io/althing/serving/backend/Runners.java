package io.althing.serving.backend;

import io.althing.serving.onnx.ModelMemory;
import io.althing.serving.onnx.ModelProcesses;
import io.althing.serving.runtime.ModelRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The runners of one agent, and the processes that they start. Safe for use by several threads. */
public final class Runners implements AutoCloseable {
    private final ModelCommand commands;
    private final ModelMemory memory = new ModelMemory();
    private final Map<Backend.Onnx, ModelRuntime> runtimes = new ConcurrentHashMap<>();
    private final Map<Backend.Server, Runner> servers = new ConcurrentHashMap<>();

    /**
     * @param started a directory of this agent's own, made if it does not exist, where it remembers its servers: those that outlived an agent
     *        before it are ended
     * @throws IOException if the directory cannot be used
     */
    public Runners(Path started) throws IOException {
        this.commands = new ModelCommand(started);
    }

    /** Starts nothing yet. */
    public Runner of(Backend backend) {
        return switch (backend) {
            case Backend.Onnx onnx -> new Runner.OfFiles(runtime(onnx), onnx.timeout());
            case Backend.Server server ->
                servers.computeIfAbsent(server, _ -> new ServerRunner(server, Connectors.of(server), commands));
        };
    }

    /** What runs the files of that backend. */
    public ModelRuntime runtime(Backend.Onnx onnx) {
        return runtimes.computeIfAbsent(onnx,
                _ -> new ModelProcesses(onnx.memoryBytes(), onnx.timeout(), onnx.shares(), memory));
    }

    /** From now on all ONNX processes together keep to so many bytes, or to the usual limit. */
    public void limit(Optional<Long> bytes) {
        memory.limit(bytes.orElseGet(ModelMemory::usualLimit));
    }

    /** Ends all servers, those too whose models still have requests or are being loaded. */
    @Override
    public void close() {
        runtimes.values().forEach(ModelRuntime::close);
        commands.close();
    }
}
