package io.althing.serving.backend;

import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.RestartedModel;
import io.althing.serving.runtime.ServerProcess;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs versions by commands of the user's, such as one that starts MLServer on a port that it is given. A server that ends is started again on the
 * same port. It has the agent's environment and rights. Safe for use by several threads.
 */
final class ModelCommand implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelCommand.class);
    private static final long LOOK_MILLIS = 250;

    private final ScheduledThreadPoolExecutor clock;
    private final StartedServers started;
    /** By port. */
    private final Map<Integer, Running> running = new ConcurrentHashMap<>();
    /** A server binds its port only seconds after its start; until then the system takes it for free. */
    private final Set<Integer> given = ConcurrentHashMap.newKeySet();

    /**
     * @param end completing it ends the server
     * @param gone completed when its processes have ended or were killed
     */
    private record Running(CompletableFuture<String> end, CompletableFuture<Void> gone) {}

    /** Asks the server on a port once whether it is ready. */
    interface Probe {
        LoadedModel ask(int port) throws ModelLoadException;
    }

    /** One version's server, over all of its restarts. */
    final class Started implements ServerProcess {
        private final int port;
        private final RestartedModel<LoadedModel> lives;
        private final AtomicBoolean closed = new AtomicBoolean();

        private Started(int port, RestartedModel<LoadedModel> lives) {
            this.port = port;
            this.lives = lives;
        }

        int port() {
            return port;
        }

        @Override
        public boolean restarting() {
            return lives.restarting();
        }

        @Override
        public Optional<String> missing() {
            return lives.down();
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                lives.close();
                free(port);
            }
        }
    }

    /** @param started see {@link StartedServers#open} */
    ModelCommand(Path started) throws IOException {
        this.started = StartedServers.open(started);
        this.clock = new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("models").daemon(true).factory());
    }

    /**
     * Starts a server, and waits until it is ready.
     *
     * @param loading how long that may take, each time
     * @param command program and arguments, for a port
     */
    Started start(WantedVersion wanted, Duration loading, IntFunction<List<String>> command, Probe probe)
            throws ModelLoadException {
        int port;
        try {
            port = freePort();
        } catch (IOException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(), "no port is free for its server: " + e,
                    e);
        }
        try {
            return new Started(port, new RestartedModel<>(() -> life(wanted, port, loading, command.apply(port), probe),
                    wanted.model() + " " + wanted.version(), clock));
        } catch (ModelLoadException | RuntimeException | Error e) {
            free(port);
            throw e;
        }
    }

    private RestartedModel.Life<LoadedModel> life(WantedVersion wanted, int port, Duration loading,
            List<String> command, Probe probe) throws ModelLoadException {
        gone(port).join();
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException e) {
            throw new ModelLoadException(wanted.model(), wanted.version(),
                    "the agent's 'command' does not start: " + e.getMessage(), e);
        }
        CompletableFuture<String> end = watch(port, process);
        try (LoadedModel model = ready(wanted, port, loading, probe, end)) {
            started.note(process.toHandle());
            return new RestartedModel.Life<>(model, end, end::complete);
        } catch (ModelLoadException | RuntimeException | Error e) {
            end.complete("its model is not served");
            throw e;
        }
    }

    private CompletableFuture<String> watch(int port, Process process) {
        var end = new CompletableFuture<String>();
        started.note(process.toHandle());
        var own = new Running(end, end.thenCompose(_ -> started.end(process.toHandle())));
        running.put(port, own);
        var _ = own.gone().thenRun(() -> running.remove(port, own));
        var _ = process.onExit().thenAccept(ended -> end.complete("it ended with exit code " + ended.exitValue()));
        if (clock.isShutdown()) {
            end.complete("the agent stops");
        }
        return end;
    }

    /** The workers of a server that has died may still have its port. */
    private CompletableFuture<Void> gone(int port) {
        return Optional.ofNullable(running.get(port)).map(Running::gone)
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private void free(int port) {
        var _ = gone(port).thenRun(() -> given.remove(port));
    }

    /** A port that none of this agent's other servers has been given. */
    int freePort() throws IOException {
        try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return given.add(probe.getLocalPort()) ? probe.getLocalPort() : freePort();
        }
    }

    /** Waits until the server is ready, as long as it lives. */
    private static LoadedModel ready(WantedVersion wanted, int port, Duration loading, Probe probe,
            CompletableFuture<String> end) throws ModelLoadException {
        long last = System.nanoTime() + loading.toNanos();
        String told = "";
        while (true) {
            try {
                return probe.ask(port);
            } catch (ModelLoadException e) {
                if (e.lasting()) {
                    throw e;
                }
                if (!e.why().equals(told)) {
                    told = e.why();
                    LOG.info("{} {} is not ready yet: {}", wanted.model(), wanted.version(), told);
                }
                if (ended(end)) {
                    throw ModelLoadException.forNow(wanted.model(), wanted.version(),
                            e.why() + (end.isDone() ? "; " + end.join() + ", see what it printed" : ""), e);
                }
                if (System.nanoTime() - last > 0) {
                    throw new ModelLoadException(wanted.model(), wanted.version(), "it is not ready after "
                            + loading.toSeconds() + " s: " + e.why() + ". If it needs longer, raise loadSeconds of its"
                            + " entry in `backends`", e);
                }
            }
        }
    }

    private static boolean ended(CompletableFuture<String> end) {
        try {
            end.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException _) {
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        clock.shutdown();
        running.values().forEach(server -> server.end().complete("the agent stops"));
        running.values().forEach(server -> server.gone().join());
    }
}
