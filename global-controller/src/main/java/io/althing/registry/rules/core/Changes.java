package io.althing.registry.rules.core;

import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Changed rows over a state, under the keys with which they are stored. */
final class Changes implements RegistryState {
    /** Its methods are written out, as a record's own are made of method handles, which the first compiler calls one by one. */
    private record Slot(Table<?> table, String key) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Slot slot && key.equals(slot.key) && table.equals(slot.table);
        }

        @Override
        public int hashCode() {
            return 31 * table.hashCode() + key.hashCode();
        }
    }

    private final RegistryState base;
    private final Map<Slot, StateDelta.Change<?>> changes = new LinkedHashMap<>();

    Changes(RegistryState base) {
        this.base = base;
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        StateDelta.Change<?> change = changes.get(new Slot(table, key));
        if (change == null) {
            return base.get(table, key);
        }
        return change.value().map(value -> table.type().cast(value));
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        List<StateDelta.Change<?>> within = within(table, prefix, after);
        var rows = new TreeMap<String, T>();
        base.range(table, prefix, after, withDeleted(within, limit)).forEach(row -> rows.put(row.key(), row.value()));
        within.forEach(change -> change.value().ifPresentOrElse(
                value -> rows.put(change.key(), table.type().cast(value)), () -> rows.remove(change.key())));
        return rows.entrySet().stream().limit(limit).map(e -> new Row<>(e.getKey(), e.getValue())).toList();
    }

    @Override
    public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        List<StateDelta.Change<?>> within = within(table, prefix, after);
        var keys = new TreeSet<>(base.keys(table, prefix, after, withDeleted(within, limit)));
        within.forEach(
                change -> change.value().ifPresentOrElse(_ -> keys.add(change.key()), () -> keys.remove(change.key())));
        return keys.stream().limit(limit).toList();
    }

    private List<StateDelta.Change<?>> within(Table<?> table, String prefix, Optional<String> after) {
        return changes.values().stream().filter(change -> change.table().equals(table)
                && change.key().startsWith(prefix)
                && after.filter(last -> change.key().compareTo(last) <= 0).isEmpty()).toList();
    }

    private static int withDeleted(List<StateDelta.Change<?>> within, int limit) {
        return Math.clamp(limit + within.stream().filter(change -> change.value().isEmpty()).count(), 0,
                Integer.MAX_VALUE);
    }

    /** @param value empty to delete the row */
    <T> void set(Table<T> table, String key, Optional<T> value) {
        changes.put(new Slot(table, key), new StateDelta.Change<>(table, key, value));
    }

    StateDelta delta() {
        return new StateDelta(List.copyOf(changes.values()));
    }
}
