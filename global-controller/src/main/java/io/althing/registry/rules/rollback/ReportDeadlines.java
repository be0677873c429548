package io.althing.registry.rules.rollback;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.Deadline;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.Deadlines;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Leftovers;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whose reports a rollout waits for, for how long, and what becomes of it if they stay away. A rollback for harm that is left unanswered escalates the
 * version's rollout, however that has ended.
 */
public final class ReportDeadlines {
    private ReportDeadlines() {}

    /** A rollout does not wait for ever for a region that says nothing. */
    public static List<Event> atDeadline(DecisionContext context, RolloutId id) {
        return Rollouts.of(context.state(), id).map(rollout -> overdue(context, rollout)).orElse(List.of());
    }

    private static List<Event> overdue(DecisionContext context, Rollout rollout) {
        RegistryState state = context.state();
        List<Region> silent = silent(state, rollout);
        if (silent.isEmpty()) {
            // the regions that it waited for may be absent by now
            return Lifecycle.next(state, rollout).stream().toList();
        } else if (!rollout.state().analysed()) {
            List<Region> unconfirmed = rollout.state() == Rollout.State.ROLLING_BACK
                    ? silent
                    : unconfirmed(state, rollout);
            return List.of(Lifecycle.escalate(rollout, unconfirmed.isEmpty()
                    ? new Cause.RecoveryUnreported(late(state, rollout, silent))
                    : new Cause.RollbackUnconfirmed(late(state, rollout, unconfirmed),
                            lingering(state, rollout, unconfirmed))));
        }
        boolean frozen = Rollouts.parts(state, rollout).stream()
                .anyMatch(
                        part -> part.full() && silent.contains(part.region()) && Silence.allowed(state, rollout, part));
        return frozen
                ? List.of(new Event.ReportsAwaited(rollout.id(), context.agreed() + patience(state, rollout)))
                : without(context, rollout, silent);
    }

    /**
     * Ends a rollout that only silent regions hold up: they go back to what they served, unless all their users have the version or there is no way back.
     * If that leaves no region with the version, the rollout is rolled back like any other.
     */
    private static List<Event> without(DecisionContext context, Rollout rollout, List<Region> silent) {
        RegistryState state = context.state();
        List<Region> back = Rollouts.regions(state, rollout, part -> silent.contains(part.region()) && part.full()
                && !part.unjudged(rollout.version()) && (part.compares() || !Targets.switched(state, rollout, part))
                && !RollbackTarget.keeps(state, rollout.model(), part.region(), rollout.version()));
        Cause cause = new Cause.NotConfirmedInTime(silent)
                .and(Rollouts.left(state, rollout).stream().filter(part -> silent.contains(part.region()))
                        .map(part -> new Cause.Left(part.region(), ShortCauses.of(part.cause(), 100))).toList())
                .and(Optional.of(new Cause.MayTryAgain(rollout.model(), rollout.version(), back))
                        .filter(_ -> !back.isEmpty()));
        var story = new PendingEvents(context);
        Withdrawals.withdraw(story, new Withdrawal(rollout, back::contains, cause));
        if (!Rollouts.allLeft(story.state(), rollout)
                && Rollouts.regions(story.state(), rollout, RegionRollout::monitoring).isEmpty()) {
            story.add(Lifecycle.endWithoutSilent(rollout,
                    !silent.containsAll(Rollouts.regions(state, rollout, RegionRollout::full)), cause));
        }
        return story.events();
    }

    /** What the regions may still serve. It is another version if the rollback of that one has ended this rollout before its first step. */
    private static VersionId lingering(RegistryState state, Rollout rollout, List<Region> regions) {
        List<VersionId> all = Targets.in(Targets.all(state, rollout.model()), regions).stream()
                .flatMap(target -> Targets.lingering(state, target).stream()).toList();
        return all.isEmpty() || all.contains(rollout.version()) ? rollout.version() : all.getFirst();
    }

    private static List<Cause.LateRegion> late(RegistryState state, Rollout rollout, List<Region> regions) {
        return regions.stream().map(region -> new Cause.LateRegion(region,
                Targets.of(state, rollout.model(), region).flatMap(ServingTarget::fault))).toList();
    }

    /** The regions whose reports are all that the rollout waits for. */
    public static List<Region> silent(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        return switch (rollout.state()) {
            case RUNNING, MONITORING -> parts.stream().anyMatch(RegionRollout::open)
                    || Rollouts.voting(state, rollout) ? List.of() : awaited(state, rollout, parts);
            case ROLLING_BACK -> Targets.unconfirmed(state, rollout);
            case ROLLED_BACK, SUCCEEDED, SUCCEEDED_PARTLY, RECOVERED, ABORTED -> Stream
                    .concat(parts.stream().filter(RegionRollout::watching).map(RegionRollout::region),
                            unconfirmed(state, rollout).stream())
                    .distinct().toList();
            case ESCALATED -> unconfirmed(state, rollout);
            case AWAITING_APPROVAL, PAUSED -> List.of();
        };
    }

    /** The regions that may still serve the rollout's version, though it did harm or people rolled it back there. */
    private static List<Region> unconfirmed(RegistryState state, Rollout rollout) {
        return Targets.all(state, rollout.model()).stream()
                .filter(target -> Leftovers.owed(state, rollout.model(), target.region()).contains(rollout.id())
                        && Targets.lingering(state, target).contains(rollout.version()))
                .map(ServingTarget::region).toList();
    }

    /** The rollouts that may wait for the region to confirm its target. */
    public static Stream<RolloutId> awaiting(RegistryState state, ModelName model, Region region) {
        return Stream.concat(state.get(Table.LATEST_ROLLOUTS, model.value()).map(ActiveRollout::rollout).stream(),
                Leftovers.owed(state, model, region).stream());
    }

    /** A region has reported. A rollout that has ended does not move for that, so its deadline ends here, and time may stand still again. */
    public static void heard(Draft draft, RolloutId id) {
        Deadlines.of(draft, Deadline.Kind.CONFIRMATION, id.value()).flatMap(_ -> Rollouts.of(draft, id))
                .filter(rollout -> rollout.ended(draft) && silent(draft, rollout).isEmpty())
                .ifPresent(_ -> Deadlines.end(draft, Deadline.Kind.CONFIRMATION, id.value()));
    }

    /** Whose reports a rollout needs now: while some regions compare the version, those alone, later all. */
    static List<Region> awaited(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        List<Region> comparing = parts.stream().filter(RegionRollout::monitoring)
                .map(RegionRollout::region).toList();
        return Targets.unconfirmed(state, rollout).stream().filter(r -> comparing.isEmpty() || comparing.contains(r))
                .filter(r -> Presence.present(state, r) && !Rollouts.waived(state, rollout.id(), r)).toList();
    }

    /** The deadline for reports; a region that has just been told something new, or was told it during a vote, gets all of the time. */
    static Optional<Event> awaits(RegistryState state, RolloutId id, List<Event> events) {
        long now = Clock.of(state).agreedMillis();
        return Rollouts.of(state, id).filter(r -> !silent(state, r).isEmpty())
                .filter(r -> Deadlines.of(state, Deadline.Kind.CONFIRMATION, id.value()).isEmpty()
                        || settled(events, r)
                        || silent(state, r).stream().anyMatch(region -> told(events, r, region)))
                .map(r -> new Event.ReportsAwaited(id, now + patience(state, r) + window(state, r)));
    }

    private static long patience(RegistryState state, Rollout rollout) {
        return Math.max(Policies.global(state, rollout.policySet()).regionLostAfterMillis(),
                Silence.SHORTEST_MILLIS);
    }

    private static boolean settled(List<Event> events, Rollout rollout) {
        return events.stream().anyMatch(event -> event instanceof Event.RollbackVoteSettled e
                && rollout.rollbackVote().equals(Optional.of(e.rollbackVote())));
    }

    private static boolean told(List<Event> events, Rollout rollout, Region region) {
        return events.stream().anyMatch(event -> event instanceof Event.TargetChanged e
                && e.model().equals(rollout.model()) && e.region().equals(region));
    }

    /** What regions need beside the time for a report: to let a version leave in steps, and to see whether users recover. */
    private static long window(RegistryState state, Rollout rollout) {
        boolean over = rollout.state().ended() || rollout.state() == Rollout.State.ROLLED_BACK;
        return Rollouts.parts(state, rollout).stream().filter(RegionRollout::left).mapToLong(part -> {
            RegionPolicy policy = ModelPolicies.of(state, rollout, part);
            long steps = Rollouts.leaving(state, rollout.model(), part)
                    ? policy.rollback().minor().stream().filter(share -> share > 0).count()
                    : 0;
            return steps * policy.analysis().intervalMillis()
                    + (over && part.watching() ? policy.rollback().recoveryWindowMillis() : 0);
        }).max().orElse(0);
    }
}
