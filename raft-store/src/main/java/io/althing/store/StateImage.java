package io.althing.store;

import io.althing.audit.CompactRange;
import io.althing.audit.MerkleTree;
import io.althing.audit.Tile;
import io.althing.audit.TreeHead;
import io.althing.codec.Codecs;
import io.althing.registry.BuildTooOld;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Table;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * One moment of a replica as a stream that depends on no storage engine: the format's name, the applied mark, each row's key and value, an empty
 * part, each audit entry, an empty part. A part is its length in 4 bytes, then its bytes. Memory does not grow with the state.
 */
public final class StateImage {
    private static final String FORMAT = "althing-state 1";
    private static final byte[] ROWS = {'s'};
    private static final byte[] END = {};
    private static final int ROWS_AT_ONCE = 32;
    private static final int LONGEST_PART = 16 << 20;
    private static final int BATCH_BYTES = 1 << 20;

    private StateImage() {}

    /** Size and root of the audit log at the view's moment. */
    public static TreeHead head(KeyValueView view) {
        return view.get(KeyLayout.EDGE).map(CompactRange::fromBytes).orElse(CompactRange.EMPTY).head();
    }

    /** @param audit of the same replica; it also has the entries that were moved to a cold store */
    public static void write(KeyValueView view, AuditReader audit, DataOutputStream out) throws IOException {
        out.writeUTF(FORMAT);
        writePart(out, view.get(KeyLayout.APPLIED).orElseGet(() -> AppliedMark.start().toBytes()));
        List<KeyValue.Entry> rows = view.range(ROWS, KeyValue.endOfPrefix(ROWS), ROWS_AT_ONCE);
        while (!rows.isEmpty()) {
            for (KeyValue.Entry row : rows) {
                writePart(out, row.key());
                writePart(out, row.value());
            }
            byte[] last = rows.getLast().key();
            rows = view.range(Arrays.copyOf(last, last.length + 1), KeyValue.endOfPrefix(ROWS), ROWS_AT_ONCE);
        }
        writePart(out, END);
        long size = head(view).size();
        for (long from = 0; from < size; from += Tile.FULL) {
            for (byte[] entry : audit.entries(from, (int) Math.min(Tile.FULL, size - from))) {
                writePart(out, entry);
            }
        }
        writePart(out, END);
    }

    /**
     * Fills an empty store, and computes the audit tree from the entries.
     *
     * @param scratch another empty store, in which the entries are replayed
     * @throws IOException if the stream is no image
     * @throws IllegalArgumentException if the entries do not lead to the rows
     */
    public static void read(DataInputStream in, KeyValue into, KeyValue scratch, Codecs codecs) throws IOException {
        if (!in.readUTF().equals(FORMAT)) {
            throw new IOException("its format is not '" + FORMAT + "'; use the build that made it, or a newer one");
        }
        var batch = new WriteSet().put(KeyLayout.APPLIED, readPart(in));
        for (byte[] key = readPart(in); key.length > 0; key = readPart(in)) {
            if (key[0] != ROWS[0]) {
                throw new IOException("it has a key that names no row");
            }
            batch = writeIfFull(into, batch.put(key, readPart(in)));
        }
        into.write(batch);
        var state = new StoredState(into, new DecodedRows(codecs.states()));
        int level = FeatureLevel.agreed(state);
        if (level > FeatureLevel.ofBuild()) {
            throw BuildTooOld.level(level, FeatureLevel.ofBuild());
        }
        var replay = new AuditReplay(codecs, digest -> state.get(Table.BLOBS, digest.value()), scratch);
        readEntries(in, into, replay);
        if (!replay.contentDigest().equals(ContentDigest.of(into))) {
            throw new IllegalArgumentException("its rows differ from those that follow from its audit log");
        }
    }

    private static void readEntries(DataInputStream in, KeyValue into, AuditReplay replay) throws IOException {
        var batch = new WriteSet();
        var leaves = new LeafTile();
        CompactRange edge = CompactRange.EMPTY;
        for (byte[] entry = readPart(in); entry.length > 0; entry = readPart(in)) {
            replay.take(entry);
            batch.put(KeyLayout.entry(edge.size()), entry);
            edge = leaves.grow(edge, MerkleTree.leafHash(entry), batch::put);
            batch = writeIfFull(into, batch);
        }
        into.write(batch.put(KeyLayout.EDGE, edge.toBytes()));
    }

    private static WriteSet writeIfFull(KeyValue into, WriteSet batch) {
        if (batch.bytes() < BATCH_BYTES) {
            return batch;
        }
        into.write(batch);
        return new WriteSet();
    }

    public static void writePart(DataOutputStream out, byte[] part) throws IOException {
        out.writeInt(part.length);
        out.write(part);
    }

    public static byte[] readPart(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > LONGEST_PART) {
            throw new IOException("it announces a part of " + length + " bytes");
        }
        byte[] part = new byte[length];
        in.readFully(part);
        return part;
    }
}
