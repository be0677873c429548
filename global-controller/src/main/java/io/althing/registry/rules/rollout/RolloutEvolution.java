package io.althing.registry.rules.rollout;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Cause;
import io.althing.registry.Deadline;
import io.althing.registry.LastRollback;
import io.althing.registry.OpenRollbackVoteRef;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import io.althing.registry.region.Applied;
import io.althing.registry.region.JournalMark;
import io.althing.registry.rules.core.Deadlines;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Leftovers;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.rollback.Probations;
import io.althing.registry.rules.rollback.ReportDeadlines;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/** What the events of rollouts, targets and rollback votes change. */
public final class RolloutEvolution {

    private RolloutEvolution() {}

    public static void requested(Draft draft, Event.RolloutRequested e, Applied at) {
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
            Optional<VersionId> previous = Targets.of(draft, e.model(), region)
                    .flatMap(ServingTarget::stable);
            int policy = ModelPolicies.choice(draft, Policies.region(draft, e.policySet(), region), e.model());
            draft.put(Table.REGION_ROLLOUTS, Table.key(e.rollout(), region),
                    RegionRollout.waiting(e.rollout(), region, previous, policy, at.index()));
        }
    }

    public static void moved(Draft draft, Event.RolloutMoved event, Applied at) {
        Rollouts.of(draft, event.rollout())
                .filter(r -> r.state() == Rollout.State.AWAITING_APPROVAL).flatMap(Rollout::approvalDeadline)
                .ifPresent(due -> draft.delete(Table.DEADLINES, Deadline.ofApproval(event.rollout(), due).key()));
        if (event.state() == Rollout.State.RUNNING) {
            Rollouts.of(draft, event.rollout())
                    .filter(r -> r.state() == Rollout.State.AWAITING_APPROVAL)
                    .ifPresent(r -> starts(draft, r, at));
        }
        // one that a failed probation takes up again is the latest once more
        Rollouts.of(draft, event.rollout())
                .filter(r -> r.state().ended() && event.state() == Rollout.State.MONITORING)
                .ifPresent(
                        r -> draft.put(Table.LATEST_ROLLOUTS, r.model().value(), new ActiveRollout(r.model(), r.id())));
        draft.update(Table.ROLLOUTS, event.rollout().value(), r -> r.in(event.state(), event.cause(), at.index()));
        Deadlines.end(draft, Deadline.Kind.CONFIRMATION, event.rollout().value());
        Rollouts.of(draft, event.rollout()).filter(_ -> event.state() == Rollout.State.ESCALATED)
                .ifPresent(r -> Leftovers.escalated(draft, r));
        if (event.state().active()) {
            Rollouts.of(draft, event.rollout()).filter(
                    r -> draft.get(Table.ACTIVE_ROLLOUTS, r.model().value())
                            .filter(beside -> !beside.rollout().equals(r.id())).isEmpty())
                    .ifPresent(
                            r -> draft.put(Table.ACTIVE_ROLLOUTS, r.model().value(),
                                    new ActiveRollout(r.model(), r.id())));
        } else {
            Rollouts.of(draft, event.rollout())
                    .filter(r -> draft.get(Table.ACTIVE_ROLLOUTS, r.model().value())
                            .filter(a -> a.rollout().equals(r.id())).isPresent())
                    .ifPresent(r -> draft.delete(Table.ACTIVE_ROLLOUTS, r.model().value()));
        }
    }

    /** Takes the place of the rollout before. What regions serve may have changed while it waited for approvals. */
    private static void starts(Draft draft, Rollout rollout, Applied at) {
        draft.put(Table.LATEST_ROLLOUTS, rollout.model().value(), new ActiveRollout(rollout.model(), rollout.id()));
        Rollouts.parts(draft, rollout).stream().filter(RegionRollout::waiting)
                .forEach(p -> draft.put(Table.REGION_ROLLOUTS, Table.key(rollout.id(), p.region()),
                        RegionRollout.waiting(rollout.id(), p.region(),
                                Targets.of(draft, rollout.model(), p.region())
                                        .flatMap(ServingTarget::stable),
                                p.policy(), at.index())));
    }

    public static void advanced(Draft draft, Event.RegionAdvanced e, Applied at) {
        step(draft, e.rollout(), e.region(),
                e, at);
        Probations.advanced(draft, e);
        Rollouts.of(draft, e.rollout())
                .ifPresent(r -> {
                    Leftovers.rolledOut(draft, r.model(), r.version(), e.region());
                    draft.get(Table.LAST_ROLLBACKS, Table.key(r.model(), e.region()))
                            .filter(last -> last.index() < at.index())
                            .ifPresent(last -> draft.delete(Table.LAST_ROLLBACKS, Table.key(r.model(), e.region())));
                });
    }

    /** A region takes a step or may take one: who saw the rollout before that does not decide on what comes after it. */
    public static void step(Draft draft, RolloutId rollout, Region region, Event event, Applied at) {
        part(draft, rollout, region, event, at);
        draft.update(Table.ROLLOUTS, rollout.value(), r -> r.in(r.state(), r.cause(), at.index()));
    }

    public static void found(Draft draft, Event.FindingReported e, Applied at) {
        if (e.effect() == Event.FindingEffect.ASKED) {
            InconclusiveDecisions.asked(draft, e);
        } else if (e.finding() == Finding.SETBACK || e.effect() == Event.FindingEffect.POSTPONED) {
            InconclusiveDecisions.outdated(draft, e.rollout(), e.region());
        }
        part(draft, e.rollout(), e.region(), e, at);
    }

    public static void part(Draft draft, RolloutId rollout, Region region, Event event, Applied at) {
        draft.update(Table.REGION_ROLLOUTS, Table.key(rollout, region),
                part -> PartEvolution.after(draft, part, event, at.index()));
    }

    public static void waived(Draft draft, Event.EvidenceWaived e, Applied at) {
        part(draft, e.rollout(), e.region(), e, at);
        draft.delete(Table.QUESTIONS, Table.key(e.rollout(), e.region()));
    }

    public static void target(Draft draft, Event.TargetChanged e, Applied at) {
        String key = Table.key(e.model(), e.region());
        ServingTarget before = draft.get(Table.TARGETS, key).orElseGet(() -> new ServingTarget(e.model(), e.region(),
                Optional.empty(), Optional.empty(), 0, Optional.empty(), Optional.empty()));
        draft.put(Table.TARGETS, key,
                before.aimed(e.stable(), e.canary(), at.index()).with(Additions.after(draft, before, e)));
        Leftovers.targetChanged(draft, before, e);
        // a verdict or a vote is about the latest rollout, and may reach regions outside it
        Rollouts.latest(draft, e.model()).filter(r -> before.names(r.version()))
                .filter(_ -> e.cause().main() instanceof Cause.AnalysisFailed
                        || e.cause().main() instanceof Cause.Voted)
                .ifPresent(r -> Leftovers.owes(draft, r, e.region()));
        e.stable().ifPresent(_ -> Rollouts.latest(draft, e.model())
                .flatMap(r -> Rollouts.part(draft, r, e.region()))
                .filter(p -> (p.open() || p.compares()) && !p.previous().equals(e.stable()))
                .ifPresent(p -> part(draft, p.rollout(), e.region(), e, at)));
    }

    /** A region that cannot serve the version, and never did in this rollout, found it invalid before any user got it. */
    public static void unservable(Draft draft, Event.RegionCannotServe e, Applied at) {
        String key = Table.key(e.model(), e.region());
        draft.update(Table.TARGETS, key, t -> t.failing(new ServingTarget.Fault(e.version(), e.why())));
        boolean served = draft.get(Table.TARGETS, key).flatMap(ServingTarget::actual)
                .filter(actual -> actual.answersWith(e.version())).isPresent();
        if (!served) {
            Rollouts.latest(draft, e.model()).filter(r -> r.version().equals(e.version()))
                    .ifPresent(r -> part(draft, r.id(), e.region(), e, at));
        }
    }

    public static void actual(Draft draft, Event.ActualReported e, Applied at) {
        draft.update(Table.TARGETS, Table.key(e.model(), e.region()), t -> t.reported(e.actual()));
        List<RolloutId> awaiting = ReportDeadlines.awaiting(draft, e.model(), e.region()).toList();
        Leftovers.confirmed(draft, e.model(), e.region());
        Probations.reported(draft, e, at);
        awaiting.forEach(rollout -> ReportDeadlines.heard(draft, rollout));
    }

    public static void back(Draft draft, Event.RegionRolledBack e, Applied at) {
        boolean failedBefore = failedThere(draft, e);
        part(draft, e.rollout(), e.region(), e, at);
        Rollouts.of(draft, e.rollout()).filter(r -> r.state().analysed())
                .ifPresent(r -> draft.put(Table.ROLLOUTS, r.id().value(), r.in(r.state(), r.cause(), at.index())));
        if (!failedBefore && failedThere(draft, e)) {
            InconclusiveDecisions.outdatedByHarm(draft, e.rollout());
        }
        Rollouts.of(draft, e.rollout()).map(Rollout::model)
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

    public static void takenBack(Draft draft, Event.ModelRolledBack e, Applied at) {
        e.regions().forEach(region -> draft.put(Table.LAST_ROLLBACKS, Table.key(e.model(), region),
                new LastRollback(e.model(), region, e.version(), at.time(), at.index())));
        e.regions().forEach(region -> Rollouts.brought(draft, e.model(), e.version(), region)
                .ifPresent(rollout -> Leftovers.owes(draft, rollout, region)));
    }

    public static void rollbackVote(Draft draft, Event.RollbackVoteOpened e, Applied at) {
        draft.update(Table.ROLLOUTS, e.rollout().value(), r -> r.withRollbackVote(e.rollbackVote(), at.index()));
        Rollouts.of(draft, e.rollout())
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

    public static void settled(Draft draft, Event.RollbackVoteSettled e, Applied at) {
        Deadlines.end(draft, Deadline.Kind.ROLLBACK_VOTE, e.rollbackVote().value());
        draft.update(Table.ROLLBACK_VOTES, e.rollbackVote().value(),
                b -> b.settled(e.result(), e.counts(), at.index()));
        draft.delete(Table.OPEN_ROLLBACK_VOTES, e.rollbackVote().value());
    }
}
