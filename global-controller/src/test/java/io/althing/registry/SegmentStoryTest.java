package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SegmentStoryTest {
    private final Town town = Town.serving(0);
    private final TownSegment pro = TownSegment.created(town, "pro");

    private Rejection refusal(Command command) {
        return town.refused(ADMIN, command);
    }

    private Command rollback(Optional<VersionId> version) {
        return new Command.RollbackModel(pro.model(), version, Optional.empty(), List.of(), "harm");
    }

    private static Actor limited(String model, Region... regions) {
        return new Actor("lim", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(),
                Optional.of(new Actor.Limits(List.of(model), List.of(regions))));
    }

    @Test
    void a_region_sees_the_segments_that_were_rolled_out_there_by_name() {
        pro.live(V2);
        TownSegment.created(town, "beta").live(V3);
        assertThat(RegionView.of(town.state(), AP, 0).segments()).map(view -> view.segment().name())
                .containsExactly("beta", "pro");
        assertThat(RegionView.of(town.state(), Town.EU, 0).segments()).isEmpty();
    }

    @Test
    void a_segment_needs_the_approvals_of_a_policy_that_names_only_its_main_model() {
        RegionPolicy usual = Papers.approvedBy(0, Papers.regionPolicy(AP));
        town.agrees(usual.with(List.of(
                Papers.only(Papers.approvedBy(2, usual), new RegionPolicy.Selector(List.of("digits"), List.of())))));
        RolloutId id = pro.rollout(V2);
        town.doesAt(Town.APPROVER, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
    }

    @Test
    void a_model_that_is_served_or_on_its_way_cannot_become_a_segment() {
        assertCause(refusal(TownSegment.prepared(town, "a").live(V2).creation()))
                .has(CatalogRefusal.SEGMENT_MODEL_SERVED).has(CatalogRefusal.MODEL_SERVED, "digits.a");
        TownSegment coming = TownSegment.prepared(town, "b");
        coming.rollout(V2);
        assertCause(refusal(coming.creation())).has(CatalogRefusal.ROLLOUT_UNFINISHED);
    }

    @Test
    void a_freeze_of_the_main_model_holds_a_segment_until_it_is_lifted_for_that() {
        var freeze = new FreezeId(town.ulid());
        town.does(OPERATOR, new FreezeRollouts(freeze, Town.NOON, List.of(AP), List.of("digits"), "a sale"));
        RolloutId id = pro.rollout(V2);
        assertCause(StepGates.next(town.state(), id, AP, town.agreed()).orElseThrow()).endsWith(Wait.Frozen.class,
                "digits.pro");
        town.advance(id, US);

        town.does(OPERATOR, new UnfreezeRollouts(freeze, List.of("digits.pro"), ""));
        assertThat(town.waits(id, AP)).isNotEqualTo("frozen");
        town.does(OPERATOR, new Command.AbortRollout(id, "enough"));
        assertThat(town.waits(town.rollout(V2, AP), AP)).isEqualTo("frozen");
    }

    @Test
    void a_token_must_hold_for_both_models() {
        Command creation = TownSegment.prepared(town, "a").creation();
        for (Actor actor : List.of(limited("digits"), limited("digits.*"), limited("digits*", AP))) {
            for (Command command : List.of(creation, pro.request(V2),
                    new CatalogCommand.DeleteSegment(DIGITS, "pro"))) {
                assertThat(town.refused(actor, command)).isInstanceOf(Rejection.NotPermitted.class);
            }
        }
        town.does(limited("digits*"), creation);
        assertCause(town.refused(limited("digits.*"), new Command.PauseRollout(pro.rollout(V2), "")))
                .has(AccessRefusal.SEGMENT_NEEDS_BOTH);
    }

    @Test
    void segments_are_well_formed_unique_few_and_not_nested() {
        assertCause(refusal(new CatalogCommand.CreateSegment(DIGITS, "a/b", "plan", List.of("x"))))
                .has(CatalogRefusal.SEGMENT_WORD);
        assertCause(refusal(new CatalogCommand.CreateSegment(DIGITS, "a", "plan", List.of("x,y"))))
                .has(CatalogRefusal.SEGMENT_VALUE);
        assertCause(refusal(new TownSegment(town, "a").creation())).has(CatalogRefusal.NO_MODEL_FOR_SEGMENT,
                "digits.a");
        assertCause(refusal(pro.creation())).has(CatalogRefusal.SEGMENT_EXISTS);
        assertCause(refusal(new CatalogCommand.CreateSegment(pro.model(), "a", "plan", List.of("x"))))
                .has(CatalogRefusal.NESTED_SEGMENT);
        TownSegment middle = TownSegment.prepared(town, "a");
        TownSegment.prepared(town, "a.b");
        town.does(OPERATOR, new CatalogCommand.CreateSegment(middle.model(), "b", "plan", List.of("x")));
        assertCause(refusal(middle.creation())).has(CatalogRefusal.NESTED_SEGMENT);
        IntStream.range(1, 8).forEach(i -> TownSegment.created(town, "s" + i));
        assertCause(refusal(TownSegment.prepared(town, "z").creation())).has(CatalogRefusal.TOO_MANY_SEGMENTS, 8);
    }

    @Test
    void a_version_differs_from_the_main_models_only_by_that_ones_additions() {
        IoSchema usual = Town.version(V1).ioSchema();
        var why = new IoSchema.Tensor("why", "INT64", List.of(-1L));
        var extended = new IoSchema(usual.inputs(), List.of(usual.outputs().getFirst(), why));
        var other = new VersionId("other");
        var more = new VersionId("more");
        pro.register(pro.model(), other, new IoSchema(usual.inputs(), List.of(why)));
        pro.register(pro.model(), more, extended);
        assertCause(refusal(pro.request(other))).has(CatalogRefusal.TENSOR_GONE, "output", "output");
        assertCause(refusal(pro.request(more))).has(CatalogRefusal.TENSOR_NOT_IN_MAIN_MODEL, "why");
        pro.register(DIGITS, more, extended);
        town.live(more);
        assertThat(pro.live(V1).live(more).targets()).containsOnly("more");
    }

    @Test
    void the_only_version_of_a_segment_can_be_rolled_back() {
        pro.live(V1);
        town.does(OPERATOR, rollback(Optional.empty()));
        assertThat(pro.targets()).containsOnly("nothing");
        assertThat(town.target(AP).stable()).contains(V1);
    }

    @Test
    void a_rollback_takes_the_same_files_from_segments_in_its_regions_even_if_only_they_serve_them() {
        pro.live(V1).live(V2);
        TownSegment other = TownSegment.created(town, "other").live(V3);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        assertThat(pro.targets()).containsExactly("v1", "v2");
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(pro.targets()).containsOnly("v1");
        assertThat(other.targets()).containsOnly("v3");
        assertCause(refusal(other.request(V2))).has(RolloutRefusal.VERSION_QUARANTINED, "v2")
                .has(Cause.SameFilesQuarantined.class, "digits", "v2");
        assertCause(refusal(town.rollback(Optional.of(V2)))).has(RollbackRefusal.GONE_EVERYWHERE);
    }

    @Test
    void a_version_is_not_deleted_while_its_quarantine_holds_for_a_copy() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        town.confirmAll();
        town.live(V3);
        var deletion = new CatalogCommand.DeleteVersion(DIGITS, V2, "tidy");
        assertCause(refusal(deletion)).has(CatalogRefusal.QUARANTINE_HOLDS_FOR_COPY, "digits", "v2", "digits.pro",
                "v2");

        town.does(OPERATOR, new CatalogCommand.DeleteVersion(new ModelName("digits.pro"), V2, "tidy"));
        town.does(OPERATOR, deletion);
    }

    @Test
    void rolled_back_files_come_to_a_segment_neither_by_its_rollback_nor_by_a_waiting_rollout() {
        town.live(V2);
        pro.live(V2).live(V3);
        RolloutId waiting = TownSegment.created(town, "other").rollout(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(town.rollout(waiting).ended(town.state())).isTrue();
        town.does(OPERATOR, rollback(Optional.of(V3)));
        assertThat(pro.targets()).containsOnly("nothing");
    }

    @Test
    void a_failed_analysis_takes_the_files_from_the_regions_segment_and_the_vote_from_all() {
        pro.live(V3);
        RolloutId id = town.rollout(V3);
        town.advance(id, AP);
        town.advance(id, US);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(AP), Papers.failedAnalysis(town, vote, id, AP));
        assertThat(pro.targets()).containsExactly("nothing", "v3");
        town.does(Town.agent(US), Papers.vote(vote, US, Vote.Choice.ROLLBACK, Papers.evidence(1, 0)));
        assertThat(pro.targets()).containsOnly("nothing");
    }

    @Test
    void no_region_watches_the_users_of_a_segment_whose_only_version_is_rolled_back() {
        RolloutId id = pro.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, rollback(Optional.of(V2)));
        assertThat(town.part(id, AP).recovery()).isEqualTo(RegionRollout.Recovery.UNKNOWN);
    }

    @Test
    void a_stop_of_the_main_model_stops_its_segments_in_those_regions() {
        pro.live(V2);
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(AP), "unused"));
        assertThat(pro.targets()).containsExactly("nothing", "v2");
        assertCause(refusal(pro.request(V3))).has(CatalogRefusal.MAIN_MODEL_NOT_SERVED, "ap-south", "digits");
    }

    @Test
    void a_segment_keeps_both_models_until_its_deletion_stops_its_own() {
        assertCause(refusal(new CatalogCommand.DeleteModel(pro.model(), ""))).has(CatalogRefusal.DELETE_SEGMENT_FIRST,
                "digits", "pro");
        assertCause(refusal(new CatalogCommand.RenameModel(DIGITS, new ModelName("d"), Optional.empty())))
                .has(CatalogRefusal.DELETE_SEGMENT_FIRST);
        pro.live(V2);
        town.does(OPERATOR, new CatalogCommand.DeleteSegment(DIGITS, "pro"));
        assertThat(pro.targets()).containsOnly("nothing");
        assertThat(Segment.of(town.state(), DIGITS)).isEmpty();
    }

    @Test
    void late_harm_in_one_region_moves_no_segment_in_another() {
        RolloutId id = town.live(V2);
        pro.live(V2);
        town.does(Town.agent(US), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, US));

        assertThat(town.target(US).stable()).contains(Town.V1);
        assertThat(town.state().get(Table.TARGETS, Table.key(pro.model(), AP)).orElseThrow().stable()).contains(V2);
    }

    @Test
    void a_segment_returns_to_no_files_that_its_main_model_has_quarantined() {
        RolloutId failed = town.live(V2);
        pro.live(Town.V1).live(V2).live(Town.V3);
        town.does(Town.agent(US), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), failed, US));
        town.does(OPERATOR,
                new Command.RollbackModel(pro.model(), Optional.of(Town.V3), Optional.empty(), List.of(AP), "harm"));
        assertThat(pro.targets()).containsExactly("v1", "v3");
    }
}
