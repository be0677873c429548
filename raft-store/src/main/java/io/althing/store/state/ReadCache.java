package io.althing.store.state;

import io.althing.registry.RegistryState;
import io.althing.registry.RegistryState.Row;
import io.althing.registry.RowStamps;
import io.althing.registry.RowSummary;
import io.althing.registry.Table;
import io.althing.registry.values.Hint;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Answers repeated reads without the store while their group is unchanged: the rows of a table whose keys are equal up to the first slash. A read
 * across groups depends on the whole table. A snapshot from before the last change neither uses nor fills it. Any thread; the least recently used go first.
 */
public final class ReadCache {
    /** Counted for each result, also for an empty one. */
    private static final int OVERHEAD = 128;

    private final DecodedRows rows;
    private final RowStamps stamps = new RowStamps();
    private final RecentValues<Query, Result> results = new RecentValues<>();
    private final SketchCache sketches = new SketchCache(Runtime.getRuntime().maxMemory() / 8);

    private enum Kind {
        ROW, ROWS, KEYS
    }

    private record Query(Kind kind, Table<?> table, String key, Optional<String> after, int limit) {}

    private record Result(long changedAt, Object value) {}

    public ReadCache(DecodedRows rows) {
        this.rows = rows;
    }

    /** Must be called before the batch that ends at this log index is written. */
    public void changing(String table, String key, long index) {
        sketches.changing(table, key, index);
        stamps.changing(table, key, index);
    }

    /** @param index the snapshot's applied index */
    public RegistryState state(KeyValue.Snapshot snapshot, long index) {
        return new RegistryState() {
            @Override
            public <T> Optional<T> get(Table<T> table, String key) {
                return read(new Query(Kind.ROW, table, key, Optional.empty(), 1), snapshot, index,
                        state -> state.get(table, key));
            }

            @Override
            public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
                return read(new Query(Kind.ROWS, table, prefix, after, limit), snapshot, index,
                        state -> state.range(table, prefix, after, limit));
            }

            @Override
            public <T> Stream<Row<T>> scan(Table<T> table, String prefix, Optional<String> after, Hint hint) {
                return new StoredState(snapshot, rows).scan(table, prefix, after, hint);
            }

            @Override
            public <T, S> Stream<S> sketches(RowSummary<T, S> sketching, String prefix, Hint hint) {
                return sketches.sketches(new StoredState(snapshot, rows), index, sketching, prefix, hint);
            }

            @Override
            public Optional<Stamped> stamped() {
                return Optional.of(new Stamped(index, stamps));
            }

            @Override
            public boolean keeps(RowSummary<?, ?> sketching) {
                return sketches.keeps(sketching);
            }

            @Override
            public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
                return read(new Query(Kind.KEYS, table, prefix, after, limit), snapshot, index,
                        state -> state.keys(table, prefix, after, limit));
            }
        };
    }

    // a query's kind and table fix the type of its result
    @SuppressWarnings("unchecked")
    private <R> R read(Query query, KeyValueView view, long index, Function<RegistryState, R> load) {
        long changed = stamps.at(query.kind() == Kind.ROW
                ? RowStamps.ofRow(query.table(), query.key())
                : RowStamps.ofRange(query.table(), query.key()));
        Result known = changed <= index ? results.get(query) : null;
        if (known != null && known.changedAt() == changed) {
            return (R) known.value();
        }
        var stored = new StoredState(view, rows);
        R value = load.apply(stored);
        long size = OVERHEAD + query.key().length() + query.after().orElse("").length() + stored.bytesRead();
        boolean scan = query.kind() == Kind.ROWS && StoredState.scans(query.table(), query.limit());
        if (changed <= index && !scan) {
            results.offer(query, size, () -> new Result(changed, value));
        }
        return value;
    }
}
