package io.althing.registry.rules.catalog;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Aliases and declared stages never lead to a quarantined version. The entry that quarantines a version hands them to its heir: the version
 * that the regions serve in its place. {@link #resolved} gives the same answer for an alias that no entry has moved.
 */
public final class Pointers {
    /** An audit entry has room for so many aliases with the longest names, beside a rollback. */
    private static final int MOST_MOVED = 32;
    private static final int MOST_ARCHIVED = 16;
    private static final int MOST_READ = 1000;
    private static final int HALF = 5000;

    private Pointers() {}

    /** Why the version is quarantined, also as a segment's copy of a quarantined version. */
    public static Optional<String> quarantine(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version)).flatMap(row -> Segments.quarantine(state, row));
    }

    private static boolean quarantined(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version))
                .flatMap(row -> Standings.quarantineCause(state, row))
                .isPresent();
    }

    /** The alias as callers see it; empty if its version is quarantined and has no heir. */
    public static Optional<Alias> resolved(RegistryState state, Alias alias) {
        return !quarantined(state, alias.model(), alias.version())
                ? Optional.of(alias)
                : heir(state, Targets.all(state, alias.model()))
                        .map(heir -> new Alias(alias.model(), alias.name(), heir, alias.revision()));
    }

    /** The version that most of the region's users are to get. */
    public static Optional<VersionId> served(ServingTarget target) {
        return target.canary().filter(canary -> canary.live() > HALF).map(CanaryShare::version).or(target::stable);
    }

    /** Why no alias or stage can be given to the version. */
    static Optional<Outcome> refusal(DecisionContext context, ModelName model, VersionId version) {
        return context.state().get(Table.VERSIONS, Table.key(model, version))
                .flatMap(row -> Standings.quarantineCause(context.state(), row))
                .map(why -> DecisionContext.notNow("quarantined",
                        RollbackRefusal.POINTER_TO_QUARANTINED, model, version, ShortCauses.of(why, 1000)));
    }

    /** The outcome with the moves that follow from its quarantines. */
    public static Outcome after(DecisionContext context, Outcome outcome) {
        if (!(outcome instanceof Outcome.Accepted(List<Event> events))
                || events.stream().noneMatch(Event.VersionQuarantined.class::isInstance)) {
            return outcome;
        }
        var story = new PendingEvents(context);
        story.addAll(events);
        int room = MOST_MOVED;
        for (Event event : events) {
            if (event instanceof Event.VersionQuarantined(ModelName model, VersionId version, _)) {
                List<ServingTarget> targets = Targets.all(story.state(), model);
                Optional<VersionId> heir = heir(story.state(),
                        targets.stream()
                                .filter(target -> Targets.of(context.state(), model, target.region())
                                        .filter(before -> before.names(version))
                                        .isPresent())
                                .toList())
                        .or(() -> heir(story.state(), targets));
                List<Event> moves = aliases(story.state(), model, version, heir).limit(room).toList();
                room -= moves.size();
                story.addAll(moves);
                stage(story.state(), model, version, heir).ifPresent(story::add);
            }
        }
        return story.accepted();
    }

    /** The stable version of most of these regions that is not quarantined. */
    private static Optional<VersionId> heir(RegistryState state, List<ServingTarget> targets) {
        List<VersionId> sound = targets.stream()
                .flatMap(target -> target.stable().stream()
                        .filter(version -> !quarantined(state, target.model(), version)))
                .toList();
        return sound.stream().max(Comparator.<VersionId>comparingInt(version -> Collections.frequency(sound, version))
                .thenComparing(Comparator.reverseOrder()));
    }

    private static Stream<Event> aliases(RegistryState state, ModelName model, VersionId version,
            Optional<VersionId> heir) {
        return state.range(Table.ALIASES, model + "/", Optional.empty(), MOST_READ).stream()
                .map(RegistryState.Row::value).filter(alias -> alias.version().equals(version))
                .map(alias -> heir.<Event>map(to -> new Event.AliasMoved(model, alias.name(), to))
                        .orElseGet(() -> new Event.AliasDeleted(model, alias.name())));
    }

    /** The version is archived. If it was the one that Production gave, its heir gets that stage, and those that would hide the heir are archived too. */
    private static Optional<Event> stage(RegistryState state, ModelName model, VersionId version,
            Optional<VersionId> heir) {
        List<VersionId> highestFirst = state
                .range(Table.VERSIONS_BY_STAGE, VersionDetails.ofStage(model, DeclaredStage.PRODUCTION),
                        Optional.empty(), MOST_ARCHIVED)
                .stream().map(row -> row.value().version()).toList();
        return heir.filter(_ -> highestFirst.indexOf(version) == 0)
                .<Event>map(to -> new Event.StageDeclared(model, to, DeclaredStage.PRODUCTION, highestFirst.stream()
                        .filter(other -> other.equals(version)
                                || number(state, model, other) > number(state, model, to))
                        .toList()))
                .or(() -> state.get(Table.VERSION_DETAILS, Table.key(model, version))
                        .filter(details -> details.stage().inUse())
                        .map(_ -> new Event.StageDeclared(model, version, DeclaredStage.ARCHIVED, List.of())));
    }

    private static long number(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSION_DETAILS, Table.key(model, version)).map(VersionDetails::number).orElse(0L);
    }
}
