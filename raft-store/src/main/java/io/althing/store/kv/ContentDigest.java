package io.althing.store.kv;

import io.althing.registry.Table;
import io.althing.registry.values.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.function.Consumer;

/**
 * A digest over the audited state itself, however it came about: SHA-256 over every row of every audited table, tables in the order of
 * their names, rows in the order of their keys; of each row the lengths of key and value (4 bytes each), the key as it is stored and the
 * value's bytes. Reads the whole state.
 */
public final class ContentDigest {
    private ContentDigest() {}

    /** The digest of the state in this view. */
    public static Sha256 of(KeyValueView view) {
        return of(view, _ -> {});
    }

    /** @param each is given every row of the digest */
    public static Sha256 of(KeyValueView view, Consumer<KeyValue.Entry> each) {
        MessageDigest digest = Sha256.begin();
        Table.all().stream().filter(Table::audited).sorted(Comparator.comparing(Table::name))
                .forEach(table -> view.forEach(KeyLayout.rows(table, ""), table.atOnce(), row -> {
                    digest.update(ByteBuffer.allocate(2 * Integer.BYTES).putInt(row.key().length)
                            .putInt(row.value().length).array());
                    digest.update(row.key());
                    digest.update(row.value());
                    each.accept(row);
                }));
        return Sha256.of(digest);
    }
}
