package io.althing.telemetry;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Units whose request failed while they were {@linkplain Delays delayed}. They ask again because of that failure, so to count them then would
 * count a version's failures and leave out its answers. Safe for use by several threads.
 */
final class Retries {
    private static final long SOON = Duration.ofSeconds(5).toNanos();
    private static final int MOST = 10_000;

    private final LinkedHashMap<String, Long> failedAt = new LinkedHashMap<>();
    private volatile boolean any;

    synchronized void failed(String unit, long now) {
        failedAt.putLast(unit, now);
        if (failedAt.size() > MOST) {
            failedAt.pollFirstEntry();
        }
        any = true;
    }

    /** Whether the unit's request follows such a failure closely. */
    boolean follows(String unit, long now) {
        return any && remembered(unit, now);
    }

    private synchronized boolean remembered(String unit, long now) {
        for (Map.Entry<String, Long> oldest = failedAt.firstEntry(); oldest != null
                && now - oldest.getValue() > SOON; oldest = failedAt.firstEntry()) {
            failedAt.pollFirstEntry();
        }
        any = !failedAt.isEmpty();
        return failedAt.containsKey(unit);
    }
}
