package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What "Freeze" in docs/explain/rollouts.md promises. */
class FreezeStoryTest {
    private static final Instant MONDAY = Town.NOON.plus(Duration.ofDays(3));

    private Town town = Town.serving();

    private FreezeRollouts freeze(List<Region> regions, String... models) {
        return new FreezeRollouts(new FreezeId(town.ulid()), MONDAY, regions, List.of(models), "weekend");
    }

    private FreezeId frozen(List<Region> regions, String... models) {
        FreezeRollouts command = freeze(regions, models);
        town.does(OPERATOR, command);
        return command.freeze();
    }

    private void validateIn(Region region) {
        town.agrees(Papers.regionPolicy(region).with(new RegionPolicy.Validation(Sha256.of("recorded"),
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))))));
    }

    private Rejection refusedStep(RolloutId id, Region region, int step) {
        return town.refused(Town.CONTROLLER, new Command.AdvanceRegion(id, region, step));
    }

    @Test
    void a_wait_says_that_lifting_one_freeze_will_not_end_it() {
        RolloutId id = town.rollout(V2, AP);
        frozen(List.of());
        frozen(List.of(), "digits");
        assertCause(refusedStep(id, AP, 0)).is(Wait.Frozen.class, 2);
    }

    @Test
    void a_running_rollout_takes_no_step_until_the_freeze_ends() {
        RolloutId id = town.rollout(V2, AP);
        town.advance(id, AP);
        town.confirmAll();
        town.passes(2_000);
        town.passed(id, AP, true);
        FreezeId freeze = frozen(List.of());

        assertCause(refusedStep(id, AP, 2)).is(Wait.Frozen.class, freeze, MONDAY, "weekend");
        assertThat(town.asks(OPERATOR, Optional.of(town.rollout(id).revision()),
                new Command.PromoteRollout(id, "urgent"))).isInstanceOf(Outcome.Rejected.class);
        town.at(MONDAY.minusSeconds(60));
        assertCause(refusedStep(id, AP, 2)).has(Wait.Frozen.class);
        town.at(MONDAY);
        town.heartbeat(Town.AP);
        assertThat(town.advance(id, AP)).hasAtLeastOneElementOfType(Event.RegionAdvanced.class);
    }

    @Test
    void a_rollout_that_is_requested_meanwhile_begins_when_the_freeze_is_lifted() {
        FreezeId freeze = frozen(List.of());
        RolloutId id = town.rollout(V2, AP);
        assertCause(refusedStep(id, AP, 0)).has(Wait.Frozen.class);
        town.does(OPERATOR, new UnfreezeRollouts(freeze, List.of(), ""));
        assertThat(town.advance(id, AP)).hasAtLeastOneElementOfType(Event.RegionAdvanced.class);
    }

    @Test
    void other_regions_and_models_go_on() {
        town.does(OPERATOR, new Command.CreateModel(new ModelName("fraud-eu"), "", ""));
        frozen(List.of(EU));
        frozen(List.of(), "fraud-*");
        RolloutId id = town.rollout(V2, AP);
        assertThat(town.advance(id, AP)).hasAtLeastOneElementOfType(Event.RegionAdvanced.class);
    }

    @Test
    void a_freeze_is_lifted_for_one_model_and_holds_for_the_others() {
        FreezeId freeze = frozen(List.of());
        town.does(OPERATOR, new UnfreezeRollouts(freeze, List.of("digits"), "a fix"));
        town.advance(town.rollout(V2, AP), AP);
        assertThat(Freeze.active(town.state(), Town.NOON)).singleElement()
                .matches(left -> left.covers(new ModelName("fraud"), AP));
    }

    @Test
    void a_fix_is_told_how_to_end_a_frozen_rollout_and_spare_the_promoted_regions() {
        frozen(List.of(EU));
        RolloutId id = town.rollout(V2, AP, EU);
        town.promote(id, AP);
        town.confirmAll();
        var fix = new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V3, List.of(), "");

        assertCause(town.refused(OPERATOR, fix)).has(RolloutRefusal.ALSO_TAKES, "v2", "ap-south")
                .has(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v2").has(RollbackRefusal.REGIONS_OPTION, "eu-west");

        town.does(OPERATOR,
                new Command.RollbackModel(Town.DIGITS, Optional.of(V2), Optional.empty(), List.of(EU), "a fix"));
        assertThat(town.target(AP).stable()).contains(V2);
        assertThat(town.rollout(id).state().ended()).isTrue();
    }

    @Test
    void a_rollback_works_in_a_freeze() {
        town.live(V2);
        frozen(List.of());
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(town.target(EU).stable()).contains(V1);
    }

    private RolloutId monitoring(int approvals) {
        town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(500, 60_000))
                .with(new RegionPolicy.Gates(approvals, 60_000, List.of())), g -> g);
        RolloutId id = town.rollout(V2, AP);
        town.promote(id, AP);
        town.confirmAll();
        return id;
    }

    @Test
    void a_holdback_keeps_its_version() {
        RolloutId id = monitoring(0);
        frozen(List.of(AP));

        assertThat(town.waits(id, AP)).contains("frozen");
        assertCause(town.refused(Town.agent(AP), new Command.ReportStepPassed(id, AP,
                Papers.regionPolicy(AP).steps().size(), Papers.evidence(99, 0), true, Town.signed(AP))))
                .has(Wait.Frozen.class);
        assertCause(town.refused(OPERATOR,
                new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, V3, List.of(AP), "")))
                .has(RolloutRefusal.ENDS_FROZEN_MONITORING, "v2").has(Wait.Frozen.class)
                .has(RolloutRefusal.ENDS_FROZEN_MONITORING, id);
    }

    @Test
    void the_next_rollouts_approval_ends_no_frozen_monitoring() {
        monitoring(1);
        frozen(List.of(AP));
        RolloutId next = town.requests(V3);
        assertThat(town.asks(Town.APPROVER, Optional.of(town.rollout(next).revision()),
                new Command.ApproveRollout(next, Command.ApprovalMeaning.APPROVE, "")))
                .isInstanceOfSatisfying(Outcome.Rejected.class,
                        no -> assertThat(no.rejection().is(RolloutRefusal.ENDS_FROZEN_MONITORING)).isTrue());
    }

    @Test
    void a_freeze_that_would_hold_nothing_is_refused() {
        assertCause(town.refused(OPERATOR, freeze(List.of(), "digit"))).has(RolloutRefusal.FREEZE_OF_UNKNOWN_MODEL,
                "digit");
        assertCause(town.refused(OPERATOR, freeze(List.of(), "fraud-*"))).has(RolloutRefusal.FREEZE_OF_UNKNOWN_MODEL,
                "fraud-*");
        assertCause(town.refused(OPERATOR, freeze(List.of(new Region("mars")))))
                .has(RolloutRefusal.FREEZE_OF_UNKNOWN_REGION, "mars");
        town.at(MONDAY);
        assertCause(town.refused(OPERATOR, freeze(List.of()))).has(RolloutRefusal.FREEZE_END);
    }

    @Test
    void a_limited_token_begins_and_lifts_only_freezes_within_its_limits() {
        var limited = new Actor("eva", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of("digits"), List.of(EU))));
        for (Command wide : List.of(freeze(List.of(), "digits"), freeze(List.of(EU)), freeze(List.of(EU), "digits*"),
                new UnfreezeRollouts(frozen(List.of(EU)), List.of("digits"), ""))) {
            assertThat(town.refused(limited, wide)).isInstanceOf(Rejection.NotPermitted.class);
        }
        FreezeRollouts own = freeze(List.of(EU), "digits");
        town.does(limited, own);
        town.does(limited, new UnfreezeRollouts(own.freeze(), List.of(), ""));

        IntStream.range(0, 60).forEach(i -> town.asks(limited, Optional.empty(), freeze(List.of(EU), "digits")));
        assertCause(town.refused(limited, freeze(List.of(EU), "digits"))).has(RolloutRefusal.TOO_MANY_FREEZES, 50);
        frozen(List.of());
    }

    @Test
    void a_region_that_has_not_begun_may_be_silent_until_its_freeze_ends() {
        FreezeId freeze = frozen(List.of(EU));
        RolloutId id = town.rollout(V2, EU);
        town.passes(600_000);

        assertCause(town.refused(Town.CONTROLLER, new Command.GiveUpRegion(EU))).has(RegionRefusal.NOT_SILENT);
        assertThat(Silence.warning(town.state(), EU).orElseThrow()).endsWith("paused or frozen there");
        town.does(OPERATOR, new UnfreezeRollouts(freeze, List.of(), ""));
        town.does(Town.CONTROLLER, new Command.GiveUpRegion(EU));
        assertCause(town.part(id, EU).cause()).has(Cause.RegionSilent.class, "absent");
    }

    @Test
    void a_frozen_region_may_be_silent_with_a_canary_too() {
        RolloutId id = town.rollout(V2, AP, EU);
        town.advance(id, AP);
        frozen(List.of(AP));
        town.passes(600_000);

        assertThat(Silence.needed(town.state())).containsExactly(EU);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_rollout_does_not_wait_for_a_frozen_region_that_serves_its_version(boolean validates) {
        town.promote(town.rollout(V2, AP), AP);
        if (validates) {
            validateIn(AP);
        }
        frozen(List.of(AP));
        RolloutId id = town.rollout(V2, AP, Town.US);
        town.advance(id, AP);
        assertThat(town.target(AP).confirmed()).isTrue();

        town.promote(id, Town.US);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_frozen_region_may_confirm_its_last_step_after_its_maintenance() {
        town.promote(town.rollout(V2, AP), AP);
        RolloutId id = town.rollout(V2, AP, Town.US);
        town.advance(id, AP);
        frozen(List.of(AP));
        town.promote(id, Town.US);
        town.passes(301_000);
        town.passes(301_000);
        assertThat(
                ToldWaits.of(town.state(), id, AP, StepGates.clock(town.state(), Town.NOON)).orElseThrow().detail())
                .contains("frozen until", "has been silent").doesNotContain("althing rollback");
        town.confirm(AP);

        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_freeze_is_named_beside_a_pause() {
        RolloutId id = town.rollout(V2, AP);
        town.does(OPERATOR, new Command.PauseRollout(id, "lunch"));
        frozen(List.of());

        assertThat(
                ToldWaits.of(town.state(), id, AP, StepGates.clock(town.state(), Town.NOON)).orElseThrow().detail())
                .contains("frozen until", "althing rollout resume");
    }

    @Test
    void a_freeze_does_not_open_the_question_of_an_earlier_step_for_a_waiver() {
        RolloutId id = town.rollout(V2, AP);
        town.advance(id, AP);
        town.confirmAll();
        town.does(Town.agent(AP), new Command.ReportFinding(id, AP, Finding.INCONCLUSIVE, "few", Town.signed(AP)));
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.passes(Papers.regionPolicy(AP).analysis().maxDurationMillis());
        town.passed(id, AP, true);
        town.heartbeat(AP);
        town.advance(id, AP);
        frozen(List.of());
        town.does(OPERATOR, new Command.PauseRollout(id, "lunch"));
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(OPERATOR, new Command.PauseRollout(id, "for another region"));

        assertThat(InconclusiveDecisions.waivable(town.state(), town.rollout(id), Town.NOON)).isEmpty();
    }

    @Test
    void a_freeze_is_named_while_the_region_validates_the_version() {
        validateIn(AP);
        frozen(List.of());
        RolloutId id = town.rollout(V2, AP);

        assertThat(
                ToldWaits.of(town.state(), id, AP, StepGates.clock(town.state(), Town.NOON)).orElseThrow().detail())
                .contains("frozen until", "recorded requests");
    }

    @Test
    void the_advice_ends_a_paused_rollout_too_and_spares_the_promoted_regions() {
        RolloutId id = town.rollout(V2, AP, EU);
        town.promote(id, AP);
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.PauseRollout(id, "a doubt"));
        assertThat(
                ToldWaits.of(town.state(), id, EU, StepGates.clock(town.state(), Town.NOON)).orElseThrow().detail())
                .endsWith("abort " + id + ". An abort also undoes the promotion in ap-south");
        var fix = new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V3, List.of(), "");

        assertCause(town.refused(OPERATOR, fix)).has(RollbackRefusal.REGIONS_OPTION, "eu-west")
                .has(RollbackRefusal.ROLLBACK_COMMAND).endsWith(RolloutRefusal.THEN_RESUME, id);
        town.does(OPERATOR, town.rollback(Optional.of(V2), EU));
        assertCause(town.refused(OPERATOR, fix)).has(RolloutRefusal.ALSO_TAKES, "v2", "ap-south")
                .endsWith(RolloutRefusal.KEEP_BY_RESUME, id);
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(OPERATOR, fix);
        assertThat(town.target(AP).stable()).contains(V2);
    }
}
