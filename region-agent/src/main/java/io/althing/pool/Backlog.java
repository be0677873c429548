package io.althing.pool;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The numbered entries that other agents may still read. Each reader names its place, so a repeated question counts nothing twice. The oldest
 * entries go first, whatever their arm. Safe for use by several threads.
 */
final class Backlog {
    static final Duration KEPT = Duration.ofSeconds(30);
    static final int ROOM = 32 << 20;
    private static final int PAGE = 1 << 20;
    private static final int OVERHEAD = 48;

    private record Entry(long at, byte[] bytes) {}

    private final long run;
    private final LongSupplier nanoClock;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long next;
    private long bytes;
    private long readAt;
    private volatile boolean read;

    /** @param run not 0, and another at each start */
    Backlog(long run, LongSupplier nanoClock) {
        this.run = run;
        this.nanoClock = nanoClock;
    }

    /** Whether anybody has read of late. Else entries are not worth making. */
    boolean read() {
        return read;
    }

    synchronized void add(byte[] entry) {
        entries.addLast(new Entry(nanoClock.getAsLong(), entry));
        bytes += entry.length + OVERHEAD;
        next++;
        trim();
    }

    private void trim() {
        long old = nanoClock.getAsLong() - KEPT.toNanos();
        read = read && readAt - old > 0;
        while (!entries.isEmpty() && (!read || bytes > ROOM || entries.getFirst().at() - old < 0)) {
            bytes -= entries.removeFirst().bytes().length + OVERHEAD;
        }
    }

    /** What is left of the entries from a place on. A new reader begins at the end: before a restart it may have counted the others. */
    synchronized Page.Entries from(Page.Place place) {
        trim();
        readAt = nanoClock.getAsLong();
        read = true;
        long unread = place.run() == run ? Math.clamp(next - place.entry(), 0, entries.size()) : 0;
        List<byte[]> page = new ArrayList<>();
        long size = 0;
        for (Entry entry : entries.reversed().stream().limit(unread).toList().reversed()) {
            if (size >= PAGE) {
                break;
            }
            page.add(entry.bytes());
            size += entry.bytes().length;
        }
        return new Page.Entries(new Page.Place(run, next - unread), page, page.size() < unread);
    }
}
