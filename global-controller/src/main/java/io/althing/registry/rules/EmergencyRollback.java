package io.althing.registry.rules;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A person takes one version back at once and without a vote, wherever it is served, leaves slowly, or would come next. */
final class EmergencyRollback {
    private EmergencyRollback() {}

    /**
     * Where the version is, of the regions asked for.
     *
     * @param back targets that name it, of regions that have somewhere else to go; a segment's users always have the main model
     * @param stuck targets that name it, of regions that have not
     * @param joining regions to which its rollout would still bring it
     * @param leaving regions that it leaves in steps
     */
    private record Reach(List<ServingTarget> back, List<ServingTarget> stuck, List<Region> joining,
            List<Region> leaving) {
        List<Region> regions() {
            return Stream.of(regions(back), joining, leaving).flatMap(List::stream).distinct().sorted().toList();
        }

        static List<Region> regions(List<ServingTarget> targets) {
            return targets.stream().map(ServingTarget::region).toList();
        }
    }

    static Outcome rollback(DecisionContext context, Command.RollbackModel command) {
        return DecisionContext.withoutReason(command.reason())
                .orElseGet(() -> rollback(context, command, new Cause.Text(command.reason())));
    }

    /** @param grounds stand in place of the command's reason */
    static Outcome rollback(DecisionContext context, Command.RollbackModel command, Cause grounds) {
        ModelName model = command.model();
        Optional<VersionId> condemned = command.version().or(() -> UnnamedVersion.meant(context, command));
        if (condemned.isEmpty()) {
            return DecisionContext.noSuch("served model", model);
        }
        VersionId version = condemned.get();
        if (context.state().get(Table.VERSIONS, Table.key(model, version)).isEmpty()) {
            return DecisionContext.noSuch("version", Table.key(model, version));
        }
        Reach reach = reach(context.state(), command, version);
        List<ServingTarget> sent = Stream.concat(reach.back().stream(), redirected(context, command, reach).stream())
                .toList();
        return context.unknown(command.regions())
                .or(() -> command.version().isPresent()
                        ? Optional.empty()
                        : UnnamedVersion.ambiguous(context.state(), command, version)
                                .or(() -> reach.back().isEmpty()
                                        ? Optional.empty()
                                        : UnnamedVersion.notNewest(context, command, version))
                                .or(() -> reach.regions().isEmpty() || !reach.leaving().isEmpty()
                                        ? Optional.empty()
                                        : UnnamedVersion.onlyElsewhere(context, command, version)))
                .or(() -> command.to().flatMap(to -> unfitGoal(context, model, version, to)))
                .or(() -> reach.regions().isEmpty() && sent.isEmpty()
                        && !Unserved.named(context.state(), command, version)
                        && SegmentRollbacks.regions(context.state(), command, version).isEmpty()
                                ? UnnamedVersion.onlyWayBack(context, command, version)
                                        .or(() -> Optional.of(nowhere(context, command, version, reach.stuck())))
                                : Optional.empty())
                .or(() -> UnnamedVersion.afterAnother(context, command, version))
                .orElseGet(() -> takenBack(context, command, version, reach, grounds));
    }

    /** The regions that a rollback of the version could not move. */
    static List<Region> stuck(RegistryState state, ModelName model, VersionId version) {
        var command = new Command.RollbackModel(model, Optional.of(version), Optional.empty(), List.of(), "");
        return Reach.regions(reach(state, command, version).stuck());
    }

    private static Reach reach(RegistryState state, Command.RollbackModel command, VersionId version) {
        List<ServingTarget> serving = Targets.in(Targets.served(state, command.model()), command.regions()).stream()
                .filter(t -> t.names(version)).toList();
        List<Region> ahead = ahead(state, command, version, serving).stream().map(RegionRollout::region).toList();
        List<ServingTarget> back = serving.stream().filter(t -> command.to().isPresent() || ahead.contains(t.region())
                || RollbackTarget.orCanary(state, t, version).isPresent()
                || Segment.heldBy(state, t.model()).isPresent())
                .toList();
        List<ServingTarget> stuck = serving.stream().filter(t -> !back.contains(t)).toList();
        List<Rollout> own = own(state, command.model(), version);
        return new Reach(back, stuck,
                asked(state, command, own.stream().filter(EmergencyRollback::runs), stuck)
                        .filter(RegionRollout::waiting).map(RegionRollout::region).toList(),
                asked(state, command, own.stream(), stuck).filter(p -> Rollouts.leaving(state, command.model(), p))
                        .map(RegionRollout::region).toList());
    }

    /** Targets of regions that the version has yet to leave, for another version than the one that the person names. */
    private static List<ServingTarget> redirected(DecisionContext context, Command.RollbackModel command, Reach reach) {
        return Targets.served(context.state(), command.model()).stream()
                .filter(t -> command.to().isPresent())
                .filter(t -> (reach.leaving().contains(t.region()) || late(command, t))
                        && !reach.back().contains(t))
                .filter(t -> !t.stable().equals(command.to())).toList();
    }

    /** Whether all users of a region asked for get the named version until its target comes up. */
    private static boolean late(Command.RollbackModel command, ServingTarget target) {
        return !Targets.in(List.of(target), command.regions()).isEmpty()
                && target.actual().filter(actual -> actual.weightBasisPoints() == 0)
                        .flatMap(ServingTarget.Actual::stable).filter(target.lingering()::contains)
                        .filter(version -> command.version().equals(Optional.of(version))).isPresent();
    }

    /** The rollouts' parts in the regions asked for that can leave the version. */
    private static Stream<RegionRollout> asked(RegistryState state, Command.RollbackModel command,
            Stream<Rollout> rollouts, List<ServingTarget> stuck) {
        return rollouts.flatMap(r -> Rollouts.parts(state, r).stream())
                .filter(p -> command.regions().isEmpty() || command.regions().contains(p.region()))
                .filter(p -> !Reach.regions(stuck).contains(p.region()));
    }

    /** Why there is nothing that the command could do. */
    private static Outcome nowhere(DecisionContext context, Command.RollbackModel command, VersionId version,
            List<ServingTarget> stuck) {
        if (!stuck.isEmpty()) {
            return withoutWayBack(context.state(), command, version, stuck);
        }
        RegistryState state = context.state();
        ModelName model = command.model();
        List<ServingTarget> targets = Targets.in(state.all(Table.TARGETS, model + "/"), command.regions());
        String late = Rollbacks.notConfirmed(state, targets, version);
        String lingering = Rollbacks.lingering(state, targets, version);
        if (Unserved.formerly(state, command, version).findAny().isPresent()) {
            return UnnamedVersion.afterAnother(context, command, version)
                    .orElseGet(() -> UnnamedVersion.unmoved("rolled-back-already",
                            model + " " + version + " is already rolled back or stopped, but not quarantined" + late,
                            lingering + ". To quarantine it: " + UnnamedVersion.naming(command, version.value())
                                    + another(command),
                            Optional.of(version)));
        }
        String where = command.regions().isEmpty() ? "everywhere" : "in " + Sentences.names(command.regions());
        return UnnamedVersion.unmoved("rolled-back-already",
                model + " " + version + " is already rolled back " + where + ", or was never served there" + late,
                lingering + another(command), Optional.empty());
    }

    private static Outcome withoutWayBack(RegistryState state, Command.RollbackModel command, VersionId version,
            List<ServingTarget> stuck) {
        ModelName model = command.model();
        List<Region> stop = stuck.size() < Targets.in(Targets.served(state, model), command.regions()).size()
                ? Reach.regions(stuck)
                : command.regions();
        String facts = (stop.isEmpty()
                ? "no region has served another version of "
                : Sentences.names(Reach.regions(stuck)) + " served no other version of ")
                + model + " that never failed";
        String advice = ". To serve nothing: " + Sentences.stop(model, stop)
                + Rollbacks.unconfirmed(state, Targets.in(state.all(Table.TARGETS, model + "/"), command.regions()),
                        version)
                + WellServed.advice(state, model, version,
                        "althing rollback " + model + " " + version
                                + (stop.isEmpty() ? "" : " " + TokenDecisions.option(stop)))
                + RollbackTarget.ifLifted(state, stuck, version) + RollbackTarget.ifRestored(state, stuck, version);
        return DecisionContext.refuse(new Rejection.NotNow("nothing-to-go-back-to", facts + advice,
                Optional.of(new Rejection.Unmoved(facts, Optional.of(stop), Optional.empty()))));
    }

    private static String another(Command.RollbackModel command) {
        return command.version().isPresent()
                ? ""
                : ". If another version does harm, name it: " + UnnamedVersion.naming(command, "VERSION");
    }

    /** Why nobody may go to the version asked for. */
    static Optional<Outcome> unfitGoal(DecisionContext context, ModelName model,
            VersionId condemned, VersionId to) {
        RegistryState state = context.state();
        Optional<ModelVersion> goal = state.get(Table.VERSIONS, Table.key(model, to));
        if (goal.isEmpty()) {
            return Optional.of(DecisionContext.noSuch("version", Table.key(model, to)));
        }
        if (to.equals(condemned)) {
            return Optional.of(DecisionContext.invalid("to", to, "is the version to be taken back"));
        }
        Optional<String> failed = Segments.quarantine(state, goal.get());
        if (failed.isPresent()) {
            return Optional.of(DecisionContext.notNow("quarantined", model + " " + to + " failed (" + failed.get()
                    + "). It comes back only by a new rollout with a reason and approvals: althing rollout start "
                    + model + " " + to + " --despite-quarantine --reason TEXT"));
        }
        if (!goal.get().ready()) {
            return Optional.of(DecisionContext.notNow("not-ready", "too few regions have the files of " + model + " "
                    + to + ", so it cannot be served. Without --to each region returns to the newest version that it"
                    + " served and that never failed"));
        }
        return Optional
                .of(DecisionContext.invalid("to", to,
                        "a rollback goes to a version that has served well, and " + to
                                + " has in no region. To give it to all users at once: althing rollout start "
                                + model + " " + to + " --urgent --reason TEXT"))
                .filter(_ -> WellServed.regions(state, model, to).isEmpty());
    }

    /** Regions in which a newer version has all traffic but the holdback, which is on the version taken back: they go on to the newer one. */
    static List<RegionRollout> ahead(RegistryState state, Command.RollbackModel command, VersionId version,
            List<ServingTarget> concerned) {
        return monitoring(state, command, version, concerned.stream().filter(t -> !loading(state, t, version)).toList(),
                r -> command.to().isEmpty() && StepGates.halted(state, r).isEmpty()).stream()
                .filter(part -> AgentLeases.rolledBack(state, part.region(), part.rollout()).isEmpty()).toList();
    }

    /** Whether the region has answered nobody with its canary yet, and has another way back. */
    private static boolean loading(RegistryState state, ServingTarget target, VersionId version) {
        return target.canary()
                .map(CanaryShare::version)
                .filter(next -> target.actual().filter(actual -> actual.answersWith(next)).isEmpty())
                .flatMap(next -> RollbackTarget.orCanary(state, target, version).filter(back -> !back.equals(next)))
                .isPresent();
    }

    private static List<RegionRollout> monitoring(RegistryState state, Command.RollbackModel command,
            VersionId version, List<ServingTarget> concerned, Predicate<Rollout> which) {
        return Rollouts.running(state, command.model())
                .filter(r -> !r.version().equals(version)).filter(which)
                .filter(r -> command.to().equals(Optional.of(r.version()))
                        || !Dependencies.continues(state, r.model(), r.version(), version))
                .stream()
                .flatMap(r -> Rollouts.parts(state, r).stream())
                .filter(p -> p.monitoring()
                        && concerned.stream().anyMatch(t -> t.region().equals(p.region())))
                .toList();
    }

    /** Whether the holdback goes back alone: while the newer version's rollout is paused or it still loads, or if a person names the way back. */
    private static boolean holdback(RegistryState state, Command.RollbackModel command, VersionId version,
            ServingTarget target, Optional<VersionId> goal) {
        return goal.isPresent() && !target.canary().map(CanaryShare::version).equals(goal)
                && !monitoring(state, command, version, List.of(target),
                        r -> !Rollouts.voting(state, r)).isEmpty();
    }

    private static Outcome takenBack(DecisionContext context, Command.RollbackModel command, VersionId version,
            Reach reach, Cause grounds) {
        ModelName model = command.model();
        var cause = new Cause.RolledBack(context.actor().id(), grounds);
        var story = new PendingEvents(context);
        boolean everywhere = command.regions().isEmpty();
        if (everywhere) {
            story.add(new Event.VersionQuarantined(model, version,
                    cause));
        }
        List<Region> rid = Stream
                .of(reach.regions().stream(), lingering(context, command, version),
                        SegmentRollbacks.regions(context.state(), command, version).stream(),
                        Unserved.regions(context.state(), command, version)
                                .filter(r -> !everywhere || reach.regions().isEmpty()))
                .flatMap(regions -> regions).distinct().sorted().toList();
        story.add(new Event.ModelRolledBack(model, version, rid, grounds,
                Optional.of(Reach.regions(reach.stuck()))
                        .filter(kept -> !kept.isEmpty())));
        List<RegionRollout> ahead = ahead(context.state(), command, version, reach.back());
        Rollouts.running(context.state(), model)
                .ifPresent(r -> ahead.forEach(part -> story.addAll(RolloutSteps.monitored(r, part))));
        List<ServingTarget> behind = Stream.concat(reach.back().stream(), redirected(context, command, reach).stream())
                .filter(t -> ahead.stream().noneMatch(p -> p.region().equals(t.region()))).toList();
        List<Event.TargetChanged> targets = behind.stream().map(t -> {
            Optional<VersionId> goal = command.to().or(() -> RollbackTarget.orCanary(context.state(), t, version));
            boolean stays = holdback(context.state(), command, version, t, goal);
            return new Event.TargetChanged(model, t.region(), goal, t.canary().filter(c -> stays), cause);
        }).toList();
        List<Region> regions = targets.stream().filter(t -> t.canary().isEmpty()).map(Event.TargetChanged::region)
                .toList();
        Rollouts.latest(context.state(), model).ifPresent(rollout -> {
            if (rollout.version().equals(version)) {
                leaveOwn(story, rollout, reach, cause);
            } else if (runs(rollout) && rollout.state() != Rollout.State.AWAITING_APPROVAL && !regions.isEmpty()) {
                displace(story, rollout, regions, Withdrawals.becauseOf(version, rollout, cause));
            }
        });
        Rollouts.running(context.state(), model)
                .ifPresent(r -> ahead.forEach(part -> unmonitored(story, r, part.region())));
        Rollouts.beside(context.state(), model, version)
                .ifPresent(rollout -> RolloutReplacement.leave(story, rollout,
                        region -> everywhere || reach.regions().contains(region)
                                || Reach.regions(reach.stuck()).contains(region),
                        cause));
        targets.forEach(story::add);
        LaterMicroVersions.end(story, context, command, version, cause);
        Recoveries.stopped(story, model);
        return story.accepted();
    }

    /** Regions that wait for a monitoring which was cut short leave the rollout. */
    static void unmonitored(PendingEvents story, Rollout rollout, Region required) {
        Rollouts.parts(story.state(), rollout).stream().filter(RegionRollout::waiting)
                .filter(p -> ModelPolicies.of(story.state(), rollout, p).gates().requiresMonitored().contains(required))
                .forEach(p -> story.add(Withdrawals.left(p, new Cause.AwaitedMonitoringEnded(required))));
    }

    /** Regions asked for that were told to leave the version before, and have not confirmed it. */
    private static Stream<Region> lingering(DecisionContext context, Command.RollbackModel command, VersionId version) {
        return Targets.in(context.state().all(Table.TARGETS, command.model() + "/"), command.regions()).stream()
                .filter(t -> Targets.lingering(context.state(), t).contains(version))
                .map(ServingTarget::region);
    }

    /** The rollouts that brought the version, or would bring it next. */
    private static List<Rollout> own(RegistryState state, ModelName model, VersionId version) {
        return Stream.of(Rollouts.latest(state, model), Rollouts.beside(state, model))
                .flatMap(Optional::stream)
                .filter(r -> r.version().equals(version)).toList();
    }

    static boolean runs(Rollout rollout) {
        return rollout.state().active() || rollout.state() == Rollout.State.MONITORING;
    }

    /** The regions leave the rollout of the version itself, at once even if it was leaving them in steps. */
    private static void leaveOwn(PendingEvents story, Rollout rollout, Reach reach, Cause cause) {
        Rollbacks.hurry(story, rollout, reach.leaving(), cause);
        boolean goesBack = rollout.state() == Rollout.State.ROLLING_BACK && !reach.leaving().isEmpty();
        boolean nobody = reach.regions().isEmpty();
        if ((runs(rollout) || goesBack) && !nobody) {
            leave(story, rollout, reach.regions(), Reach.regions(reach.back()), cause);
        }
        List<Region> stuck = Reach.regions(reach.stuck());
        List<Region> left = Rollouts.parts(story.state(), rollout).stream()
                .filter(p -> !p.left()).map(RegionRollout::region).toList();
        List<Region> keep = left.stream().filter(stuck::contains).toList();
        boolean last = keep.equals(left);
        if (!runs(rollout) || keep.isEmpty()) {
            return;
        }
        Cause kept = cause.and(Rollbacks.kept(rollout, keep));
        if (last) {
            Rollbacks.closeRollbackVote(story.state(), rollout, cause).ifPresent(story::add);
        }
        takeOut(story, rollout, keep, List.of(), kept);
        if (last) {
            story.add(new Event.RolloutMoved(rollout.id(), Rollout.State.ABORTED, kept));
        }
    }

    /** The regions leave the rollout because another version is taken back. That decides nothing about this one, so a vote on it goes on. */
    static void displace(PendingEvents story, Rollout rollout, List<Region> regions, Cause cause) {
        if (Rollouts.voting(story.state(), rollout)) {
            takeOut(story, rollout, regions, List.of(), cause);
        } else {
            leave(story, rollout, regions, List.of(), cause);
        }
    }

    private static void takeOut(PendingEvents story, Rollout rollout, List<Region> regions, List<Region> harmed,
            Cause cause) {
        for (RegionRollout part : Rollouts.parts(story.state(), rollout)) {
            boolean leaves = regions.isEmpty() || regions.contains(part.region());
            if (leaves && !part.left()) {
                story.add(new Event.RegionRolledBack(rollout.id(), part.region(), harmed.contains(part.region()),
                        false,
                        part.lastCheck(), cause));
            }
        }
    }

    /** The regions, or all, leave the rollout, which goes on in the others; without any others it ends. */
    static void leave(PendingEvents story, Rollout rollout, List<Region> regions, List<Region> harmed, Cause cause) {
        takeOut(story, rollout, regions, harmed, cause);
        if (Rollouts.allLeft(story.state(), rollout)) {
            Rollbacks.closeRollbackVote(story.state(), rollout, cause).ifPresent(story::add);
            story.add(new Event.RolloutMoved(rollout.id(), Rollout.State.ROLLING_BACK, cause));
        }
    }
}
