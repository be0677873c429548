package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Users go back as far as a person says, and no further. */
class NamedWayBackStoryTest {
    private Town town = Town.serving();

    @Test
    void a_second_person_is_not_advised_to_name_a_canary_that_has_left() {
        town.promote(town.rollout(V2, US), US);
        town.confirmAll();
        RolloutId aborted = town.rollout(V3, US);
        town.advance(aborted, US);
        town.confirmAll();
        town.does(OPERATOR, new Command.AbortRollout(aborted, "not today"));
        town.confirmAll();
        town.does(OPERATOR, town.rollback(Optional.of(V2)));

        assertThat(Causes.advisedRollbacks(town.refused(OPERATOR, town.rollback(Optional.empty())).why()))
                .containsExactly("v1");
    }

    @Test
    void a_second_person_who_names_no_version_leaves_the_one_that_the_first_restored() {
        restoredInUs();
        town.at(Town.NOON.plusSeconds(599));
        Cause why = town.refused(OPERATOR, town.rollback(Optional.empty())).why();
        assertThat(Causes.facts(why, RollbackRefusal.JUST_ROLLED_BACK)).containsExactly("digits v3 599");
        assertThat(Causes.advisedRollbacks(why)).containsExactly("v2");
        assertThat(town.target(US).words()).isEqualTo("v2");

        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(town.target(US).words()).isEqualTo("v1");
    }

    @Test
    void a_rollback_needs_no_version_ten_minutes_after_another_or_in_other_regions() {
        restoredInUs();
        town.at(Town.NOON.plusSeconds(600));
        town.does(OPERATOR, town.rollback(Optional.empty()));

        town = Town.serving();
        restoredInUs();
        town.does(OPERATOR, town.rollback(Optional.empty(), AP));
    }

    @Test
    void ten_minutes_after_the_holdback_was_rolled_back_a_rollback_means_the_version_that_users_get() {
        for (Region[] regions : new Region[][]{{}, {AP}}) {
            monitoredWith(200);
            town.live(V3);
            town.at(Town.NOON);
            town.does(OPERATOR, town.rollback(Optional.of(V2), regions));
            town.at(Town.NOON.plusSeconds(599));
            assertThat(town.refused(OPERATOR, town.rollback(Optional.empty(), regions)).detail())
                    .startsWith("digits v2 is already rolled back");
            town.at(Town.NOON.plusSeconds(600));
            town.does(OPERATOR, town.rollback(Optional.empty(), regions));
            assertThat(town.target(AP).words()).isEqualTo("v1");
        }
    }

    @Test
    void ten_minutes_after_a_version_was_rolled_back_before_its_approval_a_rollback_means_the_one_that_users_get() {
        town.live(V2);
        town.does(OPERATOR, new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V3, List.of(), "better"));
        town.at(Town.NOON);
        town.does(OPERATOR, town.rollback(Optional.of(V3)));
        town.at(Town.NOON.plusSeconds(600));
        town.does(OPERATOR, town.rollback(Optional.empty()));
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void a_held_region_keeps_its_way_back_when_nobody_approves_a_rollout_of_it() {
        town.live(V2);
        town.live(V3);
        town.does(OPERATOR, new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V2, List.of(), "again"));
        town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));
        town.passes(61_000);
        town.does(OPERATOR, town.rollback(Optional.of(V3)));
        assertThat(town.target(AP).words()).isEqualTo("v2");
    }

    @Test
    void a_rollback_needs_no_version_once_the_next_rollout_has_reached_the_region() {
        town.advance(town.rollout(V2, AP), AP);
        town.does(OPERATOR, town.rollback(Optional.empty()));
        town.advance(town.rollout(V3, AP), AP);
        town.does(OPERATOR, town.rollback(Optional.empty()));
        assertThat(town.stored(V3).quarantine()).isPresent();
    }

    @Test
    void a_region_that_departs_keeps_a_monitored_version_that_all_its_users_have() {
        for (Runnable departure : departures()) {
            RolloutId id = monitoredWith(0);
            departure.run();
            assertThat(town.target(AP).words()).isEqualTo("v2");

            town.does(OPERATOR, new Command.AbortRollout(id, "doubts"));
            assertThat(town.target(AP).words()).isEqualTo("v1");
        }
    }

    @Test
    void a_region_that_departs_goes_back_to_the_version_of_its_holdback() {
        for (Runnable departure : departures()) {
            monitoredWith(200);
            departure.run();
            assertThat(town.target(AP).words()).isEqualTo("v1");
        }
    }

    @Test
    void a_held_region_whose_agent_is_switched_off_keeps_the_version_that_all_its_users_had() {
        for (Runnable silence : List.<Runnable>of(() -> town.absent(AP), () -> town.passes(301_000))) {
            RolloutId id = monitoredWith(0);
            town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));
            for (Region region : List.of(EU, US)) {
                town.monitored(id, region);
                town.confirm(region);
            }
            silence.run();
            assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
            assertThat(town.target(AP).words()).isEqualTo("v2");
        }
    }

    @Test
    void an_absent_region_does_not_keep_a_version_that_failed_there_while_it_was_cut_off() {
        for (boolean ended : new boolean[]{false, true}) {
            RolloutId id = monitoredWith(0);
            town.absent(AP);
            for (Region region : ended ? List.of(EU, US) : List.<Region>of()) {
                town.monitored(id, region);
                town.confirm(region);
            }
            town.does(Town.agent(AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, AP));
            assertThat(town.target(AP).words()).isEqualTo("v1");
            assertThat(town.stored(V2).quarantine()).isPresent();
        }
    }

    @Test
    void a_hold_ends_no_monitoring_of_a_version_that_regions_vote_on() {
        RolloutId id = monitoredWith(0);
        town.does(OPERATOR, new Command.CallRollbackVote(id, "doubts"));
        town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void a_hold_spares_no_region_the_wait_for_a_monitoring_that_it_requires() {
        apIsMonitoredFirst();
        RolloutId id = town.rollout(V2, AP, EU);
        town.promote(id, AP);
        town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));
        assertThat(town.part(id, EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void a_hold_ends_no_monitoring_that_a_region_outside_the_rollout_still_requires() {
        apIsMonitoredFirst();
        town.promote(town.rollout(V2, AP), AP);
        town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));
        town.confirm(AP);
        assertThat(town.refused(OPERATOR,
                new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V2, List.of(EU), "better")).detail())
                .contains("requires that ap-south has monitored v2");
    }

    @Test
    void a_held_region_keeps_the_version_if_the_region_that_requires_its_monitoring_does_not_serve_the_model() {
        apIsMonitoredFirst();
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(EU), "not needed"));
        town.promote(town.rollout(V2, AP), AP);
        town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));
        assertThat(town.target(AP).words()).isEqualTo("v2");
    }

    private void apIsMonitoredFirst() {
        town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(0, 86_400_000))
                .with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER,
                        p.region().equals(EU) ? List.of(AP) : List.of(), Optional.empty(), List.of())),
                g -> g);
    }

    private List<Runnable> departures() {
        return List.of(() -> town.does(OPERATOR, new Command.HoldRegion(AP, "new machines")), () -> town.absent(AP),
                () -> {
                    town.passes(300_000);
                    town.does(Town.CONTROLLER, new Command.GiveUpRegion(AP));
                });
    }

    private RolloutId monitoredWith(int holdback) {
        town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(holdback, 86_400_000)), g -> g);
        return town.live(V2);
    }

    @Test
    void a_region_that_the_version_leaves_in_steps_goes_to_the_one_that_a_person_names() {
        leavingAp(V2);
        town.does(OPERATOR, new Command.RollbackModel(DIGITS, Optional.of(V3), Optional.of(V1), List.of(), "harm"));
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void a_region_that_the_version_leaves_in_steps_is_sent_to_none_that_never_served() {
        leavingAp(V1);
        assertThat(Causes.facts(town.refused(OPERATOR, Script.rollback("rollback v3 to v2")).why(),
                RollbackRefusal.GOAL_UNTRIED)).containsExactly("digits v2");
    }

    private void leavingAp(VersionId stable) {
        town = Town.serving(p -> new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(),
                p.gates(), new RegionPolicy.Rollback(2_000, List.of(500, 0)), p.partition(), p.accepts()), g -> g);
        if (!stable.equals(V1)) {
            town.live(stable);
        }
        RolloutId id = town.rollout(V3);
        town.advance(id, AP);
        town.confirm(AP);
        Command.OpenRollbackVote harm = Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, AP);
        town.does(Town.agent(AP), new Command.OpenRollbackVote(harm.rollbackVote(), id, AP, harm.evidence(),
                harm.basis(), true, harm.checkCounts(), harm.journal(), harm.signature()));
        assertThat(town.part(id, AP).gradual()).isTrue();
    }

    @Test
    void a_wave_that_was_rolled_back_lets_no_later_one_begin_though_a_region_has_to_keep_the_version() {
        RolloutId id = town.rollout(V2);
        town.promote(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V1), AP));
        town.advance(id, US);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP, US));
        assertThat(town.target(AP).words()).isEqualTo("v2");
        assertThat(town.part(id, AP).why())
                .contains("ap-south served no other version that never failed, so v2 stays.");
        assertThat(town.part(id, EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void a_region_that_has_to_keep_a_version_leaves_its_rollout_that_waits_for_approval() {
        town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
        RolloutId first = town.rollout(V2, AP, US);
        town.promote(first, AP);
        town.promote(first, US);
        town.monitored(first, AP);
        town.confirm(AP);
        town.does(OPERATOR, town.rollback(Optional.of(V1), AP));
        var next = new RolloutId(town.ulid());
        town.does(OPERATOR, new Command.RequestRollout(next, DIGITS, V2, List.of(), "better"));
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP, US));
        assertThat(town.part(next, AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.part(next, EU).cause().parts()).hasAtLeastOneElementOfType(Cause.WaveRolledBack.class);
    }

    @Test
    void an_abort_advises_no_rollback_for_a_region_that_has_to_keep_the_version() {
        RolloutId id = town.rollout(V2);
        town.promote(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V1), AP));
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP, EU));
        town.does(OPERATOR, new Command.AbortRollout(id, "doubts"));
        assertThat(town.rollout(id).why()).contains("althing model stop digits --regions ap-south")
                .doesNotContain("althing rollback");
    }

    /** ap-south has gone back from v3 to v2 by a rollout, and at noon a person takes v3 from us-east. */
    private void restoredInUs() {
        town.live(V2);
        town.live(V3);
        town.promote(town.rollout(V2, AP), AP);
        town.at(Town.NOON);
        town.does(OPERATOR, town.rollback(Optional.of(V3), US));
    }

    @Test
    void a_region_that_has_not_confirmed_copies_of_requests_is_not_said_to_serve_the_version() {
        Town town = Town.serving(p -> p.withSteps(List.of(new Step.Mirror(5_000), new Step.SetWeight(10_000))),
                global -> global);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);

        assertThat(StepGates.next(town.state(), id, Town.AP, town.agreed()).orElseThrow().detail())
                .startsWith("ap-south has not confirmed yet that v2 gets copies of 50 %");
    }

    @Test
    void a_region_that_has_not_confirmed_a_bandit_is_not_said_to_serve_its_ceiling() {
        Town town = Town.serving(
                p -> p.withSteps(List.of(new Step.Explore(500, 9_000, "accuracy"), new Step.SetWeight(10_000))),
                global -> global);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);

        assertThat(StepGates.next(town.state(), id, Town.AP, town.agreed()).orElseThrow().detail())
                .startsWith("ap-south has not confirmed yet that it serves v2 at up to 90 %");
    }

    @Test
    void who_is_asked_to_promote_after_copies_of_requests_is_told_that_they_were_copies() {
        Town town = Town.serving(p -> p.withSteps(
                List.of(new Step.Mirror(5_000), new Step.Pause(Optional.empty()), new Step.SetWeight(10_000))),
                global -> global);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passes(2_000);
        town.passed(id, Town.AP, true);

        assertThat(StepGates.next(town.state(), id, Town.AP, town.agreed())
                .orElseThrow().detail()).startsWith("ap-south with copies of 50 % waits for a person");
    }

    @Test
    void a_region_does_not_return_to_a_version_that_was_rolled_back_there_while_the_next_one_loaded() {
        town = Town.serving(p -> p.withSteps(List.of(new Step.SetWeight(10_000)))
                .with(new RegionPolicy.Monitoring(0, 86_400_000)), g -> g);
        town.promote(town.rollout(V2, AP), AP);
        town.advance(town.rollout(V3, AP), AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        town.cannotServe(AP, V3, "too large");
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void a_rollback_asks_for_the_version_if_the_one_before_failed_late_and_users_get_both() {
        RolloutId before = town.live(V2);
        RolloutId id = town.rollout(V3);
        town.promote(id, US);
        town.advance(id, AP);
        town.does(Town.agent(AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), before, AP));
        assertThat(Causes.advisedRollbacks(town.refused(OPERATOR, town.rollback(Optional.empty())).why()))
                .containsExactly("v3", "v2");
    }

    @Test
    void only_the_holdback_goes_to_the_version_that_a_person_names() {
        monitoredWith(200);
        RolloutId id = town.live(V3);
        town.does(OPERATOR, new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.of(V1), List.of(), "harm"));
        town.confirmAll();
        assertThat(town.target(AP).words()).isEqualTo("v1 and v3 at 98 %");
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.MONITORING);

        town.does(OPERATOR, new Command.AbortRollout(id, "doubts"));
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void a_rollback_of_the_holdback_spares_no_region_the_wait_for_a_monitoring_that_it_requires() {
        apIsMonitoredFirst();
        RolloutId id = town.rollout(V2, AP, EU);
        town.promote(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V1), AP));
        assertThat(town.target(AP).words()).isEqualTo("v2");
        assertThat(town.part(id, EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }
}
