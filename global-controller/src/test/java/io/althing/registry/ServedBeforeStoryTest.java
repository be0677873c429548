package io.althing.registry;

import static io.althing.registry.Town.ADMIN;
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
import io.althing.registry.command.CommandRules;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A rollout, and a person's word in it, reach no further than they were meant to. */
class ServedBeforeStoryTest {
    private static final Window FREEZE = window(Window.Kind.DENY, "0 0 4 1 *", 24);

    private Town town = Town.serving();

    @Test
    void late_harm_leaves_the_version_to_a_region_that_had_it_before_the_next_rollout() {
        RolloutId next = lateHarmWhileAnotherRegionCatchesUp();
        assertThat(town.target(AP).words()).isEqualTo("v2");
        assertThat(town.target(EU).words()).isEqualTo("v1");
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        assertThat(Causes.of(town.rollout(next).cause(), Cause.StillServed.class)).singleElement().satisfies(still -> {
            assertThat(still.version()).isEqualTo(V2);
            assertThat(still.regions()).containsExactly(AP);
            assertThat(still.remedy()).isNotEqualTo(Cause.Remedy.STOP_IF_HARMFUL);
        });
    }

    @Test
    void a_pass_for_the_weekend_opens_no_freeze_that_begins_later() {
        for (Window weekend : List.of(window(Window.Kind.DENY, "0 18 * * 5", 62),
                window(Window.Kind.ALLOW, "0 9 * * 1-5", 8))) {
            RolloutId id = passedOnFriday(weekend, FREEZE);
            assertThat(waitsAt(id, "2026-01-03T23:59:59Z")).isEmpty();
            assertThat(waitsAt(id, "2026-01-04T00:00:00Z")).contains(Wait.WINDOW);
        }
    }

    @Test
    void a_window_that_begins_again_while_it_is_closed_does_not_shorten_a_pass() {
        RolloutId id = passedOnFriday(window(Window.Kind.DENY, "0 * * * 5", 3));
        assertThat(waitsAt(id, "2026-01-02T21:30:00Z")).isEmpty();
    }

    @Test
    void a_required_region_that_was_absent_at_the_request_takes_nobody_out_when_it_returns() {
        underGatesOfEu(List.of(AP), Optional.empty());
        town.absent(AP);
        RolloutId id = town.rollout(V2);
        town.does(ADMIN, new Command.ReturnRegion(AP, "back"));
        town.promote(id, US);
        town.passes(1_000);
        town.promote(id, EU);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_region_that_returns_with_a_third_version_holds_no_rollout_up() {
        underGatesOfEu(List.of(), Optional.of(1));
        town.promote(town.rollout(V2, US), US);
        town.absent(AP);
        RolloutId id = town.rollout(V3, EU);
        town.does(ADMIN, new Command.ReturnRegion(AP, "back"));
        assertThat(StepGates.next(town.state(), id, EU, town.agreed())).isEmpty();
    }

    @Test
    void an_operator_of_one_region_does_not_end_the_watch_over_the_users_of_another() {
        town = Town.serving(0);
        RolloutId id = rolledBackInApAlone();
        town.confirmAll();
        var erin = new Actor("erin", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of(), List.of(EU))));
        var request = new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V2, List.of(EU), "");
        assertThat(town.refused(erin, request).detail()).contains("the watch over the users of ap-south");
        town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, true, "well", Town.signed(AP)));
        town.does(erin, request);
    }

    @Test
    void nobody_is_advised_to_try_again_where_a_rollback_is_not_confirmed() {
        RolloutId id = rolledBackInApAlone();
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(town.rollout(id).why()).contains("not confirmed in time by ap-south", "rolled back: harm")
                .doesNotContain("to try again");
    }

    @Test
    void a_repeated_stop_names_the_regions_that_have_not_confirmed() {
        var stop = new Command.StopServing(DIGITS, List.of(), "harm");
        town.does(OPERATOR, stop);
        town.confirm(AP);
        assertThat(Causes.facts(town.refused(OPERATOR, stop).why(), RollbackRefusal.NOT_CONFIRMED))
                .containsExactly("eu-west us-east");
    }

    @Test
    void a_refused_abort_names_the_rollout_that_would_bring_the_version_again() {
        var abort = new Command.AbortRollout(town.rollout(V2), "doubts");
        town.does(OPERATOR, abort);
        var next = new RolloutId(town.ulid());
        town.does(OPERATOR, new Command.RequestRollout(next, DIGITS, V2, List.of(), ""));
        assertThat(town.refused(OPERATOR, abort).detail()).endsWith("althing rollout abort " + next);
    }

    @Test
    void a_rejection_is_taken_on_a_full_disk_and_while_replicas_differ() {
        var no = new Command.ApproveRollout(new RolloutId(town.ulid()), Command.ApprovalMeaning.REJECT, "untested");
        assertThat(List.of(CommandRules.grows(no), CommandRules.goesForward(no))).containsOnly(false);
    }

    @Test
    void a_fix_that_does_not_load_leaves_a_region_the_version_that_it_had_to_keep() {
        euGoesAllAtOnce();
        town.promote(town.rollout(V2, AP), AP);
        town.does(OPERATOR, town.rollback(Optional.of(V1)));
        RolloutId fix = town.rollout(V2, EU);
        town.advance(fix, EU);
        town.cannotServe(EU, V2, "the model server is away");
        assertThat(town.target(EU).words()).isEqualTo("v1");
        assertThat(town.rollout(fix).cause().parts()).hasAtLeastOneElementOfType(Cause.CannotServe.class)
                .contains(new Cause.KeptPrevious(V1));
        town.confirm(EU);
        assertThat(town.rollout(fix).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void late_harm_counts_although_the_late_harm_of_another_region_ended_its_rollout() {
        RolloutId first = town.rollout(V2, US);
        town.advance(first, US);
        town.absent(US);
        RolloutId second = town.rollout(V2, AP);
        town.advance(second, AP);
        town.confirm(AP);
        town.does(Town.agent(US), Papers.alone(US, first, 1, true));
        town.advance(town.rollout(V2, EU), EU);
        town.does(Town.agent(AP), Papers.alone(AP, second, 1, true));
        assertThat(town.target(EU).words()).isEqualTo("v1");
    }

    @Test
    void a_hold_lifts_no_quarantine_although_every_region_serves_the_version() {
        secondTryWhileApIsHeld(true);
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void a_version_stays_quarantined_while_a_region_on_hold_lacks_it() {
        secondTryWhileApIsHeld(false);
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    private void secondTryWhileApIsHeld(boolean apHasIt) {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        town.confirmAll();
        if (apHasIt) {
            town.promote(town.rollout(V2, AP), AP);
        }
        RolloutId id = town.rollout(V2);
        town.does(OPERATOR, new Command.HoldRegion(AP, "new machines"));
        town.promote(id, US);
        town.passes(1_000);
        town.promote(id, EU);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
    }

    private void euGoesAllAtOnce() {
        town = Town.serving(
                p -> p.region().equals(EU) ? p.withSteps(List.of(new RegionPolicy.Step.SetWeight(10_000))) : p, g -> g);
    }

    private RolloutId lateHarmWhileAnotherRegionCatchesUp() {
        RolloutId first = town.rollout(V2, AP, US);
        town.promote(first, AP);
        town.advance(first, US);
        town.confirm(US);
        town.absent(US);
        RolloutId next = town.rollout(V2);
        town.promote(next, AP);
        town.passes(1_000);
        town.advance(next, EU);
        town.does(Town.agent(US), Papers.alone(US, first, 1, true));
        return next;
    }

    private RolloutId rolledBackInApAlone() {
        RolloutId id = town.rollout(V2, AP, US);
        town.promote(id, US);
        town.advance(id, AP);
        town.confirm(AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        assertThat(town.target(AP).stable()).contains(V1);
        return id;
    }

    private void underGatesOfEu(List<Region> required, Optional<Integer> skew) {
        var gates = new RegionPolicy.Gates(1, 60_000, required, Actor.Role.APPROVER, List.of(), skew, List.of());
        town = Town.serving(p -> p.region().equals(EU) ? p.with(gates) : p, g -> g);
    }

    private RolloutId passedOnFriday(Window... windows) {
        town = Town.serving();
        town.agrees(Papers.regionPolicy(EU).with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER,
                List.of(), Optional.empty(), List.of(windows))));
        town.at(Instant.parse("2026-01-02T19:00:00Z"));
        RolloutId id = town.rollout(V2, EU);
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, "urgent"));
        return id;
    }

    private Optional<String> waitsAt(RolloutId id, String time) {
        return StepGates.next(town.state(), id, EU, new Clock(Instant.parse(time), town.agreed()))
                .map(Wait::rule);
    }

    private static Window window(Window.Kind kind, String schedule, int hours) {
        return new Window(kind, schedule, Duration.ofHours(hours).toMillis(), "UTC", "", List.of());
    }
}
