package io.althing.registry.rules.core;

import io.althing.registry.Deadline;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import java.util.Optional;

/** Keeps the rows of deadlines. */
public final class Deadlines {
    /** The most deadlines a tick settles. */
    public static final int AT_ONCE = 8;

    private Deadlines() {}

    public static void begin(Draft draft, Deadline deadline) {
        draft.put(Table.DEADLINES, deadline.key(), deadline);
        draft.put(Table.DEADLINE_OF, Table.key(deadline.kind(), deadline.id()), deadline);
    }

    /** It was settled in time, or is over; nothing if no deadline runs. */
    public static void end(Draft draft, Deadline.Kind kind, String id) {
        of(draft, kind, id).ifPresent(deadline -> {
            draft.delete(Table.DEADLINES, deadline.key());
            draft.delete(Table.DEADLINE_OF, Table.key(kind, id));
        });
    }

    /** The deadline that runs for it. */
    public static Optional<Deadline> of(RegistryState state, Deadline.Kind kind, String id) {
        return state.get(Table.DEADLINE_OF, Table.key(kind, id));
    }
}
