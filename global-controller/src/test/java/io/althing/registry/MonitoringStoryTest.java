package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.region.JournalRef;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What can happen while a version that has all traffic is still compared with the one before. */
class MonitoringStoryTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);

    private Rollout.State state(RolloutId id) {
        return town.rollout(id).state();
    }

    private void failsIn(Region region, RolloutId id, RollbackVoteId vote) {
        town.does(Town.agent(region), Papers.failedAnalysis(town, vote, id, region));
    }

    private void votes(RollbackVoteId vote, Vote.Choice choice, Region... regions) {
        List.of(regions).forEach(
                r -> town.does(Town.agent(r), Papers.vote(vote, r, choice, Papers.evidence(1, 0))));
    }

    @Test
    void a_region_that_falls_silent_goes_back_and_the_others_go_on_comparing() {
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(1_000);
        town.advance(id, Town.EU);
        for (int step = 0; step < 2; step++) {
            town.passes(2_000);
            town.passed(id, Town.EU, true);
            town.advance(id, Town.EU);
        }
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(state(id)).isEqualTo(Rollout.State.MONITORING);
        town.monitored(id, Town.AP);
        town.monitored(id, Town.US);
        town.confirmAll();
        assertThat(state(id)).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(town.target(Town.AP).stable()).contains(Town.V2);
    }

    @Test
    void a_rollout_succeeds_once_its_last_region_confirms_although_the_next_one_waits_for_approval() {
        RolloutId id = town.live(Town.V2);
        Town.REGIONS.forEach(region -> town.monitored(id, region));
        town.confirm(Town.AP);
        town.confirm(Town.EU);
        town.does(Town.OPERATOR, new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V3,
                List.of(), ""));
        assertThat(state(id)).isEqualTo(Rollout.State.MONITORING);
        town.confirm(Town.US);
        assertThat(state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_rollout_ends_once_the_region_that_left_it_confirms_although_the_next_one_waits_for_approval() {
        RolloutId id = town.live(Town.V2);
        town.cannotServe(Town.US, Town.V2, "the file is damaged");
        List.of(Town.AP, Town.EU).forEach(region -> town.monitored(id, region));
        town.confirm(Town.AP);
        town.confirm(Town.EU);
        asksForTheNext();
        assertThat(state(id)).isEqualTo(Rollout.State.MONITORING);
        town.confirm(Town.US);
        assertThat(state(id)).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
    }

    @Test
    void a_region_that_never_confirms_the_promotion_keeps_no_rollout_from_ending() {
        RolloutId id = town.live(Town.V2);
        Town.REGIONS.forEach(region -> town.monitored(id, region));
        town.confirm(Town.AP);
        town.confirm(Town.EU);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(state(id)).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertCause(town.part(id, Town.US).cause()).has(Cause.NotConfirmedInTime.class);
    }

    @Test
    void it_is_rolled_back_if_its_only_region_never_confirms_the_promotion() {
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.promote(id, Town.AP);
        town.monitored(id, Town.AP);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(state(id)).isEqualTo(Rollout.State.ROLLING_BACK);
        assertThat(town.target(Town.AP).stable()).contains(Town.V1);
    }

    @Test
    void nothing_ends_it_while_the_regions_vote_on_a_rollback() {
        RolloutId id = town.live(Town.V2);
        var vote = new RollbackVoteId(town.ulid());
        failsIn(Town.AP, id, vote);
        var next = new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V3, List.of(), "");
        assertCause(town.refused(Town.OPERATOR, next)).has(RolloutRefusal.FORMER_IN_VOTE, "v2");
        var over = new Command.ReportStepPassed(id, Town.US, 5, Papers.evidence(9, 0), true, Town.signed(Town.US));
        assertCause(town.refused(Town.agent(Town.US), over)).has(Wait.OpenVote.class);
        votes(vote, Vote.Choice.KEEP, Town.EU, Town.US);
        town.does(Town.agent(Town.US), over);
        assertThat(town.part(id, Town.US).phase()).isEqualTo(Phase.PROMOTED);
    }

    @Test
    void a_vote_without_result_leaves_it_to_a_person_and_it_goes_on_or_back_as_that_person_says() {
        for (boolean goesOn : new boolean[]{true, false}) {
            RolloutId id = town.live(goesOn ? Town.V2 : Town.V3);
            failsIn(Town.AP, id, new RollbackVoteId(town.ulid()), goesOn ? 1 : 2);
            town.passes(30_000);
            assertThat(state(id)).isEqualTo(Rollout.State.PAUSED);
            if (goesOn) {
                town.confirmAll();
                town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, "looks good"));
                assertThat(state(id)).isEqualTo(Rollout.State.MONITORING);
            } else {
                town.does(Town.OPERATOR, new Command.AbortRollout(id, "looks bad"));
                Town.REGIONS.forEach(r -> assertThat(town.target(r).names(Town.V3)).isFalse());
            }
        }
    }

    @Test
    void it_goes_back_at_the_deadline_of_a_vote_in_which_silence_counts_for_a_rollback() {
        Town strict = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 60_000)),
                g -> RollbackVoteStoryTest.reaching(g, GlobalPolicy.AbortScope.FLEET, GlobalPolicy.OnSilence.ROLLBACK));
        RolloutId id = strict.live(Town.V2);
        strict.does(Town.agent(Town.AP), Papers.failedAnalysis(strict, new RollbackVoteId(strict.ulid()), id, Town.AP));
        assertThat(strict.rollout(id).state()).isEqualTo(Rollout.State.MONITORING);
        strict.passes(30_000);
        assertThat(strict.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        Town.REGIONS.forEach(r -> assertThat(strict.target(r).names(Town.V2)).as(r.value()).isFalse());
    }

    private void failsIn(Region region, RolloutId id, RollbackVoteId vote, long entry) {
        Command.OpenRollbackVote c = Papers.failedAnalysis(town, vote, id, region);
        town.does(Town.agent(region), new Command.OpenRollbackVote(vote, id, region, c.evidence(), c.basis(),
                c.checkCounts(), new JournalRef("journal-1", entry), c.signature()));
    }

    @Test
    void a_region_that_leaves_it_serves_the_version_before_and_without_any_region_the_rollout_is_rolled_back() {
        List<Function<Region, Command>> ways = List.of(
                r -> new Command.ReportUnservable(Town.DIGITS, r, town.target(r).index(), Town.V2, "no memory",
                        Town.signed(r)),
                r -> new Command.ReportActual(Town.DIGITS, r, new ServingTarget.Actual(town.target(r).index(),
                        town.target(r).stable(), Optional.empty(), 0, Town.NOON), "", Town.signed(r)));
        for (Function<Region, Command> way : ways) {
            RolloutId id = town.live(Town.V2);
            for (Region region : Town.REGIONS) {
                assertThat(state(id)).isEqualTo(Rollout.State.MONITORING);
                town.does(Town.agent(region), way.apply(region));
                assertThat(town.target(region).stable()).contains(Town.V1);
                assertThat(town.target(region).canary()).isEmpty();
            }
            assertThat(state(id)).isEqualTo(Rollout.State.ROLLING_BACK);
            town.confirmAll();
        }
    }

    @Test
    void a_region_leaves_it_when_its_analysis_ends_without_a_result() {
        Town careful = Town.serving(p -> Papers.cautious(p).with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);
        RolloutId id = careful.rollout(Town.V2, Town.AP);
        careful.promote(id, Town.AP);
        assertThat(careful.rollout(id).state()).isEqualTo(Rollout.State.MONITORING);
        careful.does(Town.agent(Town.AP), new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "too few users",
                Town.signed(Town.AP)));
        assertThat(careful.target(Town.AP).words()).isEqualTo("v1");
        assertThat(careful.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void a_signal_for_which_a_person_decides_stops_it_until_that_person_speaks() {
        var drift = new RegionPolicy.SignalRule(Finding.DRIFT, RegionPolicy.Reaction.PAUSE);
        Town watched = Town.serving(p -> new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(),
                p.gates(), p.rollback(), p.partition(), p.accepts(), p.validation(), p.testers(),
                Optional.of(new RegionPolicy.Monitoring(200, 60_000)), p.retention(), List.of(drift), p.selector(),
                p.forModels()), g -> g);
        RolloutId id = watched.live(Town.V2);
        watched.does(Town.agent(Town.AP), new Command.ReportFinding(id, Town.AP, Finding.DRIFT,
                "inputs differ from training", Town.signed(Town.AP)));
        assertThat(watched.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
        assertCause(watched.rollout(id).cause()).has(Cause.ResumeOrAbort.class, id);
        var over = new Command.ReportStepPassed(id, Town.AP, 5, Papers.evidence(9, 0), true, Town.signed(Town.AP));
        watched.refused(Town.agent(Town.AP), over);

        watched.doesAt(Town.OPERATOR, watched.rollout(id).revision(), new Command.ResumeRollout(id, "summer sale"));
        assertThat(watched.rollout(id).state()).isEqualTo(Rollout.State.MONITORING);
        watched.does(Town.agent(Town.AP), over);
    }

    @Test
    void it_ends_when_the_model_is_no_longer_served() {
        RolloutId id = town.live(Town.V2);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "retired"));
        town.confirmAll();
        assertThat(state(id)).isEqualTo(Rollout.State.ROLLED_BACK);
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).isEmpty());
    }

    @Test
    void a_rollback_of_the_version_before_gives_the_holdback_the_new_one() {
        RolloutId id = town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1)));
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).as(r.value()).contains(Town.V2));
        Town.REGIONS.forEach(r -> assertThat(town.target(r).canary()).isEmpty());
        assertThat(town.stored(Town.V1).quarantine()).isPresent();
        town.confirmAll();
        assertThat(state(id)).isEqualTo(Rollout.State.SUCCEEDED);
    }

    private RolloutId asksForTheNext() {
        var next = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(next, Town.DIGITS, Town.V3, List.of(), ""));
        return next;
    }

    private void answers(RolloutId id, Command.ApprovalMeaning meaning) {
        town.doesAt(Town.APPROVER, town.rollout(id).revision(), new Command.ApproveRollout(id, meaning, "looked at"));
    }

    @Test
    void it_goes_on_until_the_next_rollout_is_approved() {
        RolloutId id = town.live(Town.V2);
        RolloutId refused = asksForTheNext();
        assertThat(town.target(Town.AP).canary()).isPresent();
        answers(refused, Command.ApprovalMeaning.REJECT);
        assertThat(state(id)).isEqualTo(Rollout.State.MONITORING);

        RolloutId next = asksForTheNext();
        town.monitored(id, Town.AP);
        answers(next, Command.ApprovalMeaning.APPROVE);
        assertThat(state(id)).isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(town.part(next, Town.EU).previous()).contains(Town.V2);
        town.confirmAll();
        town.promote(next, Town.AP);
        assertThat(town.target(Town.AP).names(Town.V3)).isTrue();
    }

    @Test
    void it_may_still_fail_while_the_next_rollout_waits_for_approvals() {
        RolloutId id = town.live(Town.V2);
        RolloutId next = asksForTheNext();
        var vote = new RollbackVoteId(town.ulid());
        failsIn(Town.AP, id, vote);
        var yes = new Command.ApproveRollout(next, Command.ApprovalMeaning.APPROVE, "");
        assertCause(town.asks(Town.APPROVER, Optional.of(town.rollout(next).revision()), yes))
                .has(RolloutRefusal.FORMER_IN_VOTE, "v2");
        town.passes(30_000);
        assertThat(state(id)).isEqualTo(Rollout.State.PAUSED);
        assertCause(town.asks(Town.APPROVER, Optional.of(town.rollout(next).revision()), yes))
                .has(RolloutRefusal.IN_FLIGHT);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, ""));
        town.confirmAll();
        answers(next, Command.ApprovalMeaning.APPROVE);
        assertThat(town.part(next, Town.AP).previous()).contains(Town.V1);
        assertThat(state(next)).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void a_rollout_that_waits_for_approval_ends_when_the_model_is_stopped() {
        town.live(Town.V2);
        RolloutId next = asksForTheNext();
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "not now"));
        assertThat(state(next)).isEqualTo(Rollout.State.ABORTED);
    }

    @Test
    void the_next_version_can_be_taken_back_before_anybody_approves_it() {
        RolloutId id = town.live(Town.V2);
        RolloutId next = asksForTheNext();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        assertThat(state(next)).isEqualTo(Rollout.State.ABORTED);
        assertThat(town.stored(Town.V3).quarantine()).isPresent();
        assertThat(state(id)).isEqualTo(Rollout.State.MONITORING);
    }

    @Test
    void a_comparison_that_breaks_while_regions_monitor_asks_a_person() {
        Town monitoring = Town.serving(p -> p.with(new RegionPolicy.Monitoring(2_000, 60_000)), g -> g);
        RolloutId v2 = monitoring.live(Town.V2);
        var without = new ServingTarget.Actual(monitoring.target(Town.AP).index(), Optional.of(Town.V1),
                Optional.empty(), 0, Town.NOON);
        monitoring.does(Town.agent(Town.AP),
                new Command.ReportActual(Town.DIGITS, Town.AP, without, "labels are uneven", Town.signed(Town.AP)));
        assertThat(monitoring.rollout(v2).state()).isEqualTo(Rollout.State.PAUSED);
        assertCause(monitoring.rollout(v2).cause()).has(Cause.WentBackAlone.class, "labels are uneven")
                .has(Cause.LookIntoIt.class);
    }
}
