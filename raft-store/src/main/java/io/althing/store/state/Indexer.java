package io.althing.store.state;

import io.althing.registry.Index;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta.Change;
import io.althing.registry.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the {@link Index} with each log entry. Rows from before the index join it a few at a time, so that no entry holds up the log. */
public final class Indexer {
    static final int EARLIER_ROWS = 500;

    private final RegistryState before;
    private final Index.Part part;
    private final List<Change<?>> all;

    private Indexer(RegistryState before, Index.Part part, List<Change<?>> all) {
        this.before = before;
        this.part = part;
        this.all = all;
    }

    /** The changes of an entry, and what follows for the index; to be written in this order. */
    public static List<Change<?>> with(RegistryState before, List<Change<?>> changes) {
        if (changes.isEmpty()) {
            return changes;
        }
        List<Change<?>> all = new ArrayList<>(changes);
        for (Index.Part part : Index.PARTS) {
            new Indexer(before, part, all).keep(changes);
        }
        return all;
    }

    private void keep(List<Change<?>> changes) {
        if (!part.built(before)) {
            catchUp();
        }
        for (Change<?> change : changes) {
            if (part.sources().contains(change.table())) {
                follow(change.key(), before.get(change.table(), change.key()), change.value());
            }
        }
    }

    private void catchUp() {
        var done = before.get(Table.INDEX_PROGRESS, part.key()).orElse(new Index.Progress(0, Optional.empty()));
        int left = EARLIER_ROWS;
        while (left > 0 && done.tables() < part.sources().size()) {
            var rows = before.range(part.sources().get(done.tables()), "", done.after(), left);
            rows.forEach(row -> follow(row.key(), Optional.empty(), Optional.of(row.value())));
            left -= rows.size();
            done = left > 0
                    ? new Index.Progress(done.tables() + 1, Optional.empty())
                    : new Index.Progress(done.tables(), Optional.of(rows.getLast().key()));
        }
        all.add(new Change<>(Table.INDEX_PROGRESS, part.key(), Optional.of(done)));
    }

    private void follow(String key, Optional<?> old, Optional<?> now) {
        List<String> from = old.map(part.places()).orElse(List.of());
        List<String> to = now.map(part.places()).orElse(List.of());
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
