package io.althing.store.kv;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Something to read keys from, in the order of {@link KeyValue}. */
public interface KeyValueView {
    Optional<byte[]> get(byte[] key);

    /**
     * The first {@code limit} entries from {@code fromInclusive} on, in ascending order.
     *
     * @param toExclusive the end; empty for no end
     */
    List<KeyValue.Entry> range(byte[] fromInclusive, byte[] toExclusive, int limit);

    /** A {@link #range} that is unlikely to be read again soon, and so need not be cached. */
    default List<KeyValue.Entry> rangeOnce(byte[] fromInclusive, byte[] toExclusive, int limit) {
        return range(fromInclusive, toExclusive, limit);
    }

    /** Passes on every entry whose key has the prefix, in order. Holds only so many of them in memory. */
    default void forEach(byte[] prefix, int atOnce, Consumer<KeyValue.Entry> each) {
        byte[] end = KeyValue.endOfPrefix(prefix);
        List<KeyValue.Entry> page = range(prefix, end, atOnce);
        while (!page.isEmpty()) {
            page.forEach(each);
            byte[] last = page.getLast().key();
            page = range(Arrays.copyOf(last, last.length + 1), end, atOnce);
        }
    }
}
