package io.althing.serving.route;

import io.althing.registry.values.ModelName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes fences beside the caller, whom a slow or hanging disk must not keep from a rollback. Patience counts from when the disk became busy, and
 * writes that follow each other closely keep it busy: it is waited for once, however many models change meanwhile. A write takes along all fences
 * that wait, and one that fails is tried again until the disk takes it. One writing caller at a time.
 */
public final class AsyncFenceStore implements FenceStore, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AsyncFenceStore.class);
    private static final Duration CLOSING = Duration.ofSeconds(5);
    private static final Duration LONGEST_REST = Duration.ofSeconds(1);
    private static final Executor OWN_THREAD = Thread.ofPlatform().name("fences").daemon()::start;
    private static final Executor AFTER_A_PAUSE = CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS, OWN_THREAD);

    private final FenceStore disk;
    private final LongSupplier nanos;
    private final Executor later;
    /** Those that the disk may lack. */
    private final Map<ModelName, Write> latest = new ConcurrentHashMap<>();
    private volatile CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private volatile long busySince;
    private boolean retryDue;
    private boolean closed;
    /** When the disk will have been idle for as long as its last write took, or for {@link #LONGEST_REST}. */
    private volatile long restedAt;

    private record Write(Fence fence, CompletableFuture<Void> end) {}

    /** @param disk answers reads while it writes */
    public AsyncFenceStore(FenceStore disk) {
        this(disk, System::nanoTime, AFTER_A_PAUSE);
    }

    /** @param later begins the next attempt after a write has failed */
    AsyncFenceStore(FenceStore disk, LongSupplier nanos, Executor later) {
        this.disk = disk;
        this.nanos = nanos;
        this.later = later;
        this.restedAt = nanos.getAsLong();
    }

    @Override
    public List<Fence> all() {
        return disk.all();
    }

    /** Also finds a fence that is not on disk yet. */
    @Override
    public Optional<Fence> find(ModelName model) {
        return Optional.ofNullable(latest.get(model)).map(Write::fence).or(() -> disk.find(model));
    }

    private Optional<Write> underWay(ModelName model) {
        return Optional.ofNullable(latest.get(model)).filter(write -> !write.end().isDone());
    }

    @Override
    public void remember(Fence fence) throws IOException {
        if (!await(begin(fence), Long.MAX_VALUE)) {
            throw new IOException("interrupted while waiting for the disk");
        }
    }

    @Override
    public boolean remember(Fence fence, Duration patience) throws IOException {
        Optional<Write> before = underWay(fence.model());
        if (before.isEmpty() && find(fence.model()).equals(Optional.of(fence)) && onDisk(fence)) {
            return true;
        }
        var begun = before.filter(write -> write.fence().equals(fence)).map(Write::end);
        var end = begun.orElseGet(() -> begin(fence));
        boolean written = await(end, patience.toNanos() - (nanos.getAsLong() - busySince));
        if (!written && begun.isEmpty()) {
            var _ = end.exceptionally(late -> {
                LOG.error("index {} of model {} could not be written to disk; check the disk", fence.highestIndex(),
                        fence.model(), late);
                return null;
            });
        }
        return written;
    }

    private synchronized CompletableFuture<Void> begin(Fence fence) {
        latest.put(fence.model(), new Write(fence, begin()));
        return last;
    }

    private synchronized CompletableFuture<Void> begin() {
        if (last.isDone() && nanos.getAsLong() - restedAt >= 0) {
            busySince = nanos.getAsLong();
        }
        last = last.exceptionally(earlier -> null).thenRunAsync(this::write, OWN_THREAD);
        return last;
    }

    private synchronized List<Fence> waiting() {
        latest.values().removeIf(write -> write.end().isDone() && onDisk(write.fence()));
        return latest.values().stream().map(Write::fence).filter(fence -> !onDisk(fence)).toList();
    }

    private boolean onDisk(Fence fence) {
        return disk.find(fence.model()).equals(Optional.of(fence));
    }

    private synchronized void retryLater() {
        if (!retryDue) {
            retryDue = true;
            later.execute(this::retry);
        }
    }

    private synchronized void retry() {
        retryDue = false;
        if (!closed) {
            var _ = begin();
        }
    }

    /** The end of the last write; none follows it. */
    private synchronized CompletableFuture<Void> finish() {
        closed = true;
        return last.isDone() && waiting().isEmpty() ? CompletableFuture.completedFuture(null) : begin();
    }

    private void write() {
        List<Fence> waiting = waiting();
        if (waiting.isEmpty()) {
            return;
        }
        long start = nanos.getAsLong();
        try {
            disk.rememberAll(waiting);
        } catch (IOException e) {
            retryLater();
            throw new UncheckedIOException(e);
        } finally {
            long end = nanos.getAsLong();
            restedAt = end + Math.min(end - start, LONGEST_REST.toNanos());
        }
    }

    private static boolean await(CompletableFuture<Void> end, long nanos) throws IOException {
        try {
            end.get(nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UncheckedIOException failed ? failed.getCause() : new IOException(e);
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Waits a few seconds for what the disk has yet to take. */
    @Override
    public void close() {
        try {
            if (!await(finish(), CLOSING.toNanos())) {
                LOG.error("the disk has not taken the latest index within {} s; check the disk", CLOSING.toSeconds());
            }
        } catch (IOException e) {
            LOG.error("the latest index could not be written to disk; check the disk", e);
        }
    }
}
