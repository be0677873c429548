package io.althing.registry.rules;

import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.region.Applied;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Beginning and lifting freezes, and what they hold up. */
final class Freezes {
    private static final Duration LONGEST = Duration.ofDays(366);
    /** Every step of every rollout reads them all. */
    private static final int MOST = 100;
    private static final int LONGEST_REASON = 200;

    private Freezes() {}

    static Outcome decide(DecisionContext context, Command.OfFreezes command) {
        return switch (command) {
            case FreezeRollouts c -> refusal(context, c).orElseGet(() -> DecisionContext.accept(
                    new Event.RolloutsFrozen(new Freeze(c.freeze(), context.at().time(), c.until(), sorted(c.regions()),
                            sorted(c.models()), List.of(), c.reason(), context.actor().id(), context.at().index()))));
            case UnfreezeRollouts c -> find(context, c.freeze()).map(freeze -> lift(context, freeze, c))
                    .orElseGet(() -> DecisionContext.refuse(new Rejection.NotFound("freeze", c.freeze().value(),
                            "there is no freeze '" + c.freeze() + "', or it has ended; see `althing freeze --list`")));
        };
    }

    private static <T extends Comparable<T>> List<T> sorted(List<T> names) {
        return names.stream().sorted().distinct().toList();
    }

    private static Optional<Freeze> find(DecisionContext context, FreezeId id) {
        return context.state().get(Table.FREEZES, id.value()).filter(f -> context.at().time().isBefore(f.until()));
    }

    private static Optional<Outcome> refusal(DecisionContext context, FreezeRollouts command) {
        Instant now = context.at().time();
        if (find(context, command.freeze()).isPresent()) {
            return Optional.of(DecisionContext.refuse(
                    new Rejection.AlreadyExists("freeze", command.freeze().value(), "a freeze has this id already")));
        }
        if (!command.until().isAfter(now) || command.until().isAfter(now.plus(LONGEST))) {
            return Optional.of(DecisionContext.invalid("until", command.until(),
                    "choose a time after " + now + ", at most " + LONGEST.toDays() + " days ahead"));
        }
        if (command.reason().isBlank()) {
            return Optional
                    .of(DecisionContext.invalid("reason", "", "say why; everybody whose rollout waits reads it"));
        }
        // tokens with limits leave room for a freeze of everything
        int active = Freeze.active(context.state(), now).size();
        if (active >= (context.actor().limits().isPresent() ? MOST / 2 : MOST)) {
            return Optional.of(DecisionContext.notNow("too-many-freezes",
                    "there are " + active + " freezes; lift one, and name several models in one freeze"));
        }
        List<Region> regions = Presence.all(context.state());
        return command.regions().stream().filter(region -> !regions.contains(region)).findFirst()
                .map(region -> DecisionContext.unknownName("regions", region,
                        "there is no region '" + region + "'; this cluster has " + Sentences.names(regions)))
                .or(() -> unknown(context.state(), command.models()));
    }

    /** A misspelt name would freeze nothing. */
    private static Optional<Outcome> unknown(RegistryState state, List<String> models) {
        return models.stream().filter(name -> name.endsWith("*")
                ? state.range(Table.MODELS, stem(name), Optional.empty(), 1).isEmpty()
                : state.get(Table.MODELS, name).isEmpty()).findFirst()
                .map(name -> DecisionContext.unknownName("models", name,
                        "there is no model '" + DecisionContext.brief(name, LONGEST_REASON) + "'; "
                                + (name.endsWith("*")
                                        ? "no name begins so; `althing model list` shows the names"
                                        : "give a model's name, or the beginning of names and *")));
    }

    private static String stem(String name) {
        return name.substring(0, name.length() - 1);
    }

    /** Whether every model that the name stands for is among the others. */
    private static boolean among(String name, List<String> others) {
        return others.stream()
                .anyMatch(other -> other.endsWith("*") ? name.startsWith(stem(other)) : name.equals(other));
    }

    private static boolean frozenWithMain(DecisionContext context, Freeze freeze, String name) {
        return context.state().all(Table.SEGMENTS, "").stream().anyMatch(
                segment -> among(segment.servedBy().value(), List.of(name))
                        && among(segment.model().value(), freeze.models())
                        && !among(segment.model().value(), freeze.except()));
    }

    private static Outcome lift(DecisionContext context, Freeze freeze, UnfreezeRollouts command) {
        Optional<String> outside = command.models().stream().filter(name -> among(name, freeze.except())
                || !(freeze.models().isEmpty() || among(name, freeze.models()) || frozenWithMain(context, freeze, name)
                        || freeze.models().stream().anyMatch(frozen -> among(frozen, List.of(name)))))
                .findFirst();
        List<String> except = sorted(Stream.concat(freeze.except().stream(), command.models().stream()).toList());
        boolean whole = command.models().isEmpty()
                || command.models().contains("*")
                || (!freeze.models().isEmpty() && freeze.models().stream().allMatch(name -> among(name, except)));
        if (!whole && except.size() > MOST) {
            return DecisionContext.invalid("models", command.models(), "a freeze has at most " + MOST + " exceptions");
        }
        return unknown(context.state(), command.models())
                .or(() -> outside.map(name -> DecisionContext.notNow("not-frozen",
                        "freeze " + freeze.id() + (among(name, freeze.except())
                                ? " is already lifted for " + name
                                : " is not for " + name + ", but for " + freeze.scope()))))
                .orElseGet(() -> DecisionContext.accept(new Event.RolloutsUnfrozen(freeze.id(),
                        whole ? List.of() : sorted(command.models()), context.byCaller(command.reason()))));
    }

    /** Whether the whole freeze lies within the limits: nobody lifts somebody else's wider freeze for their own models. */
    static boolean within(RegistryState state, Actor.Limits limits, Command.OfFreezes command) {
        return switch (command) {
            case FreezeRollouts c -> limits.contain(new Actor.Limits(c.models(), c.regions()));
            case UnfreezeRollouts c -> state.get(Table.FREEZES, c.freeze().value())
                    .map(freeze -> limits.contain(new Actor.Limits(freeze.models(), freeze.regions()))).orElse(true);
        };
    }

    /** Rows of freezes that have ended go with the next one. */
    static void frozen(Draft draft, Event.RolloutsFrozen event, Applied at) {
        draft.all(Table.FREEZES, "").stream().filter(freeze -> !at.time().isBefore(freeze.until()))
                .forEach(freeze -> draft.delete(Table.FREEZES, freeze.id().value()));
        draft.put(Table.FREEZES, event.freeze().id().value(), event.freeze());
    }

    static void unfrozen(Draft draft, Event.RolloutsUnfrozen event, Applied at) {
        if (event.models().isEmpty()) {
            draft.delete(Table.FREEZES, event.freeze().value());
            return;
        }
        draft.update(Table.FREEZES, event.freeze().value(),
                f -> new Freeze(f.id(), f.since(), f.until(), f.regions(), f.models(),
                        sorted(Stream.concat(f.except().stream(), event.models().stream()).toList()), f.reason(),
                        f.by(), at.index()));
    }

    /** The freeze that ends last among those that keep the region from giving the version to more users. */
    static Optional<Freeze> holding(RegistryState state, Rollout rollout, RegionRollout part, Instant at) {
        boolean moves = part.compares() || (part.open() && !part.had(rollout.version()));
        return moves ? all(state, rollout, part, at).max(Comparator.comparing(Freeze::until)) : Optional.empty();
    }

    private static Stream<Freeze> all(RegistryState state, Rollout rollout, RegionRollout part, Instant at) {
        return Freeze.active(state, at).stream().filter(freeze -> freeze.holds(state, rollout.model(), part.region()));
    }

    static Optional<Wait> wait(RegistryState state, Place place, Instant at) {
        return holding(state, place.rollout(), place.part(), at).flatMap(_ -> over(state, place, at));
    }

    /** The same even where the region has no users left to move. */
    static Optional<Wait> over(RegistryState state, Place place, Instant at) {
        List<Freeze> all = all(state, place.rollout(), place.part(), at).toList();
        return all.stream().max(Comparator.comparing(Freeze::until)).map(last -> new Wait.Frozen(place.at(), last.id(),
                last.until(), last.by(), DecisionContext.brief(last.reason(), LONGEST_REASON), all.size()));
    }

    /** The wait of the first of the rollout's regions that a freeze holds up. */
    static Optional<Wait> wait(RegistryState state, Rollout rollout, Instant at) {
        return Rollouts.parts(state, rollout).stream()
                .flatMap(part -> wait(state, Place.of(state, rollout, part), at).stream()).findFirst();
    }

    /** Why the model's next rollout may not begin: it would end a monitoring, and so move the users of its holdback. */
    static Optional<Outcome> monitoring(DecisionContext context, ModelName model) {
        return Rollouts.running(context.state(), model).filter(r -> r.state() == Rollout.State.MONITORING)
                .flatMap(former -> wait(context.state(), former, context.at().time())
                        .map(wait -> DecisionContext.notNow(wait.rule(), "this rollout would end the monitoring of "
                                + former.version() + ", but " + wait.detail() + ". If " + former.version()
                                + " should not become the stable version, first: althing rollout abort " + former.id()
                                + " --reason TEXT")));
    }
}
