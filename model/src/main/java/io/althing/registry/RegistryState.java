package io.althing.registry;

import io.althing.registry.values.Hint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A read-only view of the registry at one moment. Implementations differ in where it lies, never in what it says. */
public interface RegistryState {
    /** The row under the key, if there is one. */
    <T> Optional<T> get(Table<T> table, String key);

    /** Whether there is a row under the key. */
    default boolean has(Table<?> table, String key) {
        return get(table, key).isPresent();
    }

    /**
     * Rows whose key starts with the prefix, in key order.
     *
     * @param after only keys greater than this one; empty to start at the first
     * @param limit at most so many
     */
    <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit);

    /** The keys of a {@link #range}. */
    default List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        return range(table, prefix, after, limit).stream().map(Row::key).toList();
    }

    /** Whether more than so many keys begin with this segment. */
    default boolean exceeds(Table<?> table, String group, int rows) {
        return keys(table, group + "/", Optional.empty(), rows + 1).size() > rows;
    }

    /** Like {@link TableScan#rows}, but may leave out those that the hint rules out. */
    default <T> Stream<Row<T>> scan(Table<T> table, String prefix, Optional<String> after, Hint hint) {
        return TableScan.rows(this, table, prefix, after);
    }

    /** The sketches of a {@link #scan}, and perhaps of neighbouring rows; some may come twice. */
    default <T, S> Stream<S> sketches(RowSummary<T, S> sketching, String prefix, Hint hint) {
        return scan(sketching.table(), prefix, Optional.empty(), hint).map(Row::value).map(sketching.of());
    }

    /** Whether the sketches of the whole table are quick to get. No result may depend on it. */
    default boolean keeps(RowSummary<?, ?> sketching) {
        return false;
    }

    /** When its rows last changed, if it knows. No result may depend on it. */
    default Optional<Stamped> stamped() {
        return Optional.empty();
    }

    /**
     * @param index the last log index that the state shows
     * @param stamps of the rows where they lie; they may be of later changes, too
     */
    record Stamped(long index, RowStamps stamps) {}

    record Row<T>(String key, T value) {}

    /** Every row under the prefix; only for tables that stay small. */
    default <T> List<T> all(Table<T> table, String prefix) {
        return range(table, prefix, Optional.empty(), Integer.MAX_VALUE).stream().map(Row::value).toList();
    }
}
