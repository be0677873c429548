package io.althing.registry;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The log index at which rows last changed, or a later one; 0 if they have not since the state was opened. There is a stamp for each table, and one for each group: the rows of a table whose keys are
 * equal up to the first slash. Groups of a table may share a stamp. One thread writes, and any may read.
 */
public final class RowStamps {
    private static final int GROUPS = 1 << 10;
    private static final Map<String, Integer> TABLES = IntStream.range(0, Table.all().size()).boxed()
            .collect(Collectors.toUnmodifiableMap(i -> Table.all().get(i).name(), i -> i * (GROUPS + 1)));

    private final AtomicLongArray stamps = new AtomicLongArray(TABLES.size() * (GROUPS + 1));

    /** Must be called before the batch that ends at this log index can be read. */
    public void changing(String table, String key, long index) {
        int whole = place(table);
        stamps.setRelease(whole, index);
        stamps.setRelease(whole + group(key), index);
    }

    /** The place of the stamp on which a row depends. */
    public static int ofRow(Table<?> table, String key) {
        return place(table.name()) + group(key);
    }

    /** The place of the stamp on which the rows under a prefix depend. */
    public static int ofRange(Table<?> table, String prefix) {
        return prefix.indexOf('/') >= 0 ? ofRow(table, prefix) : place(table.name());
    }

    public long at(int place) {
        return stamps.get(place);
    }

    private static int place(String table) {
        return TABLES.getOrDefault(table, 0);
    }

    private static int group(String key) {
        int hash = 0;
        for (int i = 0; i < key.length() && key.charAt(i) != '/'; i++) {
            hash = 31 * hash + key.charAt(i);
        }
        return 1 + ((hash ^ (hash >>> 16)) & (GROUPS - 1));
    }
}
