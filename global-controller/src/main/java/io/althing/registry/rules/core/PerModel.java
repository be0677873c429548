package io.althing.registry.rules.core;

import io.althing.registry.Moves;
import io.althing.registry.RegistryState;
import io.althing.registry.RowStamps;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps a value for each model that has had a rollout, and derives it again only when a row that it was derived from has changed. Which rows those are is
 * recorded, so no derivation has to list them. For the states of one replica; not thread-safe.
 */
public final class PerModel<V> {
    private static final int MOVES = RowStamps.ofRange(Table.MOVES, "");
    private static final int LATEST = RowStamps.ofRange(Table.LATEST_ROLLOUTS, "");

    private final BiFunction<RegistryState, ModelName, V> derivation;
    private final Map<ModelName, Derived<V>> models = new HashMap<>();
    private Optional<RowStamps> stamps = Optional.empty();
    private long index = -1;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Derived<V>(V value, int[] reads) {
        boolean changed(RowStamps stamps, long since) {
            for (int place : reads) {
                if (stamps.at(place) > since) {
                    return true;
                }
            }
            return false;
        }
    }

    /** @param derivation pure */
    public PerModel(BiFunction<RegistryState, ModelName, V> derivation) {
        this.derivation = derivation;
    }

    /** The models that have had a rollout, in any region. No other has a target. */
    public static Stream<ModelName> names(RegistryState state) {
        return state.keys(Table.LATEST_ROLLOUTS, "", Optional.empty(), Integer.MAX_VALUE).stream().map(ModelName::new);
    }

    /**
     * Catches up with the state, and tells each value that is new or another.
     *
     * @return false, and nothing is done, unless the state is newer than the last
     */
    public boolean follow(RegistryState state, RegistryState.Stamped now, BiConsumer<ModelName, V> changed) {
        // a snapshot or a conversion brings a state with stamps of its own
        boolean replaced = !stamps.equals(Optional.of(now.stamps()));
        if (now.index() < index || (now.index() == index && !replaced)) {
            return false;
        }
        // a rename shows rows under keys that no stamp stands for
        boolean all = replaced || now.stamps().at(MOVES) > index || !Moves.pending(state).isEmpty();
        List<ModelName> due = new ArrayList<>();
        models.forEach((model, known) -> {
            if (all || known.changed(now.stamps(), index)) {
                due.add(model);
            }
        });
        if (replaced || now.stamps().at(LATEST) > index) {
            names(state).filter(model -> !models.containsKey(model)).forEach(due::add);
        }
        due.forEach(model -> derive(state, model, changed));
        stamps = Optional.of(now.stamps());
        index = now.index();
        return true;
    }

    private void derive(RegistryState state, ModelName model, BiConsumer<ModelName, V> changed) {
        var recording = new Recording(state, IntStream.builder());
        V value = derivation.apply(recording, model);
        Derived<V> before = models.get(model);
        boolean same = before != null && before.value().equals(value);
        models.put(model, new Derived<>(before != null && same ? before.value() : value,
                recording.reads().build().distinct().toArray()));
        if (!same) {
            changed.accept(model, value);
        }
    }

    private record Recording(RegistryState state, IntStream.Builder reads) implements RegistryState {
        @Override
        public <T> Optional<T> get(Table<T> table, String key) {
            reads.add(RowStamps.ofRow(table, key));
            return state.get(table, key);
        }

        @Override
        public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
            reads.add(RowStamps.ofRange(table, prefix));
            return state.range(table, prefix, after, limit);
        }
    }
}
