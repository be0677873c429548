package io.althing.serving.hosting;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a few of a version's tasks at once, and queues some more. All versions draw on one pool, so a version that rests has no thread. */
public final class VersionThreads extends AbstractExecutorService {
    private static final Logger LOG = LoggerFactory.getLogger(VersionThreads.class);
    private static final Executor POOL = Executors
            .newCachedThreadPool(Thread.ofPlatform().name("version-", 1).daemon().factory());

    private final String name;
    private final int most;
    private final int queue;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private int running;
    private boolean shutdown;

    /**
     * @param most how many tasks run at once
     * @param queue how many may wait; more are rejected
     */
    public VersionThreads(String name, int most, int queue) {
        this.name = name;
        this.most = most;
        this.queue = queue;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (shutdown || (running == most && waiting.size() >= queue)) {
            throw new RejectedExecutionException(name + " takes no more");
        }
        if (running == most) {
            waiting.add(task);
        } else {
            POOL.execute(() -> work(task));
            running++;
        }
    }

    private void work(Runnable first) {
        for (Optional<Runnable> task = Optional.of(first); task.isPresent(); task = next()) {
            try {
                task.get().run();
            } catch (RuntimeException | Error e) {
                LOG.error("a request to {} failed unexpectedly; see the cause", name, e);
            }
        }
    }

    private synchronized Optional<Runnable> next() {
        if (waiting.isEmpty() && --running == 0 && shutdown) {
            ended.countDown();
        }
        return Optional.ofNullable(waiting.poll());
    }

    @Override
    public synchronized void shutdown() {
        shutdown = true;
        if (running == 0) {
            ended.countDown();
        }
    }

    /** Interrupts nothing. */
    @Override
    public synchronized List<Runnable> shutdownNow() {
        shutdown();
        List<Runnable> left = List.copyOf(waiting);
        waiting.clear();
        return left;
    }

    @Override
    public synchronized boolean isShutdown() {
        return shutdown;
    }

    @Override
    public boolean isTerminated() {
        return ended.getCount() == 0;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }
}
