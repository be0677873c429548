package io.althing.raft.request;

import io.althing.raft.machine.ProposalClosure.Outcome;
import java.util.concurrent.CompletableFuture;

/**
 * One proposal on its way, over as many tries as its deadline allows. Repeating is safe because the payload carries a request id that
 * the state machine remembers. Not more than one try is counted at a time; a late answer of an earlier one is still taken.
 */
final class ProposalTries<R> {
    private static final long RETRY_NANOS = 20_000_000;

    private final byte[] payload;
    private final boolean urgent;
    private final long deadlineNanos;
    private final CompletableFuture<Outcome.Applied<R>> future = new CompletableFuture<>();
    private long nextTryNanos;
    private boolean trying;
    private long tryTerm;
    private int tries;
    private boolean maybeAppended;
    private String lastNews = "no leader is known";

    ProposalTries(byte[] payload, boolean urgent, long nowNanos, long deadlineNanos) {
        this.payload = payload;
        this.urgent = urgent;
        this.nextTryNanos = nowNanos;
        this.deadlineNanos = deadlineNanos;
    }

    byte[] payload() {
        return payload;
    }

    /** Whether it must not wait for others to travel with. */
    boolean urgent() {
        return urgent;
    }

    CompletableFuture<Outcome.Applied<R>> future() {
        return future;
    }

    long remainingNanos(long nowNanos) {
        return deadlineNanos - nowNanos;
    }

    /** Takes the next try if one is due: none runs, or the one that runs was sent to the leader of an earlier term. */
    synchronized boolean takeTry(long nowNanos, long term) {
        if (future.isDone() || (trying ? term <= tryTerm : nowNanos - nextTryNanos < 0)) {
            return false;
        }
        maybeAppended |= trying;
        trying = true;
        tryTerm = term;
        tries++;
        return true;
    }

    synchronized int tryNumber() {
        return tries;
    }

    /** What became of a try. */
    void settled(int tryNumber, Outcome<R> outcome, long nowNanos) {
        ProposeFailure failure = null;
        synchronized (this) {
            switch (outcome) {
                case Outcome.Applied<R> applied -> future.complete(applied);
                case Outcome.Unknown<R> unknown -> {
                    maybeAppended = true;
                    lastNews = unknown.detail();
                }
                case Outcome.NotAppended<R> not -> {
                    lastNews = not.detail();
                    if (!maybeAppended) {
                        failure = switch (not.reason()) {
                            case BUSY -> new ProposeFailure.Overloaded(not.detail());
                            case REFUSED -> new ProposeFailure.Refused(not.detail());
                            case NOT_LEADER, STOPPED -> null;
                        };
                    }
                }
            }
            if (tryNumber == tries) {
                trying = false;
                nextTryNanos = nowNanos + RETRY_NANOS;
            }
        }
        if (failure != null) {
            future.completeExceptionally(failure);
        }
    }

    /** Ends it: the deadline has passed, or the node stops. */
    void expire(boolean stopped) {
        ProposeFailure failure;
        synchronized (this) {
            if (maybeAppended || trying) {
                failure = new ProposeFailure.OutcomeUnknown("not known to be committed in time: " + lastNews);
            } else if (stopped) {
                failure = new ProposeFailure.Stopped("the node is stopping");
            } else {
                failure = new ProposeFailure.NoQuorum("no leader with a quorum in time: " + lastNews);
            }
        }
        future.completeExceptionally(failure);
    }
}
