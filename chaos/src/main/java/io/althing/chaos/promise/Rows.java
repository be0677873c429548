package io.althing.chaos.promise;

import io.althing.registry.Clock;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.region.Applied;
import io.althing.store.LogRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A registry's rows as they are, in memory. One thread. */
public final class Rows implements RegistryState {
    private final Map<Table<?>, NavigableMap<String, Object>> tables = new HashMap<>();

    /** Sets the clock as a replica does before it applies the record, and returns when that is. */
    public Applied reach(LogRecord record) {
        Clock clock = get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start);
        Instant time = record.stamp().isAfter(clock.time()) ? record.stamp() : clock.time();
        rows(Table.CLOCK).put(Table.ONLY, new Clock(time, clock.agreedMillis()));
        return new Applied(record.index(), record.stamp(), time);
    }

    /** Makes the changes, and returns the tables that they are in. */
    public Set<Table<?>> take(StateDelta delta) {
        delta.changes().forEach(change -> change.value().ifPresentOrElse(
                value -> rows(change.table()).put(change.key(), value),
                () -> rows(change.table()).remove(change.key())));
        return delta.changes().stream().map(StateDelta.Change::table).collect(Collectors.toSet());
    }

    private NavigableMap<String, Object> rows(Table<?> table) {
        return tables.computeIfAbsent(table, t -> new TreeMap<>());
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        return Optional.ofNullable(tables.get(table)).map(rows -> rows.get(key)).map(table.type()::cast);
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        var found = new ArrayList<Row<T>>();
        NavigableMap<String, Object> rows = tables.getOrDefault(table, new TreeMap<>());
        String from = after.filter(a -> a.compareTo(prefix) >= 0).orElse(prefix);
        for (var row : rows.tailMap(from, !after.equals(Optional.of(from))).entrySet()) {
            if (found.size() >= limit || !row.getKey().startsWith(prefix)) {
                break;
            }
            found.add(new Row<>(row.getKey(), table.type().cast(row.getValue())));
        }
        return found;
    }
}
