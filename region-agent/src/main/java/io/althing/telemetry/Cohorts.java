package io.althing.telemetry;

import io.althing.telemetry.count.ArmCounters;
import io.althing.telemetry.count.ArmWindow;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Counts one arm's requests by the check before which they came. A time-out is known long after the answers to the requests that came with it, so a check
 * of the requests that ended may have only the answers, and the next one only the time-outs. Safe for use by several threads.
 */
final class Cohorts {
    /** More than a request may take; one of which nothing was told by then holds up no check. */
    private static final long LONGEST = Duration.ofSeconds(61).toNanos();

    /** The requests that came between two checks, and how many of them have not ended. */
    record Cohort(ArmCounters counters, AtomicInteger underWay) {}

    private volatile Cohort open = new Cohort(new ArmCounters(), new AtomicInteger());
    /** Its counters are used again, so a request that ends after its check is in a later one. */
    private @Nullable Cohort earlier;
    private boolean closed;
    private long closedAt;

    /** That of a request that comes now. */
    Cohort open() {
        return open;
    }

    /** Closes the open cohort, unless a closed one is still to be drained; says whether all requests of the closed one have ended. */
    synchronized boolean close(long now) {
        if (!closed) {
            var next = new Cohort(earlier == null ? new ArmCounters() : earlier.counters(), new AtomicInteger());
            earlier = open;
            open = next;
            closed = true;
            closedAt = now;
        }
        return earlier == null || earlier.underWay().get() == 0 || now - closedAt > LONGEST;
    }

    /** The closed cohort; everything if there is none. */
    synchronized ArmWindow drainClosed() {
        return closed ? drainEarlier() : drain();
    }

    /** Everything that was counted. */
    synchronized ArmWindow drain() {
        return drainEarlier().plus(open.counters().drain());
    }

    private ArmWindow drainEarlier() {
        closed = false;
        return earlier == null ? ArmWindow.EMPTY : earlier.counters().drain();
    }
}
