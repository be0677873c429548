package io.althing.web;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Lets the same thing be said once a minute, so that callers cannot fill the log. Any thread. */
public final class LogThrottle {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MOST_REMEMBERED = 1000;

    private final Map<String, Long> said = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    /** @param nanos monotonic time */
    public LogThrottle(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Whether this is to be said now. */
    public boolean says(String what) {
        long now = nanos.getAsLong();
        if (said.size() > MOST_REMEMBERED) {
            said.clear();
        }
        Long before = said.putIfAbsent(what, now);
        return before == null || (now - before > QUIET_NANOS && said.replace(what, before, now));
    }
}
