package io.althing.serving.route;

import io.althing.registry.values.ModelName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;

/** A fence store in memory whose disk can be full or hang. */
public final class MemoryFences implements FenceStore {
    private final Map<ModelName, Fence> fences = new ConcurrentSkipListMap<>();
    private volatile boolean full;
    private volatile CompletableFuture<Boolean> answers = CompletableFuture.completedFuture(true);
    final CountDownLatch firstWrite = new CountDownLatch(1);
    int writes;

    void full(boolean now) {
        full = now;
    }

    void hang() {
        answers = new CompletableFuture<>();
    }

    void recover() {
        answers.complete(true);
    }

    @Override
    public List<Fence> all() {
        return List.copyOf(fences.values());
    }

    @Override
    public Optional<Fence> find(ModelName model) {
        return Optional.ofNullable(fences.get(model));
    }

    @Override
    public void remember(Fence fence) throws IOException {
        rememberAll(List.of(fence));
    }

    @Override
    public void rememberAll(List<Fence> changed) throws IOException {
        answers.join();
        if (full) {
            throw new IOException("no space left on device");
        }
        writes++;
        changed.forEach(fence -> fences.put(fence.model(), fence));
        firstWrite.countDown();
    }
}
