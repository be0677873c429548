package io.althing.raft.request;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import io.althing.raft.machine.AppliedIndex;
import io.althing.raft.machine.NodeView;
import io.althing.raft.machine.ProposalClosure.Outcome;
import io.althing.raft.member.RaftFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Finds a point in the log at which a local read is linearizable: by asking the leader, which asks a quorum; if that fails, once more;
 * if that fails too, or while membership changes, by writing a barrier and waiting until it is applied here.
 *
 * <p>Reads that arrive while a question is on its way share the next, which is asked after all of them have begun.
 */
public final class Reader<R> {
    /** How long a read waits for the answer to an earlier question, so that a read between distant regions takes little longer. */
    public static final Duration MOST_WAITED = Duration.ofMillis(5);

    private static final byte[] NO_CONTEXT = {};

    private static final int QUORUM_TRIES = 2;

    private static final Duration MOST_BARRIER = Duration.ofSeconds(5);

    private final Node node;
    private final Barriers<Outcome.Applied<R>> barriers;
    private final Sources from;
    private final Consumer<Runnable> afterMostWaited;
    private List<Waiting> gathering = new ArrayList<>();
    private int unanswered;

    private record Waiting(CompletableFuture<ReadPoint> answer, long deadlineNanos) {}

    /**
     * @param results where answers are completed
     */
    public record Sources(NodeView view, AppliedIndex applied, BooleanSupplier membershipStable, Executor results,
            LongSupplier nanos) {}

    /**
     * @param barrier writes an empty entry within the given time
     * @param afterMostWaited runs a task when {@link #MOST_WAITED} is over
     */
    public Reader(Node node, Function<Duration, CompletableFuture<Outcome.Applied<R>>> barrier, Sources from,
            Consumer<Runnable> afterMostWaited) {
        this.afterMostWaited = afterMostWaited;
        this.node = node;
        this.barriers = new Barriers<>(() -> barrier.apply(MOST_BARRIER));
        this.from = from;
    }

    public CompletableFuture<ReadPoint> readPoint(Duration timeout) {
        var read = new Waiting(new CompletableFuture<>(), from.nanos.getAsLong() + timeout.toNanos());
        List<Waiting> group;
        boolean first;
        boolean stays;
        synchronized (this) {
            group = gathering;
            first = group.isEmpty();
            group.add(read);
            stays = unanswered > 0;
        }
        if (!stays) {
            ask(group);
        } else if (first) {
            afterMostWaited.accept(() -> ask(group));
        }
        return read.answer.thenCompose(this::unlessFenced);
    }

    /** Does nothing if the group is empty, or has been asked for. */
    @SuppressWarnings("ReferenceEquality")
    private void ask(List<Waiting> group) {
        synchronized (this) {
            if (group != gathering || group.isEmpty()) {
                return;
            }
            gathering = new ArrayList<>();
        }
        attempt(group, QUORUM_TRIES);
    }

    private synchronized void asking() {
        unanswered++;
    }

    /** A question has ended, however: the next one leaves. */
    private void ended() {
        List<Waiting> next;
        synchronized (this) {
            unanswered--;
            next = gathering;
        }
        ask(next);
    }

    private void attempt(List<Waiting> reads, int quorumTries) {
        if (quorumTries == 0 || !from.membershipStable.getAsBoolean()) {
            reads.forEach(read -> throughLog(read.answer, read.deadlineNanos));
            return;
        }
        long leftMillis = reads.stream().mapToLong(read -> remaining(read.deadlineNanos).toMillis()).min()
                .orElseThrow();
        asking();
        try {
            node.readIndex(NO_CONTEXT, new ReadIndexClosure(Math.max(1, leftMillis / 4)) {
                @Override
                public void run(com.alipay.sofa.jraft.Status status, long index, byte[] context) {
                    try {
                        from.results.execute(() -> answered(reads,
                                status.isOk() ? Optional.of(index) : Optional.empty(), quorumTries));
                    } catch (RejectedExecutionException e) {
                        stopping(reads, e);
                    }
                }
            });
        } catch (IllegalStateException e) {
            stopping(reads, e);
        }
    }

    /** After a failure each read goes on alone, with its own deadline. */
    private void answered(List<Waiting> reads, Optional<Long> index, int quorumTries) {
        ended();
        for (Waiting read : reads) {
            index.ifPresentOrElse(at -> read.answer.complete(new ReadPoint(at, from.view.term())),
                    () -> attempt(List.of(read), quorumTries - 1));
        }
    }

    private void stopping(List<Waiting> reads, RuntimeException cause) {
        ended();
        reads.forEach(read -> read.answer
                .completeExceptionally(new ProposeFailure.Stopped("the node is stopping: " + cause.getMessage())));
    }

    private void throughLog(CompletableFuture<ReadPoint> answer, long deadlineNanos) {
        var _ = barriers.after().copy().orTimeout(remaining(deadlineNanos).toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(barrier -> from.applied.reaching(barrier.index())
                        .orTimeout(remaining(deadlineNanos).toMillis(), TimeUnit.MILLISECONDS)
                        .thenApply(reached -> new ReadPoint(barrier.index(), barrier.term())))
                .whenComplete((point, failure) -> {
                    if (failure == null) {
                        answer.complete(point);
                    } else {
                        answer.completeExceptionally(unread(RaftFailures.cause(failure)));
                    }
                });
    }

    /** A read changes nothing, so an unknown outcome is only a quorum that was not reached. */
    private static Throwable unread(Throwable failure) {
        return failure instanceof TimeoutException || failure instanceof ProposeFailure.OutcomeUnknown
                ? new ProposeFailure.NoQuorum("no quorum confirmed the read in time")
                : failure;
    }

    private Duration remaining(long deadlineNanos) {
        return Duration.ofNanos(Math.max(1_000_000, deadlineNanos - from.nanos.getAsLong()));
    }

    private CompletableFuture<ReadPoint> unlessFenced(ReadPoint point) {
        return from.view.fenced()
                ? CompletableFuture.failedFuture(new ProposeFailure.Stopped("this node stopped itself after a fault"))
                : CompletableFuture.completedFuture(point);
    }
}
