package io.althing.mlflow;

import io.althing.registry.RegistryState;
import io.althing.registry.RegistryState.Row;
import io.althing.registry.RowSummary;
import io.althing.registry.Table;
import io.althing.registry.values.Hint;
import io.althing.registry.values.Weight;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A state that reads a row once, although finding, ordering and showing an item each ask for it. One thread. */
final class RecentRows implements RegistryState {
    private static final int MOST = 1024;
    /** A request about one item reads fewer. Weighing a row costs as much as finding it. */
    private static final int UNWEIGHED = 12;

    private final RegistryState state;
    private final Map<List<?>, Object> results = new HashMap<>();
    private long weight;
    private long reads;

    RecentRows(RegistryState state) {
        this.state = state;
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        return once(List.of(table, key), () -> state.get(table, key));
    }

    @Override
    public <T> List<T> all(Table<T> table, String prefix) {
        return once(List.of(table, prefix, "all"), () -> state.all(table, prefix));
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        return state.range(table, prefix, after, limit);
    }

    @Override
    public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        return after.isPresent()
                ? state.keys(table, prefix, after, limit)
                : once(List.of(table, prefix, limit), () -> state.keys(table, prefix, after, limit));
    }

    @Override
    public <T, S> Stream<S> sketches(RowSummary<T, S> sketching, String prefix, Hint hint) {
        return state.sketches(sketching, prefix, hint);
    }

    // a query fixes the type of its result
    @SuppressWarnings("unchecked")
    private <R> R once(List<?> query, Supplier<R> read) {
        if (results.size() == MOST || weight > Weight.PAGE) {
            results.clear();
            weight = 0;
        }
        return (R) results.computeIfAbsent(query, _ -> {
            R result = read.get();
            weight += ++reads > UNWEIGHED ? Weight.of(result) : 0;
            return result;
        });
    }
}
