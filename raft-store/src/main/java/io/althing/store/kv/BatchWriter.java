package io.althing.store.kv;

/** Writes any number of keys in batches of about a megabyte. One thread. */
public final class BatchWriter {
    private static final int BATCH_BYTES = 1 << 20;

    private final KeyValue values;
    private WriteSet batch = new WriteSet();

    public BatchWriter(KeyValue values) {
        this.values = values;
    }

    public void put(byte[] key, byte[] value) {
        if (batch.put(key, value).bytes() >= BATCH_BYTES) {
            flush();
        }
    }

    public void delete(byte[] key) {
        if (batch.delete(key).bytes() >= BATCH_BYTES) {
            flush();
        }
    }

    public void flush() {
        values.write(batch);
        batch = new WriteSet();
    }
}
