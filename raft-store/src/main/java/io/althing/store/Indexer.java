package io.althing.store;

import io.althing.registry.FeatureLevel;
import io.althing.registry.Index;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta.Change;
import io.althing.registry.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the {@link Index} with each log entry. Rows from before the index join it a few at a time, so that no entry holds up the log. */
final class Indexer {
    static final int EARLIER_ROWS = 500;

    private final RegistryState before;
    private final List<Change<?>> all;

    private Indexer(RegistryState before, List<Change<?>> changes) {
        this.before = before;
        this.all = new ArrayList<>(changes);
    }

    /** The changes of an entry, and what follows for the index; to be written in this order. */
    static List<Change<?>> with(RegistryState before, List<Change<?>> changes) {
        if (changes.isEmpty() || FeatureLevel.agreed(before) < FeatureLevel.LINEAGE) {
            return changes;
        }
        var indexer = new Indexer(before, changes);
        if (!Index.complete(before)) {
            indexer.catchUp();
        }
        for (Change<?> change : changes) {
            if (Index.SOURCES.contains(change.table())) {
                indexer.follow(change.key(), before.get(change.table(), change.key()), change.value());
            }
        }
        return indexer.all;
    }

    private void catchUp() {
        var done = before.get(Table.INDEX_PROGRESS, Table.ONLY).orElse(new Index.Progress(0, Optional.empty()));
        int left = EARLIER_ROWS;
        while (left > 0 && done.tables() < Index.SOURCES.size()) {
            var rows = before.range(Index.SOURCES.get(done.tables()), "", done.after(), left);
            rows.forEach(row -> follow(row.key(), Optional.empty(), Optional.of(row.value())));
            left -= rows.size();
            done = left > 0
                    ? new Index.Progress(done.tables() + 1, Optional.empty())
                    : new Index.Progress(done.tables(), Optional.of(rows.getLast().key()));
        }
        all.add(new Change<>(Table.INDEX_PROGRESS, Table.ONLY, Optional.of(done)));
    }

    private void follow(String key, Optional<?> old, Optional<?> now) {
        List<String> from = old.map(Index::places).orElse(List.of());
        List<String> to = now.map(Index::places).orElse(List.of());
        write(from, to, key, Optional.empty());
        write(to, from, key, Optional.of(new Index.Entry(key)));
    }

    private void write(List<String> places, List<String> except, String key, Optional<Index.Entry> entry) {
        for (String place : places) {
            if (!except.contains(place)) {
                all.add(new Change<>(Table.INDEX, place + key, entry));
            }
        }
    }
}
