package io.althing.node.storage;

import io.althing.audit.ColdStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Gives up reads that take too long, and begins none until those have ended. A read from a network mount may never end and cannot be interrupted,
 * and the threads that ask are those of pages, event streams and answers to rollbacks. Any thread.
 */
final class TimedColdStore implements ColdStore {
    private static final ExecutorService READERS = Executors
            .newCachedThreadPool(Thread.ofPlatform().name("cold-read").daemon(true).factory());

    private final ColdStore store;
    private final Duration patience;
    private final Set<Future<?>> overdue = ConcurrentHashMap.newKeySet();

    TimedColdStore(ColdStore store, Duration patience) {
        this.store = store;
        this.patience = patience;
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        overdue.removeIf(Future::isDone);
        if (!overdue.isEmpty()) {
            throw silent(path);
        }
        Future<Optional<byte[]>> read = READERS.submit(() -> store.read(path));
        try {
            return read.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            overdue.add(read);
            throw silent(path);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException fault ? fault : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(path);
        }
    }

    private IOException silent(String path) {
        return new IOException(path + " was not read: the directory has left a read unanswered for more than "
                + patience.toSeconds() + " s; check its mount");
    }

    @Override
    public void write(String path, byte[] bytes) throws IOException {
        store.write(path, bytes);
    }
}
