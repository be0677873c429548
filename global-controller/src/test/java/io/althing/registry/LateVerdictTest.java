package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A region was cut off when its analysis failed, and the next rollout has begun before it can say so. */
class LateVerdictTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
    private final RolloutId failing = town.live(Town.V2);
    private final Command.OpenRollbackVote verdict = Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()),
            failing, Town.AP);

    @Test
    void the_region_goes_back_and_the_version_is_quarantined_and_a_person_decides_for_the_others() {
        RolloutId next = town.rollout(Town.V3);
        town.advance(next, Town.AP);
        assertThat(town.rollout(failing).state()).isEqualTo(Rollout.State.SUCCEEDED);

        town.does(Town.agent(Town.AP), verdict);
        assertThat(town.target(Town.AP).words()).as("v3 goes on there, beside the version before")
                .startsWith("v1 and v3");
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(town.target(Town.EU).stable()).contains(Town.V2);
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(town.rollout(next).why()).contains("still serves in eu-west, us-east", "althing rollback digits v2");
        town.refused(Town.agent(Town.AP), verdict);
    }

    @Test
    void a_region_whose_way_back_is_the_next_version_itself_serves_that_and_leaves_its_rollout() {
        RolloutId next = town.rollout(Town.V1);
        town.advance(next, Town.AP);
        town.does(Town.agent(Town.AP), verdict);

        assertThat(town.target(Town.AP).words()).isEqualTo("v1");
        assertThat(town.part(next, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.part(next, Town.AP).why()).as("v1 has not failed").startsWith("because of v2: analysis failed");
    }

    @Test
    void a_region_that_kept_the_version_of_an_aborted_rollout_for_want_of_another_is_heard_once() {
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP));
        town.does(Town.OPERATOR, new Command.AbortRollout(failing, "too slow"));
        assertThat(town.target(Town.AP).words()).isEqualTo("v2");

        town.does(Town.agent(Town.AP), verdict);
        assertThat(town.target(Town.AP).names(Town.V2)).isFalse();
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        town.refused(Town.agent(Town.AP), verdict);
    }

    @Test
    void the_next_step_of_another_rollout_does_not_bring_the_failed_version_back() {
        RolloutId next = town.rollout(Town.V3);
        town.advance(next, Town.AP);
        town.does(Town.agent(Town.AP), verdict);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.doesAt(Town.OPERATOR, town.rollout(next).revision(), new Command.ResumeRollout(next, "v2 is gone"));
        town.passes(2_000);
        town.passed(next, Town.AP, true);
        town.advance(next, Town.AP);
        assertThat(town.target(Town.AP).words()).startsWith("v1 and v3");
    }

    @Test
    void a_region_that_waits_for_its_wave_does_not_begin_with_the_version_that_failed_there() {
        RolloutId next = town.rollout(Town.V3, Town.AP);
        town.does(Town.agent(Town.AP), verdict);
        town.advance(next, Town.AP);
        assertThat(town.target(Town.AP).words()).startsWith("v1 and v3");
    }

    @Test
    void a_second_rollout_of_the_version_that_failed_is_taken_back_in_all_its_regions() {
        for (boolean everywhere : new boolean[]{false, true}) {
            Town careful = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
            Command.OpenRollbackVote late = failsInTheFirstRegion(careful);
            RolloutId second = everywhere
                    ? careful.rollout(Town.V2)
                    : careful.rollout(Town.V2, Town.US, Town.EU);
            careful.advance(second, Town.US);
            careful.confirmAll();
            careful.does(Town.agent(Town.AP), late);
            careful.confirmAll();
            Town.REGIONS.forEach(r -> assertThat(careful.target(r).words()).as(r.value()).isEqualTo("v1"));
            assertThat(careful.rollout(second).state()).isIn(Rollout.State.ROLLING_BACK, Rollout.State.ROLLED_BACK);
        }
    }

    private static Town wary() {
        return Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)),
                g -> Papers.untrusting(g, 1));
    }

    @Test
    void where_a_region_may_lie_a_second_rollout_is_paused_also_while_it_is_monitored() {
        Town wary = wary();
        Command.OpenRollbackVote late = failsInTheFirstRegion(wary);
        RolloutId second = wary.rollout(Town.V2, Town.US);
        wary.promote(second, Town.US);
        assertThat(wary.rollout(second).state()).isEqualTo(Rollout.State.MONITORING);
        wary.does(Town.agent(Town.AP), late);
        assertThat(wary.rollout(second).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void where_a_region_may_lie_a_person_decides_on_the_second_rollout() {
        Town wary = wary();
        Command.OpenRollbackVote late = failsInTheFirstRegion(wary);
        RolloutId second = wary.rollout(Town.V2, Town.US);
        wary.advance(second, Town.US);
        wary.does(Town.agent(Town.AP), late);
        assertThat(wary.rollout(second).state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(wary.rollout(second).why()).contains("brings it to more users", "althing rollback digits v2");
    }

    private static Command.OpenRollbackVote failsInTheFirstRegion(Town town) {
        RolloutId first = town.rollout(Town.V2, Town.AP);
        town.promote(first, Town.AP);
        return Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), first, Town.AP);
    }

    @Test
    void a_region_that_is_left_with_nothing_gets_the_version_that_waited_for_approval() {
        Town plain = withoutWayBack();
        RolloutId next = plain.requests(Town.V3);
        failsLate(plain);
        assertThat(Regions.leftWithNothing(plain.state(), plain.target(Town.AP))).isTrue();

        plain.doesAt(Town.APPROVER, plain.rollout(next).revision(), approval(next));
        plain.promote(next, Town.US);
        plain.passes(1_000);
        plain.promote(next, Town.EU);
        plain.promote(next, Town.AP);
        assertThat(plain.target(Town.AP).words()).isEqualTo("v3");
        assertThat(plain.rollout(next).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_canary_is_not_approved_once_none_of_its_regions_has_a_version_to_compare_it_with() {
        Town plain = withoutWayBack();
        RolloutId next = plain.requests(Town.V3, Town.AP);
        failsLate(plain);

        assertThat(plain.asks(Town.APPROVER, Optional.of(plain.rollout(next).revision()), approval(next)))
                .isInstanceOfSatisfying(Outcome.Rejected.class, refused -> assertThat(refused.rejection().detail())
                        .contains("no region of rollout " + next + " serves", "nothing can be compared with v3",
                                "althing rollout abort " + next));
    }

    @Test
    void a_rollout_of_the_way_back_goes_on_waiting_for_approval() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        RolloutId next = plain.requests(Town.V1, Town.AP);
        failsLate(plain);
        assertThat(plain.rollout(next).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);

        plain.doesAt(Town.APPROVER, plain.rollout(next).revision(), approval(next));
        plain.promote(next, Town.AP);
        assertThat(plain.rollout(next).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_region_does_not_begin_after_a_resume_if_the_region_that_it_requires_went_back() {
        Town wary = Town.serving(LateVerdictTest::europeRequiresAsia, g -> Papers.untrusting(g, 1));
        RolloutId next = resumedAfterHarm(wary);
        assertThat(wary.part(next, Town.EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(wary.part(next, Town.EU).why()).contains("requires that ap-south serves v2");
        assertThat(wary.part(next, Town.US).phase()).isEqualTo(RegionRollout.Phase.WAITING);
    }

    @Test
    void nor_does_it_begin_if_the_quarantine_was_lifted_before_the_resume() {
        Town wary = Town.serving(LateVerdictTest::europeRequiresAsia, g -> Papers.untrusting(g, 1));
        RolloutId first = wary.rollout(Town.V2, Town.AP);
        wary.promote(first, Town.AP);
        RolloutId next = wary.rollout(Town.V2, Town.EU);
        wary.does(Town.agent(Town.AP), Papers.failedAnalysis(wary, new RollbackVoteId(wary.ulid()), first, Town.AP));
        wary.confirmAll();
        wary.does(Town.ADMIN, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "only ap-south has such users"));
        wary.doesAt(Town.OPERATOR, wary.rollout(next).revision(), new Command.ResumeRollout(next, ""));
        assertThat(wary.part(next, Town.EU).why()).contains("requires that ap-south serves v2");
    }

    private static RolloutId resumedAfterHarm(Town town) {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId next = town.rollout(Town.V2, Town.EU, Town.US);
        failsLate(town);
        town.doesAt(Town.OPERATOR, town.rollout(next).revision(), new Command.ResumeRollout(next, "only in Asia"));
        return next;
    }

    private static RegionPolicy europeRequiresAsia(RegionPolicy p) {
        var gates = new RegionPolicy.Gates(1, 60_000, p.region().equals(Town.EU) ? List.of(Town.AP) : List.of());
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(), gates, p.rollback(),
                p.partition(), p.accepts());
    }

    private static Town withoutWayBack() {
        Town town = Town.serving();
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1)));
        return town;
    }

    private static Command approval(RolloutId id) {
        return new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "");
    }

    /** ap-south says that v2 failed in the rollout that brought it there. */
    private static void failsLate(Town town) {
        Rollout brought = town.state().all(Table.ROLLOUTS, "").stream()
                .filter(r -> r.version().equals(Town.V2) && r.scope().contains(Town.AP)).findFirst().orElseThrow();
        town.does(Town.agent(Town.AP),
                Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), brought.id(), Town.AP));
        town.confirm(Town.AP);
    }

    @Test
    void a_lifted_quarantine_makes_the_version_no_way_back_where_it_did_harm() {
        Town.REGIONS.forEach(region -> town.monitored(failing, region));
        town.confirmAll();
        town.does(Town.agent(Town.AP),
                Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), failing, Town.AP));
        town.confirmAll();
        town.does(Town.ADMIN, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "it is fine elsewhere"));

        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP)).detail())
                .contains("no other version of digits that never failed");
    }

    @Test
    void harm_from_the_journal_outlasts_the_quarantine_in_that_region_alone() {
        Town later = Town.serving();
        RolloutId harmful = later.live(Town.V2);
        later.live(Town.V3);
        later.does(Town.agent(Town.AP), Papers.alone(Town.AP, harmful, 1, true));
        later.does(Town.ADMIN, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "it is fine elsewhere"));
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V3)));

        assertThat(later.target(Town.AP).stable()).contains(Town.V1);
        assertThat(later.target(Town.EU).stable()).contains(Town.V2);
    }

    @Test
    void harm_from_the_journal_takes_back_a_later_rollout_of_the_version_that_has_begun_in_that_region() {
        Town later = Town.serving();
        RolloutId harmful = later.live(Town.V2);
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V2)));
        later.confirmAll();
        RolloutId again = later.rollout(Town.V2);
        later.advance(again, Town.AP);
        later.advance(again, Town.US);
        later.does(Town.agent(Town.AP), Papers.alone(Town.AP, harmful, 1, true));

        assertThat(later.rollout(again).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        assertThat(Town.REGIONS).allSatisfy(region -> assertThat(later.target(region).words()).isEqualTo("v1"));
    }

    @Test
    void harm_from_the_journal_ends_a_way_back_that_is_tried_again_as_a_canary() {
        Town later = Town.serving(p -> p, g -> Papers.untrusting(g, 1));
        RolloutId harmful = later.live(Town.V2);
        later.live(Town.V3);
        RolloutId again = later.rollout(Town.V2);
        later.advance(again, Town.AP);
        later.does(Town.agent(Town.AP), Papers.alone(Town.AP, harmful, 1, true));
        assertThat(later.rollout(again).state()).isEqualTo(Rollout.State.PAUSED);

        later.does(Town.ADMIN, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "it is fine elsewhere"));
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V3), Town.AP));
        assertThat(later.target(Town.AP).words()).isEqualTo("v1");
    }

    @Test
    void harm_that_was_heard_before_a_new_rollout_brought_the_version_back_leaves_it_a_way_back() {
        Town later = Town.serving();
        RolloutId harmful = later.live(Town.V2);
        later.does(Town.agent(Town.AP),
                Papers.failedAnalysis(later, new RollbackVoteId(later.ulid()), harmful, Town.AP));
        later.confirmAll();
        later.promote(later.rollout(Town.V2, Town.AP), Town.AP);
        later.does(Town.OPERATOR, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "it is fine now"));
        later.live(Town.V3);
        later.does(Town.agent(Town.AP), Papers.alone(Town.AP, harmful, 1, true));
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V3)));

        assertThat(later.target(Town.AP).stable()).contains(Town.V2);
    }

    @Test
    void harm_from_the_journal_takes_the_region_further_back_if_a_rollback_has_sent_it_to_the_version() {
        Town later = Town.serving();
        RolloutId harmful = later.live(Town.V2);
        later.live(Town.V3);
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V3)));
        later.does(Town.agent(Town.AP), Papers.alone(Town.AP, harmful, 1, true));

        assertThat(later.stored(Town.V2).quarantine()).isPresent();
        assertThat(later.target(Town.AP).words()).isEqualTo("v1");
        assertThat(later.target(Town.EU).words()).isEqualTo("v2");
    }

    @Test
    void harm_from_the_journal_ends_a_way_back_also_if_a_person_had_rolled_its_rollout_back() {
        Town later = Town.serving();
        RolloutId harmful = later.rollout(Town.V2, Town.AP);
        later.advance(harmful, Town.AP);
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V2), Town.AP));
        later.confirmAll();
        later.live(Town.V2);
        later.live(Town.V3);
        later.does(Town.agent(Town.AP), Papers.alone(Town.AP, harmful, 1, true));
        later.does(Town.ADMIN, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "it is fine elsewhere"));
        later.does(Town.OPERATOR, later.rollback(Optional.of(Town.V3)));

        assertThat(later.target(Town.AP).words()).isEqualTo("v1");
    }
}
