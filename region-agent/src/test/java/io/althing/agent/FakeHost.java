package io.althing.agent;

import io.althing.agent.port.VersionHost;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.Rehearsal;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Loads everything but what is broken or away; versions answer recorded requests as they answer users. */
final class FakeHost implements VersionHost {
    final Set<VersionId> loaded = new HashSet<>();
    final Map<VersionId, RegisteredFiles> files = new HashMap<>();
    /** Whether somebody else's server runs the versions. */
    boolean upstream;
    /** Versions about which that server says nothing until {@link #answer}. */
    final Set<VersionId> slow = new HashSet<>();
    /** Versions of which that server says that it loads them. */
    final Set<VersionId> stillLoading = new HashSet<>();
    Duration loading = USUAL_LOADING;
    /** Whether background tasks wait for {@link #catchUp}. */
    boolean busy;
    private final List<Runnable> waiting = new ArrayList<>();
    private final CompletableFuture<Void> answered = new CompletableFuture<>();
    private final List<CompletableFuture<Void>> tasks = new ArrayList<>();
    private volatile CompletableFuture<Void> waits = new CompletableFuture<>();
    private final Set<VersionId> broken;
    private final Set<VersionId> away;
    private final Map<VersionId, Double> accuracy;

    FakeHost(Set<VersionId> broken, Set<VersionId> away, Map<VersionId, Double> accuracy) {
        this.broken = broken;
        this.away = away;
        this.accuracy = accuracy;
    }

    @Override
    public void install(ModelVersion version) throws ModelLoadException, IOException {
        if (broken.contains(version.version())) {
            throw new ModelLoadException(version.model(), version.version(), "the file is no ONNX model");
        }
        if (away.contains(version.version())) {
            throw new IOException("its server does not answer");
        }
        if (stillLoading.contains(version.version())) {
            throw new StillLoading("its server answers 503", new IOException());
        }
        if (loaded.add(version.version())) {
            files.put(version.version(), RegisteredFiles.of(version));
        }
    }

    @Override
    public Optional<RegisteredFiles> files(ModelName model, VersionId version) {
        return Optional.ofNullable(files.get(version)).filter(own -> own.model().equals(model));
    }

    @Override
    public Duration loading(ModelName model) {
        return loading;
    }

    @Override
    public void release(ModelName model, VersionId version) {
        loaded.remove(version);
        files.remove(version);
    }

    @Override
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return upstream ? Optional.of(() -> missing(version)) : Optional.empty();
    }

    private Optional<String> missing(VersionId version) {
        if (slow.contains(version)) {
            waits.complete(null);
            answered.join();
        }
        return Optional.of("its server lacks it").filter(why -> away.contains(version));
    }

    /** Runs an agent's background task until it ends, or waits for a slow version. */
    void run(Runnable task) {
        if (busy) {
            waiting.add(task);
            return;
        }
        if (slow.isEmpty()) {
            task.run();
            return;
        }
        waits = new CompletableFuture<>();
        tasks.add(CompletableFuture.runAsync(task, Thread::startVirtualThread));
        CompletableFuture.anyOf(waits, tasks.getLast()).join();
    }

    /** Runs the tasks that have waited so far. */
    void catchUp() {
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(Runnable::run);
    }

    /** The server answers what it was asked, and is slow no more. */
    void answer() {
        answered.complete(null);
        tasks.forEach(CompletableFuture::join);
        slow.clear();
    }

    @Override
    public Rehearsal rehearse(ModelVersion version, Sha256 recording) {
        long right = Math.round(1_000 * accuracy.getOrDefault(version.version(), 1.0));
        return new Rehearsal(1_000, 0, 1_000, right, 0, Collections.nCopies(1_000, 2_000L));
    }
}
