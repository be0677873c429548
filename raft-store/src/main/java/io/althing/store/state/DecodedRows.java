package io.althing.store.state;

import io.althing.codec.StateCodec;
import io.althing.registry.Table;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decodes stored rows, and remembers those that are read repeatedly: a row whose bytes are still the same is not decoded again, whichever view of the store
 * it is read from. Any thread; the least recently used go first.
 */
public final class DecodedRows {
    /** A longer row would push out too many others. */
    private static final int LONGEST = 16 << 10;

    private final StateCodec codec;
    private final RecentValues<RowCache.Slot, Decoded> rows = new RecentValues<>();

    private record Decoded(byte[] bytes, Object value) {}

    public DecodedRows(StateCodec codec) {
        this.codec = codec;
    }

    /**
     * The row.
     *
     * @throws KeyValueFault.Unreadable if the bytes are no row of the table
     */
    <T> T decoded(Table<T> table, String key, byte[] stored) {
        if (stored.length > LONGEST || table.equals(Table.INDEX)) {
            return once(table, key, stored);
        }
        RowCache.Slot slot = RowCache.Slot.of(table, key);
        Optional<Decoded> known = Optional.ofNullable(rows.get(slot));
        if (known.filter(row -> Arrays.equals(row.bytes(), stored)).isPresent()) {
            return table.type().cast(known.get().value());
        }
        T value = once(table, key, stored);
        rows.offer(slot, stored.length, () -> new Decoded(stored, value));
        return value;
    }

    /** The row, which is not remembered. */
    <T> T once(Table<T> table, String key, byte[] stored) {
        return StoredState.decoded(codec, table, key, stored);
    }

    /** How many encoded bytes are remembered. */
    int size() {
        return (int) rows.bytes();
    }
}
