package io.althing.store;

import io.althing.audit.CompactRange;
import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.audit.Tile;
import io.althing.audit.TreeNode;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValueView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The leaf hashes of the audit tree: 256 at a time are stored, once the last of them is there. The incomplete tile at the end of the log is
 * kept here; one who asks for what has just been completed may have to hash entries again. Subtrees of at least 256 leaves are stored one by
 * one. One thread adds, any may ask.
 */
final class LeafTile {
    /** Subtrees from this level on are stored one by one. */
    static final int HEIGHT = Tile.HEIGHT;

    private final byte[] hashes = new byte[Tile.FULL * Hash.BYTES];
    /** Which tile this is, and how many of its leaves are in it. */
    private long number;
    private int filled;

    /** The incomplete tile at the end of a stored log of this size. */
    static LeafTile of(KeyValueView store, long size) {
        LeafTile tile = new LeafTile();
        long first = size - size % Tile.FULL;
        tile.number = size / Tile.FULL;
        long index = first;
        for (Hash leaf : leaves(store, first, (int) (size - first))) {
            tile.add(index++, leaf);
        }
        return tile;
    }

    /** Appends a leaf to the tree with this edge, hands on the keys and values to store, and gives the new edge. */
    CompactRange grow(CompactRange edge, Hash leaf, BiConsumer<byte[], byte[]> put) {
        CompactRange.Growth growth = edge.append(leaf);
        for (TreeNode node : growth.nodes()) {
            if (node.level() >= HEIGHT) {
                put.accept(KeyLayout.node(node.level(), node.index()), node.hash().toBytes());
            }
        }
        add(edge.size(), leaf).ifPresent(tile -> put.accept(KeyLayout.node(0, edge.size() / Tile.FULL), tile));
        return growth.range();
    }

    /** Adds the next leaf; gives the stored form of the tile if this completes it. */
    synchronized Optional<byte[]> add(long auditIndex, Hash leaf) {
        int place = (int) (auditIndex % Tile.FULL);
        number = auditIndex / Tile.FULL;
        filled = place + 1;
        System.arraycopy(leaf.toBytes(), 0, hashes, place * Hash.BYTES, Hash.BYTES);
        return place == Tile.FULL - 1 ? Optional.of(hashes.clone()) : Optional.empty();
    }

    /** The hash of a complete subtree below {@link #HEIGHT}; empty if not all of its entries are there. */
    Optional<Hash> subtree(KeyValueView store, int level, long index) {
        long first = index << level;
        int place = (int) (first % Tile.FULL);
        int count = 1 << level;
        List<Hash> leaves = here(first / Tile.FULL, place, count)
                .or(() -> store.get(KeyLayout.node(0, first / Tile.FULL)).map(tile -> slice(tile, place, count)))
                .orElseGet(() -> leaves(store, first, count));
        return leaves.size() == count ? Optional.of(MerkleTree.rootOf(leaves)) : Optional.empty();
    }

    private synchronized Optional<List<Hash>> here(long tile, int place, int count) {
        return tile == number && place + count <= filled ? Optional.of(slice(hashes, place, count)) : Optional.empty();
    }

    private static List<Hash> slice(byte[] tile, int from, int count) {
        List<Hash> leaves = new ArrayList<>(count);
        for (int i = from; i < from + count; i++) {
            leaves.add(Hash.of(tile, i * Hash.BYTES, Hash.BYTES));
        }
        return leaves;
    }

    private static List<Hash> leaves(KeyValueView store, long from, int count) {
        return StoredAudit.held(store, from, count).stream().map(MerkleTree::leafHash).toList();
    }
}
