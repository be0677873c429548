package io.althing.store;

import io.althing.codec.StateCodec;
import io.althing.registry.Table;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Decodes stored rows, and remembers those that are read repeatedly: a row whose bytes are still the same is not decoded again, whichever view of the store
 * it is read from. Any thread; the least recently used go first.
 */
final class DecodedRows {
    /** Encoded; what is decoded takes several times as much. */
    private static final int MOST_BYTES = 4 << 20;
    /** A longer row would push out too many others. */
    private static final int LONGEST = 16 << 10;

    private final StateCodec codec;
    private final LinkedHashMap<RowCache.Slot, Decoded> rows = new LinkedHashMap<>(1024, 0.75f, true);
    private final Repeats repeats = new Repeats();
    private int bytes;

    private record Decoded(byte[] bytes, Object value) {}

    DecodedRows(StateCodec codec) {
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
        Optional<Decoded> known = known(slot);
        if (known.filter(row -> Arrays.equals(row.bytes(), stored)).isPresent()) {
            return table.type().cast(known.get().value());
        }
        T value = once(table, key, stored);
        if (repeats.again(slot)) {
            remember(slot, new Decoded(stored, value));
        }
        return value;
    }

    /** The row, which is not remembered. */
    <T> T once(Table<T> table, String key, byte[] stored) {
        return StoredState.decoded(codec, table, key, stored);
    }

    private synchronized Optional<Decoded> known(RowCache.Slot slot) {
        return Optional.ofNullable(rows.get(slot));
    }

    private synchronized void remember(RowCache.Slot slot, Decoded row) {
        Decoded before = rows.put(slot, row);
        bytes += row.bytes().length - (before == null ? 0 : before.bytes().length);
        while (bytes > MOST_BYTES) {
            bytes -= rows.pollFirstEntry().getValue().bytes().length;
        }
    }

    /** How many encoded bytes are remembered. */
    synchronized int size() {
        return bytes;
    }
}
