package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A region with a veto keeps the version by its own vote; see {@code spec.rollbackVote.veto} in docs/reference/policy.md. */
class VetoTest {
    private static GlobalPolicy vetoOfEu(GlobalPolicy g) {
        GlobalPolicy.RollbackVoteRules v = g.rollbackVote();
        return Papers.voting(g,
                new GlobalPolicy.RollbackVoteRules(v.quorum(), v.votes(), List.of(Town.EU), v.alpha(), v.alphaVote(),
                        v.deadlineMillis(), v.onSilence(), 0, Optional.empty(), v.abortScope()));
    }

    /** A vote that ap-south opened by its failed analysis. */
    private static RollbackVoteId opened(Town town) {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        return vote;
    }

    private static RollbackVote.Result afterVote(Town town, RollbackVoteId vote, Region region, Vote.Choice choice) {
        town.does(Town.agent(region), Papers.vote(vote, region, choice, RegionEvidence.none()));
        return town.rollbackVote(vote).result();
    }

    @Test
    void the_vote_to_keep_beats_a_majority_for_rollback_that_came_first() {
        Town town = Town.serving(p -> p, VetoTest::vetoOfEu);
        RollbackVoteId vote = opened(town);
        assertThat(afterVote(town, vote, Town.US, Vote.Choice.ROLLBACK)).isEqualTo(RollbackVote.Result.OPEN);
        assertThat(afterVote(town, vote, Town.EU, Vote.Choice.KEEP)).isEqualTo(RollbackVote.Result.KEEP);
        assertThat(town.rollbackVote(vote).counts().orElseThrow().rule())
                .isEqualTo("veto of eu-west, which votes to keep the version");
        assertThat(town.target(Town.US).canary()).isPresent();
    }

    @Test
    void without_a_vote_to_keep_the_others_decide_as_soon_as_the_region_has_voted() {
        Town town = Town.serving(p -> p, VetoTest::vetoOfEu);
        RollbackVoteId vote = opened(town);
        assertThat(afterVote(town, vote, Town.US, Vote.Choice.ROLLBACK)).isEqualTo(RollbackVote.Result.OPEN);
        assertThat(afterVote(town, vote, Town.EU, Vote.Choice.ABSTAIN)).isEqualTo(RollbackVote.Result.ROLLBACK);
    }

    @Test
    void a_region_whose_own_checks_show_nothing_yet_is_awaited_until_the_deadline() {
        for (boolean inTime : new boolean[]{true, false}) {
            Town town = Town.serving(p -> p, VetoTest::vetoOfEu);
            RollbackVoteId vote = opened(town);
            town.does(Town.agent(Town.EU),
                    Papers.vote(vote, Town.EU, Vote.Choice.ABSTAIN, Papers.evidence(1, 0)));
            assertThat(afterVote(town, vote, Town.US, Vote.Choice.ROLLBACK)).isEqualTo(RollbackVote.Result.OPEN);
            assertCause(StepGates.next(town.state(), town.rollbackVote(vote).rollout(), Town.US, town.agreed())
                    .orElseThrow()).endsWith(Wait.OpenVote.class, "eu-west");
            if (inTime) {
                town.does(Town.agent(Town.EU),
                        Papers.vote(vote, Town.EU, Vote.Choice.KEEP, Papers.evidence(2, 0)));
            } else {
                town.passes(30_000);
            }
            assertThat(town.rollbackVote(vote).result())
                    .isEqualTo(inTime ? RollbackVote.Result.KEEP : RollbackVote.Result.ROLLBACK);
        }
    }

    @Test
    void its_vote_for_rollback_counts_as_any_other_and_its_silence_stops_nobody() {
        Town town = Town.serving(p -> p, g -> {
            GlobalPolicy veto = vetoOfEu(g);
            GlobalPolicy.RollbackVoteRules v = veto.rollbackVote();
            return Papers.voting(g,
                    new GlobalPolicy.RollbackVoteRules(v.quorum(), v.votes(), List.of(Town.AP, Town.EU), v.alpha(),
                            v.alphaVote(), v.deadlineMillis(), GlobalPolicy.OnSilence.KEEP, 0));
        });
        RollbackVoteId vote = opened(town);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.OPEN);
        assertThat(afterVote(town, vote, Town.US, Vote.Choice.ROLLBACK)).isEqualTo(RollbackVote.Result.OPEN);
        town.passes(30_000);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
    }

    /** v2 serves in the regions, and fails in ap-south, which catches up alone. */
    private static RolloutId failedCatchingUp(Town town, Region... earlier) {
        RolloutId first = town.rollout(Town.V2, earlier);
        for (Region region : earlier) {
            town.passes(1_000);
            town.promote(first, region);
        }
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        return id;
    }

    @Test
    void a_person_decides_for_the_others_if_a_region_with_a_veto_has_the_version_from_an_earlier_rollout() {
        Town town = Town.serving(p -> p, VetoTest::vetoOfEu);
        RolloutId id = failedCatchingUp(town, Town.US, Town.EU);
        town.confirmAll();
        assertThat(Town.REGIONS).map(region -> town.target(region).words()).containsExactly("v1", "v2", "v2");
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertCause(town.rollout(id).cause()).has(Cause.Spared.class, "eu-west", "us-east", "eu-west")
                .has(Cause.Spared.class, "digits", "v2");

        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(Town.REGIONS).map(region -> town.target(region).words()).containsOnly("v1");
    }

    @Test
    void a_person_decides_for_them_also_if_the_rollout_that_catches_up_names_all_regions() {
        for (boolean begun : new boolean[]{false, true}) {
            Town town = Town.serving(p -> p, VetoTest::vetoOfEu);
            RolloutId first = town.rollout(Town.V2, Town.US, Town.EU);
            town.promote(first, Town.US);
            town.passes(1_000);
            town.promote(first, Town.EU);
            RolloutId id = town.rollout(Town.V2);
            town.promote(id, Town.AP);
            if (begun) {
                town.promote(id, Town.US);
            }
            var vote = new RollbackVoteId(town.ulid());
            town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
            afterVote(town, vote, Town.US, Vote.Choice.ROLLBACK);
            assertThat(afterVote(town, vote, Town.EU, Vote.Choice.ROLLBACK)).isEqualTo(RollbackVote.Result.ROLLBACK);
            town.confirmAll();
            assertThat(Town.REGIONS).map(region -> town.target(region).words()).containsExactly("v1", "v2", "v2");
            assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
            assertCause(town.rollout(id).cause()).has(Cause.Spared.class, "eu-west", "us-east", "eu-west");

            town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
            assertThat(Town.REGIONS).map(region -> town.target(region).words()).containsOnly("v1");
        }
    }

    @Test
    void a_region_that_neither_takes_part_nor_serves_the_version_keeps_it_for_nobody() {
        Town town = Town.serving(p -> p, VetoTest::vetoOfEu);
        failedCatchingUp(town, Town.US);
        assertThat(town.target(Town.US).words()).isEqualTo("v1");
    }
}
