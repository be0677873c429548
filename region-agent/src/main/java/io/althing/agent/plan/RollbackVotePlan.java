package io.althing.agent.plan;

import io.althing.agent.journal.Outbox;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Voting in open rollback votes: by the region's own checks, else by what the opener's counts say under the region's own policy. */
final class RollbackVotePlan {
    private RollbackVotePlan() {}

    static Command.CastVote unsigned(AgentPlan.Situation now, RollbackVote rollbackVote, Vote.Choice choice,
            RegionEvidence evidence, String basis) {
        return new Command.CastVote(rollbackVote.id(), now.view().region(), choice, evidence, basis,
                Signature.UNSIGNED);
    }

    static List<AgentAction> actions(AgentPlan.Situation now) {
        return now.each(now.view().rollbackVotes(), view -> "rollback vote " + view.rollbackVote().id(),
                view -> vote(now, view));
    }

    private static List<AgentAction> vote(AgentPlan.Situation now, RegionView.RollbackVoteView view) {
        RollbackVote rollbackVote = view.rollbackVote();
        if (rollbackVote.result() != RollbackVote.Result.OPEN || !rollbackVote.voters().contains(now.view().region())
                || now.local().asked().lanes().contains(lane(rollbackVote.id()))) {
            return List.of();
        }
        Optional<Vote> former = view.votes().stream().filter(v -> v.region().equals(now.view().region())).findFirst();
        GlobalPolicy.RollbackVoteRules rules = view.rules().orElseGet(() -> now.view().global().rollbackVote());
        Optional<Command.CastVote> own = ownChecks(now, rollbackVote, rules.alphaVote())
                // that a canary was well says nothing of the version under full load
                .filter(vote -> vote.choice() == Vote.Choice.ROLLBACK || !VoteByOpenersEvidence.onProbation(view));
        var actions = new ArrayList<AgentAction>();
        if (own.isEmpty() && former.isEmpty() && view.checkCounts().isEmpty()) {
            actions.addAll(missing(now, rollbackVote));
        }
        own.or(() -> former.isPresent() || leftToLeader(now, rollbackVote)
                ? Optional.empty()
                : VoteByOpenersEvidence.vote(now, view, rules))
                .flatMap(vote -> forRegion(now, rollbackVote, vote, former)).filter(vote -> replaces(vote, former))
                .ifPresent(vote -> actions.addAll(cast(now, vote)));
        return actions;
    }

    /** Whether the region's leader may have checks. */
    private static boolean leftToLeader(AgentPlan.Situation now, RollbackVote rollbackVote) {
        return !now.team().leads() && now.view().rollouts().stream()
                .filter(part -> part.rollout().id().equals(rollbackVote.rollout()))
                .anyMatch(part -> part.part().serves() || part.part().lastCheck() > 0);
    }

    /** Of several agents any may vote for rollback, and none takes that vote back; the other votes are the leader's. */
    private static Optional<Command.CastVote> forRegion(AgentPlan.Situation now, RollbackVote rollbackVote,
            Command.CastVote vote, Optional<Vote> former) {
        Team team = now.team();
        boolean harm = vote.choice() == Vote.Choice.ROLLBACK;
        boolean may = former.filter(v -> v.choice() == Vote.Choice.ROLLBACK)
                .map(v -> harm && vote.evidence().rollback().atLeast(v.evidence().rollback()))
                .orElse(harm || team.leads());
        long last = former.map(v -> v.evidence().check()).orElse(-1L);
        boolean withdraws = former.filter(v -> v.choice() == Vote.Choice.KEEP).isPresent()
                && doubts(now, rollbackVote.rollout());
        // an agent that has lost its checks numbers the new ones below its own vote, even if it acts alone
        RegionEvidence evidence = (harm && may) || withdraws
                ? Team.above(last, vote.evidence())
                : team.after(last, vote.evidence());
        boolean stands = !harm && former.filter(v -> v.choice() == Vote.Choice.ROLLBACK).isPresent()
                && countedNobody(now, rollbackVote.rollout());
        return (team.alone() && !stands) || may
                ? Optional.of(new Command.CastVote(vote.rollbackVote(), vote.region(), vote.choice(), evidence,
                        vote.basis(), vote.signature()))
                : Optional.empty();
    }

    private static boolean countedNobody(AgentPlan.Situation now, RolloutId rollout) {
        AnalysisState state = now.local().analyses().get(rollout);
        return state != null && !state.counted();
    }

    private static boolean doubts(AgentPlan.Situation now, RolloutId rollout) {
        AnalysisState state = now.local().analyses().get(rollout);
        return state != null && now.view().rollouts().stream()
                .anyMatch(part -> part.rollout().id().equals(rollout) && AnalysisPlan.doubts(part, state));
    }

    /**
     * A region votes again when it thinks otherwise, and when its evidence of harm has doubled or halved: the registry combines that of all. So it
     * does once it has users of its own: a rollback waits for a veto only if its vote shows checks.
     */
    private static boolean replaces(Command.CastVote vote, Optional<Vote> former) {
        boolean firstChecks = former.filter(v -> v.evidence().metrics().isEmpty()).isPresent()
                && AnalysisState.counted(vote.evidence());
        return former.filter(v -> v.evidence().check() >= vote.evidence().check()
                || (!firstChecks && v.choice() == vote.choice() && Math.abs(v.evidence().rollback().toDouble()
                        - vote.evidence().rollback().toDouble()) < Math.log(2)))
                .isEmpty();
    }

    private static List<AgentAction> cast(AgentPlan.Situation now, Command.CastVote vote) {
        return now.tell(
                Ids.request("vote", vote.rollbackVote(), vote.region(), vote.evidence().check(), vote.choice(),
                        Ids.digest(vote.basis())),
                lane(vote.rollbackVote()), vote);
    }

    private static String lane(RollbackVoteId rollbackVote) {
        return "vote/" + rollbackVote;
    }

    private static List<AgentAction> missing(AgentPlan.Situation now, RollbackVote rollbackVote) {
        return rollbackVote.checkCounts().map(now::fetch).orElseGet(List::of);
    }

    private static Optional<Command.CastVote> ownChecks(AgentPlan.Situation now, RollbackVote rollbackVote,
            BigDecimal alpha) {
        Optional<Command.CastVote> failed = now.local().outbox().all().stream().map(Outbox.Letter::act)
                .filter(act -> act.rollout().equals(rollbackVote.rollout()))
                .flatMap(act -> act.failedAnalysis().stream())
                .findFirst()
                .map(own -> unsigned(now, rollbackVote, Vote.Choice.ROLLBACK, own.evidence(),
                        Vote.FAILED_TOO + own.basis()));
        return failed.or(() -> Optional.ofNullable(now.local().analyses().get(rollbackVote.rollout()))
                .filter(state -> !state.evidence().metrics().isEmpty())
                .map(state -> byChecks(now, rollbackVote, state, alpha)));
    }

    /** Whether the analysis may vote for rollback. Once another policy set is active, only an open vote tells the rules with which the rollout began. */
    static boolean objects(AgentPlan.Situation now, Rollout rollout, AnalysisState state) {
        BigDecimal alpha = now.view().rollbackVotes().stream()
                .filter(view -> view.rollbackVote().rollout().equals(rollout.id()))
                .map(view -> view.rules().orElseGet(() -> now.view().global().rollbackVote()).alphaVote()).findFirst()
                .orElse(rollout.policySet() == now.view().policySet()
                        ? now.view().global().rollbackVote().alphaVote()
                        : PolicyRanges.ALPHA.most());
        return state.evidence().rollback().atLeast(VoteCounting.bound(alpha));
    }

    private static Command.CastVote byChecks(AgentPlan.Situation now, RollbackVote rollbackVote, AnalysisState state,
            BigDecimal alpha) {
        String checks = "by its own " + state.evidence().check() + " checks: ";
        if (state.evidence().rollback().atLeast(VoteCounting.bound(alpha))) {
            return unsigned(now, rollbackVote, Vote.Choice.ROLLBACK, state.evidence(),
                    checks + "evidence of harm reached " + PolicyRules.odds(alpha));
        }
        if (state.result() != AnalysisState.AnalysisResult.PROMOTE || !now.team().noneHoldsUp(rollbackVote.rollout())) {
            return unsigned(now, rollbackVote, Vote.Choice.ABSTAIN, state.evidence(),
                    checks + "neither harm nor safety is shown yet");
        }
        return state.evidence().metrics().stream()
                .filter(metric -> metric.canary().trials() == 0 && !MetricNames.mayBeAbsent(metric.name())).findFirst()
                .map(unseen -> unsigned(now, rollbackVote, Vote.Choice.ABSTAIN, state.evidence(),
                        checks + unseen.name() + " has no value of the canary yet"))
                .orElseGet(
                        () -> unsigned(now, rollbackVote, Vote.Choice.KEEP, state.evidence(), checks + state.words()));
    }
}
