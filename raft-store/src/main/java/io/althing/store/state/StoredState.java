package io.althing.store.state;

import io.althing.codec.StateCodec;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.values.Hint;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueFault;
import io.althing.store.kv.KeyValueView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The registry's rows as they lie in a key-value view. */
public final class StoredState implements RegistryState {
    private final KeyValueView view;
    private final DecodedRows rows;
    private long bytesRead;

    public StoredState(KeyValueView view, DecodedRows rows) {
        this.view = view;
        this.rows = rows;
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        return view.get(KeyLayout.row(table, key)).map(bytes -> {
            bytesRead += bytes.length;
            return rows.decoded(table, key, bytes);
        });
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        List<Row<T>> found = new ArrayList<>();
        for (KeyValue.Entry entry : entries(table, prefix, after, limit)) {
            String key = KeyLayout.keyOf(table, entry.key());
            bytesRead += key.length() + entry.value().length;
            found.add(new Row<>(key,
                    scans(table, limit)
                            ? rows.once(table, key, entry.value())
                            : rows.decoded(table, key, entry.value())));
        }
        return Collections.unmodifiableList(found);
    }

    @Override
    public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        return keys(table, (last, most) -> entries(table, prefix, last, most), after, limit);
    }

    /** The store gives keys only with their values, so few are read at once. */
    private List<String> keys(Table<?> table, BiFunction<Optional<String>, Integer, List<KeyValue.Entry>> read,
            Optional<String> after, int limit) {
        List<String> found = new ArrayList<>();
        int asked = 0;
        while (found.size() == asked && asked < limit) {
            int more = Math.min(limit - asked, table.atOnce());
            for (KeyValue.Entry entry : read.apply(asked == 0 ? after : Optional.of(found.getLast()), more)) {
                found.add(KeyLayout.keyOf(table, entry.key()));
                bytesRead += found.getLast().length();
            }
            asked += more;
        }
        return Collections.unmodifiableList(found);
    }

    @Override
    public <T> Stream<Row<T>> scan(Table<T> table, String prefix, Optional<String> after, Hint hint) {
        return scan(table, (last, limit) -> entries(table, prefix, last, limit), after, hint);
    }

    /** Like {@link #scan}, from a key up to before another. */
    <T> Stream<Row<T>> between(Table<T> table, String from, String until, Hint hint) {
        return scan(table, reader(table, from, until), Optional.empty(), hint);
    }

    List<String> keysBetween(Table<?> table, String from, String until, int limit) {
        return keys(table, reader(table, from, until), Optional.empty(), limit);
    }

    private BiFunction<Optional<String>, Integer, List<KeyValue.Entry>> reader(Table<?> table, String from,
            String until) {
        return (last, limit) -> view.range(KeyLayout.row(table, last.map(key -> key + '\0').orElse(from)),
                KeyLayout.row(table, until), limit);
    }

    private <T> Stream<Row<T>> scan(Table<T> table, BiFunction<Optional<String>, Integer, List<KeyValue.Entry>> read,
            Optional<String> after, Hint hint) {
        return TableScan.pages(table, read, entry -> KeyLayout.keyOf(table, entry.key()), after)
                .mapMulti((entry, found) -> {
                    String key = KeyLayout.keyOf(table, entry.key());
                    if (hint.mayMatch(key, new String(entry.value(), StandardCharsets.UTF_8))) {
                        found.accept(new Row<>(key, rows.once(table, key, entry.value())));
                    }
                });
    }

    private List<KeyValue.Entry> entries(Table<?> table, String prefix, Optional<String> after, int limit) {
        byte[] first = KeyLayout.rows(table, prefix);
        return view.range(after.map(key -> KeyLayout.row(table, key + '\0')).orElse(first), KeyValue.endOfPrefix(first),
                limit);
    }

    /** Whether so many rows are taken for a part of a scan, which would push all other rows out of the memory. */
    static boolean scans(Table<?> table, int limit) {
        return limit >= table.atOnce() && limit < Integer.MAX_VALUE;
    }

    /** The encoded size of all results so far, if one thread has read them. */
    long bytesRead() {
        return bytesRead;
    }

    /** @throws KeyValueFault.Unreadable if the bytes are no row of the table */
    static <T> T decoded(StateCodec codec, Table<T> table, String key, byte[] bytes) {
        return KeyValueFault.reading("row " + key + " of table " + table.name(), () -> codec.decode(table, bytes));
    }
}
