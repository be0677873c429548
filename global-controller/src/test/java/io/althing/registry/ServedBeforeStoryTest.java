package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.CommandRules;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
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
    void an_operator_of_one_region_does_not_end_the_watch_over_the_users_of_another() {
        town = Town.serving(0);
        RolloutId id = rolledBackInApAlone();
        town.confirmAll();
        var erin = new Actor("erin", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of(), List.of(EU))));
        var request = new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V2, List.of(EU), "");
        assertCause(town.refused(erin, request)).has(RolloutRefusal.A_WATCH, "ap-south");
        town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, true, "well", Town.signed(AP)));
        town.does(erin, request);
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
        assertCause(town.refused(OPERATOR, abort)).endsWith(Cause.AwaitsApproval.class, next);
    }

    @Test
    void a_rejection_is_taken_on_a_full_disk_and_while_replicas_differ() {
        var no = new Command.ApproveRollout(new RolloutId(town.ulid()), Command.ApprovalMeaning.REJECT, "untested");
        assertThat(List.of(CommandRules.grows(no), CommandRules.goesForward(no))).containsOnly(false);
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
