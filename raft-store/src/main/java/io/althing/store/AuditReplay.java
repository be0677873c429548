package io.althing.store;

import io.althing.codec.AuditEntryCodec;
import io.althing.codec.Codecs;
import io.althing.codec.StateCodec;
import io.althing.registry.MovedState;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Sha256;
import io.althing.store.kv.ContentDigest;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.MemoryKeyValue;
import io.althing.store.kv.WriteSet;
import io.althing.store.state.DecodedRows;
import io.althing.store.state.StoredState;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rebuilds the audited state from the audit log alone: from an empty state, each entry's events are applied in order, with the blobs it
 * names. Nothing is decided again and no command is needed. Each step is held against the entry's own digests of the rows it changed, so a
 * log that does not tell the whole truth about the state is found out at the entry where it begins. One thread.
 */
public final class AuditReplay {
    private final KeyValue values;
    private final Registry registry = new Registry((key, statement, signature) -> false);
    private final AuditEntryCodec entries;
    private final StateCodec states;
    private final DecodedRows rows;
    private final Function<Sha256, Optional<Blob>> blobs;

    /** @param blobs the bulky parts by digest */
    public AuditReplay(Codecs codecs, Function<Sha256, Optional<Blob>> blobs) {
        this(codecs, blobs, new MemoryKeyValue());
    }

    /** @param values empty; takes the rows */
    AuditReplay(Codecs codecs, Function<Sha256, Optional<Blob>> blobs, KeyValue values) {
        this.values = values;
        this.entries = codecs.entries();
        this.states = codecs.states();
        this.rows = new DecodedRows(states);
        this.blobs = blobs;
    }

    /**
     * Takes in the next entry.
     *
     * @throws IllegalArgumentException if it is no entry, a blob is missing or another one, or its events do not lead from the state it
     *         names to the state it names
     */
    public void take(byte[] entry) {
        AuditEntryCodec.Entry read = entries.read(entry);
        List<Blob> parts = read.blobs().stream().map(this::blob).toList();
        StateDelta delta = registry.evolve(new StoredState(values, rows), read.events(), parts, read.at());
        MessageDigest before = Sha256.begin();
        MessageDigest after = Sha256.begin();
        var batch = new WriteSet();
        for (StateDelta.Change<?> change : delta.changes().stream().filter(row -> row.table().audited()).toList()) {
            byte[] key = KeyLayout.row(change.table(), change.key());
            before.update(key);
            values.get(key).ifPresent(before::update);
            after.update(key);
            after.update(write(batch, key, change));
        }
        require(read, "before", read.before(), Sha256.of(before));
        require(read, "after", read.after(), Sha256.of(after));
        values.write(batch);
    }

    private <T> byte[] write(WriteSet batch, byte[] key, StateDelta.Change<T> change) {
        if (change.value().isEmpty()) {
            batch.delete(key);
            return new byte[0];
        }
        byte[] value = states.encode(change.table(), change.value().get());
        batch.put(key, value);
        return value;
    }

    private static void require(AuditEntryCodec.Entry entry, String which, Sha256 said, Sha256 found) {
        if (!said.equals(found)) {
            throw new IllegalArgumentException("entry with index " + entry.at().index() + ": the rows " + which
                    + " it have digest " + found + ", it says " + said);
        }
    }

    private Blob blob(Sha256 digest) {
        return blobs.apply(digest).filter(blob -> blob.digest().equals(digest))
                .orElseThrow(() -> new IllegalArgumentException("blob " + digest + " is missing or another one"));
    }

    /** The state so far. */
    public RegistryState state() {
        return MovedState.of(new StoredState(values, rows));
    }

    /** The digest of the state so far. */
    public Sha256 contentDigest() {
        return ContentDigest.of(values);
    }
}
