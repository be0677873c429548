package io.althing.registry.rules.catalog;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Freeze;
import io.althing.registry.Moves;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.Wait;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.Actor;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Deleting and renaming. Both take a name away, so neither is allowed while a region may need what it names. */
public final class Removals {

    private Removals() {}

    static Outcome delete(DecisionContext context, CatalogCommand.DeleteVersion command) {
        var story = new PendingEvents(context);
        aliases(context.state(), command.model(), command.version())
                .forEach(alias -> story.add(new Event.AliasDeleted(command.model(), alias)));
        story.add(new Event.VersionDeleted(command.model(), command.version(), command.reason()));
        return refusal(context, command.model(), command.version(), Cause.Refused.of(CatalogRefusal.BE_DELETED))
                .or(() -> aliases(context.state(), command.model(), command.version()).stream()
                        .flatMap(alias -> GovernedAlias.refusal(context.state(), command.model(), alias).stream())
                        .findFirst())
                .or(() -> keepsQuarantine(context.state(), command))
                .orElseGet(story::accepted);
    }

    /** A segment's copy has its quarantine from the main model's version, and would lose it. */
    private static Optional<Outcome> keepsQuarantine(RegistryState state, CatalogCommand.DeleteVersion command) {
        return state.get(Table.VERSIONS, Table.key(command.model(), command.version()))
                .filter(version -> version.quarantineCause().isPresent())
                .flatMap(version -> Segment.of(state, command.model()).stream()
                        .flatMap(segment -> TableScan.of(state, Table.VERSIONS, segment.servedBy() + "/"))
                        .filter(copy -> copy.quarantineCause().isEmpty() && Segments.sameFiles(version, copy))
                        .findFirst())
                .map(copy -> DecisionContext.notNow("in-use", CatalogRefusal.QUARANTINE_HOLDS_FOR_COPY, command.model(),
                        command.version(), copy.model(), copy.version()));
    }

    static Outcome rename(DecisionContext context, CatalogCommand.RenameVersion command) {
        List<Event> events = new ArrayList<>();
        events.add(new Event.VersionRenamed(command.model(), command.version(), command.to()));
        aliases(context.state(), command.model(), command.version())
                .forEach(alias -> events.add(new Event.AliasMoved(command.model(), alias, command.to())));
        return refusal(context, command.model(), command.version(), Cause.Refused.of(CatalogRefusal.BE_RENAMED))
                .or(() -> ModelDecisions.taken(context, command.model(), command.to()))
                .orElseGet(() -> DecisionContext.accept(events));
    }

    static Outcome tidy(DecisionContext context) {
        return Moves.pending(context.state()).isEmpty()
                ? DecisionContext.notNow("nothing-changed", CatalogRefusal.NOTHING_TO_TIDY)
                : DecisionContext.accept(new Event.CatalogTidied());
    }

    private static List<AliasName> aliases(RegistryState state, ModelName model, VersionId version) {
        return state.all(Table.ALIASES, model + "/").stream().filter(alias -> alias.version().equals(version))
                .map(Alias::name).toList();
    }

    private static Optional<Outcome> refusal(DecisionContext context, ModelName model, VersionId version,
            Cause act) {
        return CatalogDecisions.stale(context, model, version).or(() -> use(context.state(), model, version)
                .map(why -> DecisionContext.notNow("in-use",
                        CatalogRefusal.VERSION_IN_USE, model, version, act, why)));
    }

    /** Why the version cannot be deleted or renamed now. */
    private static Optional<Cause> use(RegistryState state, ModelName model, VersionId version) {
        List<ServingTarget> targets = Targets.all(state, model);
        List<Region> serving = targets.stream().filter(t -> held(state, t).anyMatch(version::equals))
                .map(ServingTarget::region).toList();
        if (!serving.isEmpty()) {
            return Optional.of(Cause.Refused.of(CatalogRefusal.VERSION_SERVED, serving));
        }
        Optional<Rollout> open = open(state, model).filter(rollout -> rollout.version().equals(version)).findFirst();
        if (open.isPresent()) {
            return open.map(Removals::unfinished);
        }
        List<Region> returning = targets.stream().filter(t -> Retention.waysBack(state, t).contains(version))
                .map(ServingTarget::region).toList();
        if (!returning.isEmpty()) {
            return Optional.of(Cause.Refused.of(CatalogRefusal.ROLLBACK_MAY_RETURN, returning));
        }
        // a rollback without a version means this one
        return Rollouts.latest(state, model).filter(rollout -> rollout.version().equals(version))
                .filter(rollout -> targets.stream().anyMatch(t -> t.stable().isPresent()))
                .<Cause>map(rollout -> Cause.Refused.of(CatalogRefusal.VERSION_OF_LATEST_ROLLOUT, rollout.id()))
                .or(() -> Dependencies.use(state, model, version));
    }

    /** What the region is to serve, and what it may still serve. */
    private static Stream<VersionId> held(RegistryState state, ServingTarget target) {
        return Stream.of(target.stable().stream(), target.canary().stream().map(CanaryShare::version),
                target.lingering().stream(),
                state.get(Table.LEFTOVERS, Table.key(target.model(), target.region())).stream()
                        .flatMap(leftover -> leftover.unconfirmed().stream()))
                .flatMap(versions -> versions);
    }

    private static Stream<Rollout> open(RegistryState state, ModelName model) {
        return Stream.of(Table.ACTIVE_ROLLOUTS, Table.LATEST_ROLLOUTS)
                .flatMap(table -> state.get(table, model.value()).stream())
                .flatMap(named -> Rollouts.of(state, named.rollout()).stream())
                .filter(rollout -> !rollout.ended(state));
    }

    private static Cause unfinished(Rollout rollout) {
        return Cause.Refused.of(CatalogRefusal.ROLLOUT_UNFINISHED, rollout.id());
    }

    /** Whether agents, policies and history may know the model's versions by their names. */
    public static boolean hadRollout(RegistryState state, ModelName model) {
        return state.get(Table.LATEST_ROLLOUTS, model.value()).isPresent();
    }

    static Outcome delete(DecisionContext context, CatalogCommand.DeleteModel command) {
        return refusal(context, command.model(), Cause.Refused.of(CatalogRefusal.BE_DELETED))
                .orElseGet(() -> DecisionContext.accept(new Event.ModelDeleted(command.model(), command.reason())));
    }

    static Outcome rename(DecisionContext context, CatalogCommand.RenameModel command) {
        RegistryState state = context.state();
        List<Event> events = new ArrayList<>();
        events.add(new Event.ModelRenamed(command.model(), command.to()));
        command.title().ifPresent(title -> events.add(new Event.ModelTitled(command.to(), title)));
        return CatalogDecisions.unfitName(context, command.to(), command.title())
                .or(() -> Optional.of(command.to()).filter(name -> hadRollout(state, name))
                        .map(name -> DecisionContext.invalid("to", name, CatalogRefusal.NAME_HAD_ROLLOUTS)))
                .or(() -> refusal(context, command.model(), Cause.Refused.of(CatalogRefusal.BE_RENAMED)))
                .orElseGet(() -> DecisionContext.accept(events));
    }

    private static Optional<Outcome> refusal(DecisionContext context, ModelName model, Cause act) {
        return CatalogDecisions.stale(context, model).or(() -> use(context.state(), model)
                .map(why -> DecisionContext.notNow("in-use", CatalogRefusal.MODEL_IN_USE, model, act, why)))
                .or(() -> needsAdmin(context, model, act))
                .or(() -> frozen(context, model, act));
    }

    /** Why the model cannot be deleted or renamed now. */
    private static Optional<Cause> use(RegistryState state, ModelName model) {
        return Segments.use(state, model).or(() -> service(state, model))
                .or(() -> Dependencies.use(state, model));
    }

    static Optional<Cause> service(RegistryState state, ModelName model) {
        List<ServingTarget> targets = Targets.all(state, model).stream()
                .filter(target -> held(state, target).findAny().isPresent()).toList();
        List<Region> regions = targets.stream().map(ServingTarget::region).toList();
        if (targets.stream().anyMatch(target -> target.stable().isPresent() || target.canary().isPresent())) {
            return Optional.of(Cause.Refused.of(CatalogRefusal.MODEL_SERVED, regions, model));
        }
        return targets.isEmpty()
                ? open(state, model).findFirst().map(Removals::unfinished)
                : Optional.of(Cause.Refused.of(CatalogRefusal.STOP_UNCONFIRMED, regions));
    }

    /** A freeze names models, and would not follow. */
    private static Optional<Outcome> frozen(DecisionContext context, ModelName model, Cause act) {
        return Freeze.active(context.state(), context.at().time()).stream()
                .filter(freeze -> !freeze.models().isEmpty()
                        && Presence.all(context.state()).stream().anyMatch(region -> freeze.covers(model, region)))
                .findFirst()
                .map(freeze -> DecisionContext.notNow(Wait.FROZEN,
                        CatalogRefusal.MODEL_FROZEN, model, act, freeze.id()));
    }

    /** A new model under the name has the old one's callers, and none of the tags by which policies ask for approvals. */
    private static Optional<Outcome> needsAdmin(DecisionContext context, ModelName model, Cause act) {
        if (context.actor().has(Actor.Role.ADMIN)) {
            return Optional.empty();
        }
        if (hadRollout(context.state(), model)) {
            return Optional.of(DecisionContext.refuse(new Rejection.NotPermitted(context.actor().id(),
                    context.proposal().command().getClass().getSimpleName(),
                    Cause.Refused.of(CatalogRefusal.REMOVAL_NEEDS_ADMIN, model, act))));
        }
        List<String> keys = context.state().all(Table.TAGS, model + "/").stream().map(Tag::key).toList();
        return Optional.of(CatalogDecisions.tagged(context, new PendingEvents(context), model, List.of(), keys))
                .filter(outcome -> outcome instanceof Outcome.Rejected);
    }
}
