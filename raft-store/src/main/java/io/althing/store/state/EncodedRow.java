package io.althing.store.state;

import io.althing.registry.StateDelta;
import io.althing.store.kv.KeyLayout;

/** A changed row with the bytes it is stored as; the value is empty for a deletion. */
@SuppressWarnings("ArrayRecordComponent")
public record EncodedRow<T>(StateDelta.Change<T> change, byte[] key, byte[] value) {
    public static <T> EncodedRow<T> of(BatchState batch, StateDelta.Change<T> change) {
        return new EncodedRow<>(change, KeyLayout.row(change.table(), change.key()), batch.encoded(change));
    }

    public void write(BatchState batch) {
        batch.change(change, key, value);
    }
}
