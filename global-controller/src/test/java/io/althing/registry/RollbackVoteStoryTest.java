package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.evidence.Dependence;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackVoteStoryTest {
    private final Town town = Town.serving();
    private final RolloutId rollout = town.rollout(Town.V3);
    private final RollbackVoteId rollbackVote = new RollbackVoteId(town.ulid());

    @BeforeEach
    void two_regions_canary() {
        town.advance(rollout, Town.AP);
        town.advance(rollout, Town.US);
        town.confirmAll();
    }

    @Test
    void a_failed_analysis_makes_its_own_region_safe_at_once_and_asks_the_others() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        assertThat(town.part(rollout, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.target(Town.AP).canary()).isEmpty();
        assertThat(town.target(Town.US).canary()).isPresent();
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.OPEN);
        assertThat(town.rollbackVote(rollbackVote).voters()).containsExactly(Town.AP, Town.EU, Town.US);
        assertThat(StepGates.next(town.state(), rollout, Town.US, town.agreed())).map(Wait::rule)
                .contains("open-rollback-vote");
    }

    @Test
    void the_vote_that_settles_it_takes_the_version_back_everywhere_in_the_same_step() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        town.does(Town.agent(Town.EU),
                Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.rollbackVote(rollbackVote).counts().orElseThrow().rule()).startsWith("majority: 2 of 3 votes");
        assertThat(town.target(Town.US).canary()).isEmpty();
        assertThat(town.stored(Town.V3).quarantine()).isPresent();
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.confirmAll();
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        town.does(Town.agent(Town.AP),
                new Command.ReportRecovery(rollout, Town.AP, true, "accuracy is back", Town.signed(Town.AP)));
        town.does(Town.agent(Town.US),
                new Command.ReportRecovery(rollout, Town.US, true, "accuracy is back", Town.signed(Town.US)));
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.RECOVERED);
    }

    /** A rollout whose canary ran in one region only, whose analysis it failed and which rolled back. */
    private RolloutId failedWhereItRanAlone() {
        town.does(Town.OPERATOR, new Command.AbortRollout(rollout, "another first"));
        town.confirmAll();
        RolloutId alone = town.rollout(Town.V2);
        town.advance(alone, Town.AP);
        town.confirmAll();
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, alone, Town.AP));
        town.confirmAll();
        return alone;
    }

    @Test
    void a_rollback_decided_after_the_only_region_went_back_and_recovered_is_done_at_once() {
        RolloutId alone = failedWhereItRanAlone();
        town.does(Town.agent(Town.AP),
                new Command.ReportRecovery(alone, Town.AP, true, "accuracy is back", Town.signed(Town.AP)));
        assertThat(town.rollout(alone).state()).isEqualTo(Rollout.State.RUNNING);
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.rollout(alone).state()).isEqualTo(Rollout.State.RECOVERED);
    }

    @Test
    void a_rollback_decided_before_the_only_region_recovered_ends_with_its_report() {
        RolloutId alone = failedWhereItRanAlone();
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(town.rollout(alone).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        town.does(Town.agent(Town.AP),
                new Command.ReportRecovery(alone, Town.AP, false, "still low", Town.signed(Town.AP)));
        assertThat(town.rollout(alone).state()).isEqualTo(Rollout.State.ESCALATED);
    }

    @Test
    void combined_evidence_decides_without_a_majority() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        town.does(Town.agent(Town.US),
                Papers.vote(rollbackVote, Town.US, Vote.Choice.ABSTAIN, Papers.evidence(1, 8.5)));
        assertThat(town.rollbackVote(rollbackVote).counts().orElseThrow().rule())
                .isEqualTo("combined evidence reached 1 in 1000");
    }

    @Test
    void undecided_at_the_deadline_pauses_and_names_a_person() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        town.passes(30_000);
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.UNDECIDED);
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.PAUSED);
        assertCause(town.rollout(rollout).cause()).has(Cause.ResumeOrAbort.class);
        assertThat(town.target(Town.US).canary()).isPresent();
    }

    @Test
    void a_rollout_resumed_while_its_rollback_vote_is_open_does_not_end_before_the_rollback_vote() {
        for (Region region : List.of(Town.AP, Town.US, Town.EU)) {
            town.passes(1_000);
            if (region.equals(Town.EU)) {
                town.advance(rollout, region);
                continue;
            }
            for (int i = 0; i < 2; i++) {
                town.passes(2_000);
                town.passed(rollout, region, true);
                town.advance(rollout, region);
            }
        }
        town.confirmAll();
        town.does(Town.agent(Town.EU), Papers.failedAnalysis(town, rollbackVote, rollout, Town.EU));
        town.does(Town.OPERATOR, new Command.PauseRollout(rollout, "check"));
        town.doesAt(Town.OPERATOR, town.rollout(rollout).revision(), new Command.ResumeRollout(rollout, "seen"));
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.RUNNING);
        town.passes(30_000);
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.UNDECIDED);
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.PAUSED);
        town.doesAt(Town.OPERATOR, town.rollout(rollout).revision(),
                new Command.ResumeRollout(rollout, "kept by hand"));
        town.confirmAll();
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
    }

    @Test
    void kept_by_the_others_the_opener_stays_back_and_the_rollout_ends_partly() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.KEEP, Papers.evidence(1, -1)));
        town.does(Town.agent(Town.US), Papers.vote(rollbackVote, Town.US, Vote.Choice.KEEP, Papers.evidence(1, -1)));
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.KEEP);
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.RUNNING);
        for (Region region : List.of(Town.US, Town.EU)) {
            town.passes(1_000);
            if (region.equals(Town.EU)) {
                town.advance(rollout, region);
            }
            for (int i = 0; i < 2; i++) {
                town.passes(2_000);
                town.passed(rollout, region, true);
                town.advance(rollout, region);
            }
        }
        town.confirmAll();
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(town.target(Town.AP).stable()).contains(Town.V1);
    }

    @Test
    void a_later_check_replaces_a_vote_and_an_equal_one_is_stale() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        town.does(Town.agent(Town.US), Papers.vote(rollbackVote, Town.US, Vote.Choice.ABSTAIN, Papers.evidence(3, 0)));
        Rejection stale = town.refused(Town.agent(Town.US),
                Papers.vote(rollbackVote, Town.US, Vote.Choice.ROLLBACK, Papers.evidence(3, 3)));
        assertThat(stale).isInstanceOfSatisfying(Rejection.NotNow.class,
                r -> assertThat(r.rule()).isEqualTo("stale-check"));
        town.does(Town.agent(Town.US), Papers.vote(rollbackVote, Town.US, Vote.Choice.ROLLBACK, Papers.evidence(4, 3)));
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.rollbackVote(rollbackVote).counts().orElseThrow().rollback()).isEqualTo(2);
    }

    @Test
    void evidence_short_of_the_region_s_own_bound_opens_nothing() {
        Command.OpenRollbackVote good = Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP);
        var weak = new Command.OpenRollbackVote(rollbackVote, rollout, Town.AP, Papers.evidence(1, 4.5), good.basis(),
                good.checkCounts(), good.journal(), good.signature());
        assertThat(town.refused(Town.agent(Town.AP), weak)).isInstanceOf(Rejection.InvalidField.class);
    }

    @Test
    void a_journal_entry_enters_the_log_once() {
        Command.OpenRollbackVote act = Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP);
        town.does(Town.agent(Town.AP), act);
        assertThat(town.refused(Town.agent(Town.AP), act)).isInstanceOfSatisfying(Rejection.NotNow.class,
                r -> assertThat(r.rule()).isEqualTo("replayed"));
    }

    @Test
    void a_vote_counts_only_with_its_region_s_signature() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        var forged = new Command.CastVote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none(), "",
                Town.signed(Town.AP));
        assertThat(town.refused(Town.agent(Town.EU), forged)).isInstanceOf(Rejection.BadSignature.class);
    }

    private Command.OpenRollbackVote opens(RollbackVoteId id, RolloutId about, Region region, long sequence) {
        Command.OpenRollbackVote c = Papers.failedAnalysis(town, id, about, region);
        return new Command.OpenRollbackVote(id, about, region, c.evidence(), c.basis(), c.checkCounts(),
                new JournalRef("journal-1", sequence), c.signature());
    }

    @Test
    void a_rollback_vote_s_id_is_used_once_so_that_old_votes_never_count_again() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        town.confirmAll();
        RolloutId next = town.rollout(Town.V2);
        town.advance(next, Town.AP);
        town.confirmAll();
        assertThat(town.refused(Town.agent(Town.AP), opens(rollbackVote, next, Town.AP, 2)))
                .isInstanceOf(Rejection.AlreadyExists.class);
        assertThat(town.target(Town.AP).canary()).isPresent();
    }

    @Test
    void another_region_s_open_rollback_vote_cannot_be_taken_over() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        assertThat(town.refused(Town.agent(Town.US), opens(rollbackVote, rollout, Town.US, 1)))
                .isInstanceOf(Rejection.AlreadyExists.class);
        assertThat(town.rollbackVote(rollbackVote).opener()).contains(Town.AP);
    }

    @Test
    void a_metric_named_three_times_in_the_evidence_is_refused() {
        Command.OpenRollbackVote good = Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP);
        RegionEvidence once = good.evidence();
        var thrice = new RegionEvidence(once.check(), once.rollback(), once.promote(),
                Collections.nCopies(3, once.metrics().get(0)));
        assertThat(town.refused(Town.agent(Town.AP),
                new Command.OpenRollbackVote(rollbackVote, rollout, Town.AP, thrice, good.basis(), good.checkCounts(),
                        good.journal(), good.signature())))
                .isInstanceOfSatisfying(Rejection.InvalidField.class,
                        r -> assertCause(r).has(RollbackRefusal.METRIC_NAMED_TWICE));
        town.does(Town.agent(Town.AP), good);
        assertThat(town.refused(Town.agent(Town.US), Papers.vote(rollbackVote, Town.US, Vote.Choice.ABSTAIN, thrice)))
                .isInstanceOf(Rejection.InvalidField.class);
        assertThat(town.refused(Town.agent(Town.US), new Command.ReportStepPassed(rollout, Town.US, 0, thrice, true,
                Town.signed(Town.US)))).isInstanceOf(Rejection.InvalidField.class);
    }

    @Test
    void regions_split_their_users_by_salts_of_their_own_so_that_their_evidence_may_be_multiplied() {
        List<String> salts = List.of(Town.AP, Town.US).stream()
                .map(r -> town.target(r).canary().orElseThrow().salt()).toList();
        assertThat(Dependence.ofSalts(salts)).isEqualTo(Dependence.INDEPENDENT);
    }

    static GlobalPolicy reaching(GlobalPolicy g, GlobalPolicy.AbortScope scope,
            GlobalPolicy.OnSilence silence) {
        return Papers.voting(g, scope, silence, Optional.empty());
    }

    /** The first wave has the version for good, and the last region, which has confirmed its way back, asks for a vote that reaches it alone. */
    private static Town failedInTheLastRegion(RollbackVoteId vote, GlobalPolicy.OnSilence silence) {
        Town town = Town.serving(p -> p, g -> reaching(g, GlobalPolicy.AbortScope.REGION, silence));
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.confirmAll();
        town.passes(10_000);
        town.advance(id, Town.EU);
        town.confirmAll();
        town.does(Town.agent(Town.EU), Papers.failedAnalysis(town, vote, id, Town.EU));
        town.confirmAll();
        return town;
    }

    @Test
    void the_vote_that_keeps_the_version_in_the_other_regions_ends_the_rollout() {
        var vote = new RollbackVoteId("01JVVVVVVVVVVVVVVVVVVVVVVV");
        Town town = failedInTheLastRegion(vote, GlobalPolicy.OnSilence.ABSTAIN);
        town.does(Town.agent(Town.AP), Papers.vote(vote, Town.AP, Vote.Choice.KEEP, Papers.evidence(9, 0)));
        town.does(Town.agent(Town.US), Papers.vote(vote, Town.US, Vote.Choice.KEEP, Papers.evidence(9, 0)));
        assertThat(town.rollout(town.rollbackVote(vote).rollout()).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
    }

    @Test
    void the_deadline_ends_the_rollout_where_silence_counts_for_keeping_the_version() {
        var vote = new RollbackVoteId("01JVVVVVVVVVVVVVVVVVVVVVVV");
        Town town = failedInTheLastRegion(vote, GlobalPolicy.OnSilence.KEEP);
        town.passes(30_000);
        assertThat(town.rollout(town.rollbackVote(vote).rollout()).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
    }

    @Test
    void regions_whose_silence_counts_for_a_rollback_roll_back_with_those_that_voted_for_it() {
        Town town = Town.serving(p -> p, g -> reaching(g, GlobalPolicy.AbortScope.REGION,
                GlobalPolicy.OnSilence.ROLLBACK));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        town.passes(30_000);
        Town.REGIONS.forEach(r -> assertThat(town.target(r).names(Town.V2)).as(r.value()).isFalse());
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void a_vote_that_a_signal_asked_for_reaches_the_wave_of_its_region() {
        Town town = Town.serving(p -> Papers.reacting(p, Finding.RISK, RegionPolicy.Reaction.VOTE),
                g -> reaching(g, GlobalPolicy.AbortScope.WAVE, GlobalPolicy.OnSilence.ABSTAIN));
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(1_000);
        town.advance(id, Town.EU);
        town.confirmAll();
        town.does(Town.agent(Town.EU), new Command.ReportFinding(id, Town.EU, Finding.RISK, "", Town.signed(Town.EU)));
        RollbackVoteId vote = town.rollout(id).rollbackVote().orElseThrow();
        for (Region region : List.of(Town.EU, Town.US)) {
            town.does(Town.agent(region), Papers.vote(vote, region, Vote.Choice.ROLLBACK, Papers.evidence(100, 0)));
        }
        assertThat(Town.REGIONS).filteredOn(r -> town.target(r).names(Town.V2)).containsExactly(Town.AP, Town.US);
    }

    @Test
    void a_region_that_another_rollback_led_to_the_version_leaves_it_with_the_others() {
        town.does(Town.OPERATOR, new Command.AbortRollout(rollout, "another first"));
        town.confirmAll();
        town.live(Town.V3);
        town.live(Town.V2);
        RolloutId again = town.rollout(Town.V3);
        town.does(Town.OPERATOR, new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V2), Optional.empty(),
                List.of(Town.US), "wrong prices"));
        town.confirmAll();
        assertThat(town.target(Town.US).stable()).contains(Town.V3);
        town.advance(again, Town.AP);
        town.confirmAll();
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, again, Town.AP));
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(town.rollbackVote(rollbackVote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.target(Town.US).stable()).contains(Town.V1);
    }

    @Test
    void where_one_vote_decides_a_rollback_an_earlier_vote_to_keep_does_not_prevent_it() {
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        var any = new GlobalPolicy.RollbackVoteRules(GlobalPolicy.QuorumRule.ANY, new TreeMap<>(), List.of(),
                new BigDecimal("0.001"), new BigDecimal("0.1"), 30_000, GlobalPolicy.OnSilence.ABSTAIN, 0);
        List<Vote> keep = List.of(new Vote(rollbackVote, Town.US, Vote.Choice.KEEP, RegionEvidence.none(), "",
                Town.signed(Town.US), Town.NOON));
        RollbackVote open = town.rollbackVote(rollbackVote);
        assertThat(VoteCounting.count(any, open, keep).result())
                .isEqualTo(RollbackVote.Result.OPEN);
        assertThat(VoteCounting.atDeadline(any, open, keep).result())
                .isEqualTo(RollbackVote.Result.KEEP);
    }
}
