package io.althing.store;

import io.althing.codec.StateCodec;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import java.util.List;
import java.util.Optional;

/** The registry's rows as they lie in a key-value view. */
final class StoredState implements RegistryState {
    /** A page of so many rows is taken for a part of a scan, which would push all other rows out of the memory. */
    private static final int SCAN = 256;

    private final KeyValueView view;
    private final DecodedRows rows;

    StoredState(KeyValueView view, DecodedRows rows) {
        this.view = view;
        this.rows = rows;
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        return view.get(KeyLayout.row(table, key)).map(bytes -> rows.decoded(table, key, bytes));
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        byte[] from = after.map(key -> KeyLayout.row(table, key + '\0')).orElseGet(() -> KeyLayout.rows(table, prefix));
        byte[] end = KeyValue.endOfPrefix(KeyLayout.rows(table, prefix));
        boolean scan = limit >= SCAN && limit < Integer.MAX_VALUE;
        return view.range(from, end, limit).stream().map(entry -> {
            String key = KeyLayout.keyOf(table, entry.key());
            return new Row<>(key,
                    scan ? rows.once(table, key, entry.value()) : rows.decoded(table, key, entry.value()));
        }).toList();
    }

    /** @throws KeyValueFault.Unreadable if the bytes are no row of the table */
    static <T> T decoded(StateCodec codec, Table<T> table, String key, byte[] bytes) {
        return KeyValueFault.reading("row " + key + " of table " + table.name(), () -> codec.decode(table, bytes));
    }
}
