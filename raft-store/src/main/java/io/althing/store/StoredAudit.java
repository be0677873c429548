package io.althing.store;

import io.althing.audit.ColdStore;
import io.althing.audit.EntryBundle;
import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.audit.Tile;
import io.althing.audit.TreeHead;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueView;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;

/** The audit log as it lies in a replica's key-value state and, for the oldest bundles, in a cold store. Any thread. */
public final class StoredAudit implements AuditReader {
    private final Supplier<Applier> applier;
    private final Optional<ColdTiles> cold;

    /** @param applier the replica's present applier; another one after a snapshot was installed */
    public StoredAudit(Supplier<Applier> applier) {
        this(applier, Optional.empty());
    }

    /** A log with the place where {@link AuditArchive} puts the oldest bundles. */
    public StoredAudit(Supplier<Applier> applier, Optional<ColdStore> cold) {
        this.applier = applier;
        this.cold = cold.map(ColdTiles::new);
    }

    @Override
    public long size() {
        return applier.get().auditSize();
    }

    @Override
    public TreeHead head() {
        return applier.get().auditHead();
    }

    @Override
    public List<byte[]> entries(long from, int limit) {
        List<byte[]> entries = new ArrayList<>(warm(from, limit));
        if (from < applier.get().coldEntries()) {
            entries.clear();
            long at = from;
            // asked anew each time: the archive may move on meanwhile
            while (entries.size() < limit && at < applier.get().coldEntries()) {
                List<byte[]> bundle = coldTiles().bundle(at / Tile.FULL, hash(Tile.HEIGHT, at / Tile.FULL));
                int first = (int) (at % Tile.FULL);
                int last = Math.min(Tile.FULL, first + limit - entries.size());
                entries.addAll(bundle.subList(first, last));
                at += last - first;
            }
            entries.addAll(entries.size() < limit ? entries(at, limit - entries.size()) : List.of());
        }
        return entries;
    }

    @Override
    public List<byte[]> unverified(EntryBundle bundle) {
        return bundle.firstEntry() < applier.get().coldEntries()
                ? coldTiles().bundle(bundle.firstEntry() / Tile.FULL).subList(0, bundle.width())
                : AuditReader.super.unverified(bundle);
    }

    private List<byte[]> warm(long from, int limit) {
        return held(applier.get().store(), from, limit);
    }

    /** Those of so many entries that the state has. Without an end to the range, RocksDB steps over every entry that was moved out. */
    static List<byte[]> held(KeyValueView store, long from, int count) {
        return store.rangeOnce(KeyLayout.entry(from), KeyLayout.entry(from + count), count).stream()
                .map(KeyValue.Entry::value).toList();
    }

    @Override
    public Hash hash(int level, long index) {
        Optional<Hash> hash = applier.get().subtree(level, index);
        if (hash.isEmpty() && level < LeafTile.HEIGHT && (index + 1) << level <= applier.get().coldEntries()) {
            long bundle = (index << level) / Tile.FULL;
            int first = (int) ((index << level) % Tile.FULL);
            return MerkleTree
                    .rootOf(coldTiles().leaves(bundle, hash(Tile.HEIGHT, bundle)).subList(first, first + (1 << level)));
        }
        return hash.orElseThrow(
                () -> new NoSuchElementException("no complete subtree at level " + level + ", index " + index));
    }

    @Override
    public List<Hash> hashes(Tile tile) {
        return tile.level() == 0 && tile.index() < applier.get().coldEntries() / Tile.FULL
                ? coldTiles().unverifiedLeaves(tile.index(), hash(Tile.HEIGHT, tile.index())).subList(0, tile.width())
                : AuditReader.super.hashes(tile);
    }

    private ColdTiles coldTiles() {
        return cold.orElseThrow(() -> new ColdStoreFault("the oldest " + applier.get().coldEntries()
                + " audit entries were moved to a cold store, and this node has none: name it under audit.cold"));
    }
}
