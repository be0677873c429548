package io.althing.console;

import io.althing.store.StoreStatus;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Tells how old a node's state may be. One whose disk hangs still hears the leader, but applies nothing. Any thread. */
final class ApplyDelay {

    private final LongSupplier nanos;
    private long furthest;
    private long awaited;
    private long since;

    ApplyDelay(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Notes an index that another node has applied. The own log's last entry may be one that is never applied. */
    synchronized void appliedElsewhere(long index) {
        furthest = Math.max(furthest, index);
    }

    Duration age(StoreStatus status) {
        Duration delay = of(status.appliedIndex(), status.lastIndex());
        return delay.compareTo(status.leaderSilence()) > 0 ? delay : status.leaderSilence();
    }

    /** For how long, at least, an entry has been applied elsewhere and only received here. */
    synchronized Duration of(long applied, long received) {
        long now = nanos.getAsLong();
        if (applied >= awaited) {
            awaited = Math.min(furthest, received);
            since = now;
        }
        return Duration.ofNanos(now - since);
    }
}
