package io.althing.raft.machine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** How long committed entries may have waited. A node whose disk hangs, or that catches up after a partition, hears the leader but is behind it. Any thread. */
public final class ApplyDelay {
    private static final long SPACING_NANOS = Duration.ofMillis(250).toNanos();
    private static final int MOST_MARKS = 1000;

    private final Deque<Mark> marks = new ArrayDeque<>();

    private record Mark(long index, long nanos) {}

    /**
     * Notes the leader's commit index. One that is left out here comes again with the next heartbeat.
     *
     * @param heardBefore when the leader was heard before; the entries may have been committed at any time since
     */
    public synchronized void committed(long index, long heardBefore, long nanos) {
        Mark last = marks.peekLast();
        if (last == null || (index > last.index && nanos - last.nanos >= SPACING_NANOS && marks.size() < MOST_MARKS)) {
            marks.add(new Mark(index, heardBefore));
        }
    }

    /** For how long the entry after the applied one may have been committed. */
    public synchronized Duration after(long applied, long nanos) {
        while (!marks.isEmpty() && marks.getFirst().index <= applied) {
            marks.removeFirst();
        }
        return marks.isEmpty() ? Duration.ZERO : Duration.ofNanos(Math.max(0, nanos - marks.getFirst().nanos));
    }
}
