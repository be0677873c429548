package io.althing.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.Outbox;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RollbackVote;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackVotePlanTest {
    private static final Region EU = new Region("eu-west");
    private static final Region US = new Region("us-east");
    private static final ModelName DIGITS = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final RollbackVoteId VOTE = new RollbackVoteId(ROLLOUT.value());

    /** A region whose evidence of harm is 5 to 1. */
    private static LocalState local() {
        var metric = new RegionEvidence.Metric("accuracy", MetricRule.Kind.RATE, "x", BigDecimal.ONE,
                Collections.nCopies(7, LogWealth.ONE), new RegionEvidence.ArmCounts(100, 0),
                new RegionEvidence.ArmCounts(100, 0));
        var analysis = new AnalysisState(DIGITS, ROLLOUT, 0, 1_000, 0,
                new RegionEvidence(3, LogWealth.of(Math.log(5)), LogWealth.ONE, List.of(metric)),
                AnalysisState.AnalysisResult.CONTINUE, "so far", 100, 100);
        return new LocalState(US, Optional.empty(), new LocalState.Contact(0, true, 0), Map.of(), Set.of(), Map.of(),
                Map.of(ROLLOUT, analysis), Outbox.empty(), Map.of(), Map.of(),
                new LocalState.Asked(Set.of(), Set.of()));
    }

    private static GlobalPolicy global(String alphaVote) {
        GlobalPolicy builtIn = Policies.builtInGlobal(List.of(EU, US));
        GlobalPolicy.RollbackVoteRules rules = builtIn.rollbackVote();
        return new GlobalPolicy(builtIn.waves(), builtIn.barrier(), 0, 1, builtIn.policyQuorum(),
                new GlobalPolicy.RollbackVoteRules(rules.quorum(), rules.votes(), rules.veto(), rules.alpha(),
                        new BigDecimal(alphaVote), rules.deadlineMillis(), rules.onSilence(), 0));
    }

    /** What the region votes, under the policies then and now, after it voted so before. */
    private static Stream<Command.CastVote> votes(String then, String active, Vote... before) {
        var vote = new RollbackVote(VOTE, ROLLOUT, DIGITS, new VersionId("v2"),
                Optional.of(EU), List.of(EU, US), 30_000, Optional.empty(), false, RollbackVote.Result.OPEN,
                Optional.empty(), Instant.EPOCH, 20);
        var view = new RegionView(US, "town", 20, 0, 2, List.of(), List.of(),
                List.of(new RegionView.RollbackVoteView(vote, List.of(before),
                        Optional.of(global(then).rollbackVote()), Optional.empty())),
                Optional.empty(), List.of(), Optional.empty(), global(active), new TreeMap<>());
        return AgentPlan.plan(view, local(), new AgentTime(0, Instant.EPOCH)).actions().stream()
                .filter(AgentAction.Tell.class::isInstance).map(AgentAction.Tell.class::cast)
                .map(AgentAction.Tell::command).map(Command.CastVote.class::cast);
    }

    @ParameterizedTest
    @CsvSource({"0.5,0.1,ROLLBACK", "0.1,0.5,ABSTAIN"})
    void a_region_votes_by_the_policies_with_which_the_rollout_began(String then, String active, Vote.Choice choice) {
        assertThat(votes(then, active)).extracting(Command.CastVote::choice).containsExactly(choice);
    }

    @ParameterizedTest
    @CsvSource({"2,1", "4,0"})
    void a_region_votes_again_once_its_evidence_has_doubled_since_that_of_all_together_decides(double before,
            int again) {
        var former = new Vote(VOTE, US, Vote.Choice.ABSTAIN,
                new RegionEvidence(1, LogWealth.of(Math.log(before)), LogWealth.ONE,
                        local().analyses().values().iterator().next().evidence().metrics()),
                "", Signature.UNSIGNED,
                Instant.EPOCH);
        assertThat(votes("0.1", "0.1", former)).hasSize(again);
    }
}
