package io.althing.store.state;

import io.althing.registry.Table;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * The most rows that groups can have, so that a quota is checked without reading them. A group is the rows of a table whose keys are equal up to the
 * first slash. Every write counts as a new row until the group is counted again. One thread; the least recently used go first.
 */
public final class GroupSizes {
    private static final int MOST_GROUPS = 8192;

    private final LinkedHashMap<RowCache.Slot, Long> most = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<Table<?>> tables = new HashSet<>();

    /** @param count reads how many rows the group has, up to one more than {@code rows} */
    boolean exceeds(Table<?> table, String group, int rows, IntSupplier count) {
        RowCache.Slot slot = RowCache.Slot.of(table, group);
        if (most.getOrDefault(slot, Long.MAX_VALUE) <= rows) {
            return false;
        }
        long found = count.getAsInt();
        if (found <= rows) {
            tables.add(table);
            most.put(slot, found);
            if (most.size() > MOST_GROUPS) {
                most.pollFirstEntry();
            }
        }
        return found > rows;
    }

    void written(Table<?> table, String key) {
        int slash = tables.contains(table) ? key.indexOf('/') : -1;
        if (slash >= 0) {
            most.computeIfPresent(RowCache.Slot.of(table, key.substring(0, slash)), (_, rows) -> rows + 1);
        }
    }
}
