package io.althing.chaos.fuzz;

import io.althing.store.kv.KeyValue;
import io.althing.store.kv.MemoryKeyValue;
import io.althing.store.kv.WriteSet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A replica's memory that knows what was written last. */
final class Watched implements KeyValue {
    /** What a refusal may write: how far the replica came, the time, and the answer to the request. */
    private static final List<String> OWN_NOTES = List.of("m", "sclock\0", "srequest");

    private final MemoryKeyValue values = new MemoryKeyValue();
    private List<WriteSet.Change> last = List.of();

    /** A key of the latest batch that belongs to what the registry tells others, if there was one. */
    Optional<String> lastTold() {
        return last.stream().map(change -> new String(change.key(), StandardCharsets.ISO_8859_1))
                .filter(key -> OWN_NOTES.stream().noneMatch(key::startsWith)).findFirst();
    }

    @Override
    public void write(WriteSet batch) {
        last = batch.changes();
        values.write(batch);
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        return values.get(key);
    }

    @Override
    public List<Entry> range(byte[] fromInclusive, byte[] toExclusive, int limit) {
        return values.range(fromInclusive, toExclusive, limit);
    }

    @Override
    public void sync() {
        values.sync();
    }

    @Override
    public Snapshot snapshot() {
        return values.snapshot();
    }

    @Override
    public void checkpoint(Path emptyDir) {
        values.checkpoint(emptyDir);
    }

    @Override
    public void close() {
        values.close();
    }
}
