package io.althing.registry.rules.core;

import io.althing.registry.MovedState;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The state as the events so far have left it. */
public final class Draft implements RegistryState {
    private final Changes changes;
    private final MovedState state;
    private final Mover mover;

    public Draft(RegistryState base) {
        changes = new Changes(base);
        state = new MovedState(changes);
        mover = new Mover(changes);
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        return state.get(table, key);
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        return state.range(table, prefix, after, limit);
    }

    @Override
    public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        return state.keys(table, prefix, after, limit);
    }

    public <T> void put(Table<T> table, String key, T value) {
        mover.write(table, key, Optional.of(value));
    }

    /** Puts what is kept under the digest of its own content: what lies there already is the same and stays. */
    public <T> void putNew(Table<T> table, String key, T value) {
        if (get(table, key).isEmpty()) {
            put(table, key, value);
        }
    }

    public void delete(Table<?> table, String key) {
        mover.write(table, key, Optional.empty());
    }

    public <T> void update(Table<T> table, String key, UnaryOperator<T> change) {
        get(table, key).ifPresent(value -> put(table, key, change.apply(value)));
    }

    public Mover mover() {
        return mover;
    }

    public StateDelta delta() {
        return changes.delta();
    }
}
