package io.althing.store;

import io.althing.registry.RegistryState;
import io.althing.registry.RequestMemory;
import io.althing.registry.RequestMemory.Slot;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.command.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Remembers what requests were answered with, for 24 hours of agreed time or the last million, whichever is fewer. Which ones are
 * forgotten follows from the log alone, so replicas agree on it.
 */
public final class RequestLedger {
    static final long KEEP_MILLIS = 86_400_000L;
    static final long KEEP_COUNT = 1_000_000L;
    private static final int FORGET_AT_ONCE = 2;
    /** The newest slot is written with each batch. */
    private static final int IN_A_SLOT = 16;

    private RequestLedger() {}

    static String key(Proposal proposal) {
        return Table.key(proposal.actor().kind(), proposal.actor().id(), proposal.requestId());
    }

    /** Whether a request of this caller with this id was answered before. */
    public static boolean remembers(RegistryState state, Proposal proposal) {
        return state.get(Table.REQUESTS, key(proposal)).isPresent();
    }

    /** The rows that remember this answer and forget what is due. */
    static List<StateDelta.Change<?>> remember(RegistryState state, String key, RequestMemory memory, long agreed) {
        var bounds = state.get(Table.REQUEST_BOUNDS, Table.ONLY)
                .orElseGet(() -> new RequestMemory.Bounds(0, 0, Optional.empty()));
        var changes = new ArrayList<StateDelta.Change<?>>();
        changes.add(put(Table.REQUESTS, key, memory));
        Slot last = bounds.newest().orElse(null);
        long queued = bounds.tail() - (last == null ? 0 : last.size());
        Slot newest;
        if (last != null && last.agreedMillis() == agreed && last.size() < IN_A_SLOT) {
            newest = last.with(key);
        } else {
            newest = new Slot(key, agreed, List.of());
            bounds.newest().ifPresent(full -> changes.add(put(Table.REQUEST_QUEUE, Table.ordinal(queued), full)));
        }
        long head = forget(state, bounds, queued, agreed, changes);
        changes.add(put(Table.REQUEST_BOUNDS, Table.ONLY,
                new RequestMemory.Bounds(head, bounds.tail() + 1, Optional.of(newest))));
        return changes;
    }

    /**
     * @param queued where the slots in the table end
     * @return the new head
     */
    private static long forget(RegistryState state, RequestMemory.Bounds bounds, long queued, long agreed,
            List<StateDelta.Change<?>> changes) {
        long head = bounds.head();
        for (int i = 0; i < FORGET_AT_ONCE && head < queued; i++) {
            String oldest = Table.ordinal(head);
            Optional<Slot> slot = state.get(Table.REQUEST_QUEUE, oldest);
            long next = head + slot.map(Slot::size).orElse(1);
            boolean due = bounds.tail() + 1 - next >= KEEP_COUNT
                    || slot.filter(s -> agreed - s.agreedMillis() > KEEP_MILLIS).isPresent();
            if (!due) {
                break;
            }
            slot.ifPresent(s -> {
                changes.add(delete(Table.REQUESTS, s.key()));
                s.later().forEach(key -> changes.add(delete(Table.REQUESTS, key)));
            });
            changes.add(delete(Table.REQUEST_QUEUE, oldest));
            head = next;
        }
        return head;
    }

    private static <T> StateDelta.Change<T> put(Table<T> table, String key, T value) {
        return new StateDelta.Change<>(table, key, Optional.of(value));
    }

    private static <T> StateDelta.Change<T> delete(Table<T> table, String key) {
        return new StateDelta.Change<>(table, key, Optional.empty());
    }
}
