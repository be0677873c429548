package io.althing.registry.rules;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.Deadline;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a rollout comes to when its regions are done, whatever brought them there. */
public final class RolloutEnd {
    private RolloutEnd() {}

    /** The outcome, and after what it accepted the moves of the rollouts concerned. */
    static Outcome after(DecisionContext context, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> after(context, accepted.events());
            case Outcome.Rejected rejected -> rejected;
        };
    }

    private static Outcome after(DecisionContext context, List<Event> events) {
        Set<RolloutId> concerned = new LinkedHashSet<>();
        events.forEach(event -> concerned(context.state(), event).ifPresent(concerned::add));
        if (events.stream().anyMatch(Event.RegionRemoved.class::isInstance)) {
            // a rollback may have waited for nothing but its confirmation
            context.state().all(Table.LATEST_ROLLOUTS, "").forEach(latest -> concerned.add(latest.rollout()));
        }
        concerned.addAll(RegionExit.waitedForAbsent(context.state(), events));
        if (concerned.isEmpty()) {
            return DecisionContext.accept(events);
        }
        var story = new PendingEvents(context);
        story.addAll(events);
        for (RolloutId id : concerned) {
            Stranded.beforeApproval(story, id, events);
            List<Event> next = next(story.state(), id);
            while (!next.isEmpty()) {
                story.addAll(next);
                next = next(story.state(), id);
            }
            context.state().get(Table.ROLLOUTS, id.value()).filter(r -> r.state().analysed())
                    .flatMap(r -> story.state().get(Table.ROLLOUTS, id.value()))
                    .ifPresent(r -> unanswered(story, r));
            Recoveries.withoutVerdict(context.state(), story.state(), id).ifPresent(story::add);
            awaits(story.state(), id, events).ifPresent(story::add);
        }
        return story.accepted();
    }

    /**
     * A failed analysis stands if the last region leaves its rollout before a vote or a person has decided about the version. A rollback in some regions
     * decides nothing for others that serve it.
     */
    private static void unanswered(PendingEvents story, Rollout rollout) {
        boolean left = !rollout.state().analysed() && rollout.state() != Rollout.State.ABORTED
                && Rollouts.parts(story.state(), rollout).stream().noneMatch(RegionRollout::serves);
        boolean decided = story.events().stream().anyMatch(
                event -> (event instanceof Event.ModelRolledBack e && e.version().equals(rollout.version())
                        && !Targets.named(story.state(), rollout))
                        || (event instanceof Event.VersionQuarantined q && q.version().equals(rollout.version())));
        Rollouts.undecidedVote(story.state(), rollout).filter(vote -> left && !decided)
                .filter(_ -> !WellServed.onlySlower(story.state(), rollout))
                .flatMap(vote -> Rollouts.failedIn(story.state(), rollout))
                .map(region -> new Cause.UndecidedHarm(region, rollout.id()))
                .ifPresent(cause -> {
                    story.add(new Event.VersionQuarantined(rollout.model(), rollout.version(), cause));
                    RolloutReplacement.condemned(story, rollout.model(), rollout.version(), cause);
                });
    }

    private static Optional<RolloutId> concerned(RegistryState state, Event event) {
        return switch (event) {
            case Event.RegionAdvanced e -> Optional.of(e.rollout());
            case Event.RegionRolledBack e -> Optional.of(e.rollout());
            case Event.RegionExcused e -> Optional.of(e.rollout());
            case Event.RegionRecovery e -> Optional.of(e.rollout());
            case Event.RolloutMoved e -> Optional.of(e.rollout());
            case Event.RollbackVoteSettled e ->
                state.get(Table.ROLLBACK_VOTES, e.rollbackVote().value()).map(RollbackVote::rollout);
            case Event.ActualReported e ->
                state.get(Table.LATEST_ROLLOUTS, e.model().value()).map(ActiveRollout::rollout);
            case Event.TargetChanged e ->
                state.get(Table.LATEST_ROLLOUTS, e.model().value()).map(ActiveRollout::rollout);
            default -> Optional.empty();
        };
    }

    private static List<Event> next(RegistryState state, RolloutId id) {
        Optional<Rollout> found = state.get(Table.ROLLOUTS, id.value());
        if (found.isEmpty()) {
            return List.of();
        }
        Rollout rollout = found.get();
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        return switch (rollout.state()) {
            case RUNNING, MONITORING -> done(state, rollout, parts);
            case ROLLING_BACK -> Targets.unconfirmed(state, rollout).isEmpty()
                    ? moved(rollout, Rollout.State.ROLLED_BACK, new Cause.RollbackConfirmed().and(rollout.cause()))
                    : List.of();
            case ROLLED_BACK -> Recoveries.verdict(state, rollout, parts);
            case PAUSED -> back(parts).size() == parts.size() && !Rollouts.voting(state, rollout)
                    ? moved(rollout, Rollout.State.ROLLING_BACK, parts.getLast().cause())
                    : List.of();
            case AWAITING_APPROVAL, SUCCEEDED, SUCCEEDED_PARTLY, RECOVERED, ESCALATED, ABORTED -> List.of();
        };
    }

    /** The deadline for reports; a region that has just been told something new, or was told it during a vote, gets all of the time. */
    private static Optional<Event> awaits(RegistryState state, RolloutId id, List<Event> events) {
        long now = state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).agreedMillis();
        return state.get(Table.ROLLOUTS, id.value()).filter(r -> !silent(state, r).isEmpty())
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

    /** What regions need beside the time for a report: to see whether users recover, or to let a version leave in steps. */
    private static long window(RegistryState state, Rollout rollout) {
        return rollout.state() != Rollout.State.ROLLED_BACK
                ? Rollouts.parts(state, rollout).stream()
                        .filter(p -> Rollouts.leaving(state, rollout.model(), p))
                        .map(p -> ModelPolicies.of(state, rollout, p))
                        .mapToLong(policy -> policy.analysis().intervalMillis()
                                * policy.rollback().minor().stream().filter(share -> share > 0).count())
                        .max().orElse(0)
                : Rollouts.parts(state, rollout).stream()
                        .filter(p -> p.recovery() == RegionRollout.Recovery.WATCHING)
                        .mapToLong(p -> ModelPolicies.of(state, rollout, p).rollback().recoveryWindowMillis()).max()
                        .orElse(0);
    }

    /** The regions whose reports are all that the rollout waits for. */
    static List<Region> silent(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        return switch (rollout.state()) {
            case RUNNING, MONITORING -> parts.stream().anyMatch(RegionRollout::open)
                    || Rollouts.voting(state, rollout) ? List.of() : awaited(state, rollout, parts);
            case ROLLING_BACK -> Targets.unconfirmed(state, rollout);
            case ROLLED_BACK -> parts.stream().filter(p -> p.recovery() == RegionRollout.Recovery.WATCHING)
                    .map(RegionRollout::region).toList();
            case AWAITING_APPROVAL, PAUSED, SUCCEEDED, SUCCEEDED_PARTLY, RECOVERED, ESCALATED, ABORTED -> List.of();
        };
    }

    /** A rollout does not wait for ever for a region that says nothing. */
    static List<Event> atDeadline(DecisionContext context, RolloutId id) {
        Optional<Rollout> found = context.state().get(Table.ROLLOUTS, id.value());
        List<Region> silent = found.map(r -> silent(context.state(), r)).orElseGet(List::of);
        if (found.isEmpty() || silent.isEmpty()) {
            // the regions that it waited for may be absent by now
            return next(context.state(), id);
        }
        Rollout rollout = found.get();
        List<Cause.LateRegion> who = silent.stream().map(region -> new Cause.LateRegion(region,
                context.state().get(Table.TARGETS, Table.key(rollout.model(), region)).flatMap(ServingTarget::fault)))
                .toList();
        return switch (rollout.state()) {
            case RUNNING, MONITORING -> Rollouts.parts(context.state(), rollout).stream()
                    .anyMatch(p -> p.full() && silent.contains(p.region())
                            && Silence.allowed(context.state(), rollout, p))
                                    ? List.of(new Event.ReportsAwaited(id,
                                            Silence.now(context.state()) + patience(context.state(), rollout)))
                                    : without(context, rollout, silent);
            case ROLLED_BACK -> moved(rollout, Rollout.State.ESCALATED,
                    new Cause.RecoveryUnreported(who).and(rollout.cause()));
            default -> moved(rollout, Rollout.State.ESCALATED,
                    new Cause.RollbackUnconfirmed(who, rollout.version()).and(rollout.cause()));
        };
    }

    /**
     * Ends a rollout that only silent regions hold up: they go back to what they served, unless all their users have the version or there is no way back.
     * If that leaves no region with the version, the rollout is rolled back like any other.
     */
    private static List<Event> without(DecisionContext context, Rollout rollout, List<Region> silent) {
        List<RegionRollout> gone = back(Rollouts.parts(context.state(), rollout)).stream()
                .filter(p -> silent.contains(p.region())).toList();
        List<Region> again = silent.stream().filter(region -> gone.stream().noneMatch(p -> p.region().equals(region)))
                .filter(region -> !RollbackTarget.keeps(context.state(), rollout.model(), region, rollout.version()))
                .filter(region -> !Rollouts.hasFromEarlier(context.state(), rollout, region))
                .filter(region -> context.state().get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region))
                        .filter(p -> !p.compares() && Targets.switched(context.state(), rollout, p)).isEmpty())
                .toList();
        Cause cause = new Cause.NotConfirmedInTime(silent)
                .and(gone.stream().map(p -> new Cause.Left(p.region(), ShortCauses.of(p.cause(), 100))).toList())
                .and(Optional.of(new Cause.MayTryAgain(rollout.model(), rollout.version(), again))
                        .filter(_ -> !again.isEmpty()));
        var story = new PendingEvents(context);
        List<RegionRollout> promoted = Rollouts.parts(context.state(), rollout).stream()
                .filter(RegionRollout::full).toList();
        promoted.stream().filter(p -> again.contains(p.region()) && !p.unjudged(rollout.version()))
                .forEach(p -> story.addAll(
                        Withdrawals.withdraw(context.state(), rollout, p, cause)));
        boolean served = promoted.stream().anyMatch(p -> !silent.contains(p.region()));
        List<RegionRollout> left = Rollouts.parts(story.state(), rollout);
        if (back(left).size() < left.size() && !monitored(left)) {
            story.addAll(moved(rollout, served ? Rollout.State.SUCCEEDED_PARTLY : Rollout.State.ESCALATED, cause));
        }
        return story.events();
    }

    private static List<Event> moved(Rollout rollout, Rollout.State to, Cause cause) {
        return List.of(new Event.RolloutMoved(rollout.id(), to, cause));
    }

    /** Success is what regions confirmed, not what was decided. */
    private static List<Event> done(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        if (Rollouts.voting(state, rollout)) {
            return List.of();
        }
        if (parts.stream().anyMatch(RegionRollout::open)) {
            return Stranded.next(state, rollout, parts);
        }
        List<RegionRollout> back = back(parts);
        if (back.size() == parts.size()) {
            return moved(rollout, Rollout.State.ROLLING_BACK, back.getLast().cause());
        }
        if (!awaited(state, rollout, parts).isEmpty()) {
            return List.of();
        }
        if (monitored(parts)) {
            return rollout.state() == Rollout.State.MONITORING
                    ? List.of()
                    : moved(rollout, Rollout.State.MONITORING, new Cause.HasAllTraffic(rollout.version()));
        }
        List<Region> silent = Targets.unconfirmed(state, rollout).stream()
                .filter(r -> back.stream().noneMatch(p -> p.region().equals(r))).toList();
        if (!silent.isEmpty()) {
            return Stream.concat(moved(rollout,
                    silent.size() + back.size() < parts.size()
                            ? Rollout.State.SUCCEEDED_PARTLY
                            : Rollout.State.ESCALATED,
                    new Cause.FellSilent(silent).and(back.stream().map(RegionRollout::cause).toList()))
                    .stream(), RegionExit.cleared(state, rollout, silent)).toList();
        }
        if (!back.isEmpty()) {
            Cause cause = partly(state, rollout, back);
            return Stream.concat(moved(rollout, Rollout.State.SUCCEEDED_PARTLY, cause).stream(),
                    RegionExit.cleared(state, rollout, List.of())).toList();
        }
        List<Region> held = Presence.all(state).stream()
                .filter(r -> !rollout.scope().contains(r) && !Presence.takesPart(state, r)).toList();
        var cause = new Cause.Confirmed(rollout.version(), held);
        return Stream.concat(moved(rollout, Rollout.State.SUCCEEDED, cause).stream(), cleared(state, rollout, cause))
                .toList();
    }

    /** Why a rollout succeeded partly. A region that left it may serve its version, as a rollback target or from an earlier rollout. */
    static Cause partly(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        Predicate<Cause.Left> serves = left -> state.get(Table.TARGETS, Table.key(rollout.model(), left.region()))
                .filter(target -> target.serving(rollout.version())).isPresent();
        List<Cause.Left> left = parts.stream().map(part -> new Cause.Left(part.region(), part.cause())).toList();
        return new Cause.Partly(rollout.version(), left.stream().filter(serves.negate()).toList(),
                left.stream().filter(serves).toList());
    }

    /** A version that failed once and now serves everywhere may be gone back to again. */
    static Stream<Event> cleared(RegistryState state, Rollout rollout, Cause cause) {
        boolean everywhere = state.all(Table.REGIONS, "").stream().allMatch(
                r -> r.absent() || rollout.scope().contains(r.region())
                        || state.get(Table.TARGETS, Table.key(rollout.model(), r.region()))
                                .filter(t -> t.alone().serving(rollout.version())).isPresent());
        return state.get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                .filter(v -> everywhere && v.quarantineCause().isPresent()).stream()
                .map(v -> new Event.VersionCleared(rollout.model(), rollout.version(), cause));
    }

    static List<RegionRollout> back(List<RegionRollout> parts) {
        return parts.stream().filter(RegionRollout::left).toList();
    }

    private static boolean monitored(List<RegionRollout> parts) {
        return parts.stream().anyMatch(RegionRollout::monitoring);
    }

    /** Whose reports a rollout needs now: while some regions compare the version, those alone, later all. */
    private static List<Region> awaited(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        List<Region> comparing = parts.stream().filter(RegionRollout::monitoring)
                .map(RegionRollout::region).toList();
        return Targets.unconfirmed(state, rollout).stream().filter(r -> comparing.isEmpty() || comparing.contains(r))
                .filter(r -> Presence.present(state, r) && !Rollouts.waived(state, rollout.id(), r)).toList();
    }

    /** The regions, each with what it cannot serve. */
    static String late(List<ServingTarget> targets) {
        return Sentences.late(targets.stream().map(t -> new Cause.LateRegion(t.region(), t.fault())).toList());
    }
}
