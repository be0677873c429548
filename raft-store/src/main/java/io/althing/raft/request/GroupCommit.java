package io.althing.raft.request;

import io.althing.raft.machine.ProposalClosure.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lets log entries travel together: while some are on their way the next ones gather, and they leave when those have arrived. A group costs
 * every node one write to disk, one message and one round of wake-ups; entries that leave one by one cost that each.
 */
public final class GroupCommit<R> {
    /** How long an entry waits for others at most, so that a write between distant regions takes little longer. */
    public static final Duration MOST_WAITED = Duration.ofMillis(50);

    private final Function<byte[], CompletableFuture<Outcome<R>>> append;
    private final Consumer<Runnable> afterMostWaited;
    private List<Entry<R>> gathering = new ArrayList<>();
    /** Groups that have left. */
    private long departures;
    /** Entries of the latest one that have not arrived; earlier ones arrive before it. */
    private int onTheWay;

    private record Entry<R>(byte[] payload, CompletableFuture<Outcome<R>> outcome) {}

    /**
     * @param append puts one entry into the log at once; never throws, and what it returns never fails
     * @param afterMostWaited runs a task when {@link #MOST_WAITED} is over
     */
    GroupCommit(Function<byte[], CompletableFuture<Outcome<R>>> append, Consumer<Runnable> afterMostWaited) {
        this.append = append;
        this.afterMostWaited = afterMostWaited;
    }

    /** Appends the entry at once if none is on its way, else soon and with others. */
    CompletableFuture<Outcome<R>> append(byte[] payload) {
        Entry<R> entry = new Entry<>(payload, new CompletableFuture<>());
        List<Entry<R>> group;
        boolean first;
        boolean stays;
        synchronized (this) {
            group = gathering;
            first = group.isEmpty();
            group.add(entry);
            stays = onTheWay > 0;
        }
        if (!stays) {
            leave(group);
        } else if (first) {
            afterMostWaited.accept(() -> leave(group));
        }
        return entry.outcome;
    }

    /** Whether some gather: they leave as soon as those on their way have arrived. */
    synchronized boolean gather() {
        return !gathering.isEmpty();
    }

    /** Does nothing if the group has left. */
    @SuppressWarnings("ReferenceEquality")
    private void leave(List<Entry<R>> group) {
        long departure;
        synchronized (this) {
            if (group != gathering) {
                return;
            }
            gathering = new ArrayList<>();
            onTheWay = group.size();
            departure = ++departures;
        }
        for (Entry<R> entry : group) {
            var _ = append.apply(entry.payload).thenAccept(outcome -> {
                arrived(departure);
                entry.outcome.complete(outcome);
            });
        }
    }

    private void arrived(long departure) {
        List<Entry<R>> next;
        synchronized (this) {
            next = gathering;
            if (departure != departures || --onTheWay > 0 || next.isEmpty()) {
                return;
            }
        }
        leave(next);
    }
}
