package io.althing.store;

import io.althing.audit.ColdStore;
import io.althing.audit.EntryBundle;
import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.audit.Tile;
import io.althing.audit.TreeReader;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.WriteSet;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the oldest full bundles, and the level-0 tiles over them, out of a replica's state into a {@link ColdStore}. Nothing is pruned:
 * {@link StoredAudit} goes on serving them from there, and everything above them stays where it is. A bundle leaves the state only after
 * its copy was forced to the disk, read back and found to lead to the tree's own hash. The log's content and digests are not touched: each
 * replica moves what it likes. One thread; the replica may apply meanwhile.
 *
 * <p>A snapshot of a replica does not hold what that replica moved. So either all nodes share one cold store, or each node's holds what any
 * node moved.
 */
public final class AuditArchive {
    private static final Logger LOG = LoggerFactory.getLogger(AuditArchive.class);

    /** Why a move ended where it did. */
    public enum End {
        /** As many bundles as asked for were moved. */
        AS_ASKED("as many bundles as asked for were moved"),
        /** No full bundle is left beside the newest entries that stay. */
        KEPT("what is left is not a full bundle, or among the newest entries that are to stay");

        private final String why;

        End(String why) {
            this.why = why;
        }

        /** A sentence for people, without its capital and its full stop. */
        public String why() {
            return why;
        }
    }

    /** How many bundles a move moved, and why not more. */
    public record Moved(int bundles, End end) {}

    private final Supplier<Applier> applier;
    private final AuditReader audit;
    private final ColdStore cold;

    /**
     * An archive of one replica.
     *
     * @param audit the replica's log, reading from the same cold store
     */
    public AuditArchive(Supplier<Applier> applier, AuditReader audit, ColdStore cold) {
        this.applier = applier;
        this.audit = audit;
        this.cold = cold;
    }

    /**
     * Moves full bundles until at most so many entries are left in the state.
     *
     * @param keep the newest entries that stay, at least
     * @param most bundles moved at most in this call
     * @return how many were moved, and why no more
     * @throws IOException if the cold store fails or does not give back what was written; what was moved before stays moved
     */
    public Moved move(long keep, int most) throws IOException {
        return move(keep, most, true);
    }

    /**
     * Like {@link #move}, for a move that no person asked for.
     *
     * @throws IOException also if the store does not seem to be the one that has the earlier bundles
     */
    public Moved moveOn(long keep, int most) throws IOException {
        return move(keep, most, false);
    }

    private Moved move(long keep, int most, boolean intoAnyStore) throws IOException {
        int moved = 0;
        Optional<End> end = held(keep);
        while (end.isEmpty() && moved < most) {
            if (!intoAnyStore) {
                requireEarlierBundles();
            }
            moveNext();
            moved++;
            end = held(keep);
        }
        if (moved > 0) {
            LOG.info("{} bundles of the audit log were moved to the cold store; {} entries lie there now", moved,
                    applier.get().coldEntries());
        }
        return new Moved(moved, end.orElse(End.AS_ASKED));
    }

    /** A share that is not mounted looks like an empty directory, and what is written there is hidden once it is back. */
    private void requireEarlierBundles() throws IOException {
        long bundles = applier.get().coldEntries() / Tile.FULL;
        if (bundles > 0 && lacks(bundles - 1) && lacks(0)) {
            throw new IOException("the cold store has neither the first nor the last bundle that was moved: check its"
                    + " mount. If it is a new one, fill it by `althing audit archive refill`");
        }
    }

    private boolean lacks(long bundle) throws IOException {
        return cold.read(new EntryBundle(bundle, Tile.FULL).path()).isEmpty();
    }

    /** What keeps the next bundle in the state, if anything does. */
    private Optional<End> held(long keep) {
        Applier replica = applier.get();
        long end = replica.coldEntries() + Tile.FULL;
        if (end > audit.size() - keep || end > audit.size()) {
            return Optional.of(End.KEPT);
        }
        return Optional.empty();
    }

    private void moveNext() throws IOException {
        Applier replica = applier.get();
        long first = replica.coldEntries();
        List<byte[]> bundle = audit.entries(first, Tile.FULL);
        long number = first / Tile.FULL;
        keep(new EntryBundle(number, Tile.FULL).path(), EntryBundle.encode(bundle));
        keep(new Tile(0, number, Tile.FULL).path(), new TreeReader(audit).tile(new Tile(0, number, Tile.FULL)));
        requireKept(number);
        replica.release(gone(first), first + Tile.FULL);
    }

    private void keep(String path, byte[] bytes) throws IOException {
        cold.write(path, bytes);
        if (!Arrays.equals(cold.read(path).orElse(new byte[0]), bytes)) {
            throw new IOException(
                    "the cold store does not give back " + path + " as it was written; nothing was removed");
        }
    }

    private void requireKept(long number) throws IOException {
        ColdTiles tiles = new ColdTiles(cold);
        List<Hash> leaves = tiles.bundle(number).stream().map(MerkleTree::leafHash).toList();
        if (!MerkleTree.rootOf(leaves).equals(audit.hash(Tile.HEIGHT, number))) {
            throw new IOException("bundle " + number + " in the cold store is not this log's; nothing was removed");
        }
    }

    private static WriteSet gone(long first) {
        var gone = new WriteSet();
        for (long entry = first; entry < first + Tile.FULL; entry++) {
            gone.delete(KeyLayout.entry(entry));
        }
        return gone.delete(KeyLayout.node(0, first / Tile.FULL));
    }
}
