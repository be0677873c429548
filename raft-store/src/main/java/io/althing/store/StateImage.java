package io.althing.store;

import io.althing.audit.CompactRange;
import io.althing.audit.MerkleTree;
import io.althing.audit.Tile;
import io.althing.audit.TreeHead;
import io.althing.codec.Codecs;
import io.althing.store.kv.BatchWriter;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueView;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;

/**
 * One moment of a replica as a stream that depends on no storage engine: the format's name, the applied mark, key and value of each row and
 * of each row of the {@linkplain StateMigration baseline}, an empty part, each audit entry, an empty part. A part is its length in 4 bytes, then its bytes. Memory does not grow with the state.
 */
public final class StateImage {
    private static final String FORMAT = "althing-state 2";
    /** The same without a baseline. */
    private static final String FIRST_FORMAT = "althing-state 1";
    private static final byte[] END = {};
    private static final int ROWS_AT_ONCE = 32;
    private static final int LONGEST_PART = 16 << 20;

    private StateImage() {}

    /** Size and root of the audit log at the view's moment. */
    public static TreeHead head(KeyValueView view) {
        return view.get(KeyLayout.EDGE).map(CompactRange::fromBytes).orElse(CompactRange.EMPTY).head();
    }

    /** @param audit of the same replica; it also has the entries that were moved to a cold store */
    public static void write(KeyValueView view, AuditReader audit, DataOutputStream out) throws IOException {
        out.writeUTF(FORMAT);
        writePart(out, view.get(KeyLayout.APPLIED).orElseGet(() -> AppliedMark.start().toBytes()));
        writeRows(view, KeyLayout.ROWS, out);
        writeRows(view, KeyLayout.BASELINE, out);
        writePart(out, END);
        long size = head(view).size();
        for (long from = 0; from < size; from += Tile.FULL) {
            for (byte[] entry : audit.entries(from, (int) Math.min(Tile.FULL, size - from))) {
                writePart(out, entry);
            }
        }
        writePart(out, END);
    }

    private static void writeRows(KeyValueView view, byte[] prefix, DataOutputStream out) throws IOException {
        try {
            view.forEach(prefix, ROWS_AT_ONCE, row -> {
                try {
                    writePart(out, row.key());
                    writePart(out, row.value());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Fills an empty store, computes the audit tree from the entries, and replays those that this build's rules wrote. An image of older rules has
     * none, so nothing ties its rows to its log.
     *
     * @param scratch another empty store, in which the entries are replayed
     * @throws IOException if the stream is no image
     * @throws IllegalArgumentException if the entries do not lead to the rows
     */
    public static void read(DataInputStream in, KeyValue into, KeyValue scratch, Codecs codecs) throws IOException {
        if (!Set.of(FORMAT, FIRST_FORMAT).contains(in.readUTF())) {
            throw new IOException("its format is not '" + FORMAT + "'; use the build that made it, or a newer one");
        }
        var out = new BatchWriter(into);
        out.put(KeyLayout.APPLIED, readPart(in));
        for (byte[] key = readPart(in); key.length > 0; key = readPart(in)) {
            if (key[0] != KeyLayout.ROWS[0] && key[0] != KeyLayout.BASELINE[0]) {
                throw new IOException("it has a key that names no row");
            }
            out.put(key, readPart(in));
        }
        out.flush();
        var proof = new RowProof(into, scratch, codecs);
        var leaves = new LeafTile();
        CompactRange edge = CompactRange.EMPTY;
        for (byte[] entry = readPart(in); entry.length > 0; entry = readPart(in)) {
            proof.take(entry);
            out.put(KeyLayout.entry(edge.size()), entry);
            edge = leaves.grow(edge, MerkleTree.leafHash(entry), out::put);
        }
        out.put(KeyLayout.EDGE, edge.toBytes());
        out.flush();
        proof.end();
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
