package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The ways back that people ask for, and the one a rollback vote decides. */
final class Rollbacks {
    private Rollbacks() {}

    static Outcome abort(DecisionContext context, Command.AbortRollout command) {
        return Rollouts.withRollout(context, command.rollout(), rollout -> {
            Optional<Outcome> stale = context.stale("rollout", rollout.id(), rollout.revision());
            if (stale.isPresent()) {
                return stale.get();
            }
            var cause = new Cause.Aborted(context.actor().id(), command.reason(), List.of());
            return switch (rollout.state()) {
                case AWAITING_APPROVAL, RUNNING, PAUSED, MONITORING -> aborted(context, rollout, cause);
                case ROLLING_BACK -> {
                    var story = new PendingEvents(context);
                    hurry(story, rollout, rollout.scope(), cause);
                    RolloutReplacement.withdraw(story, rollout, rollout.scope(), cause);
                    story.add(new Event.RolloutMoved(rollout.id(), Rollout.State.ABORTED,
                            new Cause.Aborted(cause.by(), cause.reason(),
                                    Targets.unconfirmed(context.state(), rollout))
                                    .and(rollout.cause()).and(earlier(context.state(), rollout, List.of()))
                                    .and(waiting(story.state(), rollout))));
                    yield story.accepted();
                }
                case ROLLED_BACK, SUCCEEDED, SUCCEEDED_PARTLY, RECOVERED, ESCALATED,
                        ABORTED ->
                    DecisionContext.notNow("ended",
                            "rollout " + rollout.id() + " has ended: it is " + rollout.state()
                                    + (!Targets.named(context.state(), rollout)
                                            ? ", and no region is to serve its version" + unconfirmed(context, rollout)
                                            : LateAbort.advice(context, rollout)
                                                    + unconfirmedElsewhere(context, rollout))
                                    + Rollouts.awaiting(context.state(), rollout.model(), rollout.version())
                                            .map(next -> "; " + Sentences.of(brings(context.state(), next)))
                                            .orElse(""));
            };
        });
    }

    private static String unconfirmed(DecisionContext context, Rollout rollout) {
        return unconfirmed(context.state(), context.state().all(Table.TARGETS, rollout.model() + "/"),
                rollout.version());
    }

    private static String unconfirmedElsewhere(DecisionContext context, Rollout rollout) {
        return unconfirmed(context.state(), context.state().all(Table.TARGETS, rollout.model() + "/").stream()
                .filter(t -> !t.names(rollout.version())).toList(), rollout.version());
    }

    /** What a refusal ends with if regions of these targets may still serve a version that they were told to leave. */
    static String unconfirmed(RegistryState state, List<ServingTarget> targets, VersionId version) {
        return notConfirmed(state, targets, version) + lingering(state, targets, version);
    }

    /** Its first sentence, which advises nothing. */
    static String notConfirmed(RegistryState state, List<ServingTarget> targets, VersionId version) {
        List<ServingTarget> late = late(state, targets, version);
        return late.isEmpty() ? "" : ". Not confirmed yet by " + RolloutEnd.late(late);
    }

    private static List<ServingTarget> late(RegistryState state, List<ServingTarget> targets, VersionId version) {
        return targets.stream().filter(t -> Targets.lingering(state, t).contains(version)).toList();
    }

    /** Its other sentences. */
    static String lingering(RegistryState state, List<ServingTarget> targets, VersionId version) {
        List<ServingTarget> late = late(state, targets, version);
        List<Region> unable = late.stream().filter(t -> t.fault().isPresent() && t.stable().isPresent())
                .map(ServingTarget::region).toList();
        return (unable.isEmpty()
                ? ""
                : ". To serve nothing there: " + Sentences.stop(late.getFirst().model(), unable))
                + failing(targets.stream().filter(t -> !late.contains(t) && !t.names(version)).toList(), version)
                + AgentLeases.silent(state, targets, version.value());
    }

    /** An agent that missed the rollback keeps the version while it cannot load the stable one, although its region has left the version. */
    private static String failing(List<ServingTarget> left, VersionId version) {
        List<ServingTarget> unable = left.stream()
                .filter(t -> t.stable().isPresent() && t.fault().map(ServingTarget.Fault::version).equals(t.stable()))
                .toList();
        return unable.isEmpty()
                ? ""
                : ". An agent may still serve " + version + " in " + RolloutEnd.late(unable);
    }

    /** Regions that served another version before the rollout, and could go back to none now. */
    private static List<Region> stuck(RegistryState state, Rollout rollout) {
        return Rollouts.parts(state, rollout).stream().filter(p -> p.full() && !p.unjudged(rollout.version()))
                .map(RegionRollout::region)
                .filter(region -> state.get(Table.TARGETS, Table.key(rollout.model(), region))
                        .filter(t -> RollbackTarget.of(state, t, rollout.version()).isEmpty()).isPresent())
                .toList();
    }

    /** The regions keep the version of a rollout that has ended; empty if there are none. */
    static Optional<Cause> kept(Rollout rollout, List<Region> stuck) {
        return stuck.isEmpty()
                ? Optional.empty()
                : Optional.of(new Cause.Kept(rollout.model(), rollout.version(), stuck));
    }

    private static Outcome aborted(DecisionContext context, Rollout rollout, Cause cause) {
        var story = new PendingEvents(context);
        closeRollbackVote(context.state(), rollout, cause).ifPresent(story::add);
        hurry(story, rollout, rollout.scope(), cause);
        List<Region> stuck = stuck(context.state(), rollout);
        for (RegionRollout part : Rollouts.parts(context.state(), rollout)) {
            boolean before = part.had(rollout.version());
            if (before || !part.serves() || stuck.contains(part.region())) {
                Withdrawals.takeOut(story, rollout, part.region()::equals, cause);
            } else {
                story.addAll(Withdrawals.withdraw(context.state(), rollout, part, cause));
            }
        }
        RolloutReplacement.withdraw(story, rollout, rollout.scope(), cause);
        story.add(new Event.RolloutMoved(rollout.id(), Rollout.State.ABORTED,
                cause.and(kept(rollout, stuck)).and(earlier(story.state(), rollout, stuck))
                        .and(waiting(story.state(), rollout))));
        return story.accepted();
    }

    /** Names the rollout that would still bring the aborted version to other regions. */
    private static Optional<Cause> waiting(RegistryState state, Rollout rollout) {
        return Rollouts.again(state, rollout).map(next -> brings(state, next));
    }

    private static Cause brings(RegistryState state, Rollout next) {
        return new Cause.AwaitsApproval(next.id(), next.version(),
                Rollouts.parts(state, next).stream().filter(RegionRollout::open).map(RegionRollout::region).toList());
    }

    /** Names the other regions that keep the aborted version: for want of another, or because an earlier rollout brought it. */
    private static List<Cause> earlier(RegistryState state, Rollout rollout, List<Region> stuck) {
        Predicate<Region> keeps = region -> RollbackTarget.keeps(state, rollout.model(), region, rollout.version());
        Predicate<Region> earlier = region -> Rollouts.hasFromEarlier(state, rollout, region);
        Function<Predicate<Region>, List<Region>> where = which -> serving(state, rollout,
                which.and(region -> !stuck.contains(region)));
        return Stream.of(kept(rollout, where.apply(keeps.and(earlier.negate()))),
                stillServed(rollout, where.apply(keeps.and(earlier)), Cause.Remedy.STOP_IF_HARMFUL),
                stillServed(rollout, where.apply(keeps.negate()), Cause.Remedy.ROLL_BACK_IF_HARMFUL))
                .flatMap(Optional::stream).toList();
    }

    private static Optional<Cause> stillServed(Rollout rollout, List<Region> regions, Cause.Remedy remedy) {
        return regions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Cause.StillServed(rollout.model(), rollout.version(), regions, remedy));
    }

    /** Where the version leaves one of the regions in steps, it leaves at once. */
    static void hurry(PendingEvents story, Rollout rollout, List<Region> regions, Cause cause) {
        Rollouts.parts(story.state(), rollout).stream()
                .filter(p -> regions.contains(p.region()) && Rollouts.leaving(story.state(), rollout.model(), p))
                .forEach(p -> story.add(new Event.RegionRolledBack(rollout.id(), p.region(),
                        p.recovery() == RegionRollout.Recovery.WATCHING, false, p.lastCheck(), cause)));
    }

    /** Every region goes back, for harm that one region reports of an earlier rollout. Regions that did not get the version by this one keep it. */
    static void withoutVote(PendingEvents story, Rollout rollout, Cause cause) {
        Predicate<Region> earlier = region -> Rollouts.hasFromEarlier(story.state(), rollout, region);
        closeRollbackVote(story.state(), rollout, cause).ifPresent(story::add);
        Withdrawals.takeOut(story, rollout, earlier, cause);
        in(story, rollout, earlier.negate(),
                cause.and(stillServed(rollout, serving(story.state(), rollout, earlier), Cause.Remedy.ROLL_BACK)));
    }

    /** Some regions of the rollout go back for harm. It goes on in the others; without any it ends. */
    static void in(PendingEvents story, Rollout rollout, Predicate<Region> which, Cause cause) {
        for (RegionRollout part : Rollouts.parts(story.state(), rollout)) {
            boolean takesPart = !part.left();
            if (which.test(part.region())
                    && (takesPart || returned(story, rollout, part))) {
                story.addAll(Withdrawals.withdraw(story.state(), rollout, part, cause));
            }
        }
        if (Rollouts.allLeft(story.state(), rollout)) {
            story.add(new Event.RolloutMoved(rollout.id(), Rollout.State.ROLLING_BACK, cause));
        }
    }

    /** Whether a region that left the rollout serves its version all the same, by another rollback, and has somewhere else to go. */
    private static boolean returned(PendingEvents story, Rollout rollout, RegionRollout part) {
        return story.state().get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                .filter(t -> t.names(rollout.version()))
                .flatMap(t -> RollbackTarget.of(story.state(), t, rollout.version())).isPresent();
    }

    /** Regions that have the version from an earlier rollout go back, too, if they can. */
    static void elsewhere(PendingEvents story, Rollout rollout, Predicate<Region> which, Cause cause) {
        story.state().all(Table.TARGETS, rollout.model() + "/").stream()
                .filter(t -> t.names(rollout.version()) && which.test(t.region()))
                .forEach(t -> RollbackTarget.of(story.state(), t, rollout.version())
                        .ifPresent(goal -> story.add(new Event.TargetChanged(rollout.model(), t.region(),
                                Optional.of(goal), Optional.empty(), cause))));
    }

    /** Regions with a veto that have the version from an earlier rollout. They have no checks of it, so a person decides for all such regions. */
    static List<Region> earlierVetoes(RegistryState state, Rollout rollout, GlobalPolicy.RollbackVoteRules rules) {
        return serving(state, rollout,
                region -> rules.veto().contains(region) && Rollouts.hasFromEarlier(state, rollout, region)
                        && Presence.present(state, region));
    }

    /** Names the regions that keep the version because of these vetoes. */
    static Optional<Cause> spared(RegistryState state, Rollout rollout, Predicate<Region> which, List<Region> vetoes) {
        return Optional.of(serving(state, rollout, which)).filter(spared -> !spared.isEmpty())
                .map(spared -> new Cause.Spared(rollout.model(), rollout.version(), spared, vetoes));
    }

    private static List<Region> serving(RegistryState state, Rollout rollout, Predicate<Region> which) {
        return state.all(Table.TARGETS, rollout.model() + "/").stream().filter(t -> t.names(rollout.version()))
                .map(ServingTarget::region).filter(which).toList();
    }

    /** The reason of a vote's result, with the regions that take no part in the rollout and have to keep its version. */
    static Cause withKept(RegistryState state, Rollout rollout, Predicate<Region> which, Cause cause) {
        List<Region> kept = state.all(Table.TARGETS, rollout.model() + "/").stream()
                .filter(t -> t.names(rollout.version()) && which.test(t.region())
                        && RollbackTarget.of(state, t, rollout.version()).isEmpty())
                .map(ServingTarget::region)
                .filter(region -> state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region))
                        .filter(p -> !p.left()).isEmpty())
                .toList();
        return cause.and(kept(rollout, kept));
    }

    static Optional<Event> closeRollbackVote(RegistryState state, Rollout rollout, Cause cause) {
        return rollout.rollbackVote().flatMap(b -> state.get(Table.ROLLBACK_VOTES, b.value()))
                .filter(b -> b.result() == RollbackVote.Result.OPEN)
                .map(b -> new Event.RollbackVoteSettled(b.id(), RollbackVote.Result.UNDECIDED,
                        new RollbackVote.Counts(0, 0, 0, b.voters().size(), 0, Optional.empty(), cause)));
    }
}
