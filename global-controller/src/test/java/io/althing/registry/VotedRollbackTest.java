package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Where and how fast a version leaves when the regions vote for that. */
class VotedRollbackTest {
    private static Town reaching(GlobalPolicy.AbortScope scope) {
        return Town.serving(p -> p, g -> Papers.voting(g, scope, GlobalPolicy.OnSilence.ABSTAIN, Optional.of(2)));
    }

    private static RolloutId canary(Town town) {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        return id;
    }

    /** The canary fails in ap-south with so much evidence, in nats. */
    private static RollbackVoteId fails(Town town, RolloutId id, boolean minor, double nats) {
        var vote = new RollbackVoteId(town.ulid());
        Command.OpenRollbackVote c = Papers.failedAnalysis(town, vote, id, Town.AP);
        town.does(Town.agent(Town.AP), new Command.OpenRollbackVote(vote, id, Town.AP,
                Papers.evidence(c.evidence().check(), nats), c.basis(), minor, c.checkCounts(), c.journal(),
                c.signature()));
        return vote;
    }

    private static void votes(Town town, RollbackVoteId vote, Region region, Vote.Choice choice, double nats) {
        town.does(Town.agent(region), Papers.vote(vote, region, choice, Papers.evidence(1, nats)));
    }

    @Test
    void a_vote_for_rollback_reaches_as_far_as_the_global_policy_says() {
        for (GlobalPolicy.AbortScope scope : GlobalPolicy.AbortScope.values()) {
            Town town = reaching(scope);
            RolloutId id = canary(town);
            RollbackVoteId vote = fails(town, id, false, 4.7);
            if (scope == GlobalPolicy.AbortScope.REGION) {
                votes(town, vote, Town.US, Vote.Choice.ABSTAIN, 0);
            }
            votes(town, vote, Town.EU, Vote.Choice.ROLLBACK, 0);
            assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
            assertThat(town.part(id, Town.US).phase() == Phase.ROLLED_BACK)
                    .isEqualTo(scope != GlobalPolicy.AbortScope.REGION);
            assertThat(town.stored(Town.V2).quarantine().isPresent())
                    .isEqualTo(scope == GlobalPolicy.AbortScope.FLEET);
        }
    }

    @Test
    void where_each_region_goes_back_by_its_own_vote_all_are_asked_however_strong_the_first_one_s_evidence_is() {
        for (double nats : new double[]{4.7, 40}) {
            Town town = reaching(GlobalPolicy.AbortScope.REGION);
            RolloutId id = canary(town);
            RollbackVoteId vote = fails(town, id, false, nats);
            votes(town, vote, Town.EU, Vote.Choice.ROLLBACK, 0);
            assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.OPEN);
            votes(town, vote, Town.US, Vote.Choice.ROLLBACK, 3);
            assertThat(town.part(id, Town.US).phase()).isEqualTo(Phase.ROLLED_BACK);
        }
    }

    @Test
    void a_region_that_says_nothing_holds_up_such_a_vote_until_the_deadline() {
        Town town = reaching(GlobalPolicy.AbortScope.REGION);
        RolloutId id = canary(town);
        RollbackVoteId vote = fails(town, id, false, 40);
        votes(town, vote, Town.US, Vote.Choice.ROLLBACK, 3);
        town.passes(30_000);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.part(id, Town.US).phase()).isEqualTo(Phase.ROLLED_BACK);
    }

    @Test
    void a_minor_failure_leaves_in_steps_everywhere() {
        Town town = Town.serving();
        RolloutId id = canary(town);
        votes(town, fails(town, id, true, 4.7), Town.EU, Vote.Choice.ROLLBACK, 0);
        assertThat(town.part(id, Town.AP).gradual()).isTrue();
        assertThat(town.part(id, Town.US).gradual()).isTrue();
    }

    @Test
    void harm_that_a_critical_metric_shows_in_another_region_is_undone_at_once_everywhere() {
        Town town = Town.serving();
        RolloutId id = canary(town);
        RollbackVoteId vote = fails(town, id, true, 4.7);
        assertThat(town.part(id, Town.AP).gradual()).isTrue();
        votes(town, vote, Town.US, Vote.Choice.ROLLBACK, 4.7);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(Town.REGIONS).allSatisfy(r -> assertThat(town.part(id, r).gradual()).as(r.value()).isFalse());
    }
}
