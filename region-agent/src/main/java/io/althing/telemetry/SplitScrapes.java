package io.althing.telemetry;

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

    /** Such readings in a row. */
    private record Run(long first, long last) {}

    SplitScrapes(Duration longest) {
        this.longest = longest.toMillis();
    }

    /** Takes in a reading, and tells whether it is put off. */
    boolean read(Object reader, boolean split, long time) {
        if (split) {
            runs.merge(reader, new Run(time, time), (before, next) -> new Run(before.first(), time));
        } else {
            forget(reader);
        }
        return waits(reader);
    }

    /** Whether the latest reading was put off. */
    boolean waits(Object reader) {
        Run run = runs.get(reader);
        return run != null && run.last() - run.first() < longest;
    }

    void forget(Object reader) {
        runs.remove(reader);
    }
}
