package io.althing.store;

import io.althing.audit.ColdStore;
import io.althing.audit.EntryBundle;
import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.audit.Tile;
import io.althing.audit.json.MalformedException;
import java.io.IOException;
import java.util.List;

/** Entries and hashes read back from a cold store. */
final class ColdTiles {
    private final ColdStore cold;

    ColdTiles(ColdStore cold) {
        this.cold = cold;
    }

    /** The entries of a full bundle. */
    List<byte[]> bundle(long number) {
        EntryBundle bundle = new EntryBundle(number, Tile.FULL);
        return sound(() -> bundle.entries(read(bundle.path())));
    }

    /** The entries of a full bundle, if they lead to the tree's own hash of that bundle. */
    List<byte[]> bundle(long number, Hash root) {
        List<byte[]> entries = bundle(number);
        if (!MerkleTree.rootOf(entries.stream().map(MerkleTree::leafHash).toList()).equals(root)) {
            throw new ColdStoreFault("the cold store is damaged: " + new EntryBundle(number, Tile.FULL).path()
                    + " does not lead to the log's hash; move it away, then run `althing audit archive refill DIR"
                    + " --via REGION` with a region whose copy is whole. If there is none, see docs/operate/audit-log.md");
        }
        return entries;
    }

    /** The leaf hashes of a full bundle as its tile has them; computed from the entries if there is no tile. */
    List<Hash> unverifiedLeaves(long number, Hash root) {
        Tile tile = new Tile(0, number, Tile.FULL);
        return sound(() -> cold.read(tile.path()).map(tile::hashes)).orElseGet(() -> computedLeaves(number, root));
    }

    /** The leaf hashes that lead to the tree's own hash of a full bundle; computed from the entries if the tile is missing, damaged or unreadable. */
    List<Hash> leaves(long number, Hash root) {
        Tile tile = new Tile(0, number, Tile.FULL);
        try {
            List<Hash> leaves = tile.hashes(cold.read(tile.path()).orElse(new byte[0]));
            return MerkleTree.rootOf(leaves).equals(root) ? leaves : computedLeaves(number, root);
        } catch (IOException | MalformedException unreadable) {
            return computedLeaves(number, root);
        }
    }

    private List<Hash> computedLeaves(long number, Hash root) {
        return bundle(number, root).stream().map(MerkleTree::leafHash).toList();
    }

    private byte[] read(String path) throws IOException {
        return cold.read(path).orElseThrow(() -> new ColdStoreFault(path
                + " was moved to the cold store and is not there: bring the store back, or its copy from another node's"));
    }

    private interface Reading<T> {
        T run() throws IOException;
    }

    private static <T> T sound(Reading<T> reading) {
        try {
            return reading.run();
        } catch (IOException e) {
            throw new ColdStoreFault("the cold store cannot be read: " + e, e);
        } catch (MalformedException e) {
            throw new ColdStoreFault("the cold store is damaged: " + e.getMessage(), e);
        }
    }
}
