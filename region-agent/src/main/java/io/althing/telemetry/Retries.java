package io.althing.telemetry;

import io.althing.serving.gateway.RequestOutcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Units that got no answer while they wait to be counted, turned away or {@linkplain Delays delayed}. They ask again for that reason, and those of the other
 * arm who had an answer do not: to count them then would compare different kinds of users. Safe for use by several threads.
 */
final class Retries {
    private static final long SOON = Duration.ofSeconds(5).toNanos();
    private static final int MOST = 10_000;

    private final LinkedHashMap<String, Long> failedAt = new LinkedHashMap<>();
    private volatile boolean any;

    /** Takes note of a request that does not count. Refusals meet both arms alike. */
    void uncounted(RequestOutcome request, long now) {
        if (request.servedBy().isEmpty() && !request.part().refused()) {
            failed(request.unit(), now);
        }
    }

    private synchronized void failed(String unit, long now) {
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
