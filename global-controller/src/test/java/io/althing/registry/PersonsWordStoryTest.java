package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A person's word holds for what that person saw. */
class PersonsWordStoryTest {
    private static final Window OFFICE = window(Window.Kind.ALLOW, "0 9 * * 1-5", Duration.ofHours(8));
    private static final Window FREEZE = window(Window.Kind.DENY, "0 0 2 1 *", Duration.ofDays(14));
    private static final String MONDAY = "2026-01-05T10:00:00Z";

    private Town town = Town.serving();

    @Test
    void a_pass_for_a_freeze_ends_with_the_office_hours() {
        RolloutId id = passedAt(MONDAY, OFFICE, FREEZE);
        assertThat(mayStep(id, "2026-01-05T16:59:59Z")).isTrue();
        assertThat(mayStep(id, "2026-01-05T17:00:00Z")).isFalse();
    }

    @Test
    void a_pass_in_the_night_of_a_freeze_opens_no_later_night() {
        RolloutId id = passedAt("2026-01-05T03:00:00Z", OFFICE, FREEZE);
        assertThat(mayStep(id, "2026-01-05T04:00:00Z")).isTrue();
        assertThat(mayStep(id, "2026-01-05T16:59:59Z")).isTrue();
        assertThat(mayStep(id, "2026-01-05T17:00:00Z")).isFalse();
    }

    @Test
    void a_pass_lasts_through_allowing_windows_that_follow_one_another() {
        RolloutId id = passedAt(MONDAY, OFFICE, window(Window.Kind.ALLOW, "0 17 * * *", Duration.ofHours(2)), FREEZE);
        assertThat(mayStep(id, "2026-01-05T18:59:59Z")).isTrue();
        assertThat(mayStep(id, "2026-01-05T19:00:00Z")).isFalse();
    }

    @Test
    void a_pass_opens_no_weekend_after_weekdays_that_are_allowed_minute_by_minute() {
        RolloutId id = passedAt(MONDAY, window(Window.Kind.ALLOW, "* * * * 1-5", Duration.ofMinutes(1)), FREEZE);
        assertThat(mayStep(id, "2026-01-05T23:00:00Z")).isTrue();
        assertThat(mayStep(id, "2026-01-10T00:00:00Z")).isFalse();
    }

    @Test
    void a_pass_lasts_as_long_as_a_freeze_that_is_the_only_window() {
        RolloutId id = passedAt(MONDAY, FREEZE);
        assertThat(mayStep(id, "2026-01-15T23:00:00Z")).isTrue();
    }

    @Test
    void a_promotion_is_refused_if_a_region_has_left_since_the_revision_that_the_person_saw() {
        RolloutId id = waitingForAPerson();
        long seen = town.rollout(id).revision();
        town.does(ADMIN, town.rollback(Optional.of(V2), AP));
        assertThat(town.asks(OPERATOR, Optional.of(seen), new Command.PromoteRollout(id, "")))
                .isInstanceOfSatisfying(Outcome.Rejected.class,
                        no -> assertThat(no.rejection()).isInstanceOf(Rejection.StaleRevision.class));
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, ""));
    }

    @Test
    void a_resume_is_refused_if_a_region_has_left_since_the_revision_that_the_person_saw() {
        RolloutId id = waitingForAPerson();
        town.does(OPERATOR, new Command.PauseRollout(id, "lunch"));
        long seen = town.rollout(id).revision();
        town.cannotServe(AP, V2, "out of memory");
        assertThat(town.asks(OPERATOR, Optional.of(seen), new Command.ResumeRollout(id, "")))
                .isInstanceOf(Outcome.Rejected.class);
        assertCause(town.rollout(id).cause()).is(Cause.ByPerson.class, "lunch");
    }

    @Test
    void a_report_that_a_step_passed_refuses_no_promotion() {
        RolloutId id = waitingForAPerson();
        long seen = town.rollout(id).revision();
        town.passed(id, US, true);
        town.doesAt(OPERATOR, seen, new Command.PromoteRollout(id, ""));
    }

    @Test
    void a_canary_that_leaves_with_the_stable_version_is_not_given_that_versions_fault() {
        assertThat(reasonOfTheCanary()).startsWith("because of v2: rolled back: ");
    }

    private String reasonOfTheCanary() {
        town.live(V2);
        RolloutId id = town.rollout(Town.V3, AP);
        town.advance(id, AP);
        town.does(ADMIN, town.rollback(Optional.of(V2)));
        return town.rollout(id).why();
    }

    private RolloutId waitingForAPerson() {
        town.agrees(Papers.regionPolicy(US).withSteps(List.of(new RegionPolicy.Step.SetWeight(500),
                new RegionPolicy.Step.Pause(Optional.empty()), new RegionPolicy.Step.SetWeight(10_000))));
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.advance(id, US);
        town.confirmAll();
        return id;
    }

    private RolloutId passedAt(String time, Window... windows) {
        town.agrees(Papers.regionPolicy(EU).with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER,
                List.of(), Optional.empty(), List.of(windows))));
        town.at(Instant.parse(time));
        RolloutId id = town.rollout(V2, EU);
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, "urgent"));
        return id;
    }

    private boolean mayStep(RolloutId id, String time) {
        return StepGates.next(town.state(), id, EU, new Clock(Instant.parse(time), town.agreed())).isEmpty();
    }

    private static Window window(Window.Kind kind, String schedule, Duration length) {
        return new Window(kind, schedule, length.toMillis(), "UTC", "", List.of());
    }
}
