package io.althing.rocks;

import com.google.protobuf.CodedOutputStream;
import io.althing.store.kv.WriteSet;
import java.io.IOException;

/**
 * A write set as RocksDB keeps a batch, so that one native call takes all its keys. The form is that of the write-ahead log, which {@link LogScan}
 * reads: a sequence number, a count, then each change's kind, key and value, with lengths as in protobuf (RocksDB, {@code db/write_batch.cc}).
 */
final class BatchBytes {
    private static final byte DELETION = 0;
    private static final byte VALUE = 1;

    private BatchBytes() {}

    static byte[] of(WriteSet batch) throws IOException {
        int size = Long.BYTES + Integer.BYTES;
        for (WriteSet.Change change : batch.changes()) {
            size = Math.addExact(size, 1 + CodedOutputStream.computeByteArraySizeNoTag(change.key())
                    + (change.value().isEmpty()
                            ? 0
                            : CodedOutputStream.computeByteArraySizeNoTag(change.value().get())));
        }
        byte[] bytes = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeFixed64NoTag(0);
        out.writeFixed32NoTag(batch.changes().size());
        for (WriteSet.Change change : batch.changes()) {
            out.write(change.value().isEmpty() ? DELETION : VALUE);
            out.writeByteArrayNoTag(change.key());
            if (change.value().isPresent()) {
                out.writeByteArrayNoTag(change.value().get());
            }
        }
        return bytes;
    }
}
