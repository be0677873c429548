package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ManyRequestsTest {

    private final Town town = Town.serving(policy -> Papers.approvedBy(1, policy),
            g -> new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), 1, g.policyQuorum(), g.rollbackVote()));

    @Test
    void the_limit_of_running_rollouts_holds_beside_a_thousand_requests() {
        List<RolloutId> waiting = IntStream.range(0, 1000).mapToObj(this::request).toList();
        town.rollout(Town.V2);

        assertCause(approve(waiting.getFirst())).hasRule("too-many-rollouts");
    }

    @Test
    void frozen_rollouts_hold_up_no_other_model_and_then_begin_one_after_the_other() {
        List<RolloutId> frozen = List.of(request(1), request(2));
        FreezeId freeze = freeze("a*");
        frozen.forEach(this::approve);
        RolloutId fix = town.rollout(Town.V2);
        town.advance(fix, Town.AP);
        town.does(Town.OPERATOR, new UnfreezeRollouts(freeze, List.of(), ""));
        assertThat(waits(frozen.getFirst())).contains("too-many-rollouts");

        town.does(Town.OPERATOR, new Command.AbortRollout(fix, "enough"));
        town.advance(frozen.getFirst(), Town.EU);
        assertThat(waits(frozen.getFirst())).isEmpty();
        assertThat(waits(frozen.getLast())).contains("too-many-rollouts");
    }

    @Test
    void a_refusal_names_the_queue_although_one_of_its_regions_is_frozen() {
        RolloutId queued = request(1);
        RolloutId refused = request(2);
        freeze("a1", Town.EU);
        approve(queued);
        town.advance(town.rollout(Town.V2), Town.AP);

        assertCause(approve(refused)).has(RolloutRefusal.QUEUED_ONES, 2, "a1");
    }

    @Test
    void at_the_limit_a_rollout_is_accepted_only_if_all_its_regions_are_frozen() {
        List<RolloutId> requests = IntStream.range(0, 22).mapToObj(this::request).toList();
        town.advance(town.rollout(Town.V2), Town.AP);
        freeze("a*", Town.EU);
        assertCause(approve(requests.getFirst())).hasRule("too-many-rollouts");

        FreezeId freeze = freeze("a*");
        assertThat(requests.stream().map(this::approve).filter(Outcome.Accepted.class::isInstance)).hasSize(20);
        town.does(Town.OPERATOR, new UnfreezeRollouts(freeze, List.of(), ""));
        assertThat(waits(requests.getFirst())).contains("too-many-rollouts");
        assertThat(
                ToldWaits.of(town.state(), requests.get(1), Town.AP, new Clock(Town.NOON, 0)).orElseThrow().detail())
                .contains("so a0 (frozen) may take the room first");
    }

    @Test
    void a_fix_that_is_let_out_of_a_freeze_is_told_who_takes_its_room() {
        RolloutId fix = request(1);
        town.advance(town.rollout(Town.V2), Town.AP);
        freeze("digits");
        FreezeId own = freeze("a1");
        approve(fix);
        assertThat(ToldWaits.of(town.state(), fix, Town.AP, new Clock(Town.NOON, 0)).orElseThrow().detail())
                .containsSubsequence("althing unfreeze", "it then waits for room");
        town.does(Town.OPERATOR, new UnfreezeRollouts(own, List.of(), ""));

        assertThat(ToldWaits.of(town.state(), fix, Town.AP, new Clock(Town.NOON, 0)).orElseThrow().detail())
                .contains("the rollouts of digits (frozen) have begun", "Raise that limit");
    }

    @Test
    void a_paused_rollout_that_takes_the_room_is_marked_since_it_will_not_end_by_itself() {
        RolloutId fix = request(1);
        RolloutId begun = town.rollout(Town.V2);
        town.advance(begun, Town.AP);
        town.does(Town.OPERATOR, new Command.PauseRollout(begun, "a look"));
        assertCause(approve(fix)).hasRule("too-many-rollouts").has(RolloutRefusal.PAUSED_ONES, "digits");
        freeze("a1");
        approve(fix);

        assertThat(ToldWaits.of(town.state(), fix, Town.AP, new Clock(Town.NOON, 0)).orElseThrow().detail())
                .contains("the rollouts of digits (paused) have begun");
    }

    @Test
    void a_refusal_names_no_paused_rollout_whose_abort_would_make_no_room() {
        RolloutId frozen = request(1);
        RolloutId refused = request(2);
        town.advance(town.rollout(Town.V2), Town.AP);
        freeze("a1");
        approve(frozen);
        town.does(Town.OPERATOR, new Command.PauseRollout(frozen, "a look"));

        assertCause(approve(refused)).hasRule("too-many-rollouts").lacks(RolloutRefusal.PAUSED_ONES);
    }

    @Test
    void a_rollout_that_stays_frozen_is_not_said_to_take_the_room_of_a_fix() {
        List<RolloutId> queued = List.of(request(1), request(2));
        town.advance(town.rollout(Town.V2), Town.AP);
        freeze("a1");
        FreezeId own = freeze("a2");
        queued.forEach(this::approve);
        town.does(Town.OPERATOR, new UnfreezeRollouts(own, List.of(), ""));

        assertThat(
                ToldWaits.of(town.state(), queued.getLast(), Town.AP, new Clock(Town.NOON, 0)).orElseThrow().detail())
                .contains("waits for room").doesNotContain("a1");
    }

    @Test
    void twenty_frozen_rollouts_wait_beyond_the_limit() {
        List<RolloutId> requests = IntStream.range(0, 22).mapToObj(this::request).toList();
        freeze("a*");
        assertThat(requests.stream().map(this::approve).filter(Outcome.Accepted.class::isInstance)).hasSize(21);
    }

    @Test
    void a_refusal_speaks_of_frozen_rollouts_only_if_there_are_any() {
        RolloutId other = request(1);
        town.rollout(Town.V2);
        freeze("a*", Town.EU);
        assertCause(approve(other)).hasRule("too-many-rollouts").lacks(RolloutRefusal.FROZEN_ONES_COUNT);
    }

    @Test
    void a_frozen_canary_keeps_its_place() {
        RolloutId other = request(1);
        town.advance(town.rollout(Town.V2), Town.AP);
        freeze("digits");
        assertCause(approve(other)).hasRule("too-many-rollouts");
    }

    @Test
    void a_frozen_rollout_takes_no_place_for_the_regions_that_had_its_version() {
        RolloutId other = request(1);
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        freeze("digits");
        RolloutId wider = town.rollout(Town.V2);
        town.advance(wider, Town.AP);
        assertThat(town.part(wider, Town.AP).full()).isTrue();

        assertThat(approve(other)).isInstanceOf(Outcome.Accepted.class);
        assertThat(waits(other)).isEmpty();
    }

    private FreezeId freeze(String models, Region... regions) {
        var id = new FreezeId(town.ulid());
        town.does(Town.OPERATOR,
                new FreezeRollouts(id, Town.NOON.plusSeconds(86_400), List.of(regions), List.of(models), "sale"));
        return id;
    }

    private Optional<String> waits(RolloutId id) {
        return StepGates.next(town.state(), id, Town.AP, 0).map(Wait::rule);
    }

    private Outcome approve(RolloutId id) {
        return town.asks(Town.APPROVER, Optional.of(town.rollout(id).revision()),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
    }

    private RolloutId request(int number) {
        var model = new ModelName("a" + number);
        Command.RegisterVersion like = Town.version(Town.V1);
        town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
        town.does(Town.OPERATOR, new Command.RegisterVersion(model, Town.V1, "", like.artifacts(), like.ioSchema(),
                like.lineage(), like.metrics()));
        Town.REGIONS
                .forEach(region -> town.does(Town.node(region), new Command.ConfirmArtifacts(model, Town.V1, region)));
        var id = new RolloutId("1%025d".formatted(number));
        town.does(Town.OPERATOR, new Command.RequestRollout(id, model, Town.V1, List.of(), ""));
        return id;
    }
}
