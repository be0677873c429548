package io.althing.mlflow;

import io.althing.registry.RegistryState;
import io.althing.registry.RegistryState.Row;
import io.althing.registry.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A state that reads a row once, although finding, ordering and showing an item each ask for it. One thread. */
final class RecentRows implements RegistryState {
    private static final int MOST = 512;

    private final RegistryState state;
    private final Map<Map.Entry<String, String>, Optional<?>> rows = new HashMap<>();

    RecentRows(RegistryState state) {
        this.state = state;
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        if (rows.size() == MOST) {
            rows.clear();
        }
        return rows.computeIfAbsent(Map.entry(table.name(), key), first -> state.get(table, key))
                .map(table.type()::cast);
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        return state.range(table, prefix, after, limit);
    }

    @Override
    public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        return state.keys(table, prefix, after, limit);
    }
}
