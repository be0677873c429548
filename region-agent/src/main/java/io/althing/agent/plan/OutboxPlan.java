package io.althing.agent.plan;

import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Signature;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Telling the registry what the region did by itself, until the registry's own state shows it: in order and one at a time for each rollout, since no
 * rollout's vote may keep another's harm from being told. While a rollback vote on the rollout is open the verdict goes into it as a vote; if that
 * rollback vote leaves the version in place, the region opens one of its own.
 */
final class OutboxPlan {
    private OutboxPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        if (!now.local().contact().allowsForward(now.now())) {
            return List.of();
        }
        var actions = new ArrayList<AgentAction>();
        var told = new HashSet<String>();
        for (Outbox.Letter letter : now.local().outbox().waiting()) {
            Optional<RegionView.Part> part = part(now, letter.act());
            Optional<ServingTarget> failed = served(now, letter.act());
            Optional<String> known = failed.isPresent() ? Optional.empty() : known(part, letter.act());
            Optional<ServingTarget> promoted = promotedUncompared(now, part, letter.act());
            if (promoted.isPresent()) {
                actions.addAll(decline(now, letter, promoted.get()));
            } else if (known.isPresent()) {
                actions.add(new AgentAction.Acknowledge(letter.sequence(), known.get()));
            } else if (refused(now, letter.act()) && ReportPlan.reported(now) >= letter.sequence()) {
                actions.add(new AgentAction.Acknowledge(letter.sequence(), "the report stands for the verdict"));
            } else if (letter.act().failedAnalysis().filter(a -> told.add(a.journal().journal())).isPresent()) {
                actions.addAll(open(now, letter, part, failed));
            }
        }
        return actions;
    }

    private static Optional<RegionView.Part> part(AgentPlan.Situation now, JournalAct.WentBack act) {
        return now.view().rollouts().stream().filter(p -> p.rollout().id().equals(act.rollout())).findFirst();
    }

    /** Whether the registry has refused the verdict on a rollout that is over, as it does if another agent's came first. */
    static boolean refused(AgentPlan.Situation now, JournalAct.WentBack act) {
        Optional<RegionView.Part> part = part(now, act);
        Optional<ServingTarget> failed = served(now, act);
        return failed.isPresent() && part.filter(p -> p.rollout().state().analysed()).isEmpty()
                && now.local().asked().settled().contains(request(act.failedAnalysis().orElseThrow(), part, failed));
    }

    /** The region's target, if it would give all users the version that failed here. */
    private static Optional<ServingTarget> served(AgentPlan.Situation now, JournalAct.WentBack act) {
        return now.view().targets().stream()
                .filter(t -> act.failedAnalysis().isPresent() && t.model().equals(act.model())
                        && t.stable().equals(Optional.of(act.version())))
                .findFirst();
    }

    /** Like {@link #served}, for a version that could not be compared here, while its rollout can still take the region back. */
    private static Optional<ServingTarget> promotedUncompared(AgentPlan.Situation now, Optional<RegionView.Part> part,
            JournalAct.WentBack act) {
        boolean open = act.cause() == JournalAct.Cause.BROKEN_COMPARISON
                && part.filter(p -> p.rollout().state().analysed() && p.part().serves()).isPresent();
        return now.view().targets().stream().filter(t -> open && t.model().equals(act.model())
                && t.stable().equals(Optional.of(act.version())) && t.fault().isEmpty()).findFirst();
    }

    private static List<AgentAction> decline(AgentPlan.Situation now, Outbox.Letter letter, ServingTarget target) {
        JournalAct.WentBack act = letter.act();
        return now.tell(Ids.request("uncompared", act.rollout(), target.region(), target.index()),
                "outbox/" + act.rollout(), new Command.ReportUnservable(act.model(), target.region(), target.index(),
                        act.version(), now.local().concern(act.rollout()), Signature.UNSIGNED),
                letter.sequence());
    }

    /** How the registry's state shows that nothing remains to be told. */
    private static Optional<String> known(Optional<RegionView.Part> part, JournalAct.WentBack act) {
        if (part.isEmpty()) {
            return Optional.of("the rollout was followed by another");
        }
        if (!part.get().part().serves()) {
            return Optional.of("the registry has the region as " + part.get().part().phase());
        }
        boolean promoted = part.get().part().phase() == RegionRollout.Phase.PROMOTED;
        if (promoted && act.failedAnalysis().isEmpty()) {
            return Optional.of("the version was promoted here meanwhile; nothing was found against it");
        }
        return part.get().rollout().state().analysed() || part.get().rollout().state().active()
                ? Optional.empty()
                : Optional.of("the rollout is " + part.get().rollout().state());
    }

    private static List<AgentAction> open(AgentPlan.Situation now, Outbox.Letter letter, Optional<RegionView.Part> part,
            Optional<ServingTarget> failed) {
        Command.OpenRollbackVote verdict = letter.act().failedAnalysis().orElseThrow();
        boolean rollbackVoteOpen = now.view().rollbackVotes().stream().map(RegionView.RollbackVoteView::rollbackVote)
                .anyMatch(b -> b.rollout().equals(verdict.rollout()) && b.result() == RollbackVote.Result.OPEN);
        if (rollbackVoteOpen
                || part.filter(p -> p.rollout().state() == Rollout.State.AWAITING_APPROVAL).isPresent()) {
            return List.of();
        }
        return now.tell(request(verdict, part, failed), "outbox/" + verdict.rollout(), verdict, letter.sequence());
    }

    /** The registry is asked again when what it decides by has changed. */
    private static String request(Command.OpenRollbackVote verdict, Optional<RegionView.Part> part,
            Optional<ServingTarget> failed) {
        long revision = part.map(RegionView.Part::revision)
                .orElseGet(() -> failed.map(ServingTarget::index).orElse(0L));
        return Ids.request("failed-analysis", verdict.rollout(), verdict.region(), verdict.evidence().check(),
                revision);
    }
}
