package io.althing.telemetry.prometheus;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time for which counters are asked, in milliseconds since the epoch. It does not follow a clock that is set back, or requests would count twice.
 * A time without any series binds nothing, since the clock may have been far ahead. Any thread.
 */
final class QueryTime {
    private final InstantSource clock;
    private final Duration delay;
    private final AtomicLong latest = new AtomicLong(Long.MIN_VALUE);

    QueryTime(InstantSource clock, Duration delay) {
        this.clock = clock;
        this.delay = delay;
    }

    long next() {
        return Math.max(latest.get(), clock.instant().minus(delay).toEpochMilli());
    }

    void hadSeries(long time) {
        latest.accumulateAndGet(time, Math::max);
    }
}
