package io.althing.telemetry;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** How many requests a second came of late, and how many of them failed. Any thread. */
final class RequestRate {
    private static final long HALF = TimeUnit.SECONDS.toNanos(30);
    private static final long ENOUGH = 10;

    private final LongAdder requests = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private Mark older;
    private Mark newer;

    private record Mark(long nanos, long requests, long failures) {}

    RequestRate(long nanos) {
        older = new Mark(nanos, 0, 0);
        newer = older;
    }

    void count(boolean failed) {
        requests.increment();
        if (failed) {
            failures.increment();
        }
    }

    /** Whether most of the requests that {@link #perSecond} counts have failed, and they are enough to say so. */
    synchronized boolean mostlyFails() {
        long failed = failures.sum() - older.failures();
        return failed >= ENOUGH && 2 * failed > requests.sum() - older.requests();
    }

    /** The mean since half a minute to a minute ago, if it is asked for at least twice a minute; else since it was asked for last. */
    synchronized double perSecond(long nanos) {
        long now = requests.sum();
        if (nanos - newer.nanos() >= HALF) {
            older = newer;
            newer = new Mark(nanos, now, failures.sum());
        }
        long elapsed = nanos - older.nanos();
        return elapsed <= 0 ? 0 : (now - older.requests()) * (double) TimeUnit.SECONDS.toNanos(1) / elapsed;
    }
}
