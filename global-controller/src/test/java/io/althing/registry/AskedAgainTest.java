package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A person's word at one step does not leave a later step waiting without a question. */
class AskedAgainTest {
    private static void goesOn(Town town, RolloutId id) {
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeWithoutEvidence(id, "we know"));
    }

    private static Command.ReportFinding askedAtTheStepBefore(Town town) {
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        town.confirmAll();
        var held = new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "overloaded", Town.signed(Town.AP));
        town.does(Town.agent(Town.AP), held);
        goesOn(town, id);
        town.passes(2_000);
        town.advance(id, Town.AP);
        town.confirmAll();
        return held;
    }

    @Test
    void a_person_is_asked_once_in_each_step_that_is_held_up() {
        Town town = Town.serving();
        Command.ReportFinding held = askedAtTheStepBefore(town);
        assertCause(town.refused(Town.agent(Town.AP), held)).as("it is of the step before")
                .has(RolloutRefusal.FINDING_TWICE);
        town.passes(Papers.regionPolicy(Town.AP).analysis().maxDurationMillis());
        town.does(Town.agent(Town.AP), held);
        assertThat(town.rollout(held.rollout()).state()).isEqualTo(Rollout.State.PAUSED);
        goesOn(town, held.rollout());
        assertCause(town.refused(Town.agent(Town.AP), held)).has(RolloutRefusal.FINDING_TWICE);
    }

    @Test
    void a_region_that_has_asked_before_may_ask_once_it_has_confirmed_its_monitoring() {
        Town town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000)), global -> global);
        Command.ReportFinding held = askedAtTheStepBefore(town);
        RolloutId id = held.rollout();
        while (town.part(id, Town.AP).phase() == RegionRollout.Phase.CANARY) {
            town.confirmAll();
            town.climb(id, Town.AP, 1);
        }
        town.confirmAll();

        town.does(Town.agent(Town.AP), held);

        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void a_plain_resume_passes_no_step_and_gives_the_analysis_its_time_again() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        town.confirmAll();
        var undecided = new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "few", Town.signed(Town.AP));
        town.does(Town.agent(Town.AP), undecided);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.passes(2_000);
        assertThat(town.waits(id, Town.AP)).isEqualTo("evidence");
        assertCause(town.refused(Town.agent(Town.AP), undecided)).has(RolloutRefusal.MORE_TIME_GIVEN);

        town.passes(Papers.regionPolicy(Town.AP).analysis().maxDurationMillis());
        town.does(Town.agent(Town.AP), undecided);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void the_answer_to_a_region_that_has_left_is_not_for_one_that_measures_until_a_person_pauses_again() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "few", Town.signed(Town.AP)));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(Town.agent(Town.US),
                new Command.ReportFinding(id, Town.US, Finding.INCONCLUSIVE, "few", Town.signed(Town.US)));
        town.does(Town.OPERATOR, new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V2), Optional.empty(),
                List.of(Town.US), "no users"));

        goesOn(town, id);
        town.passes(2_000);
        assertThat(town.waits(id, Town.AP)).isEqualTo("evidence");

        town.does(Town.OPERATOR, new Command.PauseRollout(id, "to change my mind"));
        assertThat(InconclusiveDecisions.waivable(town.state(), town.rollout(id), Town.NOON)).containsExactly(Town.AP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_waiver_for_a_quiet_region_spares_one_that_has_had_its_result(boolean needsProof) {
        Town town = needsProof ? Town.serving() : Town.serving(Papers::withoutProof, global -> global);
        RolloutId id = town.rollout(Town.V2, Town.AP, Town.US);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.passes(2_000);
        for (Region region : List.of(Town.US, Town.AP)) {
            town.does(Town.agent(region),
                    new Command.ReportFinding(id, region, Finding.INCONCLUSIVE, "few", Town.signed(region)));
            town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        }
        town.passed(id, Town.US, needsProof);
        town.advance(id, Town.US);
        town.confirmAll();

        town.does(Town.OPERATOR, new Command.PauseRollout(id, "ap-south has too few users"));
        goesOn(town, id);

        assertThat(town.part(id, Town.AP).excused()).isTrue();
        assertThat(town.part(id, Town.US).excused()).isFalse();
        assertThat(town.part(id, Town.US).passed()).isLessThan(town.part(id, Town.US).step());
    }

    @Test
    void a_waiver_for_a_quiet_region_keeps_no_version_that_fails_in_anothers_monitoring() {
        Town town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000)), global -> global);
        RolloutId id = town.rollout(Town.V2, Town.AP, Town.US);
        town.advance(id, Town.US);
        town.advance(id, Town.AP);
        town.confirmAll();
        while (town.part(id, Town.AP).phase() == RegionRollout.Phase.CANARY) {
            town.climb(id, Town.AP, 1);
            town.confirmAll();
        }
        for (Region region : List.of(Town.AP, Town.US)) {
            town.does(Town.agent(region),
                    new Command.ReportFinding(id, region, Finding.INCONCLUSIVE, "few", Town.signed(region)));
            town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        }
        assertThat(town.part(id, Town.AP).phase()).isEqualTo(RegionRollout.Phase.MONITORING);

        town.does(Town.OPERATOR, new Command.PauseRollout(id, "us-east has too few users"));

        assertThat(InconclusiveDecisions.waivable(town.state(), town.rollout(id), Town.NOON)).containsExactly(Town.US);
    }

    @Test
    void the_answer_to_an_undecided_vote_is_not_for_a_region_that_measures() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.agent(Town.US),
                new Command.ReportFinding(id, Town.US, Finding.INCONCLUSIVE, "few", Town.signed(Town.US)));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        town.passes(30_000);

        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(InconclusiveDecisions.waivable(town.state(), town.rollout(id), Town.NOON)).isEmpty();
    }

    @Test
    void a_waiver_answers_no_question_that_is_older_than_another_regions_harm() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        var few = new Command.ReportFinding(id, Town.US, Finding.INCONCLUSIVE, "few", Town.signed(Town.US));
        town.does(Town.agent(Town.US), few);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        town.passes(30_000);

        goesOn(town, id);
        assertThat(town.part(id, Town.US).excused()).isFalse();

        town.does(Town.agent(Town.US), few);
        goesOn(town, id);
        assertThat(town.part(id, Town.US).excused()).isTrue();
    }

    @Test
    void a_waiver_spares_a_region_that_measures_since_before_another_regions_harm() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.agent(Town.US),
                new Command.ReportFinding(id, Town.US, Finding.INCONCLUSIVE, "few", Town.signed(Town.US)));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        town.passes(30_000);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));

        town.does(Town.OPERATOR, new Command.PauseRollout(id, "us-east has too few users"));
        goesOn(town, id);

        assertThat(town.part(id, Town.US).excused()).isFalse();
    }

    @Test
    void whoever_ends_a_later_pause_is_told_of_the_waiver() {
        Town town = Town.serving();
        RolloutId id = askedAtTheStepBefore(town).rollout();
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));

        assertThat(InconclusiveDecisions.waived(town.state(), town.rollout(id))).containsExactly(Town.AP);
        assertThat(ToldWaits.of(town.state(), id, Town.AP, StepGates.clock(town.state(), Town.NOON)).orElseThrow()
                .detail()).contains("ap-south may take its remaining steps without evidence", "lunch");
    }
}
