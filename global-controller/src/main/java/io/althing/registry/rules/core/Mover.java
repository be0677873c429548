package io.althing.registry.rules.core;

import io.althing.registry.Dependents;
import io.althing.registry.ModelRows;
import io.althing.registry.ModelVersion;
import io.althing.registry.Moves;
import io.althing.registry.Moves.Move;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.VersionDetails;
import io.althing.registry.VersionRef;
import io.althing.registry.region.Applied;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Weight;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes rows while there are {@link Moves}, and tidies those in steps. Tidying changes nothing that a reader sees. */
public final class Mover {
    /** The {@link Weight} after which a step ends. The audit log's replay depends on both numbers. */
    private static final long STEP = 512 << 10;
    /** What a row costs besides, with its entries in the index. */
    private static final long ROW = 2048;

    private final Changes stored;
    private long left;

    Mover(Changes stored) {
        this.stored = stored;
    }

    /** @param value empty to delete the row */
    <T> void write(Table<T> table, String key, Optional<T> value) {
        Moves moves = ModelRows.has(table) ? Moves.stored(stored) : Moves.NONE;
        Optional<ModelName> concerned = moves.isEmpty()
                ? Optional.empty()
                : ModelRows.model(table, key).filter(moves::concern);
        concerned.ifPresentOrElse(model -> {
            ModelName home = moves.home(model);
            moves.to(model).stream().filter(move -> !move.from().equals(home))
                    .forEach(move -> carry(moves, move, table, ModelRows.rekeyed(table, key, model, move.from())));
            stored.set(table, ModelRows.rekeyed(table, key, model, home),
                    value.map(row -> ModelRows.renamed(table, row, home, Optional.empty())));
        }, () -> stored.set(table, key, value));
    }

    /** Gives all rows of the model to another name, or to none, and takes the first step. That is all that most models need. */
    public void leave(ModelName model, Optional<ModelName> to, Applied at, boolean retires) {
        keep(Moves.stored(stored).leaving(model, to, at, retires));
        to.ifPresent(this::arrive);
        step();
    }

    /** Makes room for a model that has just got the name. */
    public void arrive(ModelName model) {
        Moves moves = Moves.stored(stored);
        if (moves.occupy(model)) {
            ModelName spare = Stream.iterate(1, number -> number + 1).map(number -> new ModelName("moved-" + number))
                    .filter(name -> !moves.concern(name) && stored.get(Table.MODELS, name.value()).isEmpty())
                    .findFirst().orElseThrow();
            keep(moves.with(new Move(spare, Optional.of(model), Optional.empty(), List.of())));
        }
    }

    public void step() {
        left = STEP;
        for (Moves moves = Moves.stored(stored); left > 0 && moves.next().isPresent(); moves = Moves.stored(stored)) {
            Move move = moves.next().orElseThrow();
            if (emptied(moves, move)) {
                keep(moves.without(move));
            }
        }
    }

    private boolean emptied(Moves moves, Move move) {
        return ModelRows.BY_MODEL.stream().allMatch(
                table -> TableScan.keys(stored, table, move.from() + "/", Optional.empty()).allMatch(key -> {
                    boolean room = left > 0;
                    if (room) {
                        carry(moves, move, table, key);
                    }
                    return room;
                }));
    }

    /** Takes a row, and those that only it leads to, from under the move's name to where they belong. */
    private <T> void carry(Moves moves, Move move, Table<T> table, String key) {
        stored.get(table, key).ifPresent(row -> {
            left -= ROW + Weight.of(row);
            stored.set(table, key, Optional.empty());
            move.to().filter(_ -> ModelRows.follow(table, move)).map(moves::home)
                    .ifPresent(home -> stored.set(table, ModelRows.rekeyed(table, key, move.from(), home),
                            Optional.of(ModelRows.renamed(table, row, home, move.renamed()))));
            if (row instanceof ModelVersion version) {
                Dependents.keys(version).forEach(dependent -> carry(moves, move, Table.DEPENDENTS, dependent));
            } else if (row instanceof VersionDetails details) {
                details.runKey().ifPresent(run -> carry(moves, move, Table.VERSIONS_BY_RUN, run));
                move.retiredIn().forEach(model -> retire(model, details));
            }
        });
    }

    private void retire(ModelName model, VersionDetails details) {
        var ref = new VersionRef(model, details.version());
        stored.set(Table.FORMER_VERSIONS, ref.key(), Optional.of(ref));
        stored.set(Table.FORMER_VERSIONS, Table.key(model, details.number()), Optional.of(ref));
    }

    private void keep(Moves moves) {
        stored.set(Table.MOVES, Table.ONLY, Optional.of(moves).filter(some -> !some.isEmpty()));
    }
}
