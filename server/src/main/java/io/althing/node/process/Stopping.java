package io.althing.node.process;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The wish that a process ends, and the wait until it has. A process that is up closes in its own time: an interrupt would break off the files it is
 * writing. One that is still starting may wait for other nodes without limit, so it is interrupted. Any thread.
 */
final class Stopping {
    private static final Duration TO_START = Duration.ofSeconds(2);
    /** Enough for an agent's streams. Supervisors that wait for less kill the process. */
    private static final Duration TO_CLOSE = Duration.ofSeconds(150);

    private final Thread main;
    private final Duration toStart;
    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch over = new CountDownLatch(1);
    private boolean up;
    private boolean interrupted;

    /** @param main who starts and closes the process */
    Stopping(Thread main) {
        this(main, TO_START);
    }

    Stopping(Thread main, Duration toStart) {
        this.main = main;
        this.toStart = toStart;
    }

    /** Asks the process to end. */
    void request() {
        requested.countDown();
    }

    /** Returns once the process is asked to end. */
    void awaitRequest() throws InterruptedException {
        requested.await();
    }

    /** Said by the process when it has started. */
    synchronized void up() {
        up = true;
    }

    /** Said by the process when it has closed everything. */
    void over() {
        over.countDown();
    }

    /** Whether the start was broken off, so that what fails from then on is no fault. */
    synchronized boolean interruptedStart() {
        return interrupted;
    }

    /** Asks the process to end and returns when it has, or after {@link #TO_CLOSE}. */
    void stopAndWait() {
        request();
        try {
            if (!over.await(toStart.toMillis(), TimeUnit.MILLISECONDS)) {
                interruptStart();
                over.await(TO_CLOSE.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void interruptStart() {
        if (!up) {
            interrupted = true;
            main.interrupt();
        }
    }
}
