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
    /** A slot is written once for each batch that adds to it. */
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
        Optional<Slot> joined = bounds.open().flatMap(open -> state.get(Table.REQUEST_QUEUE, Table.ordinal(open)))
                .filter(slot -> slot.agreedMillis() == agreed && slot.size() < IN_A_SLOT).map(slot -> slot.with(key));
        long open = joined.flatMap(_ -> bounds.open()).orElse(bounds.tail());
        var changes = new ArrayList<StateDelta.Change<?>>();
        changes.add(put(Table.REQUESTS, key, memory));
        changes.add(put(Table.REQUEST_QUEUE, Table.ordinal(open),
                joined.orElseGet(() -> new Slot(key, agreed, List.of()))));
        long head = forget(state, bounds, agreed, changes);
        changes.add(put(Table.REQUEST_BOUNDS, Table.ONLY,
                new RequestMemory.Bounds(head, bounds.tail() + 1, Optional.of(open))));
        return changes;
    }

    /** @return the new head */
    private static long forget(RegistryState state, RequestMemory.Bounds bounds, long agreed,
            List<StateDelta.Change<?>> changes) {
        long head = bounds.head();
        for (int i = 0; i < FORGET_AT_ONCE && head < bounds.tail(); i++) {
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
