package io.althing.raft;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** How long committed entries have waited here. A node whose disk hangs still hears the leader, but applies nothing. Any thread. */
final class ApplyDelay {
    private static final long SPACING_NANOS = Duration.ofMillis(250).toNanos();
    private static final int MOST_MARKS = 1000;

    private final Deque<Mark> marks = new ArrayDeque<>();

    private record Mark(long index, long nanos) {}

    /** Notes the leader's commit index. One that is left out here comes again with the next heartbeat. */
    synchronized void committed(long index, long nanos) {
        Mark last = marks.peekLast();
        if (last == null || (index > last.index && nanos - last.nanos >= SPACING_NANOS && marks.size() < MOST_MARKS)) {
            marks.add(new Mark(index, nanos));
        }
    }

    /** For how long, at least, the entry after the applied one has been committed. */
    synchronized Duration after(long applied, long nanos) {
        while (!marks.isEmpty() && marks.getFirst().index <= applied) {
            marks.removeFirst();
        }
        return marks.isEmpty() ? Duration.ZERO : Duration.ofNanos(Math.max(0, nanos - marks.getFirst().nanos));
    }
}
