package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegionRollout.Recovery;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.ServingTarget;
import io.althing.registry.ShortCauses;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Every move of a rollout from one state to another. Some are somebody's word; all others follow from the regions' parts, by {@link #next}. No other
 * class makes an {@link Event.RolloutMoved}.
 */
public final class Lifecycle {
    /** A pause keeps so many of its newest and of its oldest causes; the audit log has those between. */
    private static final int KEPT_CAUSES = 3;
    /** Bytes of each earlier cause of a pause. */
    private static final int EARLIER_CAUSE = 1_000;
    /** Bytes of the cause with which the next rollout ends one; that one's entry must have room for them. */
    private static final int LONGEST_CAUSE = 2_000;

    private Lifecycle() {}

    /** It has its approvals, or a person ends its pause. */
    public static Event run(Rollout rollout, Cause cause) {
        return moved(rollout, State.RUNNING, cause);
    }

    /**
     * It stops until a person decides. What it is paused for already stays part of the reason: one word will answer both. Whoever has asked for a full
     * promotion did not have this news, so that request is withdrawn.
     */
    public static void pause(PendingEvents story, RolloutId id, Cause cause) {
        Rollout rollout = story.rollout(id);
        List<Cause> earlier = rollout.state() != State.PAUSED
                ? List.of()
                : rollout.cause() instanceof Cause.Pauses(List<Cause> all) ? all : List.of(rollout.cause());
        Stream<Cause> kept = IntStream.range(0, earlier.size())
                .filter(i -> i < KEPT_CAUSES || i >= earlier.size() - KEPT_CAUSES)
                .mapToObj(i -> i == 0 ? ShortCauses.of(earlier.get(i), EARLIER_CAUSE) : earlier.get(i));
        story.add(moved(rollout, State.PAUSED,
                earlier.isEmpty() ? cause : new Cause.Pauses(Stream.concat(Stream.of(cause), kept).toList())));
        rollout.urgencyAwaited()
                .ifPresent(_ -> story.add(new Event.UrgencySettled(id, false, new Cause.PausedSinceRequest())));
    }

    /** A person ends it, or it can never begin. */
    public static Event abort(Rollout rollout, Cause cause) {
        return moved(rollout, State.ABORTED, cause);
    }

    /** It had succeeded, and its version has failed its probation in the region: the others are to vote on that. */
    static Event reopen(Rollout rollout, Region region) {
        return moved(rollout, State.MONITORING, new Cause.ProbationFailed(rollout.version(), region));
    }

    /** People are called. That the rollout once succeeded, or why they were called before, tells them nothing. */
    static Event escalate(Rollout rollout, Cause cause) {
        return moved(rollout, State.ESCALATED,
                rollout.state() == State.SUCCEEDED || rollout.state() == State.ESCALATED
                        ? cause
                        : cause.and(rollout.cause()));
    }

    /** It waits no longer for regions that have not confirmed its version, and succeeds if another has. */
    static Event endWithoutSilent(Rollout rollout, boolean confirmedElsewhere, Cause cause) {
        return moved(rollout, confirmedElsewhere ? State.SUCCEEDED_PARTLY : State.ESCALATED, cause);
    }

    /** The model's next rollout begins. That ends this one's monitoring in favour of its version, and the watch over its users without a result. */
    public static void replace(PendingEvents story, Rollout former, RolloutId next) {
        RegistryState state = story.state();
        if (former.state() == State.MONITORING) {
            Rollouts.parts(state, former).stream().filter(RegionRollout::monitoring)
                    .forEach(part -> Settlement.promote(story, former, part));
            List<RegionRollout> left = Rollouts.left(state, former);
            Cause cause = new Cause.MonitoringReplaced(next);
            story.add(left.isEmpty()
                    ? moved(former, State.SUCCEEDED, cause)
                    : moved(former, State.SUCCEEDED_PARTLY,
                            cause.and(ShortCauses.of(partly(state, former, left), LONGEST_CAUSE))));
        }
        List<Region> watching = Rollouts.regions(state, former, RegionRollout::watching);
        List<Region> silent = former.state() == State.ROLLING_BACK ? Targets.unconfirmed(state, former) : List.of();
        watching.forEach(region -> story.add(unwatched(former, region, new Cause.RecoveryCutShort(next, List.of()))));
        if ((former.state() == State.ROLLING_BACK || former.state() == State.ROLLED_BACK)
                && !(watching.isEmpty() && silent.isEmpty())) {
            story.add(moved(former, State.ESCALATED, new Cause.RecoveryCutShort(next, silent)));
        }
    }

    /** Regions whose last version of the model the story's command has taken away have no users to watch. */
    static void stopWatching(PendingEvents story, ModelName model) {
        Rollouts.latest(story.state(), model)
                .ifPresent(rollout -> Rollouts.regions(story.state(), rollout, RegionRollout::watching).stream()
                        .filter(region -> story.events().stream()
                                .anyMatch(event -> event instanceof Event.TargetChanged e
                                        && e.model().equals(model) && e.region().equals(region)
                                        && e.stable().isEmpty()))
                        .forEach(region -> story
                                .add(unwatched(rollout, region, new Cause.StoppedBeforeRecovery(List.of())))));
    }

    private static Event unwatched(Rollout rollout, Region region, Cause cause) {
        return new Event.RegionRecovery(rollout.id(), region, false, cause, Optional.empty());
    }

    /**
     * Ends a rollout that all its regions have left. It is rolled back, so that their confirmations are awaited. It is aborted if it has none to
     * await: it was never approved and no person takes its version back, it waits beside another, or its version stays for want of another.
     */
    static void endIfAllLeft(PendingEvents story, RolloutId id, Cause cause) {
        RegistryState state = story.state();
        Rollout rollout = story.rollout(id);
        boolean atOnce = Terms.of(cause).end() == Terms.End.AT_ONCE;
        boolean open = Rollouts.runs(rollout) || (atOnce && rollout.state() == State.ROLLING_BACK);
        if (open && Rollouts.allLeft(state, rollout) && (atOnce || !Rollouts.voting(state, rollout))) {
            RollbackVoteDecisions.close(story, rollout, cause);
            boolean nobody = atOnce
                    ? Rollouts.isBeside(state, rollout) || cause.parts().anyMatch(Cause.Kept.class::isInstance)
                    : rollout.state() == State.AWAITING_APPROVAL;
            story.add(moved(rollout, nobody ? State.ABORTED : State.ROLLING_BACK, cause));
        }
    }

    /** What follows next from the regions' parts: a move, or that a region leaves which waits in vain. Nothing does during a vote. */
    static Optional<Event> next(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        if (rollout.state().analysed() && Rollouts.voting(state, rollout)) {
            return Optional.empty();
        }
        return switch (rollout.state()) {
            case RUNNING, PAUSED, MONITORING -> parts.stream().allMatch(RegionRollout::left)
                    ? Optional.of(moved(rollout, State.ROLLING_BACK, parts.getLast().cause()))
                    : forward(state, rollout, parts);
            case ROLLING_BACK -> Targets.unconfirmed(state, rollout).isEmpty()
                    ? Optional.of(moved(rollout, State.ROLLED_BACK, new Cause.RollbackConfirmed().and(rollout.cause())))
                    : Optional.empty();
            case ROLLED_BACK, SUCCEEDED, SUCCEEDED_PARTLY, ABORTED -> afterWatch(state, rollout);
            case AWAITING_APPROVAL, RECOVERED, ESCALATED -> Optional.empty();
        };
    }

    private static Optional<Event> forward(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        if (rollout.state() == State.PAUSED) {
            return Optional.empty();
        } else if (parts.stream().anyMatch(RegionRollout::open)) {
            return Stranded.next(state, rollout, parts);
        } else if (!ReportDeadlines.awaited(state, rollout, parts).isEmpty()) {
            return Optional.empty();
        } else if (parts.stream().anyMatch(RegionRollout::monitoring)) {
            return Optional.of(moved(rollout, State.MONITORING, new Cause.HasAllTraffic(rollout.version())))
                    .filter(_ -> rollout.state() == State.RUNNING);
        }
        return Optional.of(finished(state, rollout));
    }

    /** Success is what regions confirmed, not what was decided. */
    private static Event finished(RegistryState state, Rollout rollout) {
        List<RegionRollout> left = Rollouts.left(state, rollout);
        List<Region> silent = Targets.unconfirmed(state, rollout).stream()
                .filter(region -> left.stream().noneMatch(part -> part.region().equals(region))).toList();
        if (!silent.isEmpty()) {
            return endWithoutSilent(rollout, silent.size() + left.size() < rollout.scope().size(),
                    new Cause.FellSilent(silent).and(left.stream().map(RegionRollout::cause).toList()));
        } else if (!left.isEmpty()) {
            return moved(rollout, State.SUCCEEDED_PARTLY, partly(state, rollout, left));
        }
        List<Region> held = Presence.all(state).stream()
                .filter(region -> !rollout.scope().contains(region) && !Presence.takesPart(state, region)).toList();
        return moved(rollout, State.SUCCEEDED, new Cause.Confirmed(rollout.version(), held));
    }

    /** A region that left the rollout may serve its version, as a rollback target or from an earlier rollout. */
    private static Cause partly(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        Predicate<Cause.Left> serves = left -> Targets.of(state, rollout.model(), left.region())
                .filter(target -> target.serving(rollout.version())).isPresent();
        List<Cause.Left> left = parts.stream().map(part -> new Cause.Left(part.region(), part.cause())).toList();
        return new Cause.Partly(rollout.version(), left.stream().filter(serves.negate()).toList(),
                left.stream().filter(serves).toList());
    }

    /** Users who have not recovered escalate any rollout. Only one that was rolled back as a whole counts as recovered. */
    private static Optional<Event> afterWatch(RegistryState state, Rollout rollout) {
        List<Region> ill = with(state, rollout, Recovery.NOT_RECOVERED);
        List<Region> well = with(state, rollout, Recovery.RECOVERED);
        if (!with(state, rollout, Recovery.WATCHING).isEmpty()) {
            return Optional.empty();
        } else if (!ill.isEmpty()) {
            return Optional.of(escalate(rollout, new Cause.NotRecovered(ill)));
        } else if (rollout.state() != State.ROLLED_BACK || well.isEmpty()
                || !with(state, rollout, Recovery.UNKNOWN).isEmpty()) {
            return Optional.empty();
        }
        List<Region> unserved = Targets.all(state, rollout.model()).stream().filter(target -> target.stable().isEmpty())
                .map(ServingTarget::region).filter(rollout.scope()::contains).toList();
        return Optional.of(moved(rollout, State.RECOVERED, new Cause.Recovered(well, unserved).and(rollout.cause())));
    }

    /** Tells pagers and watchers that the last watch has ended, if the rollout stays rolled back. */
    static void withoutVerdict(PendingEvents story, RegistryState before, Rollout was) {
        Rollout rollout = story.rollout(was.id());
        if (was.state() == State.ROLLED_BACK && !was.ended(before) && rollout.state() == State.ROLLED_BACK
                && rollout.ended(story.state())) {
            Optional.of(with(story.state(), rollout, Recovery.UNKNOWN)).filter(unknown -> !unknown.isEmpty())
                    .ifPresent(unknown -> story.add(moved(rollout, State.ROLLED_BACK,
                            new Cause.StoppedBeforeRecovery(unknown).and(rollout.cause()))));
        }
    }

    private static List<Region> with(RegistryState state, Rollout rollout, Recovery recovery) {
        return Rollouts.regions(state, rollout, part -> part.recovery() == recovery);
    }

    private static Event moved(Rollout rollout, State to, Cause cause) {
        return new Event.RolloutMoved(rollout.id(), to, cause);
    }
}
