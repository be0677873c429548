package io.althing.artifacts;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Threads that are stopped together. */
final class Threads {
    private static final Logger LOG = LoggerFactory.getLogger(Threads.class);

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    interface Work {
        void run() throws InterruptedException;
    }

    void start(String name, Work work) {
        start(Thread.ofVirtual().name(name), work);
    }

    void start(Thread.Builder builder, Work work) {
        Thread thread = builder.unstarted(() -> {
            try {
                work.run();
            } catch (InterruptedException stopped) {
                LOG.debug("{} was told to stop", Thread.currentThread().getName());
            } finally {
                threads.remove(Thread.currentThread());
            }
        });
        threads.add(thread);
        thread.start();
    }

    void stop() {
        threads.forEach(Thread::interrupt);
    }
}
