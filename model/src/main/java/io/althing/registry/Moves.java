package io.althing.registry;

import io.althing.registry.region.Applied;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rows of renamed and deleted models that still lie under a former name. {@link MovedState} shows them where they belong, and the controller has them
 * tidied in steps. The row exists only while there is a move.
 *
 * <p>A model whose own name is still occupied by such rows keeps its rows under a spare name meanwhile, which is its last move.
 *
 * @param all oldest first
 */
public record Moves(List<Move> all) {
    public static final Moves NONE = new Moves(List.of());
    /** The key under which a {@link MovedState} shows the moves that it has applied. */
    static final String APPLIED = "applied";

    public Moves {
        all = List.copyOf(all);
    }

    /**
     * @param from the name under which the rows lie
     * @param to the model that has them; empty if it was deleted
     * @param renamed when it got its name; empty for a spare name, whose rows are up to date
     * @param retiredIn models for which each of these versions is one of the {@link Table#FORMER_VERSIONS}
     */
    public record Move(ModelName from, Optional<ModelName> to, Optional<Applied> renamed, List<ModelName> retiredIn) {
        public Move {
            retiredIn = List.copyOf(retiredIn);
        }

        boolean leadsTo(ModelName model) {
            return to.filter(model::equals).isPresent();
        }
    }

    /** The moves that this state has not applied. */
    public static Moves stored(RegistryState state) {
        return state.get(Table.MOVES, Table.ONLY).orElse(NONE);
    }

    /** What is left to tidy, whether or not the state has applied it. */
    public static Moves pending(RegistryState state) {
        return state.get(Table.MOVES, Table.ONLY).or(() -> state.get(Table.MOVES, APPLIED)).orElse(NONE);
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Whether the rows under the name belong to a move. */
    public boolean occupy(ModelName name) {
        return all.stream().anyMatch(move -> move.from().equals(name));
    }

    /** Whether the model's rows may differ from those under its name. */
    public boolean concern(ModelName model) {
        return all.stream().anyMatch(move -> move.from().equals(model) || move.leadsTo(model));
    }

    public List<Move> to(ModelName model) {
        return all.stream().filter(move -> move.leadsTo(model)).toList();
    }

    /** The name under which the model's rows are written. */
    public ModelName home(ModelName model) {
        return occupy(model) ? to(model).reversed().stream().findFirst().map(Move::from).orElse(model) : model;
    }

    /** The newest move whose rows have somewhere to go, so that a small model never waits behind a large one. */
    public Optional<Move> next() {
        return all.reversed().stream()
                .filter(move -> move.to().map(this::home).filter(move.from()::equals).isEmpty()).findFirst();
    }

    public Moves with(Move move) {
        return new Moves(Stream.concat(all.stream(), Stream.of(move)).toList());
    }

    public Moves without(Move done) {
        return new Moves(all.stream().filter(move -> !move.equals(done)).toList());
    }

    /**
     * After the model has lost its name.
     *
     * @param to empty if it is deleted
     * @param retires whether the names of its versions must never be given again
     */
    public Moves leaving(ModelName model, Optional<ModelName> to, Applied at, boolean retires) {
        Moves whole = occupy(model) ? this : with(new Move(model, Optional.of(model), Optional.empty(), List.of()));
        return new Moves(whole.all.stream().map(move -> move.leadsTo(model)
                ? new Move(move.from(), to, Optional.of(at),
                        Stream.concat(move.retiredIn().stream(), Stream.of(model).filter(_ -> retires)).toList())
                : move).toList());
    }
}
