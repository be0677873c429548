package io.althing.registry.rules.gate;

import io.althing.registry.Cause;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.policy.Place;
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
public final class Freezes {
    private static final Duration LONGEST = Duration.ofDays(366);
    /** Every step of every rollout reads them all. */
    private static final int MOST = 100;
    private static final int LONGEST_REASON = 200;

    private Freezes() {}

    public static Outcome decide(DecisionContext context, Command.OfFreezes command) {
        return switch (command) {
            case FreezeRollouts c -> refusal(context, c).orElseGet(() -> DecisionContext.accept(
                    new Event.RolloutsFrozen(new Freeze(c.freeze(), context.at().time(), c.until(), sorted(c.regions()),
                            sorted(c.models()), List.of(), c.reason(), context.actor().id(), context.at().index()))));
            case UnfreezeRollouts c -> find(context, c.freeze()).map(freeze -> lift(context, freeze, c))
                    .orElseGet(() -> DecisionContext.refuse(new Rejection.NotFound("freeze", c.freeze().value(),
                            Cause.Refused.of(RolloutRefusal.NO_SUCH_FREEZE, c.freeze()))));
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
                    new Rejection.AlreadyExists("freeze", command.freeze().value(),
                            Cause.Refused.of(RolloutRefusal.FREEZE_ID_TAKEN))));
        }
        if (!command.until().isAfter(now) || command.until().isAfter(now.plus(LONGEST))) {
            return Optional.of(DecisionContext.invalid("until", command.until(),
                    RolloutRefusal.FREEZE_END, now, LONGEST.toDays()));
        }
        if (command.reason().isBlank()) {
            return Optional
                    .of(DecisionContext.invalid("reason", "", RolloutRefusal.NO_REASON_TO_FREEZE));
        }
        // tokens with limits leave room for a freeze of everything
        int active = Freeze.active(context.state(), now).size();
        if (active >= (context.actor().limits().isPresent() ? MOST / 2 : MOST)) {
            return Optional.of(DecisionContext.notNow("too-many-freezes",
                    RolloutRefusal.TOO_MANY_FREEZES, active));
        }
        List<Region> regions = Presence.all(context.state());
        return command.regions().stream().filter(region -> !regions.contains(region)).findFirst()
                .map(region -> DecisionContext.unknownName("regions", region,
                        RolloutRefusal.FREEZE_OF_UNKNOWN_REGION, region, regions))
                .or(() -> unknown(context.state(), command.models()));
    }

    /** A misspelt name would freeze nothing. */
    private static Optional<Outcome> unknown(RegistryState state, List<String> models) {
        return models.stream().filter(name -> name.endsWith("*")
                ? state.range(Table.MODELS, stem(name), Optional.empty(), 1).isEmpty()
                : state.get(Table.MODELS, name).isEmpty()).findFirst()
                .map(name -> DecisionContext.unknownName("models", name,
                        RolloutRefusal.FREEZE_OF_UNKNOWN_MODEL, DecisionContext.brief(name, LONGEST_REASON),
                        name.endsWith("*")
                                ? Cause.Refused.of(RolloutRefusal.NO_NAME_BEGINS_SO)
                                : Cause.Refused.of(RolloutRefusal.GIVE_MODELS_NAME)));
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
            return DecisionContext.invalid("models", command.models(), RolloutRefusal.TOO_MANY_EXCEPTIONS, MOST);
        }
        return unknown(context.state(), command.models())
                .or(() -> outside.map(name -> DecisionContext.notNow("not-frozen",
                        RolloutRefusal.OF_FREEZE, freeze.id(), among(name, freeze.except())
                                ? Cause.Refused.of(RolloutRefusal.LIFTED_ALREADY, name)
                                : Cause.Refused.of(RolloutRefusal.NOT_FROZEN_FOR, name, freeze.scope()))))
                .orElseGet(() -> DecisionContext.accept(new Event.RolloutsUnfrozen(freeze.id(),
                        whole ? List.of() : sorted(command.models()), context.byCaller(command.reason()))));
    }

    /** Whether the whole freeze lies within the limits: nobody lifts somebody else's wider freeze for their own models. */
    public static boolean within(RegistryState state, Actor.Limits limits, Command.OfFreezes command) {
        return switch (command) {
            case FreezeRollouts c -> limits.contain(new Actor.Limits(c.models(), c.regions()));
            case UnfreezeRollouts c -> state.get(Table.FREEZES, c.freeze().value())
                    .map(freeze -> limits.contain(new Actor.Limits(freeze.models(), freeze.regions()))).orElse(true);
        };
    }

    /** Rows of freezes that have ended go with the next one. */
    public static void frozen(Draft draft, Event.RolloutsFrozen event, Applied at) {
        draft.all(Table.FREEZES, "").stream().filter(freeze -> !at.time().isBefore(freeze.until()))
                .forEach(freeze -> draft.delete(Table.FREEZES, freeze.id().value()));
        draft.put(Table.FREEZES, event.freeze().id().value(), event.freeze());
    }

    public static void unfrozen(Draft draft, Event.RolloutsUnfrozen event, Applied at) {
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
    public static Optional<Freeze> holding(RegistryState state, Rollout rollout, RegionRollout part, Instant at) {
        boolean moves = part.compares() || (part.open() && !part.had(rollout.version()));
        return moves ? all(state, rollout, part, at).max(Comparator.comparing(Freeze::until)) : Optional.empty();
    }

    private static Stream<Freeze> all(RegistryState state, Rollout rollout, RegionRollout part, Instant at) {
        return Freeze.active(state, at).stream().filter(freeze -> freeze.holds(state, rollout.model(), part.region()));
    }

    public static Optional<Wait> wait(RegistryState state, Place place, Instant at) {
        return holding(state, place.rollout(), place.part(), at).flatMap(_ -> over(state, place, at));
    }

    /** The same even where the region has no users left to move. */
    public static Optional<Wait> over(RegistryState state, Place place, Instant at) {
        List<Freeze> all = all(state, place.rollout(), place.part(), at).toList();
        return all.stream().max(Comparator.comparing(Freeze::until)).map(last -> new Wait.Frozen(place.at(), last.id(),
                last.until(), last.by(), DecisionContext.brief(last.reason(), LONGEST_REASON), all.size()));
    }

    /** The wait of the first of the rollout's regions that a freeze holds up. */
    public static Optional<Wait> wait(RegistryState state, Rollout rollout, Instant at) {
        return Rollouts.parts(state, rollout).stream()
                .flatMap(part -> wait(state, Place.of(state, rollout, part), at).stream()).findFirst();
    }

    /** Why the model's next rollout may not begin: it would end a monitoring, and so move the users of its holdback. */
    public static Optional<Outcome> monitoring(DecisionContext context, ModelName model) {
        return Rollouts.running(context.state(), model).filter(r -> r.state() == Rollout.State.MONITORING)
                .flatMap(former -> wait(context.state(), former, context.at().time())
                        .map(wait -> DecisionContext.notNow(wait.rule(), RolloutRefusal.ENDS_FROZEN_MONITORING,
                                former.version(), new Cause.Waits(wait), former.id())));
    }
}
