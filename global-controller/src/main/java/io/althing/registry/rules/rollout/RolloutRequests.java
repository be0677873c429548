package io.althing.registry.rules.rollout;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Cause;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.ApprovalCount;
import io.althing.registry.rules.gate.RolloutLimit;
import io.althing.registry.rules.gate.StartGates;
import io.althing.registry.rules.policy.CandidateFiles;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.Quarantine;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/** Asking for a rollout. */
public final class RolloutRequests {
    private RolloutRequests() {}

    public static Outcome request(DecisionContext context, Command.RequestRollout command) {
        String key = Table.key(command.model(), command.version());
        Optional<ModelVersion> found = context.state().get(Table.VERSIONS, key);
        if (found.isEmpty()) {
            return DecisionContext.noSuch("version", key);
        }
        Optional<Cause> lacks = lacks(found.get());
        if (lacks.isPresent()) {
            return DecisionContext.invalid("version", command.version(), lacks.get());
        }
        List<Region> present = context.presentRegions().stream().filter(r -> Presence.takesPart(context.state(), r))
                .toList();
        Optional<Cause> held = context.regions().stream()
                .filter(r -> r.paused() && (present.isEmpty() || command.regions().contains(r.region())))
                .findFirst().flatMap(r -> Presence.held(context.state(), r));
        if (held.isPresent()) {
            return DecisionContext.notNow("on-hold", held.get());
        }
        Optional<Region> unknown = command.regions().stream().filter(r -> !present.contains(r)).findFirst();
        if (unknown.isPresent()) {
            return DecisionContext.unknownName("regions", unknown.get(), RolloutRefusal.UNKNOWN_OR_ABSENT);
        }
        List<Region> scope = command.regions().isEmpty()
                ? present
                : command.regions().stream().sorted().distinct().toList();
        Optional<Rollout> former = Rollouts.running(context.state(), command.model())
                .filter(r -> r.state() == Rollout.State.MONITORING);
        if (former.filter(r -> Rollouts.voting(context.state(), r)).isPresent()) {
            return RolloutReplacement.voting(former.get());
        }
        Optional<Outcome> rolledBack = former.flatMap(r -> RolloutReplacement.rolledBackIn(context.state(), r));
        if (rolledBack.isPresent()) {
            return rolledBack.get();
        }
        var next = new PendingEvents(context);
        RolloutReplacement.begin(next, command.model(), command.rollout());
        return requested(context, context.in(next.state()), command, found.get(), scope);
    }

    private static Optional<Cause> lacks(ModelVersion version) {
        if (version.lacksFiles()) {
            return Optional.of(Cause.Refused.of(RolloutRefusal.ONLY_AN_ADDRESS));
        }
        return Optional.<Cause>of(Cause.Refused.of(RolloutRefusal.NO_SIGNATURE))
                .filter(_ -> version.lacksSignature());
    }

    /** @param next as it will be once the rollout starts */
    private static Outcome requested(DecisionContext context, DecisionContext next, Command.RequestRollout command,
            ModelVersion version, List<Region> scope) {
        List<ServingTarget> served = scope.stream()
                .flatMap(r -> Targets.of(next.state(), command.model(), r).stream())
                .filter(t -> t.stable().isPresent()).toList();
        Rollout.Kind kind = served.isEmpty() ? Rollout.Kind.INITIAL : Rollout.Kind.CANARY;
        return command.urgent().flatMap(_ -> UrgentRollouts.withoutReason(command.reason()))
                .or(() -> refusal(next, command, version, scope, kind))
                .or(() -> alreadyServed(context, command, scope, served))
                .or(() -> Segments.unfit(next.state(), version, scope, command.reason()))
                .or(() -> served.stream().flatMap(target -> breaking(next.state(), version, target).stream())
                        .findFirst())
                .or(() -> Dependencies.refusal(next.state(), version, scope))
                .or(() -> tooFarApart(context, next, command, scope))
                .orElseGet(() -> accepted(context, command, new Plan(version, scope, kind)));
    }

    /** What no region of the rollout can change while it runs: regions outside that must serve the version first, or serve too many others. */
    private static Optional<Outcome> tooFarApart(DecisionContext context, DecisionContext next,
            Command.RequestRollout command, List<Region> scope) {
        List<VersionId> others = outside(next, command, scope).stream().flatMap(t -> t.stable().stream())
                .filter(v -> !v.equals(command.version())).distinct().sorted().toList();
        for (Region region : scope) {
            RegionPolicy.Gates gates = ModelPolicies
                    .of(context.state(), context.policyState().active(), region, command.model()).gates();
            Optional<Outcome> missing = stillMonitored(context, command, region, gates)
                    .or(() -> missing(context, command, scope, region,
                            gates))
                    .filter(_ -> command.urgent().isEmpty());
            if (missing.isPresent()) {
                return missing;
            }
            if (gates.maxVersionSkew().filter(most -> others.size() > most).isPresent()) {
                return Optional.of(DecisionContext.notNow("version-skew", RolloutRefusal.TOO_MANY_VERSIONS_APART,
                        region, gates.maxVersionSkew().get(), command.model(), others));
            }
        }
        return outside(context, command, scope).stream().filter(_ -> command.urgent().isEmpty())
                .map(ServingTarget::region)
                .flatMap(region -> stillMonitored(context, command, region, ModelPolicies
                        .of(context.state(), context.policyState().active(), region, command.model()).gates()).stream())
                .findFirst();
    }

    /** The new rollout would end the very monitoring whose result the region wants before it gets the version. */
    private static Optional<Outcome> stillMonitored(DecisionContext context, Command.RequestRollout command,
            Region region,
            RegionPolicy.Gates gates) {
        boolean has = Targets.of(context.state(), command.model(), region)
                .filter(t -> t.names(command.version())).isPresent();
        return Rollouts.running(context.state(), command.model())
                .filter(r -> !has
                        && r.version().equals(command.version()))
                .stream().flatMap(r -> Rollouts.parts(context.state(), r).stream())
                .filter(p -> p.monitoring()
                        && gates.requiresMonitored().contains(p.region()))
                .findFirst()
                .map(p -> DecisionContext.notNow("monitoring", RolloutRefusal.STILL_MONITORED, region, p.region(),
                        command.version(), p.rollout()));
    }

    private static Optional<Outcome> missing(DecisionContext context, Command.RequestRollout command,
            List<Region> scope,
            Region region, RegionPolicy.Gates gates) {
        for (Region first : gates.requires().stream()
                .filter(r -> !scope.contains(r) && Presence.present(context.state(), r)).toList()) {
            boolean monitored = gates.requiresMonitored().contains(first);
            if (outside(context, command, scope).stream().filter(t -> t.region().equals(first))
                    .filter(t -> !monitored || t.stable().equals(Optional.of(command.version())))
                    .noneMatch(t -> t.serving(command.version()))) {
                return Optional.of(DecisionContext.invalid("regions", command.regions(),
                        monitored ? RolloutRefusal.REQUIRES_MONITORED : RolloutRefusal.REQUIRES_SERVED, region, first,
                        command.version(),
                        Cause.Refused.of(Presence.takesPart(context.state(), first)
                                ? RolloutRefusal.ADD_REGION
                                : RolloutRefusal.RELEASE_REGION, first)));
            }
        }
        return Optional.empty();
    }

    private static List<ServingTarget> outside(DecisionContext context, Command.RequestRollout command,
            List<Region> scope) {
        return Targets.all(context.state(), command.model()).stream()
                .filter(t -> !scope.contains(t.region()) && t.stable().isPresent()
                        && Presence.present(context.state(), t.region()))
                .toList();
    }

    private static Optional<Outcome> refusal(DecisionContext context, Command.RequestRollout command,
            ModelVersion version, List<Region> scope, Rollout.Kind kind) {
        Optional<RolloutId> active = context.state().get(Table.ACTIVE_ROLLOUTS, command.model().value())
                .map(ActiveRollout::rollout)
                .or(() -> Rollouts.running(context.state(), command.model()).filter(r -> r.state().active())
                        .map(Rollout::id));
        if (active.isPresent()) {
            return Optional.of(inFlight(context, command, active.get()));
        }
        if (Rollouts.of(context.state(), command.rollout()).isPresent()) {
            return Optional.of(DecisionContext.refuse(new Rejection.AlreadyExists("rollout", command.rollout().value(),
                    Cause.Refused.of(RolloutRefusal.ROLLOUT_ID_TAKEN))));
        }
        if (version.ready() && version.verifiedIn().isEmpty() && !version.artifacts().isEmpty()) {
            return Optional.of(DecisionContext.notNow("not-ready", RolloutRefusal.FILES_LOST, version.version()));
        }
        if (!version.ready()) {
            return Optional.of(DecisionContext.notNow("not-ready", RolloutRefusal.TOO_FEW_HOLDERS, version.version(),
                    version.verifiedIn()));
        }
        Optional<Outcome> quarantined = Quarantine.refusal(context.state(), version,
                command.despiteQuarantine().isPresent(), command.reason());
        if (quarantined.isPresent()) {
            return quarantined;
        }
        PolicyState policies = context.policyState();
        if (policies.active() == 0 && kind == Rollout.Kind.CANARY) {
            return Optional.of(DecisionContext.notNow("no-policy",
                    waiting(context)));
        }
        return RolloutLimit.tooMany(context, command.model(), scope).filter(_ -> command.urgent().isEmpty());
    }

    private static Outcome inFlight(DecisionContext context, Command.RequestRollout command, RolloutId active) {
        return Rollouts.of(context.state(), active)
                .filter(r -> command.urgent().isPresent() && r.version().equals(command.version())
                        && r.state().analysed())
                .map(r -> DecisionContext.notNow("rollout-in-flight", RolloutRefusal.PROMOTE_INSTEAD, active,
                        r.version()))
                .orElseGet(() -> RolloutReplacement.inFlight(context, command.model(), active));
    }

    private static Cause waiting(DecisionContext context) {
        List<Cause> missing = new CandidateFiles(context.state(), context.presentRegions()).missing();
        return missing.isEmpty()
                ? Cause.Refused.of(RolloutRefusal.FIRST_POLICIES_IN_VOTE)
                : Cause.Refused.of(RolloutRefusal.NO_FIRST_POLICIES, new Cause.Several(missing));
    }

    private static Optional<Outcome> alreadyServed(DecisionContext context, Command.RequestRollout command,
            List<Region> scope,
            List<ServingTarget> served) {
        boolean everywhere = served.size() == scope.size()
                && served.stream().allMatch(t -> t.stable().filter(command.version()::equals).isPresent());
        Optional<Cause> monitored = Rollouts.running(context.state(), command.model())
                .filter(rollout -> rollout.version().equals(command.version()))
                .map(rollout -> Cause.Refused.of(RolloutRefusal.ONCE_MONITORED, rollout.id()));
        return everywhere
                ? Optional.of(DecisionContext.notNow("already-serving",
                        RolloutRefusal.ALREADY_STABLE, command.version(), scope, monitored))
                : Optional.empty();
    }

    private static Optional<Outcome> breaking(RegistryState state, ModelVersion version, ServingTarget target) {
        VersionId stable = target.stable().orElseThrow();
        return state.get(Table.VERSIONS, Table.key(target.model(), stable))
                .flatMap(served -> new InterfaceChange(served.ioSchema(), version.ioSchema()).summary())
                .map(breaks -> DecisionContext.invalid("ioSchema", version.version(), RolloutRefusal.BREAKS_CALLERS,
                        stable, target.region(), DecisionContext.brief(breaks, 2000),
                        wayOut(state, version.version(), target)));
    }

    private static Cause wayOut(RegistryState state, VersionId version, ServingTarget target) {
        return Retention.waysBack(state, target).contains(version)
                ? Cause.Refused.of(RolloutRefusal.RETURN_BY_ROLLBACK, version, target.model(),
                        target.stable().orElseThrow())
                : Cause.Refused.of(RolloutRefusal.FORK_THE_MODEL, target.model(), version);
    }

    /** What is to be rolled out, where and how. */
    private record Plan(ModelVersion version, List<Region> scope, Rollout.Kind kind) {}

    private static Outcome accepted(DecisionContext context, Command.RequestRollout command, Plan plan) {
        long policySet = context.policyState().active();
        List<RegionPolicy.Gates> gates = plan.scope().stream()
                .map(region -> ModelPolicies.of(context.state(), policySet, region, command.model()).gates()).toList();
        Rollout.State first = ApprovalCount.needed(gates) > 0 ? Rollout.State.AWAITING_APPROVAL : Rollout.State.RUNNING;
        Optional<Outcome> monitored = first == Rollout.State.AWAITING_APPROVAL
                ? RolloutReplacement.monitoringAsked(context, command.model())
                : RolloutReplacement.monitoringGoesOn(context, command.model());
        if (monitored.isPresent()) {
            return monitored.get();
        }
        var story = new PendingEvents(context);
        if (first == Rollout.State.RUNNING) {
            RolloutReplacement.begin(story, command.model(), command.rollout());
        }
        story.add(new Event.RolloutRequested(command.rollout(), command.model(), command.version(),
                plan.version().artifacts().stream().map(Artifact::digest).toList(), plan.kind(), policySet,
                plan.scope(),
                first, command.rollout().value(), context.actor().id(), context.actor().people(),
                Approvals.deadline(context, gates), command.reason(), command.commit(),
                command.despiteQuarantine().flatMap(_ -> Standings.quarantineCause(context.state(), plan.version()))
                        .map(cause -> ShortCauses.of(cause, 200))));
        command.urgent()
                .ifPresent(
                        _ -> story.add(UrgentRollouts.requested(context, command.rollout(), command.reason(), true)));
        context.regions().stream().filter(r -> r.absent())
                .map(RegionRecord::region)
                .filter(r -> gates.stream().anyMatch(g -> g.requires().contains(r) || g.maxVersionSkew().isPresent()))
                .forEach(r -> story.add(new Event.RegionExcused(command.rollout(), r, true)));
        Rollout rollout = story.rollout(command.rollout());
        DecisionContext requested = context.in(story.state());
        return UrgentRollouts.refusalToStart(requested, rollout)
                .or(() -> StartGates.mutual(started(requested, rollout), rollout)
                        .map(why -> DecisionContext.invalid("regions", command.regions(), why)))
                .orElseGet(story::accepted);
    }

    /** The state once the rollout runs: its approval ends a monitoring, and so changes what regions serve. */
    private static RegistryState started(DecisionContext requested, Rollout rollout) {
        var story = new PendingEvents(requested);
        if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
            Approvals.start(story, requested, rollout);
        }
        return story.state();
    }
}
