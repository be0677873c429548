package io.althing.registry.rules;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Cause;
import io.althing.registry.Deadline;
import io.althing.registry.LastRollback;
import io.althing.registry.OpenRollbackVoteRef;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import io.althing.registry.region.Applied;
import io.althing.registry.region.JournalMark;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What the events of rollouts, targets and rollback votes change. */
final class RolloutEvolution {
    /** So many versions of a model are remembered as served in a region. */
    static final int MOST_SERVED = 100;

    private RolloutEvolution() {}

    static void requested(Draft draft, Event.RolloutRequested e, Applied at) {
        draft.put(Table.ROLLOUTS, e.rollout().value(),
                new Rollout(e.rollout(), e.model(), e.version(), e.kind(), e.policySet(), e.scope(), e.salt(),
                        e.state(),
                        e.requestedBy(), e.requesters(), e.reason(), List.of(), e.approvalDeadline(), Optional.empty(),
                        new Cause.Requested(), at.time(), e.commit(),
                        at.index()));
        e.approvalDeadline().map(due -> Deadline.ofApproval(e.rollout(), due))
                .ifPresent(deadline -> draft.put(Table.DEADLINES, deadline.key(), deadline));
        draft.put(Table.ACTIVE_ROLLOUTS, e.model().value(), new ActiveRollout(e.model(), e.rollout()));
        boolean waits = e.state() == Rollout.State.AWAITING_APPROVAL
                && RolloutReplacement.former(draft, e.model(), e.rollout()).isPresent();
        if (!waits) {
            draft.put(Table.LATEST_ROLLOUTS, e.model().value(), new ActiveRollout(e.model(), e.rollout()));
        }
        for (Region region : e.scope()) {
            Optional<VersionId> previous = draft.get(Table.TARGETS, Table.key(e.model(), region))
                    .flatMap(ServingTarget::stable);
            int policy = ModelPolicies.choice(draft, Policies.region(draft, e.policySet(), region), e.model());
            draft.put(Table.REGION_ROLLOUTS, Table.key(e.rollout(), region),
                    RegionRollout.waiting(e.rollout(), region, previous, policy, at.index()));
        }
    }

    static void moved(Draft draft, Event.RolloutMoved event, Applied at) {
        draft.get(Table.ROLLOUTS, event.rollout().value())
                .filter(r -> r.state() == Rollout.State.AWAITING_APPROVAL).flatMap(Rollout::approvalDeadline)
                .ifPresent(due -> draft.delete(Table.DEADLINES, Deadline.ofApproval(event.rollout(), due).key()));
        if (event.state() == Rollout.State.RUNNING) {
            draft.get(Table.ROLLOUTS, event.rollout().value())
                    .filter(r -> r.state() == Rollout.State.AWAITING_APPROVAL)
                    .ifPresent(r -> starts(draft, r, at));
        }
        // one that a failed probation takes up again is the latest once more
        draft.get(Table.ROLLOUTS, event.rollout().value())
                .filter(r -> r.state().ended() && event.state() == Rollout.State.MONITORING)
                .ifPresent(
                        r -> draft.put(Table.LATEST_ROLLOUTS, r.model().value(), new ActiveRollout(r.model(), r.id())));
        draft.update(Table.ROLLOUTS, event.rollout().value(), r -> r.in(event.state(), event.cause(), at.index()));
        Deadlines.end(draft, Deadline.Kind.CONFIRMATION, event.rollout().value());
        if (event.state().active()) {
            draft.get(Table.ROLLOUTS, event.rollout().value()).filter(
                    r -> draft.get(Table.ACTIVE_ROLLOUTS, r.model().value())
                            .filter(beside -> !beside.rollout().equals(r.id())).isEmpty())
                    .ifPresent(
                            r -> draft.put(Table.ACTIVE_ROLLOUTS, r.model().value(),
                                    new ActiveRollout(r.model(), r.id())));
        } else {
            if (event.state() == Rollout.State.ABORTED) {
                draft.get(Table.ROLLOUTS, event.rollout().value())
                        .filter(r -> !RegionExit.ended(draft, r) && !expired(draft, r))
                        .ifPresent(r -> aborted(draft, r));
            }
            draft.get(Table.ROLLOUTS, event.rollout().value())
                    .filter(r -> draft.get(Table.ACTIVE_ROLLOUTS, r.model().value())
                            .filter(a -> a.rollout().equals(r.id())).isPresent())
                    .ifPresent(r -> draft.delete(Table.ACTIVE_ROLLOUTS, r.model().value()));
        }
    }

    /** Whether the rollout ended for want of approvals: whoever aborts or rejects one takes every region out of it. */
    private static boolean expired(Draft draft, Rollout rollout) {
        return Rollouts.parts(draft, rollout).stream().anyMatch(RegionRollout::waiting);
    }

    /** People stopped the version: regions do not return to it, but for those in which it had served well before. */
    private static void aborted(Draft draft, Rollout rollout) {
        Leftovers.stopped(draft, rollout.model(), rollout.version(), Rollouts.parts(draft, rollout).stream()
                .filter(p -> p.begun() && !p.had(rollout.version()))
                .map(RegionRollout::region).toList());
        retired(draft, rollout.model(), rollout.version(), Rollouts.parts(draft, rollout).stream()
                .filter(p -> !p.had(rollout.version())
                        || !p.begun())
                .filter(p -> !keeps(draft, rollout, p) && !WellServed.before(draft, rollout, p.region()))
                .filter(p -> p.begun() || (p.left()
                        && RollbackTarget.besides(draft, rollout.model(), p.region(), rollout.version())))
                .map(RegionRollout::region).toList());
    }

    /** Whether the region has to serve the version on, for want of another. */
    private static boolean keeps(Draft draft, Rollout rollout, RegionRollout part) {
        return draft.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                .filter(t -> t.stable().equals(Optional.of(rollout.version()))).isPresent();
    }

    /** The regions do not return to the version until they serve it again. */
    static void retired(Draft draft, ModelName model, VersionId version, List<Region> regions) {
        regions.forEach(region -> draft.update(Table.SERVED, Table.key(model, region, version), Served::retire));
    }

    /** Takes the place of the rollout before. What regions serve may have changed while it waited for approvals. */
    private static void starts(Draft draft, Rollout rollout, Applied at) {
        draft.put(Table.LATEST_ROLLOUTS, rollout.model().value(), new ActiveRollout(rollout.model(), rollout.id()));
        Rollouts.parts(draft, rollout).stream().filter(RegionRollout::waiting)
                .forEach(p -> draft.put(Table.REGION_ROLLOUTS, Table.key(rollout.id(), p.region()),
                        RegionRollout.waiting(rollout.id(), p.region(),
                                draft.get(Table.TARGETS, Table.key(rollout.model(), p.region()))
                                        .flatMap(ServingTarget::stable),
                                p.policy(), at.index())));
    }

    static void advanced(Draft draft, Event.RegionAdvanced e, Applied at) {
        step(draft, e.rollout(), e.region(),
                p -> p.advanced(e.step(), e.weightBasisPoints(), e.agreedMillis(), e.phase(), at.index()), at);
        Probations.advanced(draft, e);
        draft.get(Table.ROLLOUTS, e.rollout().value())
                .ifPresent(r -> {
                    Leftovers.rolledOut(draft, r.model(), r.version(), e.region());
                    draft.get(Table.LAST_ROLLBACKS, Table.key(r.model(), e.region()))
                            .filter(last -> last.index() < at.index())
                            .ifPresent(last -> draft.delete(Table.LAST_ROLLBACKS, Table.key(r.model(), e.region())));
                    if (e.promoted()) {
                        draft.get(Table.TARGETS, Table.key(r.model(), e.region()))
                                .ifPresent(target -> replaced(draft, target, at));
                    }
                });
    }

    /**
     * A rollout that goes all at once may replace a version as soon as its monitoring is over, before the region confirms it as the stable one. It is
     * no way back if its own rollback replaces it.
     */
    private static void replaced(Draft draft, ServingTarget target, Applied at) {
        target.actual().filter(actual -> actual.weightBasisPoints() > 0 && target.fault().isEmpty())
                .flatMap(ServingTarget.Actual::canary).filter(version -> target.stable().equals(Optional.of(version)))
                .filter(version -> draft.get(Table.LAST_ROLLBACKS, Table.key(target.model(), target.region()))
                        .filter(last -> last.version().equals(version)).isEmpty())
                .ifPresent(version -> served(draft, target.model(), target.region(), version, at));
    }

    /** A region takes a step or may take one: who saw the rollout before that does not decide on what comes after it. */
    static void step(Draft draft, RolloutId rollout, Region region, UnaryOperator<RegionRollout> change, Applied at) {
        part(draft, rollout, region, change);
        draft.update(Table.ROLLOUTS, rollout.value(), r -> r.in(r.state(), r.cause(), at.index()));
    }

    static void found(Draft draft, Event.FindingReported e, Applied at) {
        if (e.effect() == Event.FindingEffect.ASKED) {
            InconclusiveDecisions.asked(draft, e);
        } else if (e.finding() == Finding.SETBACK || e.effect() == Event.FindingEffect.POSTPONED) {
            InconclusiveDecisions.outdated(draft, e.rollout(), e.region());
        } else if (e.effect() != Event.FindingEffect.POSTPONED) {
            part(draft, e.rollout(), e.region(), p -> p.found(e.finding(), at.index()));
        }
        part(draft, e.rollout(), e.region(), p -> switch (e.effect()) {
            case NONE, ASKED -> p;
            case VALIDATED -> p.validated(at.index());
            case SLOWED -> p.slowed(at.index());
            case LET_GO -> p.passed(p.step(), true, p.lastCheck(), at.index());
            case POSTPONED -> p.unpassed(at.index());
        });
        if (e.finding() == Finding.INVALID) {
            draft.get(Table.ROLLOUTS, e.rollout().value())
                    .filter(r -> draft.get(Table.REGION_ROLLOUTS, Table.key(r.id(), e.region()))
                            .filter(p -> p.had(r.version())).isEmpty())
                    .ifPresent(r -> retired(draft, r.model(), r.version(), List.of(e.region())));
        }
    }

    static void part(Draft draft, RolloutId rollout, Region region, UnaryOperator<RegionRollout> change) {
        draft.update(Table.REGION_ROLLOUTS, Table.key(rollout, region), change);
    }

    static void target(Draft draft, Event.TargetChanged e, Applied at) {
        String key = Table.key(e.model(), e.region());
        ServingTarget before = draft.get(Table.TARGETS, key).orElseGet(() -> new ServingTarget(e.model(), e.region(),
                Optional.empty(), Optional.empty(), 0, Optional.empty(), Optional.empty()));
        draft.put(Table.TARGETS, key,
                before.aimed(e.stable(), e.canary(), at.index()).with(Additions.after(draft, before, e)));
        Leftovers.targetChanged(draft, before, e);
        e.stable().ifPresent(stable -> Rollouts.latest(draft, e.model())
                .flatMap(r -> draft.get(Table.REGION_ROLLOUTS, Table.key(r.id(), e.region())))
                .filter(p -> (p.open() || p.compares()) && !p.previous().equals(e.stable()))
                .ifPresent(p -> part(draft, p.rollout(), e.region(), old -> old.beside(stable, at.index()))));
    }

    /** A region that cannot serve the version, and never did in this rollout, found it invalid before any user got it. */
    static void unservable(Draft draft, Event.RegionCannotServe e, Applied at) {
        String key = Table.key(e.model(), e.region());
        draft.update(Table.TARGETS, key, t -> t.failing(new ServingTarget.Fault(e.version(), e.why())));
        if (!outage(draft, e)) {
            retired(draft, e.model(), e.version(), List.of(e.region()));
        }
        boolean served = draft.get(Table.TARGETS, key).flatMap(ServingTarget::actual)
                .filter(actual -> actual.answersWith(e.version())).isPresent();
        if (!served) {
            Rollouts.latest(draft, e.model()).filter(r -> r.version().equals(e.version()))
                    .ifPresent(r -> part(draft, r.id(), e.region(), p -> p.findings().contains(Finding.INVALID)
                            ? p
                            : p.found(Finding.INVALID, at.index())));
        }
    }

    /** Whether the region has confirmed the version as its stable one, and no running rollout brought it there. */
    private static boolean outage(Draft draft, Event.RegionCannotServe e) {
        Optional<VersionId> version = Optional.of(e.version());
        return draft.get(Table.TARGETS, Table.key(e.model(), e.region())).filter(t -> t.stable().equals(version))
                .flatMap(ServingTarget::actual).flatMap(ServingTarget.Actual::stable).equals(version)
                && Rollouts.running(draft, e.model()).filter(r -> r.version().equals(e.version()))
                        .filter(r -> !Rollouts.hasFromEarlier(draft, r, e.region())).isEmpty();
    }

    static void actual(Draft draft, Event.ActualReported e, Applied at) {
        draft.update(Table.TARGETS, Table.key(e.model(), e.region()), t -> t.reported(e.actual()));
        Leftovers.confirmed(draft, e.model(), e.region());
        Probations.reported(draft, e, at);
        e.actual().stable().ifPresent(version -> served(draft, e.model(), e.region(), version, at));
    }

    private static void served(Draft draft, ModelName model, Region region, VersionId version, Applied at) {
        String key = Table.key(model, region, version);
        Optional<Served> before = draft.get(Table.SERVED, key);
        long first = before.map(Served::firstIndex).orElse(at.index());
        Optional<RolloutId> broughtBy = before.filter(row -> !row.retired()).map(Served::broughtBy)
                .orElseGet(() -> Rollouts.running(draft, model).filter(r -> r.version().equals(version))
                        .map(Rollout::id));
        draft.put(Table.SERVED, key, new Served(model, region, version, first, at.index(), false, broughtBy));
        if (before.isEmpty()) {
            forgetOldest(draft, Table.key(model, region) + "/");
        }
    }

    /** Whoever looks for a way back reads all that a region served: the newest are enough. Micro-versions displace at most half of the others. */
    private static void forgetOldest(Draft draft, String region) {
        List<Served> served = draft.all(Table.SERVED, region);
        if (served.size() > MOST_SERVED) {
            List<Served> micro = served.stream()
                    .filter(one -> Dependencies.base(draft, one.model(), one.version()).isPresent()).toList();
            (micro.size() > MOST_SERVED / 2 ? micro : served).stream().min(Comparator.comparingLong(Served::lastIndex))
                    .ifPresent(oldest -> draft.delete(Table.SERVED, region + oldest.version()));
        }
    }

    static void back(Draft draft, Event.RegionRolledBack e, Applied at) {
        boolean failedBefore = failedThere(draft, e);
        part(draft, e.rollout(), e.region(), p -> p.back(e.cause(), e.gradual(),
                e.watching() ? RegionRollout.Recovery.WATCHING : unwatched(p), e.check(), at.index()));
        draft.get(Table.ROLLOUTS, e.rollout().value()).filter(r -> r.state().analysed())
                .ifPresent(r -> draft.put(Table.ROLLOUTS, r.id().value(), r.in(r.state(), r.cause(), at.index())));
        if (!failedBefore && failedThere(draft, e)) {
            InconclusiveDecisions.outdatedByHarm(draft, e.rollout());
        }
        draft.get(Table.ROLLOUTS, e.rollout().value()).filter(r -> e.watching() || failedThere(draft, e))
                .filter(r -> !WellServed.outlasts(draft, r, e.region()))
                .ifPresent(r -> draft.update(Table.SERVED, Table.key(r.model(), e.region(), r.version()),
                        Served::retire));
        draft.get(Table.ROLLOUTS, e.rollout().value()).map(Rollout::model)
                .filter(model -> draft.get(Table.REGION_ROLLOUTS, Table.key(e.rollout(), e.region()))
                        .filter(part -> Rollouts.leftWithNothing(model, part)).isPresent())
                .ifPresent(model -> Leftovers.emptied(draft, model, e.region()));
    }

    /** After a late verdict nobody watches the users, and the quarantine may be lifted. */
    private static boolean failedThere(Draft draft, Event.RegionRolledBack e) {
        return draft
                .get(Table.REGION_ROLLOUTS, Table.key(e.rollout(), e.region()))
                .filter(part -> Rollouts.foundHarm(part)).isPresent();
    }

    /** Users who did not recover are no better for another word on the same rollback. */
    private static RegionRollout.Recovery unwatched(RegionRollout part) {
        return (part.recovery() == RegionRollout.Recovery.NOT_RECOVERED
                || part.recovery() == RegionRollout.Recovery.UNKNOWN) ? part.recovery() : RegionRollout.Recovery.NONE;
    }

    static void takenBack(Draft draft, Event.ModelRolledBack e, Applied at) {
        e.regions().forEach(region -> draft.put(Table.LAST_ROLLBACKS, Table.key(e.model(), region),
                new LastRollback(e.model(), region, e.version(), at.time(), at.index())));
    }

    static void stopped(Draft draft, Event.ServingStopped e) {
        for (Region region : e.regions()) {
            draft.all(Table.SERVED, Table.key(e.model(), region) + "/").forEach(
                    s -> draft.put(Table.SERVED, Table.key(e.model(), region, s.version()), s.retire()));
        }
    }

    static void rollbackVote(Draft draft, Event.RollbackVoteOpened e, Applied at) {
        draft.update(Table.ROLLOUTS, e.rollout().value(), r -> r.withRollbackVote(e.rollbackVote(), at.index()));
        draft.get(Table.ROLLOUTS, e.rollout().value())
                .ifPresent(r -> draft.put(Table.ROLLBACK_VOTES, e.rollbackVote().value(),
                        new RollbackVote(e.rollbackVote(), r.id(), r.model(), r.version(), e.opener(), e.voters(),
                                e.deadline(), e.checkCounts(), e.minor(), RollbackVote.Result.OPEN, Optional.empty(),
                                at.time(), e.calledBy(),
                                at.index())));
        draft.put(Table.OPEN_ROLLBACK_VOTES, e.rollbackVote().value(),
                new OpenRollbackVoteRef(e.rollbackVote(), e.rollout()));
        Deadlines.begin(draft, Deadline.of(e.rollbackVote(), e.deadline()));
        e.journal().ifPresent(j -> e.opener().ifPresent(region -> draft.put(Table.JOURNAL_MARKS,
                Table.key(region, j.journal()), new JournalMark(region, j.journal(), j.sequence()))));
    }

    /** A region that has left the rollout for more than the version's speed does not return to it. */
    static void voted(Draft draft, Event.VoteCast e) {
        Region region = e.vote().region();
        draft.put(Table.VOTES, Table.key(e.vote().rollbackVote(), region), e.vote());
        Place.of(draft, e.rollout(), region).filter(place -> Rollouts.foundHarm(place.part()))
                .map(Place::rollout)
                .filter(r -> WellServed.before(draft, r, region) && !WellServed.outlasts(draft, r, region))
                .ifPresent(r -> retired(draft, r.model(), r.version(), List.of(region)));
    }

    static void settled(Draft draft, Event.RollbackVoteSettled e, Applied at) {
        Deadlines.end(draft, Deadline.Kind.ROLLBACK_VOTE, e.rollbackVote().value());
        draft.update(Table.ROLLBACK_VOTES, e.rollbackVote().value(),
                b -> b.settled(e.result(), e.counts(), at.index()));
        draft.delete(Table.OPEN_ROLLBACK_VOTES, e.rollbackVote().value());
        draft.get(Table.ROLLBACK_VOTES, e.rollbackVote().value()).ifPresent(vote -> {
            boolean slower = draft.get(Table.ROLLOUTS, vote.rollout().value())
                    .filter(r -> WellServed.onlySlower(draft, r)).isPresent();
            List<Region> barred = slower ? List.of() : RollbackVoteDecisions.barred(draft, vote);
            retired(draft, vote.model(), vote.version(), barred);
            Leftovers.stopped(draft, vote.model(), vote.version(), barred);
        });
    }
}
