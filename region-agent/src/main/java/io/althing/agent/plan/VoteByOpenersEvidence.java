package io.althing.agent.plan;

import io.althing.codec.RecordJson;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.Probation;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RollbackVote;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.Blob;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The vote of a region that has no checks of its own, or none that speak to a failed probation. */
final class VoteByOpenersEvidence {
    private static final RecordJson JSON = new RecordJson();

    private VoteByOpenersEvidence() {}

    /** The vote, unsigned, or nothing while the counts are still being fetched. */
    static Optional<Command.CastVote> vote(AgentPlan.Situation now, RegionView.RollbackVoteView view,
            GlobalPolicy.RollbackVoteRules rules) {
        RollbackVote rollbackVote = view.rollbackVote();
        if (rollbackVote.checkCounts().isEmpty() || rollbackVote.opener().isEmpty()) {
            return Optional.of(abstain(now, rollbackVote, "no checks here, and none came with the request to vote"));
        }
        if (rules.untrustedRegions() > 0) {
            return Optional
                    .of(abstain(now, rollbackVote, "no checks here, and the word of " + rollbackVote.opener().get()
                            + " alone does not suffice where regions may be untrue"));
        }
        Optional<RegionPolicy> own = now.view().rollouts().stream()
                .filter(p -> p.rollout().id().equals(rollbackVote.rollout())).map(RegionView.Part::policy).findFirst();
        Optional<Blob> counts = view.checkCounts().or(() -> rollbackVote.checkCounts().map(now.local().blobs()::get));
        return own.flatMap(policy -> counts.map(blob -> replay(now, policy, rollbackVote, blob, onProbation(view))));
    }

    /** Whether the version failed its probation where the vote was opened. */
    static boolean onProbation(RegionView.RollbackVoteView view) {
        return view.votes().stream().anyMatch(
                vote -> view.rollbackVote().opener().equals(Optional.of(vote.region()))
                        && Probation.gave(vote.evidence()));
    }

    private static Command.CastVote replay(AgentPlan.Situation now, RegionPolicy own, RollbackVote rollbackVote,
            Blob counts, boolean onProbation) {
        if (!AnalysisSettings.judges(own) && !onProbation) {
            return abstain(now, rollbackVote, "no checks here, and the policy of this region has no metrics");
        }
        CheckRecord record;
        LogWealth peak;
        try {
            record = CheckRecord.read(JSON, counts);
            peak = record.evidence(own);
        } catch (RecordJson.Problem | IllegalArgumentException e) {
            return abstain(now, rollbackVote,
                    "the counts of " + rollbackVote.opener().orElseThrow() + " cannot be read: " + e.getMessage());
        }
        List<String> otherwise = record.countedOtherwise(own);
        boolean harmful = peak.atLeast(VoteCounting.bound(own.analysis().alphaRollback()));
        String basis = String.format(Locale.ROOT,
                "%s of %s give evidence of 1 in %s under this region's policy, which needs %s%s",
                onProbation
                        ? "the failures in the probation"
                        : "no checks here; the " + (record.checks().isEmpty() ? 0 : record.checks().getLast().index())
                                + " checks",
                rollbackVote.opener().orElseThrow(),
                peak.oneIn(), PolicyRules.odds(own.analysis().alphaRollback()),
                otherwise.isEmpty()
                        ? ""
                        : "; " + otherwise.size() + " of its metrics, such as " + otherwise.getFirst()
                                + ", were counted with another kind, cap or direction and left out");
        return RollbackVotePlan.unsigned(now, rollbackVote, harmful ? Vote.Choice.ROLLBACK : Vote.Choice.ABSTAIN,
                new RegionEvidence(0, peak, LogWealth.ONE, List.of()), basis);
    }

    private static Command.CastVote abstain(AgentPlan.Situation now, RollbackVote rollbackVote, String basis) {
        return RollbackVotePlan.unsigned(now, rollbackVote, Vote.Choice.ABSTAIN, RegionEvidence.none(), basis);
    }
}
