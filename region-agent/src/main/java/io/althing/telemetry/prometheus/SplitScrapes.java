package io.althing.telemetry.prometheus;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Puts off readings whose series are of different scrapes, as after a stall of remote write, whose shards catch up one by one. One version's errors
 * may have arrived then and not the other's. Only a histogram shows that, and it may be faulty for good, so the wait is bounded. Times are milliseconds
 * since the epoch. Any thread.
 */
final class SplitScrapes {
    private final long longest;
    private final Map<Object, Run> runs = new ConcurrentHashMap<>();

    /** From the first such reading on, while the buckets contradict each other. */
    private record Run(long first, boolean putOff) {}

    SplitScrapes(Duration longest) {
        this.longest = longest.toMillis();
    }

    /**
     * Takes in a reading, and tells whether it is put off.
     *
     * @param contradicts whether the buckets as they stand contradict each other; a faulty histogram does so in a lull, too
     */
    boolean read(Object reader, boolean split, boolean contradicts, long time) {
        if (split) {
            runs.merge(reader, new Run(time, true),
                    (before, next) -> new Run(before.first(), time - before.first() < longest));
        } else if (contradicts) {
            runs.computeIfPresent(reader, (key, before) -> new Run(before.first(), false));
        } else {
            forget(reader);
        }
        return waits(reader);
    }

    /** Whether the latest reading was put off. */
    boolean waits(Object reader) {
        Run run = runs.get(reader);
        return run != null && run.putOff();
    }

    void forget(Object reader) {
        runs.remove(reader);
    }
}
