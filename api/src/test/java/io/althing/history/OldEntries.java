package io.althing.history;

import io.althing.audit.Hash;
import io.althing.audit.TreeHead;
import io.althing.store.AuditReader;
import io.althing.store.ColdStoreFault;
import io.althing.store.RegistryStore;
import java.util.List;
import java.util.function.LongPredicate;

/** A store's audit log whose cold store does not answer for the entries that are {@code away}. */
public record OldEntries(RegistryStore store, LongPredicate away) implements AuditReader {
    @Override
    public long size() {
        return store.audit().size();
    }

    @Override
    public TreeHead head() {
        return store.audit().head();
    }

    @Override
    public Hash hash(int level, long index) {
        return store.audit().hash(level, index);
    }

    @Override
    public List<byte[]> entries(long from, int limit) {
        if (away.test(from)) {
            throw new ColdStoreFault("tile/entries/000 is not there");
        }
        return store.audit().entries(from, limit);
    }
}
