package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.core.Leftovers;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What follows for the others when a region or a version leaves. */
class LeavingStoryTest {
    private Town town = Town.serving();

    @Test
    void the_advice_to_take_out_the_last_region_of_a_wave_says_that_later_waves_leave_too() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.passes(2_000);
        assertCause(waitsFor(id, AP)).is(Wait.UnconfirmedStep.class, AP, "not strands", "not stop");
        town.does(OPERATOR, town.rollback(Optional.of(V2), US));
        assertCause(waitsFor(id, AP)).is(Wait.UnconfirmedStep.class, "strands");
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        assertThat(town.part(id, EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void so_does_the_advice_to_take_out_a_required_region_without_users() {
        RolloutId id = europeRequiresAsia();
        town.promote(id, US);
        town.advance(id, AP);
        town.confirm(AP);
        town.passes(2_000);
        assertCause(waitsFor(id, AP)).is(Wait.Evidence.class, "strands");
    }

    @Test
    void a_region_that_was_absent_holds_up_nobody_when_it_is_put_on_hold_later() {
        RolloutId id = europeRequiresAsia();
        town.absent(AP);
        town.does(ADMIN, new Command.ReturnRegion(AP, ""));
        town.does(OPERATOR, new Command.ReleaseRegion(AP, ""));
        town.does(OPERATOR, new Command.HoldRegion(AP, "repair"));
        assertThat(town.part(id, EU).phase()).isEqualTo(RegionRollout.Phase.WAITING);
    }

    @Test
    void a_required_region_on_hold_is_not_said_to_have_rolled_back() {
        RolloutId id = europeRequiresAsia();
        town.does(OPERATOR, new Command.HoldRegion(AP, "repair"));
        assertCause(town.part(id, EU).cause()).is(Cause.AwaitedLeft.class, "ap-south");
    }

    @Test
    void a_vote_is_counted_without_the_abstention_of_an_absent_region() {
        RolloutId id = town.rollout(V2);
        town.does(OPERATOR, new Command.CallRollbackVote(id, "doubts"));
        RollbackVoteId vote = town.rollout(id).rollbackVote().orElseThrow();
        town.does(Town.agent(AP), Papers.vote(vote, AP, Vote.Choice.ABSTAIN, Papers.evidence(1, -6)));
        town.absent(AP);
        town.does(Town.agent(US), Papers.vote(vote, US, Vote.Choice.ROLLBACK, Papers.evidence(1, 9)));
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.rollbackVote(vote).counts().orElseThrow().abstain()).isZero();
    }

    @Test
    void users_go_on_to_the_newer_version_if_the_way_back_cannot_be_loaded() {
        RolloutId id = loading();
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(RegionView.of(town.state(), AP, 0).back()).containsEntry(Town.DIGITS, V3);
        town.cannotServe(AP, Town.V1, "gone");
        assertThat(town.target(AP).words()).isEqualTo("v3");
        assertThat(town.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.PROMOTED);
        assertThat(Leftovers.of(town.state(), Town.DIGITS, AP).skipped()).as("nobody is told to bring v1 back")
                .isEmpty();
    }

    @Test
    void the_advice_to_take_out_the_last_region_that_compares_says_that_new_regions_leave_too() {
        town = Town.serving(p -> p, g -> new GlobalPolicy(g.waves(), GlobalPolicy.Barrier.FREE, 0, 1, g.policyQuorum(),
                g.rollbackVote()));
        town.does(OPERATOR, new Command.StopServing(Town.DIGITS, List.of(EU), "moved"));
        RolloutId id = town.rollout(V2, AP, EU);
        town.advance(id, AP);
        town.passes(2_000);
        assertCause(waitsFor(id, AP)).is(Wait.UnconfirmedStep.class, "strands");
    }

    @Test
    void evidence_decides_a_vote_whose_opener_abstained_and_is_absent() {
        RollbackVoteId vote = ofAbsentOpener(g -> g);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
    }

    @Test
    void a_vote_for_the_rollback_of_a_wave_that_is_absent_pauses_the_rollout() {
        RollbackVoteId vote = ofAbsentOpener(g -> OtherRegionsStoryTest.byWave(new GlobalPolicy(
                List.of(List.of(AP), List.of(US, Town.EU)), GlobalPolicy.Barrier.FREE, 0, 1, g.policyQuorum(),
                g.rollbackVote())));
        assertThat(town.rollout(town.rollbackVote(vote).rollout()).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void a_vote_for_the_rollback_of_a_wave_that_is_absent_pauses_a_monitoring() {
        assertThat(votedDownInAnAbsentWave().state()).isEqualTo(Rollout.State.PAUSED);
    }

    private Rollout votedDownInAnAbsentWave() {
        town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 60_000)),
                g -> OtherRegionsStoryTest
                        .byWave(new GlobalPolicy(List.of(List.of(AP), List.of(US, Town.EU)), g.barrier(),
                                0, 1, g.policyQuorum(), g.rollbackVote())));
        RolloutId id = town.live(V2);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(AP), Papers.failedAnalysis(town, vote, id, AP));
        town.absent(AP);
        town.does(Town.agent(US), Papers.vote(vote, US, Vote.Choice.ROLLBACK, Papers.evidence(9, 3)));
        return town.rollout(id);
    }

    private RollbackVoteId ofAbsentOpener(UnaryOperator<GlobalPolicy> global) {
        town = Town.serving(p -> Papers.reacting(p, Finding.RISK, RegionPolicy.Reaction.VOTE), global);
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(Town.agent(AP), new Command.ReportFinding(id, AP, Finding.RISK, "losses", Town.signed(AP)));
        RollbackVoteId vote = town.rollout(id).rollbackVote().orElseThrow();
        town.does(Town.agent(AP), Papers.vote(vote, AP, Vote.Choice.ABSTAIN, Papers.evidence(1, 0)));
        town.absent(AP);
        town.does(Town.agent(US), Papers.vote(vote, US, Vote.Choice.ROLLBACK, Papers.evidence(1, 30)));
        return vote;
    }

    @Test
    void users_who_did_not_recover_still_call_for_a_person_after_a_rollback_and_an_abort() {
        town.live(V2);
        RolloutId id = town.rollout(V3);
        town.advance(id, AP);
        town.does(Town.agent(AP), new Command.OpenRollbackVote(new RollbackVoteId(town.ulid()), id, AP,
                Papers.evidence(1, 4.7), "slower", true, Blob.of(new byte[]{1}), new JournalRef("j", 1),
                Town.signed(AP)));
        town.confirm(AP);
        town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, false, "errors", Town.signed(AP)));
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        town.does(OPERATOR, new Command.AbortRollout(id, "enough"));
        assertThat(town.part(id, AP).recovery()).isEqualTo(RegionRollout.Recovery.NOT_RECOVERED);
    }

    @Test
    void a_person_names_another_way_back_for_a_region_whose_way_back_does_not_come_up() {
        town.live(V2);
        town.live(V3);
        town.does(OPERATOR, town.rollback(Optional.of(V3)));
        town.confirm(US);
        town.does(OPERATOR, toV1(V3, AP));
        assertThat(targets()).containsExactly("v1", "v2", "v2");
        town.does(OPERATOR, toV1(V3));
        assertThat(targets()).containsExactly("v1", "v1", "v2");
        assertCause(town.refused(OPERATOR, toV1(V3))).has(RollbackRefusal.GONE_EVERYWHERE);
    }

    @Test
    void the_named_way_back_holds_where_users_get_the_version_until_a_newer_one_is_loaded() {
        town = Town.serving(p -> p.withSteps(List.of(new RegionPolicy.Step.SetWeight(10_000))), g -> g);
        town.promote(town.rollout(V2, AP), AP);
        RolloutId id = town.rollout(V3, AP);
        town.advance(id, AP);
        town.does(OPERATOR, toV1(V2));
        assertThat(town.target(AP).words()).isEqualTo("v1");
        assertThat(town.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void it_takes_no_promotion_from_a_newer_version_that_has_users() {
        town.live(V2);
        RolloutId id = town.rollout(V3);
        town.advance(id, AP);
        town.confirm(AP);
        while (town.part(id, AP).open()) {
            town.passes(2_000);
            town.passed(id, AP, true);
            town.advance(id, AP);
        }
        town.does(OPERATOR, toV1(V2));
        assertThat(targets()).containsExactly("v3", "v1", "v1");
    }

    @Test
    void a_canary_that_waits_for_a_way_back_that_does_not_load_says_so_and_how_to_go_on() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        RolloutId id = town.rollout(V3);
        town.advance(id, AP);
        town.passes(2_000);
        assertCause(StepGates.next(town.state(), id, AP, town.agreed()).orElseThrow()).is(Wait.UnconfirmedStep.class,
                "not stop");
        town.cannotServe(AP, Town.V1, "gone");
        assertCause(StepGates.next(town.state(), id, AP, town.agreed()).orElseThrow()).is(Wait.NoStable.class, "v3", AP,
                "not strands", "v1", "gone", "v2");
    }

    private static Command toV1(VersionId version, Region... regions) {
        return new Command.RollbackModel(Town.DIGITS, Optional.of(version), Optional.of(Town.V1), List.of(regions),
                "harm");
    }

    @Test
    void a_rollout_ends_when_a_region_that_left_it_and_never_confirmed_that_becomes_absent() {
        RolloutId id = withoutAsia();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        town.absent(AP);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertCause(town.rollout(id).cause()).has(Cause.Partly.class);
        assertThat(targets()).containsExactly("v1", "v2", "v2");
    }

    @Test
    void so_does_one_whose_monitoring_is_over_and_not_one_that_others_still_monitor() {
        for (boolean over : new boolean[]{true, false}) {
            town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);
            RolloutId id = withoutAsia();
            (over ? List.of(US, EU) : List.of(US)).forEach(region -> town.monitored(id, region));
            List.of(US, EU).forEach(town::confirm);
            town.absent(AP);
            assertThat(town.rollout(id).state())
                    .isEqualTo(over ? Rollout.State.SUCCEEDED_PARTLY : Rollout.State.MONITORING);
        }
    }

    /** A person takes out ap-south, whose agent is gone, and the others promote v2. */
    private RolloutId withoutAsia() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        town.promote(id, US);
        town.passes(1_000);
        town.promote(id, EU);
        return id;
    }

    private List<String> targets() {
        return Town.REGIONS.stream().map(region -> town.target(region).words()).toList();
    }

    /** v3 is to replace v2 all at once, but for a holdback. */
    private RolloutId loading() {
        town = Town.serving(p -> p.withSteps(List.of(new RegionPolicy.Step.SetWeight(10_000)))
                .with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);
        town.promote(town.rollout(V2, AP), AP);
        RolloutId id = town.rollout(V3, AP);
        town.confirm(AP);
        town.advance(id, AP);
        return id;
    }

    private RolloutId europeRequiresAsia() {
        town = Town.serving(p -> p.region().equals(EU) ? p.with(new RegionPolicy.Gates(1, 60_000, List.of(AP))) : p,
                g -> g);
        return town.rollout(V2);
    }

    private Wait waitsFor(RolloutId id, Region region) {
        return StepGates.next(town.state(), id, region, town.agreed()).orElseThrow();
    }
}
