package io.althing.raft.request;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Empty entries that linearizable reads wait for when the leader cannot answer them. At most one is on its way: reads that come meanwhile
 * share the next. An overloaded cluster would else write one for every read, and be slower still.
 *
 * @param <T> what is known of a barrier once it is applied
 */
final class Barriers<T> {
    private final Supplier<CompletableFuture<T>> write;
    private CompletableFuture<T> running = CompletableFuture.failedFuture(new IllegalStateException("none yet"));
    private Optional<CompletableFuture<T>> next = Optional.empty();

    /** @param write puts a barrier into the log; what it gives back must end by itself */
    Barriers(Supplier<CompletableFuture<T>> write) {
        this.write = write;
    }

    /** A barrier that enters the log after this call began. Completes on the thread that completes the barrier. */
    synchronized CompletableFuture<T> after() {
        if (next.isPresent()) {
            return next.get();
        }
        if (running.isDone()) {
            running = write.get();
            return running;
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> shared = turn.thenCompose(come -> begin());
        next = Optional.of(shared);
        // the running one may have arrived by now: then the next begins here, and must not be kept for reads that come later
        var _ = running.whenComplete((applied, failure) -> turn.complete(null));
        return shared;
    }

    private synchronized CompletableFuture<T> begin() {
        next = Optional.empty();
        running = write.get();
        return running;
    }
}
