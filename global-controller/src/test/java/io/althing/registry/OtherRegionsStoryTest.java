package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What it means for the other regions when some roll a version back. */
class OtherRegionsStoryTest {
    private final Town town = Town.serving();

    private static void failsIn(Town town, RolloutId id, Region first, Region second) {
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(first), Papers.failedAnalysis(town, vote, id, first));
        town.does(Town.agent(second), Papers.vote(vote, second, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
    }

    static GlobalPolicy byWave(GlobalPolicy g) {
        return Papers.voting(g, GlobalPolicy.AbortScope.WAVE, GlobalPolicy.OnSilence.ABSTAIN, Optional.empty());
    }

    @Test
    void a_region_that_has_the_version_from_an_earlier_rollout_follows_the_vote() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId rest = town.rollout(Town.V2, Town.EU, Town.US);
        town.advance(rest, Town.US);
        town.confirm(Town.US);
        failsIn(town, rest, Town.US, Town.EU);
        assertThat(town.target(Town.AP).stable()).contains(Town.V1);
    }

    @Test
    void the_last_region_refuses_the_version_before_any_traffic_and_the_others_keep_it() {
        Town served = Town.serving();
        RolloutId id = served.rollout(Town.V2);
        served.promote(id, Town.AP);
        served.promote(id, Town.US);
        served.confirmAll();
        served.does(Town.agent(Town.EU),
                new Command.ReportFinding(id, Town.EU, Finding.INVALID, "accuracy 0.8", Town.signed(Town.EU)));
        assertThat(served.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(served.target(Town.AP).stable()).contains(Town.V2);
    }

    @Test
    void one_region_that_cannot_load_the_version_does_not_end_the_rollout_for_those_that_wait() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.cannotServe(Town.AP, Town.V2, "no memory");
        assertThat(town.part(id, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        town.promote(id, Town.US);
        town.confirmAll();
        town.passes(1_000);
        town.promote(id, Town.EU);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
    }

    @Test
    void the_second_wave_does_not_start_when_the_whole_first_wave_voted_for_a_rollback() {
        Town waves = Town.serving(p -> p, OtherRegionsStoryTest::byWave);
        RolloutId id = waves.rollout(Town.V2);
        waves.advance(id, Town.AP);
        waves.advance(id, Town.US);
        waves.confirmAll();
        failsIn(waves, id, Town.AP, Town.US);
        assertCause(waves.part(id, Town.EU).cause()).has(Cause.WaveRolledBack.class, "ap-south", "us-east")
                .has(Cause.WaveRolledBack.class, "eu-west", "digits", "v2");
        assertThat(waves.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void the_second_wave_does_not_start_when_a_person_rolled_the_whole_first_wave_back() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP, Town.US));
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void a_rollback_in_one_region_leaves_the_others_their_way_back() {
        town.live(Town.V2);
        RolloutId next = town.rollout(Town.V3, Town.AP, Town.US);
        town.promote(next, Town.AP);
        town.promote(next, Town.US);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        assertThat(town.stored(Town.V2).quarantine()).isEmpty();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        assertThat(town.target(Town.AP).stable()).contains(Town.V2);
        assertThat(town.target(Town.EU).stable()).contains(Town.V1);
    }

    @Test
    void the_second_wave_does_not_start_when_the_whole_first_wave_went_back_while_it_was_cut_off() {
        RolloutId id = town.rollout(Town.V2);
        for (Region region : List.of(Town.AP, Town.US)) {
            town.advance(id, region);
            ServingTarget target = town.target(region);
            town.does(Town.agent(region), new Command.ReportActual(Town.DIGITS, region, new ServingTarget.Actual(
                    target.index(), target.stable(), Optional.empty(), 0, Town.NOON), "", Town.signed(region)));
        }
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void the_next_rollout_ends_the_monitoring_of_one_that_a_region_has_left() {
        Town open = Town.serving(p -> Papers.approvedBy(0, p).with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);
        RolloutId first = open.rollout(Town.V2, Town.AP, Town.US);
        open.promote(first, Town.AP);
        open.does(Town.OPERATOR, open.rollback(Optional.of(Town.V2), Town.US));
        open.confirmAll();
        assertThat(open.rollout(first).state()).isEqualTo(Rollout.State.MONITORING);
        open.rollout(Town.V3);
        assertThat(open.rollout(first).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
    }

    @Test
    void a_rollback_in_a_region_that_served_the_version_earlier_leaves_its_rollout_elsewhere_alone() {
        Town later = Town.serving();
        later.live(Town.V2);
        RolloutId id = later.rollout(Town.V1, Town.AP);
        later.advance(id, Town.AP);
        later.confirmAll();
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V1), Town.US));
        assertThat(later.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        assertThat(later.part(id, Town.AP).phase()).isEqualTo(RegionRollout.Phase.CANARY);
    }

    private static RolloutId votedDownWhileApSouthIsSilent(Town in) {
        in.promote(in.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId rest = in.rollout(Town.V2, Town.EU, Town.US);
        in.advance(rest, Town.US);
        failsIn(in, rest, Town.US, Town.EU);
        in.confirm(Town.US);
        return rest;
    }

    @Test
    void a_rollback_is_not_over_until_a_region_outside_the_rollout_has_confirmed_it() {
        RolloutId rest = votedDownWhileApSouthIsSilent(town);
        assertThat(town.rollout(rest).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.confirm(Town.AP);
        assertThat(town.rollout(rest).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void a_rollback_that_a_region_outside_the_rollout_never_confirms_is_escalated() {
        RolloutId rest = votedDownWhileApSouthIsSilent(town);
        town.passes(301_000);
        assertThat(town.rollout(rest).state()).isEqualTo(Rollout.State.ESCALATED);
        assertCause(town.rollout(rest).cause()).has(Cause.RollbackUnconfirmed.class, "ap-south", "v2");
    }

    @Test
    void an_abort_tells_that_a_region_outside_the_rollout_has_its_first_version_from_an_earlier_one() {
        Town first = Town.withModel();
        first.promote(first.rollout(Town.V1, Town.US), Town.US);
        RolloutId id = first.rollout(Town.V1, Town.AP);
        first.does(Town.OPERATOR, new Command.AbortRollout(id, "wait"));
        assertCause(first.rollout(id).cause()).is(Cause.Aborted.class, "olga", "wait")
                .has(Cause.StillServed.class, "v1", "us-east", "STOP_IF_HARMFUL")
                .endsWith(Cause.StillServed.class, "digits", "us-east", "STOP_IF_HARMFUL");
    }

    @Test
    void nobody_is_told_to_try_again_in_a_region_that_served_the_version_before() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId id = town.rollout(Town.V2, Town.AP, Town.US);
        town.advance(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(301_000);
        assertCause(town.rollout(id).cause()).is(Cause.NotConfirmedInTime.class, "ap-south");
    }
}
