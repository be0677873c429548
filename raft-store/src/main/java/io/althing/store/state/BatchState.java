package io.althing.store.state;

import io.althing.codec.StateCodec;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValueView;
import io.althing.store.kv.Overlay;
import io.althing.store.kv.WriteSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state as the commands of a batch see it: what earlier ones changed, over a memory of recently used rows, over what is
 * stored. One thread.
 */
public final class BatchState implements RegistryState {
    private static final int MOST_READ = 256;
    /** Of the rows that were read, and of those that were changed. */
    private static final int MOST_BYTES = 4 << 20;

    private final Overlay overlay;
    private final StoredState stored;
    private final StateCodec codec;
    private final RowCache cache;
    private final GroupSizes sizes;
    private final Map<RowCache.Slot, RowCache.Row> pending = new HashMap<>();
    private final Map<RowCache.Slot, RowCache.Row> read = new HashMap<>();
    private final Map<RowCache.Slot, StateDelta.Change<?>> held = new HashMap<>();
    private long readBytes;
    private long changedBytes;

    public BatchState(KeyValueView base, StateCodec codec, DecodedRows rows, RowCache cache, GroupSizes sizes) {
        this.sizes = sizes;
        this.overlay = new Overlay(base);
        this.stored = new StoredState(overlay, rows);
        this.codec = codec;
        this.cache = cache;
    }

    // a table's rows are of its type
    @SuppressWarnings("unchecked")
    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        return (Optional<T>) row(table, key).value();
    }

    @Override
    public boolean has(Table<?> table, String key) {
        RowCache.Row row = undecoded(table, key);
        return row.value().isPresent() || row.bytes().isPresent();
    }

    /** Decodes a row only when it comes from the store. */
    private RowCache.Row undecoded(Table<?> table, String key) {
        RowCache.Slot slot = RowCache.Slot.of(table, key);
        RowCache.Row known = pending.get(slot);
        if (known == null) {
            known = cache.held(slot);
        }
        return known == null ? uncached(table, slot) : known;
    }

    private <T> RowCache.Row row(Table<T> table, String key) {
        RowCache.Slot slot = RowCache.Slot.of(table, key);
        RowCache.Row known = pending.get(slot);
        if (known == null) {
            known = cache.known(slot);
        }
        return known == null ? uncached(table, slot) : known;
    }

    /** A command reads some rows repeatedly, which must not count as several reasons to cache them. */
    private <T> RowCache.Row uncached(Table<T> table, RowCache.Slot slot) {
        String key = slot.key();
        if (read.size() == MOST_READ || readBytes > MOST_BYTES) {
            read.clear();
            readBytes = 0;
        }
        return read.computeIfAbsent(slot, _ -> {
            RowCache.Row found = cache.get(table, key, () -> overlay.get(KeyLayout.row(table, key)),
                    bytes -> StoredState.decoded(codec, table, key, bytes));
            readBytes += found.bytes().map(bytes -> bytes.length).orElse(0);
            return found;
        });
    }

    /** A row's bytes as the next command would find them; empty if there is no row. */
    public Optional<byte[]> bytes(StateDelta.Change<?> change) {
        return undecoded(change.table(), change.key()).bytes();
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        return stored.range(table, prefix, after, limit);
    }

    @Override
    public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        return stored.keys(table, prefix, after, limit);
    }

    @Override
    public boolean exceeds(Table<?> table, String group, int rows) {
        return sizes.exceeds(table, group, rows, () -> keys(table, group + "/", Optional.empty(), rows + 1).size());
    }

    /** Whether it is time to write it. A short log entry can change long rows. */
    public boolean isFull() {
        return changedBytes >= MOST_BYTES;
    }

    /** The bytes the change is stored as; empty for a deletion. */
    <T> byte[] encoded(StateDelta.Change<T> change) {
        return change.value().map(value -> codec.encode(change.table(), value)).orElseGet(() -> new byte[0]);
    }

    /** Makes the change visible to what follows. */
    <T> void change(StateDelta.Change<T> change, byte[] key, byte[] value) {
        boolean deleted = change.value().isEmpty();
        // ranges read a deleted row until the batch is written
        changedBytes += key.length + (deleted && change.table().audited() ? bytes(change).orElse(value) : value).length;
        RowCache.Slot slot = RowCache.Slot.of(change.table(), change.key());
        held.remove(slot);
        pending.put(slot, new RowCache.Row(change.value(), deleted ? Optional.empty() : Optional.of(value)));
        if (deleted) {
            overlay.delete(key);
        } else {
            overlay.put(key, value);
            sizes.written(change.table(), change.key());
        }
    }

    /**
     * Changes a small row that most entries change. It is encoded once, with the batch, so it must have a stored form. Until then {@link #get}
     * shows it, and ranges do not.
     */
    public void hold(StateDelta.Change<?> change) {
        RowCache.Slot slot = RowCache.Slot.of(change.table(), change.key());
        held.put(slot, change);
        pending.put(slot, new RowCache.Row(change.value(), Optional.empty()));
    }

    public void put(byte[] key, byte[] value) {
        overlay.put(key, value);
    }

    public Set<RowCache.Slot> changedRows() {
        return pending.keySet();
    }

    public WriteSet toWriteSet() {
        List.copyOf(held.values()).forEach(change -> EncodedRow.of(this, change).write(this));
        return overlay.toWriteSet();
    }

    /** After the batch was written: remembers the new rows. */
    public void remember() {
        pending.forEach(cache::put);
    }
}
