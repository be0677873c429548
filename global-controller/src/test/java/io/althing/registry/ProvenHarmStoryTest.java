package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static io.althing.registry.Town.agent;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.GlobalPolicy.AbortScope;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Proven harm counts whenever it is heard, and no rollback leads to a version that failed. */
class ProvenHarmStoryTest {
    private Town town = Town.serving();

    @Test
    void a_region_that_a_rollback_sends_to_the_canary_that_failed_there_goes_further_back_and_the_others_pause() {
        RolloutId retry = triedAgain(AP, US);
        Command.OpenRollbackVote verdict = verdict(retry, AP);
        town.passed(retry, AP, false);
        rollBack(V3, AP);
        assertThat(town.target(AP).words()).isEqualTo("v2");

        town.does(agent(AP), verdict);
        assertThat(town.target(AP).words()).isEqualTo("v1");
        assertThat(town.stored(V2).quarantine()).isPresent();
        assertThat(town.rollout(retry).state()).isEqualTo(Rollout.State.PAUSED);
        town.refused(agent(AP), verdict);
        assertThat(town.does(agent(AP), Papers.alone(AP, retry, 1, true))).as("the harm counts once").hasSize(1);
    }

    @Test
    void late_harm_of_a_quarantined_version_rolls_its_next_rollout_back() {
        RolloutId first = begun(V2, AP);
        rollBack(V2);
        assertThat(nextRolloutAfterHarmIn(first)).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void late_harm_in_a_rolled_back_rollout_takes_the_next_one_of_its_version_back() {
        town = Town.serving(p -> p, g -> g);
        RolloutId first = begun(V2, AP);
        rollBack(V2);
        assertThat(nextRolloutAfterHarmIn(first)).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void late_harm_counts_in_a_region_that_the_result_of_a_vote_did_not_reach() {
        town = under(0, AbortScope.REGION);
        RolloutId rollout = begun(V2, AP, US);
        Command.OpenRollbackVote verdict = verdict(rollout, US);
        town.does(agent(US), verdict);
        votes(verdict.rollbackVote(), US, Vote.Choice.ROLLBACK, 12);
        town.passes(31_000);
        assertThat(town.rollbackVote(verdict.rollbackVote()).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        town.absent(AP);
        town.does(agent(AP), Papers.alone(AP, rollout, 1, true));
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void a_vote_goes_on_when_another_version_is_rolled_back_and_nobody_is_sent_to_the_version_in_doubt() {
        RolloutId retry = triedAgain(AP, US);
        Command.OpenRollbackVote verdict = verdict(retry, AP);
        town.does(agent(AP), verdict);
        rollBack(V3);
        Town.REGIONS.forEach(r -> assertThat(town.target(r).words()).as(r.value()).isEqualTo("v1"));
        votes(verdict.rollbackVote(), US, Vote.Choice.ROLLBACK, 5);
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void after_an_undecided_vote_a_rollback_of_another_version_avoids_the_failed_one_and_quarantines_it() {
        town = under(1, AbortScope.FLEET);
        RolloutId retry = triedAgain(AP, US);
        town.does(agent(AP), verdict(retry, AP));
        town.passes(31_000);
        assertThat(town.rollout(retry).state()).isEqualTo(Rollout.State.PAUSED);
        rollBack(V3);
        assertThat(town.target(EU).words()).isEqualTo("v1");
        assertCause(town.stored(V2).quarantineCause().orElseThrow()).has(Cause.UndecidedHarm.class, "ap-south");
    }

    @Test
    void a_region_that_went_back_for_late_harm_does_not_count_as_serving_in_the_next_rollout_of_that_version() {
        town = under(1, AbortScope.FLEET);
        RolloutId first = town.rollout(V2, AP);
        town.promote(first, AP);
        Command.OpenRollbackVote late = verdict(first, AP);
        RolloutId next = town.rollout(V2);
        town.promote(next, AP);
        town.does(agent(AP), late);
        town.confirmAll();
        town.doesAt(OPERATOR, town.rollout(next).revision(), new Command.ResumeRollout(next, "go on"));
        town.promote(next, US);
        town.passes(1_000);
        town.promote(next, EU);

        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void a_model_that_is_stopped_during_a_vote_leaves_the_failed_version_quarantined() {
        town.does(agent(AP), verdict(begun(V2, AP, US), AP));
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(), "all is wrong"));
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void late_harm_joins_the_reason_of_a_pause_and_who_has_not_seen_it_cannot_resume() {
        town = under(1, AbortScope.FLEET);
        RolloutId first = begun(V2, AP);
        town.does(OPERATOR, new Command.AbortRollout(first, "ap-south is silent"));
        RolloutId retry = begun(V2, US);
        town.does(OPERATOR, new Command.PauseRollout(retry, "lunch"));
        long seen = town.rollout(retry).revision();
        town.does(agent(AP), Papers.alone(AP, first, 1, true));

        assertCause(town.rollout(retry).cause()).has(Cause.LateHarm.class, "ap-south", "ONLY_IN_JOURNAL")
                .has(Cause.ByPerson.class, "lunch");
        assertThat(town.asks(OPERATOR, Optional.of(seen), new Command.ResumeRollout(retry, "lunch is over")))
                .isInstanceOf(Outcome.Rejected.class);
    }

    @Test
    void when_the_version_of_a_holdback_fails_late_the_rollout_pauses_and_its_way_back_passes_over_that_version() {
        for (boolean abort : new boolean[]{false, true}) {
            town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
            Command.OpenRollbackVote late = verdict(town.live(V2), AP);
            RolloutId next = town.rollout(V3, US);
            town.promote(next, US);
            town.does(agent(AP), late);
            assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.PAUSED);

            town.does(OPERATOR, abort ? new Command.AbortRollout(next, "doubts") : town.rollback(Optional.of(V3)));
            assertThat(town.target(US).words()).isEqualTo("v1");
        }
    }

    @Test
    void a_region_that_waited_for_its_wave_does_not_return_to_the_version_that_was_voted_down_for_it() {
        for (AbortScope scope : List.of(AbortScope.WAVE, AbortScope.REGION)) {
            town = under(0, scope);
            RollbackVoteId vote = called(triedAgain(AP, US));
            votes(vote, EU, Vote.Choice.ROLLBACK, 2.5);
            votes(vote, US, Vote.Choice.ROLLBACK, 2.5);
            town.passes(31_000);
            town.confirmAll();
            rollBack(V3);
            assertThat(town.target(EU).words()).isEqualTo("v1");
        }
    }

    @Test
    void a_result_for_rollback_that_reaches_no_region_pauses_the_rollout() {
        town = under(0, AbortScope.REGION);
        RolloutId rollout = town.rollout(V2);
        town.promote(rollout, AP);
        town.promote(rollout, US);
        town.passes(1_000);
        town.advance(rollout, EU);
        RollbackVoteId vote = called(rollout);
        Town.REGIONS.forEach(r -> votes(vote, r, Vote.Choice.ABSTAIN, 3.5));
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertCause(town.rollout(rollout).cause()).has(Cause.VotedWithoutEffect.class, "not absent")
                .has(Cause.ResumeOrAbort.class);
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void a_second_rollback_of_a_region_without_a_version_changes_nothing() {
        triedAgain(AP);
        rollBack(V3, AP);
        rollBack(V3, US);
        for (Region region : List.of(AP, US)) {
            assertCause(town.refused(OPERATOR, town.rollback(Optional.empty(), region))).has(RollbackRefusal.GONE_IN,
                    "v3");
        }
        rollBack(V2, AP);
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void a_region_has_not_missed_a_version_that_was_rolled_back_there() {
        town.live(V2);
        rollBack(V2, AP);
        assertThat(Regions.behind(town.state(), AP)).isEmpty();

        RolloutId next = begun(V3, AP);
        rollBack(V3, AP);
        town.promote(next, US);
        town.passes(1_000);
        town.promote(next, EU);
        assertThat(Regions.behind(town.state(), AP)).isEmpty();
    }

    @Test
    void late_harm_counts_although_the_region_voted_for_rollback_and_lost() {
        RolloutId rollout = begun(V2, AP, US);
        RollbackVoteId vote = called(rollout);
        votes(vote, AP, Vote.Choice.ROLLBACK, 2.4);
        List.of(US, EU).forEach(r -> votes(vote, r, Vote.Choice.KEEP, 0));
        town.absent(AP);
        town.does(agent(AP), Papers.alone(AP, rollout, 1, true));
        assertThat(town.stored(V2).quarantine()).isPresent();
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void a_verdict_that_was_cast_as_a_vote_counts_if_the_region_leaves_before_the_result() {
        RolloutId retry = triedAgain(AP, US);
        votes(called(retry), AP, Vote.Choice.ROLLBACK, 4.7);
        rollBack(V3);
        town.does(agent(AP), Papers.alone(AP, retry, 1, true));
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void a_second_undecided_vote_does_not_hide_a_failed_analysis() {
        RolloutId rollout = begun(V2, AP, US);
        town.does(agent(AP), verdict(rollout, AP));
        town.passes(31_000);
        called(rollout);
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(), "all is wrong"));
        assertCause(town.stored(V2).quarantineCause().orElseThrow()).has(Cause.UndecidedHarm.class, "ap-south");
    }

    @Test
    void an_approval_does_not_bring_a_version_back_to_regions_in_which_it_was_aborted() {
        town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
        RolloutId first = town.rollout(V2, AP, US);
        List.of(AP, US).forEach(r -> town.promote(first, r));
        RolloutId next = town.requests(V2);

        town.does(OPERATOR, new Command.AbortRollout(first, "doubts"));
        assertThat(Town.REGIONS).filteredOn(r -> town.part(next, r).open()).containsExactly(EU);
        assertThat(town.rollout(first).cause().parts()).contains(new Cause.AwaitsApproval(next, V2, List.of(EU)));
    }

    @Test
    void an_approval_brings_a_version_to_no_region_once_its_failure_stands() {
        town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
        RolloutId first = town.rollout(V2, AP, US);
        List.of(AP, US).forEach(r -> town.promote(first, r));
        var next = new RolloutId(town.ulid());
        town.does(OPERATOR, new Command.RequestRollout(next, DIGITS, V2, List.of(), ""));

        town.does(agent(AP), verdict(first, AP));
        assertThat(Town.REGIONS).filteredOn(r -> town.part(next, r).open()).containsExactly(EU, US);
        town.does(OPERATOR, new Command.AbortRollout(first, "harm"));
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.ABORTED);
        assertThat(town.rollout(first).cause().parts()).noneMatch(Cause.AwaitsApproval.class::isInstance);
    }

    @Test
    void a_rollback_names_a_region_that_was_given_up_and_may_still_serve_the_version() {
        begun(V2, AP, US);
        town.absent(AP);
        rollBack(V2);
        assertThat(town.last()).contains(new Event.ModelRolledBack(DIGITS, V2, Town.REGIONS, new Cause.Text("harm")));
    }

    @Test
    void the_result_of_a_vote_names_a_region_that_has_to_keep_the_version() {
        town = under(0, AbortScope.WAVE);
        town.promote(town.rollout(V2, US), US);
        rollBack(Town.V1, US);
        RolloutId rollout = town.rollout(V2, AP);
        town.advance(rollout, AP);
        town.does(agent(AP), verdict(rollout, AP));
        assertCause(town.rollout(rollout).cause()).has(Cause.Kept.class, "digits", "us-east");
    }

    @Test
    void a_second_rollback_without_a_version_changes_nothing_after_a_late_copy_of_the_files() {
        triedAgain(AP);
        rollBack(V3);
        town.does(Town.node(US), new Command.ConfirmArtifacts(DIGITS, V3, US));
        assertCause(town.refused(OPERATOR, town.rollback(Optional.empty()))).has(RollbackRefusal.GONE_EVERYWHERE, "v3");
    }

    private static Town under(int untrusted, AbortScope scope) {
        return Town.serving(p -> p, g -> {
            GlobalPolicy.RollbackVoteRules v = g.rollbackVote();
            return new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), g.maxConcurrentRollouts(), g.policyQuorum(),
                    new GlobalPolicy.RollbackVoteRules(v.quorum(), v.votes(), v.veto(), new BigDecimal("0.01"),
                            new BigDecimal("0.02"), 30_000, v.onSilence(), untrusted, Optional.empty(), scope));
        });
    }

    private RolloutId begun(VersionId version, Region... regions) {
        RolloutId rollout = town.rollout(version);
        List.of(regions).forEach(r -> town.advance(rollout, r));
        town.confirmAll();
        return rollout;
    }

    /** All regions have served v1, v2 and v3; these have v2 as a canary again. */
    private RolloutId triedAgain(Region... regions) {
        town.live(V2);
        town.live(V3);
        return begun(V2, regions);
    }

    private Rollout.State nextRolloutAfterHarmIn(RolloutId first) {
        RolloutId retry = town.rollout(V2, US, EU);
        town.advance(retry, US);
        town.does(agent(AP), Papers.alone(AP, first, 1, true));
        return town.rollout(retry).state();
    }

    private Command.OpenRollbackVote verdict(RolloutId rollout, Region region) {
        return Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, region);
    }

    private RollbackVoteId called(RolloutId rollout) {
        town.does(OPERATOR, new Command.CallRollbackVote(rollout, "doubts"));
        return town.rollout(rollout).rollbackVote().orElseThrow();
    }

    private void votes(RollbackVoteId vote, Region region, Vote.Choice choice, double nats) {
        town.does(agent(region), Papers.vote(vote, region, choice, Papers.evidence(9, nats)));
    }

    private void rollBack(VersionId version, Region... regions) {
        town.does(OPERATOR, town.rollback(Optional.of(version), regions));
    }

    @Test
    void a_rollback_in_the_last_region_of_a_rollout_decides_nothing_for_another_that_serves_the_version() {
        town = under(1, AbortScope.FLEET);
        town.promote(town.rollout(V2, EU), EU);
        RolloutId rollout = town.rollout(V2, AP, US);
        town.advance(rollout, AP);
        town.does(agent(AP), verdict(rollout, AP));
        rollBack(V2, US);
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void a_region_that_only_waited_has_no_steps_to_take_after_a_vote_about_minor_harm() {
        RolloutId rollout = begun(V2, AP);
        Command.OpenRollbackVote harm = verdict(rollout, AP);
        town.does(agent(AP), new Command.OpenRollbackVote(harm.rollbackVote(), rollout, AP, harm.evidence(),
                harm.basis(), true, harm.checkCounts(), harm.journal(), harm.signature()));
        town.does(agent(US), Papers.vote(harm.rollbackVote(), US, Vote.Choice.ROLLBACK, Papers.evidence(1, 0)));
        assertThat(town.rollbackVote(harm.rollbackVote()).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.part(rollout, AP).gradual()).isTrue();
        assertThat(town.part(rollout, EU).gradual()).isFalse();
    }

    @Test
    void a_second_rollback_changes_nothing_after_the_first_named_a_version_that_no_user_got() {
        town.live(V2);
        town.rollout(V3);
        rollBack(V3);
        assertCause(town.refused(OPERATOR, town.rollback(Optional.empty()))).has(RollbackRefusal.GONE_EVERYWHERE, "v3")
                .has(RollbackRefusal.NAME_ANOTHER);
    }

    @Test
    void a_rollback_names_a_region_that_was_given_up_before_it_confirmed_its_canary() {
        town.advance(town.rollout(V2, AP), AP);
        town.absent(AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertCause(town.refused(OPERATOR, town.rollback(Optional.of(V2)))).has(RollbackRefusal.NOT_CONFIRMED,
                "ap-south");
    }

    @Test
    void a_rollback_names_a_region_that_never_confirmed_the_canary_of_an_earlier_rollout() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "harm"));
        town.rollout(Town.V3);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertCause(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V2))))
                .endsWith(RollbackRefusal.NOT_CONFIRMED, "ap-south");
    }
}
