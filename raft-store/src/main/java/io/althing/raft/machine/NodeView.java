package io.althing.raft.machine;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** What JRaft's threads tell this node about its place in the cluster, readable from any thread. */
public final class NodeView {
    private final AtomicBoolean fenced = new AtomicBoolean();
    private final AtomicLong term = new AtomicLong();
    private final AtomicLong leadingTerm = new AtomicLong();
    private final AtomicLong snapshotIndex = new AtomicLong();
    private final AtomicLong leaderHeardNanos;
    private final ApplyDelay delay = new ApplyDelay();

    public NodeView(long nowNanos) {
        leaderHeardNanos = new AtomicLong(nowNanos);
    }

    public boolean fenced() {
        return fenced.get();
    }

    /** Whether this call was the one that fenced it. */
    public boolean fence() {
        return fenced.compareAndSet(false, true);
    }

    public long term() {
        return term.get();
    }

    public void termSeen(long seen) {
        term.accumulateAndGet(seen, Math::max);
    }

    /** Leadership began; its term counts as seen. */
    void leading(long since) {
        leadingTerm.set(since);
        termSeen(since);
    }

    /** Leadership ended. */
    void notLeading() {
        leadingTerm.set(0);
    }

    /** Whether leadership of the newest term this node has seen a leader of is its own. */
    public boolean leadsNewestTerm() {
        return leadingTerm.get() == term.get() && leadingTerm.get() > 0;
    }

    public void leaderHeard(long nowNanos) {
        leaderHeardNanos.set(nowNanos);
    }

    public ApplyDelay delay() {
        return delay;
    }

    public long leaderHeardNanos() {
        return leaderHeardNanos.get();
    }

    /** The index of the newest snapshot here. */
    public long snapshotIndex() {
        return snapshotIndex.get();
    }

    void snapshotAt(long index) {
        snapshotIndex.accumulateAndGet(index, Math::max);
    }
}
