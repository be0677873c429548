package io.althing.registry.rules.catalog;

import io.althing.registry.Moves;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TagText;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Weight;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Limits what is read or written as a whole, so that no log entry and no answer grows with the data. */
public final class Quotas {
    /** Of one model's tags, and of its aliases. */
    static final int MOST = 1000;
    /** The {@link Weight} of the versions that one command archives. */
    private static final long ARCHIVED = 4 << 20;
    private static final int MOST_MOVES = 100;

    private Quotas() {}

    /** The outcome, or a refusal in its place. */
    public static Outcome after(DecisionContext context, Outcome outcome) {
        return outcome instanceof Outcome.Accepted accepted
                ? refusal(context.state(), context.proposal().command(), accepted.events()).orElse(outcome)
                : outcome;
    }

    private static Optional<Outcome> refusal(RegistryState state, Command command, List<Event> events) {
        return switch (command) {
            case Command.SetTag c -> full(state, Table.TAGS, "tags", c.model(), List.of(c.key()), List.of());
            case CatalogCommand.EditModel c ->
                full(state, Table.TAGS, "tags", c.model(), c.tags().stream().map(TagText::key).toList(), c.untag());
            case Command.MoveAlias c ->
                full(state, Table.ALIASES, "aliases", c.model(), List.of(c.alias().toString()), List.of());
            case CatalogCommand.DeclareStage _ -> events.stream()
                    .filter(event -> event instanceof Event.StageDeclared declared && heavy(state, declared))
                    .findFirst().map(_ -> DecisionContext.invalid("archiveOthers", true,
                            CatalogRefusal.TOO_HEAVY_TO_ARCHIVE));
            case CatalogCommand.RenameModel _,CatalogCommand.DeleteModel _ ->
                Optional.of(Moves.pending(state)).filter(moves -> moves.all().size() >= MOST_MOVES)
                        .map(_ -> DecisionContext.notNow("tidying", CatalogRefusal.STILL_TIDYING, MOST_MOVES));
            default -> Optional.empty();
        };
    }

    private static boolean heavy(RegistryState state, Event.StageDeclared event) {
        return !event.archived().stream()
                .map(other -> state.get(Table.VERSION_DETAILS, Table.key(event.model(), other)))
                .allMatch(Weight.upTo(ARCHIVED));
    }

    private static Optional<Outcome> full(RegistryState state, Table<?> table, String noun, ModelName model,
            List<String> set, List<String> deleted) {
        int more = 0;
        for (String key : Set.copyOf(set)) {
            more += state.has(table, Table.key(model, key)) ? 0 : 1;
        }
        for (String key : Set.copyOf(deleted)) {
            more -= state.has(table, Table.key(model, key)) ? 1 : 0;
        }
        return more > 0 && state.exceeds(table, model.value(), MOST - more)
                ? Optional.of(DecisionContext.invalid(noun, set.getFirst(),
                        CatalogRefusal.MODEL_IS_FULL, MOST, noun))
                : Optional.empty();
    }
}
