package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Whom the closed windows of ap-south hold up, and until when. */
class ClosedWindowsStoryTest {
    private static final Instant SATURDAY = Instant.parse("2026-01-03T12:00:00Z");
    private static final Window WEEKEND = window(Window.Kind.DENY, "0 18 * * 5", Duration.ofHours(62), "weekend");
    private static final Window FREEZE = window(Window.Kind.DENY, "0 0 4 1 *", Duration.ofDays(14), "freeze");

    private static Window window(Window.Kind kind, String schedule, Duration duration, String description) {
        return new Window(kind, schedule, duration.toMillis(), "UTC", description, List.of());
    }

    private static UnaryOperator<RegionPolicy> inAsia(Window... windows) {
        var gates = new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER, List.of(), Optional.empty(),
                List.of(windows));
        return policy -> policy.region().equals(Town.AP) ? policy.with(gates) : policy;
    }

    private static Rejection onSaturday(Town town) {
        town.at(SATURDAY);
        return town.refused(Town.CONTROLLER, new Command.AdvanceRegion(town.rollout(Town.V2), Town.AP, 0));
    }

    @Test
    void a_region_that_serves_the_version_already_holds_up_no_later_wave() {
        Town town = Town.serving(inAsia(WEEKEND), g -> g);
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        town.at(SATURDAY);

        assertThat(town.rollout(town.live(Town.V2)).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_region_whose_holdback_had_the_version_at_the_request_waits_for_its_window() {
        Town town = Town.serving(p -> inAsia(WEEKEND).apply(p).with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);
        town.live(Town.V2);
        town.at(SATURDAY);

        assertCause(town.refused(Town.CONTROLLER, new Command.AdvanceRegion(town.rollout(Town.V1), Town.AP, 0)))
                .has(Wait.ClosedWindow.class, "not atLeast");
    }

    @Test
    void a_region_that_serves_nothing_waits_for_its_window() {
        Town town = Town.serving(inAsia(WEEKEND), g -> g);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "retired"));

        assertCause(onSaturday(town)).has(Wait.ClosedWindow.class, "2026-01-05T08:00:00Z", "not atLeast", "weekend");
    }

    @Test
    void the_wait_lasts_until_a_step_is_allowed() {
        Window nights = window(Window.Kind.ALLOW, "0 0 * * *", Duration.ofHours(8), "at night");
        Window days = window(Window.Kind.DENY, "0 0 2-16 1 *", Duration.ofDays(1), "freeze");

        assertCause(onSaturday(Town.serving(inAsia(nights, FREEZE), g -> g))).has(Wait.ClosedWindow.class,
                "2026-01-18T00:00:00Z", "not atLeast", "at night", "freeze");
        assertCause(onSaturday(Town.serving(inAsia(days), g -> g))).has(Wait.ClosedWindow.class, "2026-01-17T00:00:00Z",
                "not atLeast", "freeze");
    }

    @Test
    void very_many_windows_in_a_row_give_the_earliest_end() {
        Window minutes = window(Window.Kind.DENY, "* * * * 6,0", Duration.ofMinutes(1), "");

        assertCause(onSaturday(Town.serving(inAsia(minutes), g -> g))).has(Wait.ClosedWindow.class,
                "2026-01-03T12:40:00Z", "atLeast");
    }

    @Test
    void a_region_that_serves_the_version_already_needs_no_pass() {
        Town town = Town.serving(inAsia(WEEKEND), g -> g);
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        town.at(SATURDAY);
        RolloutId id = town.rollout(Town.V2);

        assertThat(town.asks(Town.OPERATOR, Optional.of(town.rollout(id).revision()),
                new Command.PromoteRollout(id, ""))).isInstanceOfSatisfying(Outcome.Rejected.class,
                        no -> assertCause(no.rejection()).has(RolloutRefusal.NOBODY_WAITS));
    }
}
