package io.althing.registry;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads tables that may be too large for memory. */
public final class TableScan {
    private static final int AT_ONCE = 256;

    private TableScan() {}

    /** The rows under the prefix in key order, read page by page while the stream is consumed. */
    public static <T> Stream<T> of(RegistryState state, Table<T> table, String prefix) {
        return Stream.iterate(state.range(table, prefix, Optional.empty(), AT_ONCE), page -> !page.isEmpty(),
                page -> page.size() < AT_ONCE
                        ? List.of()
                        : state.range(table, prefix, Optional.of(page.getLast().key()), AT_ONCE))
                .flatMap(List::stream).map(RegistryState.Row::value);
    }
}
