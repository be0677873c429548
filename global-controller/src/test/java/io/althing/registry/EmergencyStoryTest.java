package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** After an emergency rollback or an abort nobody gets the version, or somebody is told who still does and why. */
class EmergencyStoryTest extends EmergencySetUp {
    private Command.RollbackModel to(VersionId version, VersionId goal) {
        return new Command.RollbackModel(Town.DIGITS, Optional.of(version), Optional.of(goal), List.of(), "harm");
    }

    @Test
    void a_version_that_waits_to_be_rolled_out_is_taken_back_before_anybody_gets_it() {
        RolloutId id = town.rollout(Town.V2);
        takesBack(town, Town.V2);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        serves(Town.V1, Town.AP, Town.EU, Town.US);

        var unapproved = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(unapproved, Town.DIGITS, Town.V3, List.of(), ""));
        takesBack(town, Town.V3);
        assertThat(town.rollout(unapproved).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void a_region_that_waits_for_its_wave_leaves_the_rollout_alone() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        takesBack(town, Town.V2, Town.EU);
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        assertThat(town.stored(Town.V2).quarantine()).as("others go on with it").isEmpty();
    }

    @Test
    void a_version_is_taken_back_before_anybody_returns_to_it() {
        town.live(Town.V2);
        town.live(Town.V3);
        takesBack(town, Town.V2);
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        serves(Town.V3, Town.AP, Town.EU, Town.US);
        takesBack(town, Town.V3);
        serves(Town.V1, Town.AP, Town.EU, Town.US);
        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V2))).detail())
                .startsWith("digits v2 is already rolled back everywhere");
    }

    @Test
    void a_version_that_only_gets_copies_of_requests_is_not_the_newest_that_users_got() {
        Town careful = Town.serving(p -> p.withSteps(List.of(new RegionPolicy.Step.Mirror(5_000),
                new RegionPolicy.Step.Pause(Optional.of(2_000L)), new RegionPolicy.Step.SetWeight(10_000))), g -> g);
        careful.live(Town.V2);
        careful.advance(careful.rollout(Town.V3), Town.AP);
        careful.confirm(Town.AP);
        takesTheNewestBack(careful, Town.V2);
        assertThat(careful.target(Town.AP).words()).isEqualTo("v1");
        assertThat(careful.stored(Town.V3).quarantine()).isEmpty();
    }

    @Test
    void a_version_that_no_region_could_load_is_not_the_newest_that_users_got() {
        town.live(Town.V2);
        RolloutId id = town.rollout(Town.V3);
        for (Region region : List.of(Town.AP, Town.US)) {
            town.advance(id, region);
            cannotServe(town, region, Town.V3);
        }
        town.confirmAll();
        takesTheNewestBack(town, Town.V2);
        serves(Town.V1, Town.AP, Town.EU, Town.US);
    }

    @Test
    void a_version_that_one_region_served_before_its_file_was_damaged_is_one_that_users_got() {
        town.live(Town.V2);
        RolloutId id = town.rollout(Town.V3);
        town.advance(id, Town.AP);
        town.confirm(Town.AP);
        cannotServe(town, Town.AP, Town.V3);
        town.advance(id, Town.US);
        cannotServe(town, Town.US, Town.V3);
        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.empty())).detail())
                .startsWith("digits v3 is already rolled back");
    }

    @Test
    void a_second_person_who_names_no_version_takes_back_none_to_which_the_first_rollback_led() {
        town.live(Town.V2);
        town.live(Town.V3);
        RolloutId again = town.rollout(Town.V2, Town.EU);
        town.advance(again, Town.EU);
        abort(town, again);
        takesBack(town, Town.V3);
        serves(Town.V2, Town.AP, Town.US);
        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.empty())).detail())
                .startsWith("digits v3 is already rolled back");
    }

    @Test
    void while_users_get_a_newer_version_and_an_older_one_that_came_back_a_person_says_which_does_harm() {
        var newer = new VersionId("v4");
        town.live(Town.V2);
        town.at(Town.NOON);
        town.does(Town.OPERATOR, Town.version(newer));
        List.of(Town.AP, Town.EU).forEach(
                r -> town.does(Town.node(r), new Command.ConfirmArtifacts(Town.DIGITS, newer, r)));
        town.live(newer);
        town.advance(town.rollout(Town.V2), Town.AP);
        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.empty())).detail())
                .contains("users of digits get v4, and v2").contains("althing rollback digits v4 --reason TEXT");
        serves(newer, Town.EU, Town.US);
        takesBack(town, newer);
        serves(Town.V2, Town.AP, Town.EU, Town.US);
    }

    private static void takesTheNewestBack(Town town, VersionId newest) {
        assertThat(town.does(Town.OPERATOR, town.rollback(Optional.empty())))
                .filteredOn(Event.ModelRolledBack.class::isInstance).singleElement()
                .isInstanceOfSatisfying(Event.ModelRolledBack.class,
                        back -> assertThat(back.version()).isEqualTo(newest));
    }

    @Test
    void one_region_does_not_return_to_a_version_that_was_taken_back_there_while_it_served_another() {
        town.live(Town.V2);
        town.live(Town.V3);
        takesBack(town, Town.V2, Town.AP);
        assertThat(town.stored(Town.V2).quarantine()).isEmpty();
        takesBack(town, Town.V3);
        serves(Town.V1, Town.AP);
        serves(Town.V2, Town.EU, Town.US);
    }

    @Test
    void serving_is_stopped_in_a_region_before_a_rollout_brings_it_the_first_version() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        RolloutId id = town.rollout(Town.V2);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.part(id, Town.AP).open()).isTrue();
    }

    @Test
    void nobody_is_sent_to_a_version_whose_files_are_gone() {
        Town.REGIONS.forEach(r -> town.agrees(Papers.regionPolicy(r).with(new RegionPolicy.Retention(1, 0))));
        town.live(Town.V2);
        town.live(Town.V3);
        var fourth = new VersionId("v4");
        town.does(Town.OPERATOR, Town.version(fourth));
        List.of(Town.AP, Town.EU)
                .forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(Town.DIGITS, fourth, r)));
        town.live(fourth);
        town.at(Town.NOON);
        for (Region region : List.of(Town.AP, Town.EU)) {
            town.does(Town.node(region), new Command.ForgetArtifacts(Town.DIGITS, Town.V1, region));
        }
        assertThat(town.refused(Town.OPERATOR, to(fourth, Town.V1)).detail()).contains(
                "too few regions have the files",
                "Without --to");
        takesBack(town, fourth);
        serves(Town.V3, Town.AP, Town.EU, Town.US);
    }

    @Test
    void a_region_that_cannot_load_the_version_it_is_sent_back_to_is_sent_to_the_one_before() {
        town.live(Town.V2);
        town.live(Town.V3);
        takesBack(town, Town.V3);
        cannotServe(town, Town.AP, Town.V2);
        serves(Town.V1, Town.AP);
        serves(Town.V2, Town.EU, Town.US);
    }

    @Test
    void who_cannot_go_back_at_all_is_named_to_whoever_asks_again() {
        town.live(Town.V2);
        takesBack(town, Town.V2);
        town.confirm(Town.EU);
        town.confirm(Town.US);
        cannotServe(town, Town.AP, Town.V1);
        assertThat(town.target(Town.AP).lingering()).containsExactly(Town.V2);
        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V2))).detail()).contains(
                "Not confirmed yet by ap-south (cannot serve v1: the file is damaged)",
                "althing model stop digits --regions ap-south --reason TEXT");
    }

    @Test
    void a_version_that_people_stopped_is_no_place_to_go_back_to() {
        town.live(Town.V2);
        RolloutId id = town.rollout(Town.V3);
        town.promote(id, Town.AP);
        abort(town, id);
        town.confirmAll();
        takesBack(town, Town.V2);
        serves(Town.V1, Town.AP, Town.EU, Town.US);
    }

    @Test
    void an_abort_leaves_a_region_on_the_version_it_serves_though_others_rolled_that_back() {
        town.live(Town.V2);
        takesBack(town, Town.V2, Town.EU);
        town.confirmAll();
        RolloutId id = town.rollout(Town.V3);
        town.advance(id, Town.AP);
        abort(town, id);
        serves(Town.V2, Town.AP, Town.US);
        serves(Town.V1, Town.EU);
    }

    @Test
    void a_region_without_another_version_keeps_its_own_and_the_others_go_back() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        town.confirmAll();
        town.live(Town.V2);
        takesBack(town, Town.V2);
        assertThat(town.last()).filteredOn(Event.ModelRolledBack.class::isInstance).singleElement()
                .isInstanceOfSatisfying(Event.ModelRolledBack.class,
                        back -> assertThat(back.regions()).containsExactly(Town.AP, Town.US));
        serves(Town.V1, Town.AP, Town.US);
        serves(Town.V2, Town.EU);
        assertThat(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU)).detail()).contains(
                "eu-west served no other version", "althing model stop digits --regions eu-west --reason TEXT");
    }

    @Test
    void a_rollout_whose_version_one_region_has_to_keep_ends_and_says_so() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        town.confirmAll();
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(1_000);
        town.advance(id, Town.EU);
        takesBack(town, Town.V2);
        serves(Town.V1, Town.AP, Town.US);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ABORTED);
        assertThat(town.rollout(id).why()).contains("eu-west served no other version",
                "althing model stop digits --regions eu-west --reason TEXT");
    }

    @Test
    void a_region_that_finds_its_present_version_wanting_serves_it_on() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Validation(
                Blob.of("x".getBytes(StandardCharsets.UTF_8)).digest(),
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))))));
        RolloutId id = town.rollout(Town.V2);
        town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.INVALID, "accuracy 0.8", Town.signed(Town.AP)));
        serves(Town.V2, Town.AP);
        assertThat(town.part(id, Town.AP).why()).contains("it serves the version on");
    }

    @Test
    void an_abort_takes_no_region_out_of_service_that_served_the_model_before() {
        Town both = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
        RolloutId id = both.rollout(Town.V2);
        both.promote(id, Town.AP);
        takesBack(both, Town.V1);
        assertThat(both.target(Town.AP).stable()).as("on to the newer one").contains(Town.V2);
        both.confirmAll();
        abort(both, id);
        assertThat(both.target(Town.AP).stable()).contains(Town.V2);
        assertThat(both.rollout(id).why()).contains("ap-south served no other version that never failed",
                "althing model stop digits --regions ap-south --reason TEXT");
    }

    @Test
    void an_abort_of_a_rollout_that_was_aborted_proposes_nothing() {
        RolloutId id = town.rollout(Town.V2);
        abort(town, id);
        assertThat(town.refused(Town.OPERATOR, new Command.AbortRollout(id, "again")).detail())
                .endsWith("has ended: it is aborted, and no region is to serve its version");
    }

    @Test
    void a_region_whose_present_version_is_damaged_serves_the_old_one_that_it_tries_again() {
        town.live(Town.V2);
        town.live(Town.V3);
        takesBack(town, Town.V3);
        town.confirm(Town.EU);
        town.confirm(Town.US);
        RolloutId old = town.rollout(Town.V1);
        town.advance(old, Town.AP);
        cannotServe(town, Town.AP, Town.V2);
        serves(Town.V1, Town.AP);
        assertThat(town.part(old, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void users_of_a_newer_version_keep_it_while_its_rollout_is_paused_and_the_one_before_is_taken_back() {
        Town both = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
        both.live(Town.V2);
        RolloutId id = both.rollout(Town.V3);
        both.promote(id, Town.AP);
        both.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));
        takesBack(both, Town.V2);
        assertThat(both.target(Town.AP).words()).isEqualTo("v1 and v3 at 98 %");
        assertThat(both.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void an_abort_names_the_region_that_tried_the_version_first_and_keeps_it() {
        Town tried = Town.serving();
        tried.promote(tried.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId all = tried.rollout(Town.V2);
        tried.does(Town.OPERATOR, new Command.AbortRollout(all, "doubts"));
        assertThat(tried.rollout(all).why()).contains("brought v2 to ap-south", "althing rollback digits v2");
    }
}
