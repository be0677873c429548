package io.althing.registry.rules;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Sentences;
import io.althing.registry.Table;
import io.althing.registry.access.AccessToken;
import io.althing.registry.access.RevokedToken;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandScope;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.region.Applied;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Who holds tokens, and what limited ones may not do. */
final class TokenDecisions {
    private static final Set<Actor.Kind> HOLDERS = EnumSet.of(Actor.Kind.PERSON, Actor.Kind.SERVICE);
    private static final Set<Actor.Role> GIVEN = EnumSet.of(Actor.Role.ADMIN, Actor.Role.OPERATOR, Actor.Role.APPROVER);

    /** Later times have no four-digit year, which RFC 3339 asks for. */
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

    private TokenDecisions() {}

    static Outcome issue(DecisionContext context, Command.IssueToken command) {
        if (context.state().get(Table.TOKENS, command.sha256().value()).isPresent()) {
            return DecisionContext.refuse(new Rejection.AlreadyExists("token", command.sha256().value(),
                    "this token is in use already; make another one"));
        }
        if (context.state().get(Table.REVOKED_TOKENS, command.sha256().value()).isPresent()) {
            return DecisionContext.refuse(new Rejection.AlreadyExists("token", command.sha256().value(),
                    "this token was revoked for good; make another one"));
        }
        if (command.holder().isBlank()) {
            return DecisionContext.invalid("holder", command.holder(), "say whose token it is, by a pseudonymous id");
        }
        if (!HOLDERS.contains(command.kind())) {
            return DecisionContext.invalid("kind", command.kind(),
                    "only persons and services get tokens here; agents and nodes have theirs in files of their machine");
        }
        if (!GIVEN.containsAll(command.roles())) {
            return DecisionContext.invalid("roles", command.roles(),
                    "a token gives the roles " + GIVEN + ", or none to read");
        }
        Optional<String> unclear = command.limits().stream().flatMap(limits -> limits.models().stream())
                .filter(name -> !PolicyFaults.named(name)).findFirst();
        if (unclear.isPresent()) {
            return DecisionContext.invalid("limits.models", unclear.get(), PolicyFaults.NAMES);
        }
        Optional<Instant> expires = command.expiresMillis().map(Instant::ofEpochMilli);
        if (expires.filter(end -> !end.isAfter(context.at().time())).isPresent()) {
            return DecisionContext.invalid("expires", expires.get(), "that is in the past");
        }
        if (expires.filter(end -> end.isAfter(LAST)).isPresent()) {
            return DecisionContext.invalid("expires", expires.get(), "choose a time before the year 10000, or none");
        }
        return DecisionContext.accept(new Event.TokenIssued(new AccessToken(command.sha256(), command.holder(),
                command.kind(), command.roles().stream().sorted().distinct().toList(), command.limits(), expires,
                context.at().time(), context.at().index())));
    }

    static Outcome revoke(DecisionContext context, Command.RevokeToken command) {
        String digest = command.sha256().value();
        return context.state().get(Table.TOKENS, digest).map(AccessToken::holder)
                .or(() -> command.holder().filter(_ -> context.state().get(Table.REVOKED_TOKENS, digest).isEmpty()))
                .map(holder -> DecisionContext.accept(new Event.TokenRevoked(command.sha256(), holder)))
                .orElseGet(() -> DecisionContext.noSuch("token", command.sha256()));
    }

    /** An issued token is forgotten. Any other is remembered, since files still have it. */
    static void revoked(Draft draft, Event.TokenRevoked event, Applied at) {
        String digest = event.sha256().value();
        if (draft.get(Table.TOKENS, digest).isPresent()) {
            draft.delete(Table.TOKENS, digest);
        } else {
            draft.put(Table.REVOKED_TOKENS, digest, new RevokedToken(event.sha256(), event.holder(), at.time()));
        }
    }

    /** Why the limits of a caller's roles forbid the command; empty if they do not. */
    static Optional<Rejection> beyondLimits(RegistryState state, Actor actor, Command command) {
        Optional<String> beyond = actor.limits()
                .flatMap(limits -> beyondSegment(state, limits, command).or(() -> within(state, limits, command)
                        ? Reach.of(state, command).filter(reach -> !limits.include(reach.regions())).map(Reach::why)
                        : Optional.of(instead(state, limits, command))));
        return beyond.map(why -> new Rejection.NotPermitted(actor.id(), command.getClass().getSimpleName(),
                "the roles of '" + actor.id() + "' hold for " + actor.limits().orElseThrow().words() + " only" + why));
    }

    /** What the refusal ends with if the command is about a segment, and the limits leave out one of its two models. */
    private static Optional<String> beyondSegment(RegistryState state, Actor.Limits limits, Command command) {
        if (command instanceof CatalogCommand.OfSegment c) {
            var needed = new Actor.Limits(List.of(c.model().value(), c.model() + "." + c.name()), List.of());
            return Optional.of("; this segment needs roles for " + needed.words() + " in every region")
                    .filter(why -> !limits.contain(needed));
        }
        Optional<ModelName> model = switch (command) {
            case CommandScope.OnModel on -> Optional.of(on.model());
            case CommandScope.OnRollout on -> state.get(Table.ROLLOUTS, on.rollout().value()).map(Rollout::model);
            default -> Optional.empty();
        };
        return model.flatMap(own -> Segment.heldBy(state, own)).filter(segment -> !limits.include(segment.model()))
                .map(segment -> "; " + segment.servedBy() + " answers users of " + segment.model()
                        + ", so it needs roles for both");
    }

    /** What the refusal ends with if only the regions are beyond the limits: which they are, and what the caller can do in their own. */
    private static String instead(RegistryState state, Actor.Limits limits, Command command) {
        if (command instanceof Command.OfFreezes) {
            return "; they can begin and lift only a freeze whose --models and --regions are within that";
        }
        if (command instanceof CommandScope.OnRollout on) {
            return state.get(Table.ROLLOUTS, on.rollout().value()).filter(rollout -> limits.include(rollout.model()))
                    .map(rollout -> "; rollout " + rollout.id() + " includes " + Sentences.names(
                            rollout.scope().stream().filter(region -> !limits.regions().contains(region)).toList())
                            + (stops(command) ? leave(state, limits, rollout) : ""))
                    .orElse("");
        }
        List<Region> own = Presence.all(state).stream().filter(limits.regions()::contains).toList();
        return command instanceof CommandScope.InRegions in && in.regions().isEmpty() && !own.isEmpty()
                && command instanceof CommandScope.OnModel on && limits.include(on.model())
                        ? "; this is for every region. To do it in yours, add " + option(own)
                        : "";
    }

    private static boolean stops(Command command) {
        return command instanceof Command.AbortRollout || command instanceof Command.PauseRollout
                || command instanceof Command.CallRollbackVote;
    }

    private static String leave(RegistryState state, Actor.Limits limits, Rollout rollout) {
        List<Region> own = Rollouts.parts(state, rollout).stream()
                .filter(part -> !part.left()).map(RegionRollout::region)
                .filter(limits.regions()::contains).filter(Presence.all(state)::contains).toList();
        return own.isEmpty()
                ? ""
                : ". To take the version back in your regions: althing rollback " + rollout.model() + " "
                        + rollout.version() + " " + option(own) + " --reason TEXT";
    }

    static String option(List<Region> regions) {
        return "--regions " + Sentences.names(regions).replace(" ", "");
    }

    /** A model that had a rollout may have a history in any region. */
    private static boolean mayRemove(RegistryState state, Actor.Limits limits, ModelName model) {
        return limits.regions().isEmpty() || !Removals.hadRollout(state, model);
    }

    private static boolean within(RegistryState state, Actor.Limits limits, Command command) {
        return switch (command) {
            case CommandScope.InRegions wide when !limits.regions().isEmpty() && wide.regions().isEmpty() -> false;
            case CatalogCommand.RenameModel rename -> limits.include(rename.model()) && limits.include(rename.to())
                    && mayRemove(state, limits, rename.model());
            case CatalogCommand.DeleteModel delete ->
                limits.include(delete.model()) && mayRemove(state, limits, delete.model());
            case CatalogCommand.OfFiles files -> true;
            case CatalogCommand.OfFeatures features -> limits.models().isEmpty() && limits.include(features.regions());
            case CommandScope.OnModel on -> limits.include(on.model())
                    && limits.include(command instanceof CommandScope.InRegions in ? in.regions() : List.of());
            case CommandScope.OnRollout on -> {
                Optional<Rollout> rollout = state.get(Table.ROLLOUTS, on.rollout().value());
                yield rollout.isEmpty() || (limits.include(rollout.get().model())
                        && limits.include(rollout.get().scope()));
            }
            case Command.OfFreezes freeze -> Freezes.within(state, limits, freeze);
            case Command.ForgetAgent forget -> limits.models().isEmpty() && limits.include(List.of(forget.region()));
            case Command.HoldRegion hold -> limits.models().isEmpty() && limits.include(List.of(hold.region()));
            case Command.ReleaseRegion release ->
                limits.models().isEmpty() && limits.include(List.of(release.region()));
            default -> false;
        };
    }
}
