package io.althing.registry.rules.cluster;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Table;
import io.althing.registry.access.AccessToken;
import io.althing.registry.access.RevokedToken;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandScope;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.catalog.Removals;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.policy.PolicyFaults;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Who holds tokens, and what limited ones may not do. */
public final class TokenDecisions {
    private static final Set<Actor.Kind> HOLDERS = EnumSet.of(Actor.Kind.PERSON, Actor.Kind.SERVICE);
    private static final Set<Actor.Role> GIVEN = EnumSet.of(Actor.Role.ADMIN, Actor.Role.OPERATOR, Actor.Role.APPROVER);

    /** Later times have no four-digit year, which RFC 3339 asks for. */
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

    private TokenDecisions() {}

    static Outcome issue(DecisionContext context, Command.IssueToken command) {
        if (context.state().get(Table.TOKENS, command.sha256().value()).isPresent()) {
            return DecisionContext.exists("token", command.sha256().value(),
                    AccessRefusal.TOKEN_IN_USE);
        }
        if (context.state().get(Table.REVOKED_TOKENS, command.sha256().value()).isPresent()) {
            return DecisionContext.exists("token", command.sha256().value(),
                    AccessRefusal.TOKEN_REVOKED);
        }
        if (command.holder().isBlank()) {
            return DecisionContext.invalid("holder", command.holder(), AccessRefusal.NO_HOLDER);
        }
        if (!HOLDERS.contains(command.kind())) {
            return DecisionContext.invalid("kind", command.kind(),
                    AccessRefusal.HOLDER_KIND);
        }
        if (!GIVEN.containsAll(command.roles())) {
            return DecisionContext.invalid("roles", command.roles(),
                    AccessRefusal.ROLE_NOT_GIVEN, GIVEN);
        }
        Optional<String> unclear = command.limits().stream().flatMap(limits -> limits.models().stream())
                .filter(name -> !PolicyFaults.named(name)).findFirst();
        if (unclear.isPresent()) {
            return DecisionContext.invalid("limits.models", unclear.get(), PolicyRefusal.MODEL_PATTERN);
        }
        Optional<Instant> expires = command.expiresMillis().map(Instant::ofEpochMilli);
        if (expires.filter(end -> !end.isAfter(context.at().time())).isPresent()) {
            return DecisionContext.invalid("expires", expires.get(), AccessRefusal.EXPIRED_ALREADY);
        }
        if (expires.filter(end -> end.isAfter(LAST)).isPresent()) {
            return DecisionContext.invalid("expires", expires.get(), AccessRefusal.EXPIRES_TOO_LATE);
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
    public static void revoked(Draft draft, Event.TokenRevoked event, Applied at) {
        String digest = event.sha256().value();
        if (draft.get(Table.TOKENS, digest).isPresent()) {
            draft.delete(Table.TOKENS, digest);
        } else {
            draft.put(Table.REVOKED_TOKENS, digest, new RevokedToken(event.sha256(), event.holder(), at.time()));
        }
    }

    /** Why the limits of a caller's roles forbid the command; empty if they do not. */
    public static Optional<Rejection> beyondLimits(RegistryState state, Actor actor, Command command) {
        return actor.limits().flatMap(limits -> {
            Function<Optional<Cause>, Rejection> refusal = more -> new Rejection.NotPermitted(actor.id(),
                    command.getClass().getSimpleName(),
                    Cause.Refused.of(AccessRefusal.BEYOND_LIMITS, actor.id(), scope(limits), more));
            Optional<Cause> segment = beyondSegment(state, limits, command);
            if (segment.isPresent() || !within(state, limits, command)) {
                return Optional.of(refusal.apply(segment.or(() -> instead(state, limits, command))));
            }
            return Reach.of(state, command).filter(reach -> !limits.include(reach.regions()))
                    .map(reach -> refusal.apply(Optional.of(reach.why())));
        });
    }

    private static Cause scope(Actor.Limits limits) {
        Object models = limits.models().isEmpty() ? Cause.Refused.of(AccessRefusal.ALL_MODELS) : limits.models();
        return Cause.Refused.of(
                limits.regions().isEmpty() ? AccessRefusal.MODELS_EVERYWHERE : AccessRefusal.MODELS_IN_REGIONS, models,
                limits.regions());
    }

    /** What the refusal ends with if the command is about a segment, and the limits leave out one of its two models. */
    private static Optional<Cause> beyondSegment(RegistryState state, Actor.Limits limits, Command command) {
        if (command instanceof CatalogCommand.OfSegment c) {
            var needed = new Actor.Limits(List.of(c.model().value(), c.model() + "." + c.name()), List.of());
            return Optional.<Cause>of(Cause.Refused.of(AccessRefusal.SEGMENT_NEEDS_ROLES, scope(needed)))
                    .filter(why -> !limits.contain(needed));
        }
        Optional<ModelName> model = switch (command) {
            case CommandScope.OnModel on -> Optional.of(on.model());
            case CommandScope.OnRollout on -> Rollouts.of(state, on.rollout()).map(Rollout::model);
            default -> Optional.empty();
        };
        return model.flatMap(own -> Segment.heldBy(state, own)).filter(segment -> !limits.include(segment.model()))
                .map(segment -> Cause.Refused.of(AccessRefusal.SEGMENT_NEEDS_BOTH, segment.servedBy(),
                        segment.model()));
    }

    /** What the refusal ends with if only the regions are beyond the limits: which they are, and what the caller can do in their own. */
    private static Optional<Cause> instead(RegistryState state, Actor.Limits limits, Command command) {
        if (command instanceof Command.OfFreezes) {
            return Optional.of(Cause.Refused.of(AccessRefusal.FREEZE_WITHIN_LIMITS));
        }
        if (command instanceof CommandScope.OnRollout on) {
            return Rollouts.of(state, on.rollout()).filter(rollout -> limits.include(rollout.model()))
                    .map(rollout -> Cause.Refused.of(AccessRefusal.ROLLOUT_INCLUDES, rollout.id(),
                            rollout.scope().stream().filter(region -> !limits.regions().contains(region)).toList(),
                            leave(state, limits, rollout).filter(_ -> stops(command))));
        }
        List<Region> own = Presence.all(state).stream().filter(limits.regions()::contains).toList();
        return command instanceof CommandScope.InRegions in && in.regions().isEmpty() && !own.isEmpty()
                && command instanceof CommandScope.OnModel on && limits.include(on.model())
                        ? Optional.of(Cause.Refused.of(AccessRefusal.FOR_EVERY_REGION, option(own)))
                        : Optional.empty();
    }

    private static boolean stops(Command command) {
        return command instanceof Command.AbortRollout || command instanceof Command.PauseRollout
                || command instanceof Command.CallRollbackVote;
    }

    private static Optional<Cause> leave(RegistryState state, Actor.Limits limits, Rollout rollout) {
        List<Region> own = Rollouts.parts(state, rollout).stream()
                .filter(part -> !part.left()).map(RegionRollout::region)
                .filter(limits.regions()::contains).filter(Presence.all(state)::contains).toList();
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(Cause.Refused.of(AccessRefusal.TAKE_BACK_IN_OWN, rollout.model(), rollout.version(),
                        option(own)));
    }

    static String option(List<Region> regions) {
        return "--regions " + String.join(",", regions.stream().map(Region::value).toList());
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
                Optional<Rollout> rollout = Rollouts.of(state, on.rollout());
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
