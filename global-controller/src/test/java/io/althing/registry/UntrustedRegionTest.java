package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Where one region may lie, one region never decides. */
class UntrustedRegionTest {
    private static final RollbackVoteId ID = new RollbackVoteId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final RollbackVote ROLLBACK_VOTE = new RollbackVote(ID, new RolloutId(ID.value()), Town.DIGITS,
            Town.V2,
            Optional.of(Town.AP), Town.REGIONS, 1, Optional.empty(), false, RollbackVote.Result.OPEN, Optional.empty(),
            Instant.EPOCH, 1);

    private static GlobalPolicy.RollbackVoteRules rules(GlobalPolicy.QuorumRule quorum, int weightOfAp,
            GlobalPolicy.OnSilence silence, Region... veto) {
        var votes = new TreeMap<Region, Integer>();
        votes.put(Town.AP, weightOfAp);
        return new GlobalPolicy.RollbackVoteRules(quorum, votes, Arrays.asList(veto), new BigDecimal("0.001"),
                new BigDecimal("0.1"), 1, silence, 1);
    }

    private static Vote vote(Region region, Vote.Choice choice, double nats) {
        return new Vote(ID, region, choice, Papers.evidence(1, nats), "", Town.signed(region), Instant.EPOCH);
    }

    private static RollbackVote.Result result(GlobalPolicy.RollbackVoteRules rules, Vote... votes) {
        return VoteCounting.atDeadline(rules, ROLLBACK_VOTE, List.of(votes)).result();
    }

    @Test
    void it_decides_neither_by_quorum_nor_by_weight_nor_by_the_others_silence_nor_by_its_own_evidence() {
        Vote loud = vote(Town.AP, Vote.Choice.ROLLBACK, 500);
        GlobalPolicy.OnSilence abstain = GlobalPolicy.OnSilence.ABSTAIN;
        assertThat(result(rules(GlobalPolicy.QuorumRule.ANY, 1, abstain), loud))
                .isEqualTo(RollbackVote.Result.UNDECIDED);
        assertThat(result(rules(GlobalPolicy.QuorumRule.MAJORITY, 9, abstain), loud))
                .isEqualTo(RollbackVote.Result.UNDECIDED);
        assertThat(result(rules(GlobalPolicy.QuorumRule.MAJORITY, 1, GlobalPolicy.OnSilence.ROLLBACK), loud))
                .isEqualTo(RollbackVote.Result.UNDECIDED);
        assertThat(result(rules(GlobalPolicy.QuorumRule.MAJORITY, 9, abstain), vote(Town.AP, Vote.Choice.KEEP, 0)))
                .isEqualTo(RollbackVote.Result.UNDECIDED);
        assertThat(result(rules(GlobalPolicy.QuorumRule.MAJORITY, 1, abstain), loud,
                vote(Town.US, Vote.Choice.ABSTAIN, 0), vote(Town.EU, Vote.Choice.ABSTAIN, 0)))
                .isEqualTo(RollbackVote.Result.UNDECIDED);
    }

    @Test
    void a_count_with_enough_votes_of_too_few_regions_says_what_is_missing() {
        var rules = rules(GlobalPolicy.QuorumRule.MAJORITY, 1, GlobalPolicy.OnSilence.ROLLBACK);
        List<Vote> votes = List.of(vote(Town.AP, Vote.Choice.ROLLBACK, 5), vote(Town.US, Vote.Choice.ABSTAIN, 0));
        assertThat(VoteCounting.atDeadline(rules, ROLLBACK_VOTE, votes).counts().rule())
                .endsWith("2 needed; by untrustedRegions, 2 regions must vote for it themselves, and 1 did");
        assertThat(VoteCounting.count(rules, ROLLBACK_VOTE, votes).counts().rule())
                .isEqualTo("open: 1 of 3 votes for rollback, 2 needed");
    }

    @Test
    void two_regions_decide_and_so_does_a_veto_to_keep() {
        Vote one = vote(Town.AP, Vote.Choice.ROLLBACK, 5);
        assertThat(result(rules(GlobalPolicy.QuorumRule.MAJORITY, 1, GlobalPolicy.OnSilence.ABSTAIN), one,
                vote(Town.US, Vote.Choice.ROLLBACK, 0))).isEqualTo(RollbackVote.Result.ROLLBACK);
        GlobalPolicy.RollbackVoteRules vetoed = rules(GlobalPolicy.QuorumRule.MAJORITY, 1,
                GlobalPolicy.OnSilence.ABSTAIN, Town.AP);
        assertThat(result(vetoed, one)).isEqualTo(RollbackVote.Result.UNDECIDED);
        assertThat(result(vetoed, vote(Town.AP, Vote.Choice.KEEP, 0))).isEqualTo(RollbackVote.Result.KEEP);
    }
}
