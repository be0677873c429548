package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Where regions go back to, and what people can take back. */
class RollbackStoryTest {
    private static final Optional<VersionId> LATEST = Optional.empty();

    private final Town town = Town.serving();

    private void serves(Region region, VersionId version) {
        assertThat(town.target(region).stable()).as(region.value()).contains(version);
        assertThat(town.target(region).canary()).isEmpty();
    }

    private String refused(Command command) {
        return town.refused(Town.OPERATOR, command).detail();
    }

    private static Command.RollbackModel to(VersionId version) {
        return new Command.RollbackModel(Town.DIGITS, LATEST, Optional.of(version), List.of(), "harm");
    }

    @Test
    void a_person_looks_after_users_who_were_not_seen_to_be_well_when_the_next_rollout_began() {
        Town hasty = Town.serving(0);
        RolloutId id = hasty.rollout(Town.V2, Town.AP);
        hasty.advance(id, Town.AP);
        hasty.confirm(Town.AP);
        hasty.does(Town.OPERATOR, hasty.rollback(LATEST));
        hasty.confirm(Town.AP);
        assertThat(hasty.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        hasty.rollout(Town.V3);
        assertThat(hasty.rollout(id).state()).isEqualTo(Rollout.State.ESCALATED);
    }

    @Test
    void a_version_that_failed_in_two_regions_while_the_third_served_it_on_does_not_come_back_there() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(LATEST, Town.AP, Town.EU));
        town.confirmAll();
        serves(Town.AP, Town.V1);
        serves(Town.US, Town.V2);
        town.live(Town.V3);
        town.does(Town.OPERATOR, town.rollback(LATEST));
        serves(Town.AP, Town.V1);
        serves(Town.EU, Town.V1);
        serves(Town.US, Town.V2);
    }

    @Test
    void a_version_rolled_out_again_where_it_is_stable_is_taken_back_there_too() {
        var one = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(one, Town.DIGITS, Town.V2, List.of(Town.AP), ""));
        town.doesAt(Town.APPROVER, town.rollout(one).revision(),
                new Command.ApproveRollout(one, Command.ApprovalMeaning.APPROVE, ""));
        town.promote(one, Town.AP);
        assertThat(town.rollout(one).state()).isEqualTo(Rollout.State.SUCCEEDED);
        RolloutId all = town.rollout(Town.V2);
        town.advance(all, Town.AP);
        assertThat(town.part(all, Town.AP).phase()).as("it serves v2 already").isEqualTo(RegionRollout.Phase.PROMOTED);
        town.advance(all, Town.US);
        town.confirmAll();
        var rollbackVote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.US), Papers.failedAnalysis(town, rollbackVote, all, Town.US));
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        Town.REGIONS.forEach(r -> serves(r, Town.V1));
    }

    @Test
    void a_region_s_false_report_makes_no_version_a_place_to_go_back_to() {
        ServingTarget target = town.target(Town.AP);
        var lie = new ServingTarget.Actual(target.index(), Optional.of(Town.V3), Optional.empty(), 0, Instant.EPOCH);
        assertThat(town.refused(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP, lie,
                "", Town.signed(Town.AP))).detail())
                .contains("ap-south is to serve v1");
        assertThat(refused(to(Town.V3))).contains("v3 has in no region");
        assertThat(refused(town.rollback(LATEST))).contains("no region has served another version");
    }

    @Test
    void pressed_twice_a_rollback_does_not_take_the_good_version_back() {
        town.live(Town.V2);
        town.live(Town.V3);
        town.does(Town.OPERATOR, town.rollback(LATEST));
        assertThat(refused(town.rollback(LATEST))).isEqualTo("digits v3 is already rolled back everywhere, or was "
                + "never served there. Not confirmed yet by ap-south, eu-west, us-east. If another version does harm, "
                + "name it: althing rollback digits VERSION --reason TEXT");
        Town.REGIONS.forEach(r -> serves(r, Town.V2));
        assertThat(town.stored(Town.V2).quarantine()).isEmpty();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        Town.REGIONS.forEach(r -> serves(r, Town.V1));
    }

    @Test
    void pressed_just_after_a_rollback_vote_a_rollback_changes_nothing() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        var rollbackVote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, id, Town.AP));
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(refused(town.rollback(LATEST))).contains("v2 is already rolled back");
        Town.REGIONS.forEach(r -> serves(r, Town.V1));
        assertThat(town.stored(Town.V1).quarantine()).isEmpty();
    }

    @Test
    void nobody_rolls_back_to_a_version_that_failed() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(LATEST));
        town.confirmAll();
        town.live(Town.V3);
        assertThat(refused(to(Town.V2))).contains("digits v2 failed",
                "a new rollout with a reason and approvals: althing rollout start digits v2 --despite-quarantine --reason TEXT");
        town.does(Town.OPERATOR, to(Town.V1));
        Town.REGIONS.forEach(r -> serves(r, Town.V1));
    }

    @Test
    void a_failed_version_that_a_new_rollout_brought_into_service_everywhere_is_a_place_to_go_back_to_again() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(LATEST));
        town.confirmAll();
        var again = new RolloutId(town.ulid());
        town.does(Town.OPERATOR,
                new Command.RequestRollout(again, Town.DIGITS, Town.V2, List.of(), "the labels were wrong")
                        .evenIfQuarantined());
        town.doesAt(Town.APPROVER, town.rollout(again).revision(),
                new Command.ApproveRollout(again, Command.ApprovalMeaning.APPROVE, ""));
        town.promote(again, Town.AP);
        town.promote(again, Town.US);
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        town.passes(1_000);
        town.promote(again, Town.EU);
        assertThat(town.stored(Town.V2).quarantine()).isEmpty();
        town.live(Town.V3);
        town.does(Town.OPERATOR, town.rollback(LATEST));
        Town.REGIONS.forEach(r -> serves(r, Town.V2));
    }

    @Test
    void a_rollback_in_one_region_leaves_the_rollout_to_the_others() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(LATEST, Town.AP));
        serves(Town.AP, Town.V1);
        assertThat(town.target(Town.US).canary()).isPresent();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        assertThat(town.stored(Town.V2).quarantine()).as("others go on with it").isEmpty();
        town.does(Town.OPERATOR, town.rollback(LATEST));
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        serves(Town.US, Town.V1);
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void the_only_version_is_not_rolled_back_to_nothing_unless_that_is_asked_for() {
        assertThat(refused(town.rollback(LATEST))).contains("althing model stop digits --reason TEXT");
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "retired"));
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).isEmpty());
        assertThat(refused(new Command.StopServing(Town.DIGITS, List.of(), "retired"))).contains("meant to serve");
        town.confirmAll();
        RolloutId first = town.rollout(Town.V1);
        Town.REGIONS.forEach(r -> town.advance(first, r));
        town.confirmAll();
        assertThat(town.rollout(first).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_region_in_which_serving_was_stopped_gets_the_next_version_after_the_others_have_judged_it() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        town.confirmAll();
        RolloutId id = town.rollout(Town.V2);
        assertThat(StepGates.next(town.state(), id, Town.EU, town.agreed()).orElseThrow().rule()).isEqualTo("unjudged");
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(1_000);
        town.promote(id, Town.EU);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void serving_stopped_during_a_rollout_ends_it() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "retired"));
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        assertThat(town.state().all(Table.ACTIVE_ROLLOUTS, "")).isEmpty();
    }
}
