package io.althing.node;

import io.althing.node.config.NodeConfig;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Nodes in the test's own process. */
public final class EmbeddedNodes implements AutoCloseable {
    private final Path machines;
    private final Map<String, Future<NodeMain>> running = new HashMap<>();

    public EmbeddedNodes(Path machines) {
        this.machines = machines;
    }

    /** Returns at once, since seeds wait for each other. */
    public void start(String node) {
        start(node, NodeSeams.none());
    }

    public void start(String node, NodeSeams seams) {
        var start = new FutureTask<>(() -> NodeMain.start(NodeConfig.read(machines.resolve(node).resolve("node.json")),
                seams, fatal -> {}));
        running.put(node, start);
        Thread.ofPlatform().daemon().start(start);
    }

    public void stop(String node) {
        Future<NodeMain> start = running.remove(node);
        if (start != null && !start.cancel(true)) {
            start.resultNow().close();
        }
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
