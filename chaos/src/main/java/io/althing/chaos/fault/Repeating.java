package io.althing.chaos.fault;

import io.althing.chaos.arena.Arena;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does something again and again until it is stopped. */
final class Repeating {
    private static final Logger LOG = LoggerFactory.getLogger(Repeating.class);

    private final CountDownLatch stop = new CountDownLatch(1);
    private final AtomicInteger done = new AtomicInteger();
    private final Thread thread;
    private volatile Optional<Exception> endedBy = Optional.empty();

    /** Something that may fail now and then. */
    interface Step {
        void run(int round) throws IOException, InterruptedException;
    }

    private Repeating(Duration every, Step step, boolean endsAtFailure) {
        thread = Thread.ofPlatform().daemon().name("repeating fault").unstarted(() -> run(every, step, endsAtFailure));
    }

    static Repeating every(Duration pause, Step step) {
        return new Repeating(pause, step, false).started();
    }

    /** Where other people use the cluster, the first failure ends it: the next round could take a second node from them. */
    static Repeating hurting(Arena arena, Duration pause, Step step) {
        return new Repeating(pause, round -> {
            try {
                step.run(round);
            } catch (UserError notBack) {
                arena.faultFailed(notBack);
                throw notBack;
            }
        }, arena.shared()).started();
    }

    private Repeating started() {
        thread.start();
        return this;
    }

    private void run(Duration every, Step step, boolean endsAtFailure) {
        try {
            do {
                try {
                    step.run(done.getAndIncrement());
                } catch (IOException | RuntimeException e) {
                    if (endsAtFailure) {
                        endedBy = Optional.of(e);
                        return;
                    }
                    LOG.info("a repeated fault failed this time: {}", e.getMessage());
                }
            } while (!stop.await(every.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            LOG.debug("a repeated fault was interrupted");
        }
    }

    /**
     * Returns when the last round is over.
     *
     * @throws UserError if a failure ended it
     */
    void stop() throws InterruptedException {
        stop.countDown();
        thread.join();
        endedBy.ifPresent(failure -> {
            throw new UserError(ExitCode.REFUSED, String.valueOf(failure.getMessage()), failure);
        });
    }
}
