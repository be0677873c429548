package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What users of other tools report of rollouts that hang and rollbacks that go wrong, each as it is here. */
class StuckRolloutsTest {
    private final Town town = Town.serving();

    private static void nobodyServes(Town town, VersionId version) {
        Town.REGIONS.forEach(r -> assertThat(town.target(r).names(version)).as(r.value()).isFalse());
    }

    private static void abort(Town town, RolloutId id) {
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "enough"));
    }

    private static Optional<Wait> wait(Town town, RolloutId id, Region region) {
        return StepGates.next(town.state(), id, region, town.agreed());
    }

    private static Town waitingForAPerson() {
        return Town.serving(p -> p.withSteps(List.of(new Step.SetWeight(1_000), new Step.Pause(Optional.empty()),
                new Step.SetWeight(10_000))), g -> g);
    }

    @Test
    void an_abort_takes_all_traffic_from_the_version_at_whatever_step_it_is() {
        for (int steps = 1; steps <= 3; steps++) {
            RolloutId id = town.rollout(Town.V2);
            town.advance(id, Town.AP);
            for (int step = 1; step < steps; step++) {
                town.confirm(Town.AP);
                town.passes(2_000);
                town.passed(id, Town.AP, true);
                town.advance(id, Town.AP);
            }
            abort(town, id);
            nobodyServes(town, Town.V2);
            assertThat(town.target(Town.AP).stable()).contains(Town.V1);
        }
    }

    @Test
    void an_abort_counts_after_a_person_let_the_rollout_go_on() {
        Town patient = waitingForAPerson();
        RolloutId id = patient.rollout(Town.V2);
        patient.advance(id, Town.AP);
        patient.confirmAll();
        patient.passed(id, Town.AP, true);
        patient.doesAt(Town.OPERATOR, patient.rollout(id).revision(), new Command.PromoteRollout(id, "well"));
        abort(patient, id);
        assertCause(patient.refused(Town.CONTROLLER, new Command.AdvanceRegion(id, Town.AP, 2)))
                .has(Wait.NotRunning.class, "aborted");
        nobodyServes(patient, Town.V2);
    }

    @Test
    void a_region_that_lags_behind_an_abort_gets_no_more_of_the_version() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        ServingTarget old = town.target(Town.AP);
        abort(town, id);
        var late = new ServingTarget.Actual(old.index(), old.stable(), Optional.of(Town.V2), 1_000, Town.NOON);
        assertCause(town.refused(Town.agent(Town.AP),
                new Command.ReportActual(Town.DIGITS, Town.AP, late, "", Town.signed(Town.AP))))
                .has(RegionRefusal.TARGET_CHANGED);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        nobodyServes(town, Town.V2);
    }

    @Test
    void a_deadline_ends_the_rollout_that_it_is_of_and_not_the_next_one() {
        var unapproved = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(unapproved, Town.DIGITS, Town.V2, List.of(), ""));
        town.passes(59_500);
        abort(town, unapproved);
        var next = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(next, Town.DIGITS, Town.V3, List.of(), ""));
        town.passes(59_500);
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
        town.passes(500);
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.ABORTED);
    }

    @Test
    void no_deadline_is_left_when_nothing_is_rolled_out() {
        RolloutId id = town.live(Town.V2);
        assertThat(town.state().all(Table.DEADLINES, "")).isEmpty();
        long revision = town.rollout(id).revision();
        town.passes(GlobalPolicy.REGION_LOST_AFTER + 60_000);
        assertThat(town.rollout(id).revision()).isEqualTo(revision);
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).contains(Town.V2));
    }

    @Test
    void an_aborted_rollout_does_not_begin_again() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        abort(town, id);
        town.confirmAll();
        town.passes(60_000);
        Town.REGIONS.forEach(r -> assertCause(wait(town, id, r).orElseThrow()).has(Wait.NotRunning.class, "aborted"));
        assertThat(town.asks(Town.OPERATOR, Optional.of(town.rollout(id).revision()),
                new Command.ResumeRollout(id, "again"))).isInstanceOf(Outcome.Rejected.class);
        assertThat(town.state().all(Table.ACTIVE_ROLLOUTS, "")).isEmpty();
    }

    @Test
    void a_rollback_takes_no_steps_and_waits_for_no_analysis() {
        town.live(Town.V2);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        town.does(Town.OPERATOR, town.rollback(Optional.empty()));
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).as("in one act").contains(Town.V1));
        Town.REGIONS.forEach(r -> assertThat(town.target(r).canary()).isEmpty());
    }

    @Test
    void harm_found_while_a_person_is_waited_for_is_rolled_back_all_the_same() {
        Town patient = waitingForAPerson();
        RolloutId id = patient.rollout(Town.V2);
        patient.advance(id, Town.AP);
        patient.confirmAll();
        assertCause(wait(patient, id, Town.AP).orElseThrow()).has(Wait.Person.class, id);
        var vote = new RollbackVoteId(patient.ulid());
        patient.does(Town.agent(Town.AP), Papers.failedAnalysis(patient, vote, id, Town.AP));
        assertThat(patient.target(Town.AP).names(Town.V2)).isFalse();
        patient.does(Town.agent(Town.EU), Papers.vote(vote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(patient.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void a_version_can_be_rolled_back_while_its_last_region_has_yet_to_confirm_it() {
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        for (int step = 0; step < 2; step++) {
            town.passes(2_000);
            town.passed(id, Town.AP, true);
            town.advance(id, Town.AP);
        }
        assertThat(town.part(id, Town.AP).phase()).isEqualTo(Phase.PROMOTED);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        town.does(Town.OPERATOR, town.rollback(Optional.empty()));
        nobodyServes(town, Town.V2);
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void a_person_fails_a_canary_by_hand() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        nobodyServes(town, Town.V2);
        assertCause(town.stored(Town.V2).quarantineCause().orElseThrow()).has(Cause.RolledBack.class, "olga", "harm");
    }

    @Test
    void an_approval_that_nobody_gives_is_not_waited_for_for_ever() {
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));
        assertCause(wait(town, id, Town.AP).orElseThrow()).has(Wait.Approval.class, id);
        town.passes(60_000);
        assertCause(town.rollout(id).cause()).is(Cause.NotApproved.class, 0, 1);
    }

    @Test
    void a_rollout_can_stand_still_on_a_bad_sign_instead_of_going_back() {
        Town careful = Town.serving(p -> Papers.reacting(p, Finding.RISK, RegionPolicy.Reaction.PAUSE), g -> g);
        RolloutId id = careful.rollout(Town.V2);
        careful.advance(id, Town.AP);
        careful.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.RISK, "0.8 of 1", Town.signed(Town.AP)));
        assertThat(careful.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(careful.target(Town.AP).canary().orElseThrow().weightBasisPoints()).isEqualTo(1_000);
        assertCause(wait(careful, id, Town.AP).orElseThrow()).has(Cause.ResumeOrAbort.class, id);
    }

    @Test
    void a_version_can_be_taken_back_long_after_its_rollout_and_after_others_that_were() {
        town.live(Town.V2);
        town.live(Town.V3);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).contains(Town.V1));
    }

    @Test
    void a_canary_begins_at_its_own_first_step_whatever_the_one_before_had_and_beside_the_present_version() {
        RolloutId first = town.rollout(Town.V2);
        town.advance(first, Town.AP);
        town.confirm(Town.AP);
        town.passes(2_000);
        town.passed(first, Town.AP, true);
        town.advance(first, Town.AP);
        assertThat(town.target(Town.AP).canary().orElseThrow().weightBasisPoints()).isEqualTo(2_500);
        abort(town, first);
        RolloutId second = town.rollout(Town.V3);
        assertThat(town.target(Town.AP).canary()).as("nothing is left of the first").isEmpty();
        town.advance(second, Town.AP);
        assertThat(town.target(Town.AP).canary().orElseThrow().weightBasisPoints()).isEqualTo(1_000);
        assertThat(town.target(Town.AP).stable()).contains(Town.V1);
    }

    @Test
    void a_region_that_does_not_confirm_its_first_version_can_be_taken_out_as_advised() {
        Town fresh = Town.withModel();
        RolloutId id = fresh.rollout(Town.V1);
        Town.REGIONS.forEach(r -> fresh.advance(id, r));
        fresh.confirm(Town.AP);
        fresh.confirm(Town.US);
        assertCause(wait(fresh, id, Town.EU).orElseThrow()).endsWith(Wait.UnconfirmedStep.class, "eu-west", "stop");
        fresh.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "away"));
        assertThat(fresh.part(id, Town.EU).phase()).isEqualTo(Phase.ROLLED_BACK);
    }
}
