package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What docs/operate/regions.md promises. */
class RegionStoryTest {
    private static final Region SA = new Region("sa-east");

    /** ap-south goes first and alone, and eu-west requires it. */
    private final Town town = Town.serving(
            p -> p.region().equals(Town.EU) ? p.with(new RegionPolicy.Gates(1, 60_000, List.of(Town.AP))) : p,
            g -> new GlobalPolicy(List.of(List.of(Town.AP), List.of(Town.US, Town.EU)), g.barrier(), 0, 1,
                    GlobalPolicy.QuorumRule.ALL, g.rollbackVote(), "", 20_000));

    private RegionRecord region(Region region) {
        return town.state().get(Table.REGIONS, region.value()).orElseThrow();
    }

    private RolloutId canary() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        return id;
    }

    private RolloutId finishedWithoutSilentRegion() {
        RolloutId id = canary();
        town.passes(20_000);
        town.does(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
        town.promote(id, Town.US);
        town.promote(id, Town.EU);
        return id;
    }

    @Test
    void later_waves_and_regions_that_require_a_silent_one_finish_without_it() {
        RolloutId id = finishedWithoutSilentRegion();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertCause(town.rollout(id).cause()).has(Cause.Partly.class);
        assertThat(Regions.advice(town.state(), region(Town.AP)).orElseThrow()).contains("may still serve digits v2");
        assertThat(town.rollout(town.rollout(Town.V3)).scope()).containsExactly(Town.EU, Town.US);
    }

    @Test
    void a_region_that_sends_heartbeats_or_that_nobody_waits_for_is_not_given_up() {
        town.passes(20_000);
        town.refused(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
        town.does(Town.agent(Town.AP), new Command.SendHeartbeat(Town.AP));
        RolloutId id = canary();
        town.passes(19_500);
        town.refused(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
        assertThat(ToldWaits.of(town.state(), id, Town.AP, new Clock(Town.NOON, town.agreed())).orElseThrow().detail())
                .contains("silent for 19 s");
    }

    @Test
    void a_region_that_returns_is_held_on_its_stable_version_and_what_it_missed_is_recorded() {
        finishedWithoutSilentRegion();
        var returned = (Event.RegionReturned) town.does(Town.agent(Town.AP), new Command.SendHeartbeat(Town.AP))
                .getFirst();
        assertThat(returned.conflicts())
                .containsExactly(new Conflict(Town.DIGITS, Optional.of(Town.V1), Town.V2, List.of(Town.EU, Town.US)));
        assertThat(town.target(Town.AP).words()).isEqualTo("v1");
        var follow = new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V2, List.of(Town.AP), "");
        assertCause(town.refused(Town.OPERATOR, follow)).has(RegionRefusal.IS_ON_HOLD, "ap-south");
        town.does(Town.OPERATOR, new Command.ReleaseRegion(Town.AP, ""));
        town.does(Town.OPERATOR, follow);
    }

    @Test
    void absence_takes_a_second_person_within_an_hour_and_only_a_person_ends_it() {
        var absent = new Command.DeclareRegionAbsent(Town.AP, "fire");
        town.does(Town.OPERATOR, absent);
        assertCause(town.refused(Town.OPERATOR, absent)).has(RegionRefusal.SECOND_PERSON);
        town.at(Town.NOON);
        town.does(Town.ADMIN, absent);
        assertThat(region(Town.AP).absent()).isFalse();
        town.does(Town.OPERATOR, absent);
        town.does(Town.agent(Town.AP), new Command.SendHeartbeat(Town.AP));
        assertThat(region(Town.AP).absent()).isTrue();
    }

    @Test
    void an_absent_region_leaves_the_agreement_on_policies_at_once() {
        town.agrees(Papers.approvedBy(2, Papers.regionPolicy(Town.AP)));
        town.absent(Town.US);
        assertThat(town.last()).contains(new Event.PolicySetActivated(2));
        town.does(Town.ADMIN, Papers.global());
    }

    @Test
    void an_absent_region_leaves_an_open_vote_at_once() {
        RolloutId id = town.rollout(Town.V2, Town.AP, Town.US);
        town.advance(id, Town.AP);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        town.absent(Town.US);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
    }

    @Test
    void a_hold_lets_later_waves_go_on_but_no_region_that_requires_the_held_one() {
        RolloutId id = canary();
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "maintenance"));
        assertThat(town.target(Town.AP).words()).isEqualTo("v1");
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        town.promote(id, Town.US);
        assertThat(town.target(Town.US).words()).isEqualTo("v2");
    }

    @Test
    void a_new_region_gets_no_version_before_its_policy_is_agreed_on() {
        town.does(Town.ADMIN, new Command.AddRegion(SA, "key of sa-east", ""));
        town.does(Town.agent(SA), new Command.SendHeartbeat(SA));
        assertCause(town.refused(Town.OPERATOR, new Command.ReleaseRegion(SA, "")))
                .has(RegionRefusal.NO_POLICY_FOR_REGION);
        town.agrees(Papers.regionPolicy(SA));
        List.of(Town.US, SA).forEach(r -> town.does(Town.agent(r), Papers.accept(r, 2, 2)));
        town.does(Town.OPERATOR, new Command.ReleaseRegion(SA, ""));
        town.promote(town.rollout(Town.V1, SA), SA);
        assertThat(town.target(SA).serving(Town.V1)).isTrue();
    }

    @Test
    void a_region_is_removed_only_when_it_is_drained_and_has_no_node() {
        var remove = new Command.RemoveRegion(Town.AP, "");
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "retiring"));
        assertCause(town.refused(Town.ADMIN, remove)).has(RegionRefusal.IN_SERVICE);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "retiring"));
        assertCause(town.refused(Town.ADMIN, remove)).has(RegionRefusal.HAS_NODES, "ap-south", "node-ap-south");
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-ap-south"), Town.AP, "127.0.0.1:10",
                Command.MembershipChange.REMOVED, ""));
        town.does(Town.ADMIN, remove);
        assertThat(town.stored(Town.V1).verifiedIn()).containsExactly(Town.EU);
        RolloutId id = town.rollout(Town.V2);
        List.of(Town.US, Town.EU).forEach(r -> town.promote(id, r));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_rollback_made_alone_is_recorded_once_with_the_promotions_made_meanwhile() {
        RolloutId id = finishedWithoutSilentRegion();
        var reported = (Event.LocalRollbackReported) town.does(Town.agent(Town.AP), Papers.alone(Town.AP, id, 3, false))
                .getFirst();
        assertThat(reported.conflicts()).containsExactly(Town.EU, Town.US);
        town.refused(Town.agent(Town.AP), Papers.alone(Town.AP, id, 3, false));
        assertThat(town.stored(Town.V2).quarantine()).isEmpty();
    }

    @Test
    void harm_that_a_region_reports_after_an_abort_stops_the_next_try() {
        RolloutId first = canary();
        town.does(Town.OPERATOR, new Command.AbortRollout(first, "ap-south is silent"));
        town.advance(town.rollout(Town.V2, Town.US), Town.US);
        town.does(Town.agent(Town.AP), Papers.alone(Town.AP, first, 1, true));
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(town.target(Town.US).words()).isEqualTo("v1");
    }

    @Test
    void a_vote_that_a_person_opened_names_that_person_when_it_stays_undecided() {
        RolloutId id = canary();
        town.does(Town.ADMIN, new Command.CallRollbackVote(id, "complaints"));
        assertThat(town.rollbackVote(town.rollout(id).rollbackVote().orElseThrow()).openedBy()).isEqualTo("adam");
        town.passes(30_000);
        assertCause(town.rollout(id).cause()).has(Cause.ResumeOrAbort.class, "adam");
    }

    @Test
    void harm_in_an_absent_region_opens_no_vote_but_asks_a_person() {
        RolloutId id = canary();
        town.promote(id, Town.AP);
        town.absent(Town.AP);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        assertThat(town.rollout(id).rollbackVote()).isEmpty();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(town.target(Town.AP).words()).isEqualTo("v1");
    }

    @Test
    void a_region_that_falls_silent_after_its_pass_takes_its_next_step_once_it_is_heard_from() {
        RolloutId id = canary();
        town.passed(id, Town.AP, true);
        town.passes(15_000);
        assertThat(town.waits(id, Town.AP)).isEqualTo("silent");

        town.heartbeat(Town.AP);
        assertThat(town.waits(id, Town.AP)).as("before it could report a rollback").isEqualTo("silent");
        town.returns(id, Town.AP);
        assertThat(town.waits(id, Town.AP)).isEqualTo("nothing");

        town.at(town.state().get(Table.CLOCK, Table.ONLY).orElseThrow().time().plusSeconds(60));
        town.passes(1);
        assertThat(town.waits(id, Town.AP)).as("after a pause, in which no agreed time passes").isEqualTo("silent");
        assertThat(Silence.heartbeatDue(town.state(), Town.AP)).isPresent();
    }
}
