package io.althing.registry;

import io.althing.registry.ModelRows.Head;
import io.althing.registry.values.Hint;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The state as it will be once all {@link Moves} are tidied. Most of the {@link Index} still lists rows where they lie, so it counts as incomplete. */
public record MovedState(RegistryState stored) implements RegistryState {
    /** A state that is moved already, or has nothing to move, stays as it is. */
    public static RegistryState of(RegistryState state) {
        return Moves.stored(state).isEmpty() ? state : new MovedState(state);
    }

    @Override
    public <T> Optional<T> get(Table<T> table, String key) {
        if (table.equals(Table.MOVES)) {
            return key.equals(Moves.APPLIED)
                    ? stored.get(table, Table.ONLY).or(() -> stored.get(table, key))
                    : Optional.empty();
        }
        if (table.equals(Table.FORMER_VERSIONS)) {
            return stored.get(table, key).or(() -> retired(key).map(table.type()::cast));
        }
        if (unmoved(table, key)) {
            return stored.get(table, key);
        }
        Moves moves = Moves.stored(stored);
        return ModelRows.model(table, key).flatMap(model -> moves.to(model).stream()
                .filter(move -> ModelRows.follow(table, move))
                .flatMap(move -> stored.get(table, ModelRows.rekeyed(table, key, model, move.from()))
                        .map(row -> ModelRows.renamed(table, row, model, move.renamed())).stream())
                .findFirst().or(() -> moves.occupy(model) ? Optional.empty() : stored.get(table, key)));
    }

    @Override
    public Optional<Stamped> stamped() {
        return stored.stamped();
    }

    private Optional<VersionRef> retired(String key) {
        String name = key.substring(key.indexOf('/') + 1);
        return Moves.stored(stored).all().stream()
                .flatMap(move -> move.retiredIn().stream().filter(model -> key.startsWith(model + "/"))
                        .flatMap(model -> stored.get(Table.VERSION_DETAILS, move.from() + "/" + name)
                                .or(() -> new VersionId(name).number()
                                        .flatMap(number -> VersionDetails.numbered(stored, move.from(), number)))
                                .map(details -> new VersionRef(model, details.version())).stream()))
                .findFirst();
    }

    private boolean unmoved(Table<?> table, String prefix) {
        Moves moves = ModelRows.has(table) || (table.equals(Table.INDEX) && Index.Versions.have(prefix))
                ? Moves.stored(stored)
                : Moves.NONE;
        return moves.isEmpty() || ModelRows.model(table, prefix).filter(model -> !moves.concern(model)).isPresent();
    }

    @Override
    public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
        return unmoved(table, prefix)
                ? stored.range(table, prefix, after, limit)
                : keys(table, prefix, after, limit).stream().map(key -> new Row<>(key, get(table, key).orElseThrow()))
                        .toList();
    }

    @Override
    public List<String> keys(Table<?> table, String prefix, Optional<String> after, int limit) {
        if (unmoved(table, prefix)) {
            return stored.keys(table, prefix, after, limit);
        }
        return Head.of(table, prefix).map(head -> merged(table, head, prefix, after, limit))
                .orElseGet(() -> headByHead(table, prefix, after, limit));
    }

    private List<String> headByHead(Table<?> table, String prefix, Optional<String> after, int limit) {
        List<String> found = new ArrayList<>();
        Optional<Head> head = after.flatMap(key -> Head.of(table, key)).or(() -> nextHead(table, prefix, after));
        while (head.isPresent() && found.size() < limit) {
            String text = head.get().text();
            found.addAll(merged(table, head.get(), text, after.filter(key -> key.startsWith(text)),
                    limit - found.size()));
            head = nextHead(table, prefix, Optional.of(beyond(text)));
        }
        return found;
    }

    private Optional<Head> nextHead(Table<?> table, String prefix, Optional<String> after) {
        return stored.keys(table, prefix, after, 1).stream().findFirst().flatMap(key -> Head.of(table, key));
    }

    private List<String> merged(Table<?> table, Head head, String prefix, Optional<String> after, int limit) {
        Moves moves = Moves.stored(stored);
        var found = new TreeSet<>(inPlace(moves, table, head, prefix, after, limit));
        moves.all().stream().filter(move -> ModelRows.follow(table, move)).forEach(move -> {
            ModelName to = move.to().orElseThrow();
            String own = head.prefix(to);
            boolean passed = after.filter(key -> key.compareTo(beyond(own)) >= 0).isPresent();
            if (!passed && (own.startsWith(prefix) || prefix.startsWith(own))) {
                stored.keys(table, head.rekeyed(own.startsWith(prefix) ? own : prefix, to, move.from()),
                        after.filter(key -> key.startsWith(own)).map(key -> head.rekeyed(key, to, move.from())), limit)
                        .forEach(key -> found.add(head.rekeyed(key, move.from(), to)));
            }
        });
        return found.stream().limit(limit).toList();
    }

    /** Leaps over the rows of moves, however many they are. */
    private List<String> inPlace(Moves moves, Table<?> table, Head head, String prefix, Optional<String> after,
            int limit) {
        List<String> found = new ArrayList<>();
        Optional<String> last = after;
        do {
            List<String> keys = stored.keys(table, prefix, last, limit - found.size());
            last = Optional.empty();
            for (String key : keys) {
                last = ModelRows.model(table, key).filter(moves::occupy).map(name -> beyond(head.prefix(name)));
                if (last.isPresent()) {
                    break;
                }
                found.add(key);
            }
        } while (last.filter(key -> key.startsWith(prefix)).isPresent());
        return found;
    }

    /** The first text after all that begin with the prefix. */
    private static String beyond(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }

    @Override
    public <T> Stream<Row<T>> scan(Table<T> table, String prefix, Optional<String> after, Hint hint) {
        return unmoved(table, prefix)
                ? stored.scan(table, prefix, after, hint)
                : RegistryState.super.scan(table, prefix, after, hint);
    }

    @Override
    public <T, S> Stream<S> sketches(RowSummary<T, S> sketching, String prefix, Hint hint) {
        return unmoved(sketching.table(), prefix)
                ? stored.sketches(sketching, prefix, hint)
                : RegistryState.super.sketches(sketching, prefix, hint);
    }
}
