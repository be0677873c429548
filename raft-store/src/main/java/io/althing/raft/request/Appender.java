package io.althing.raft.request;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.OverloadException;
import io.althing.raft.log.LogFrame;
import io.althing.raft.machine.NodeView;
import io.althing.raft.machine.ProposalClosure;
import io.althing.raft.machine.ProposalClosure.Outcome;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Puts a stamped proposal into this node's log, if it leads. */
public final class Appender<R> {
    public static final long ANY_TERM = -1;

    private final Node node;
    private final NodeView view;
    private final InstantSource clock;
    private final GroupCommit<R> groupCommit;
    private final AtomicInteger awaited = new AtomicInteger();

    /** @param afterMostWaited as {@link GroupCommit} needs it */
    public Appender(Node node, NodeView view, InstantSource clock, Consumer<Runnable> afterMostWaited) {
        this.node = node;
        this.view = view;
        this.clock = clock;
        this.groupCommit = new GroupCommit<>(payload -> task(payload, ANY_TERM), afterMostWaited);
    }

    /** Whether this node leads, as far as it knows. */
    public boolean leads() {
        return node.isLeader(false);
    }

    /** Appends it at once if it is urgent, else as {@link GroupCommit} do. */
    public CompletableFuture<Outcome<R>> append(byte[] payload, boolean urgent) {
        return urgent ? append(payload, ANY_TERM) : groupCommit.append(payload);
    }

    /** The same for another node, which waits to apply it. */
    public CompletableFuture<Outcome<R>> forwarded(byte[] payload, boolean urgent) {
        return awaited(() -> append(payload, urgent));
    }

    /** Whether an entry is on its way that is urgent, or that came from another node. */
    boolean awaitedElsewhere() {
        return awaited.get() > 0;
    }

    private CompletableFuture<Outcome<R>> awaited(Supplier<CompletableFuture<Outcome<R>>> entry) {
        awaited.incrementAndGet();
        return entry.get().whenComplete((_, _) -> awaited.decrementAndGet());
    }

    /** Whether more entries follow as soon as those on their way have arrived. */
    boolean moreFollow() {
        return groupCommit.gather();
    }

    public CompletableFuture<Outcome<R>> append(byte[] payload, long expectedTerm) {
        return awaited(() -> task(payload, expectedTerm));
    }

    private CompletableFuture<Outcome<R>> task(byte[] payload, long expectedTerm) {
        ProposalClosure<R> closure = new ProposalClosure<>();
        if (view.fenced()) {
            return CompletableFuture
                    .completedFuture(new Outcome.NotAppended<>(Outcome.Reason.STOPPED,
                            "this node stopped itself after a fault"));
        }
        try {
            node.apply(new Task(LogFrame.of(clock.millis(), payload), closure, expectedTerm));
        } catch (OverloadException | IllegalStateException e) {
            // thrown before the entry is queued; the closure may have been run with the same news
            boolean busy = e instanceof OverloadException;
            closure.outcome().complete(new Outcome.NotAppended<>(busy ? Outcome.Reason.BUSY : Outcome.Reason.STOPPED,
                    String.valueOf(e.getMessage())));
        }
        return closure.outcome();
    }
}
