package io.althing.store.state;

import io.althing.registry.Table;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rows that were read lately, decoded and as stored, present or known to be absent. Absent ones, and all once it is full, it takes only if several batches read them.
 * One thread; the least recently used go first.
 */
public final class RowCache {
    /** Encoded; what is decoded takes several times as much. */
    private static final int MOST_BYTES = 4 << 20;
    /** Counted for each row, also for an absent one. */
    private static final int KEY_BYTES = 64;

    private final LinkedHashMap<Slot, Row> rows = new LinkedHashMap<>(1024, 0.75f, true);
    private final Repeats repeats = new Repeats();
    private long bytes;

    /** A row's place. */
    public record Slot(String table, String key) {
        static Slot of(Table<?> table, String key) {
            return new Slot(table.name(), key);
        }

        /** Written out, as a record's own is made of method handles, which the first compiler calls one by one. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Slot slot && key.equals(slot.key) && table.equals(slot.table);
        }

        @Override
        public int hashCode() {
            return 31 * table.hashCode() + key.hashCode();
        }
    }

    /**
     * A row.
     *
     * @param value decoded; empty if there is no row, or if it has not been read since it changed
     * @param bytes as stored; empty if there is no row
     */
    record Row(Optional<?> value, Optional<byte[]> bytes) {
        private boolean decoded() {
            return value.isPresent() || bytes.isEmpty();
        }

        private int size() {
            return KEY_BYTES + (bytes.isPresent() ? bytes.get().length : 0);
        }
    }

    /** The row, if it is in the memory and decoded. */
    @Nullable
    Row known(Slot slot) {
        Row row = rows.get(slot);
        return row != null && row.decoded() ? row : null;
    }

    /** The row if it is in the memory, decoded or not. */
    @Nullable
    Row held(Slot slot) {
        return rows.get(slot);
    }

    /** The row, from the memory or from the store. */
    <T> Row get(Table<T> table, String key, Supplier<Optional<byte[]>> load, Function<byte[], T> decode) {
        Slot slot = Slot.of(table, key);
        Row known = rows.get(slot);
        if (known != null && known.decoded()) {
            return known;
        }
        Optional<byte[]> loaded = known == null ? load.get() : known.bytes();
        Row row = new Row(loaded.map(decode), loaded);
        if (known != null || (loaded.isPresent() && bytes + row.size() <= MOST_BYTES) || repeats.again(slot)) {
            keep(slot, row);
        }
        return row;
    }

    private void keep(Slot slot, Row row) {
        bytes += row.size();
        dropped(rows.put(slot, row));
        trim();
    }

    private void trim() {
        while (bytes > MOST_BYTES) {
            dropped(rows.pollFirstEntry().getValue());
        }
    }

    /**
     * The row as it was changed. Only its bytes are kept, since copying the objects of many rows in each collection costs more than decoding some. A
     * table's only row, such as the clock, stays decoded.
     */
    void put(Slot slot, Row changed) {
        Row row = slot.key().equals(Table.ONLY) ? changed : new Row(Optional.empty(), changed.bytes());
        Row before = rows.replace(slot, row);
        if (before != null) {
            bytes += row.size() - before.size();
            trim();
        }
    }

    private void dropped(@Nullable Row row) {
        if (row != null) {
            bytes -= row.size();
        }
    }
}
