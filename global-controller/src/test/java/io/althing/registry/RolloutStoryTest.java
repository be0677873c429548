package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RolloutStoryTest {
    private final Town town = Town.serving();

    @Test
    void the_first_version_goes_everywhere_unjudged() {
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).contains(Town.V1));
        assertThat(town.state().all(Table.ACTIVE_ROLLOUTS, "")).isEmpty();
    }

    @Test
    void a_canary_goes_step_by_step_and_wave_by_wave() {
        RolloutId id = town.rollout(Town.V2);
        assertThat(town.waits(id, Town.EU)).isEqualTo("wave");
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        assertThat(town.target(Town.AP).canary()).map(CanaryShare::weightBasisPoints).contains(1_000);
        assertThat(town.waits(id, Town.AP)).isEqualTo("pause");
        town.passes(2_000);
        assertThat(town.waits(id, Town.AP)).isEqualTo("unconfirmed");
        town.confirmAll();
        assertThat(town.waits(id, Town.AP)).isEqualTo("evidence");
        town.passed(id, Town.AP, false);
        town.advance(id, Town.AP);
        town.passes(2_000);
        town.passed(id, Town.AP, false);
        assertThat(town.waits(id, Town.AP)).isEqualTo("promote-evidence");
        town.passed(id, Town.AP, true);
        town.advance(id, Town.AP);
        assertThat(town.target(Town.AP).stable()).contains(Town.V2);
        assertThat(town.target(Town.AP).canary()).isEmpty();
        town.climb(id, Town.US, 2);
        assertThat(town.waits(id, Town.EU)).isEqualTo("bake");
        town.passes(1_000);
        town.advance(id, Town.EU);
        town.climb(id, Town.EU, 2);
        assertThat(town.rollout(id).state()).as("eu-west has not said yet that it serves v2")
                .isEqualTo(Rollout.State.RUNNING);
        assertCause(StepGates.next(town.state(), id, Town.EU, town.agreed()).orElseThrow())
                .is(Wait.UnconfirmedStep.class, "v2", "eu-west", 10000, "not strands", "not stop");
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_region_reports_once_that_a_step_passed_and_once_more_if_the_version_may_have_all_traffic() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.passed(id, Town.AP, false);
        var again = new Command.ReportStepPassed(id, Town.AP, 0, Papers.evidence(9, 0), false, Town.signed(Town.AP));
        assertThat(town.refused(Town.agent(Town.AP), again)).isInstanceOfSatisfying(Rejection.NotNow.class,
                r -> assertThat(r.rule()).isEqualTo("reported-before"));
        town.passed(id, Town.AP, true);
        assertThat(town.refused(Town.agent(Town.AP), again)).isInstanceOf(Rejection.NotNow.class);
    }

    @Test
    void a_running_rollout_keeps_its_steps_when_a_shorter_policy_becomes_active() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirm(Town.AP);
        town.climb(id, Town.AP, 1);
        assertThat(town.part(id, Town.AP).step()).isEqualTo(2);
        RegionPolicy p = Papers.regionPolicy(Town.AP);
        town.proposes(new RegionPolicy(p.region(), p.owner(), p.strategy(),
                List.of(new RegionPolicy.Step.SetWeight(1_000), new RegionPolicy.Step.SetWeight(10_000)), p.analysis(),
                p.gates(), p.rollback(), p.partition(), p.accepts()));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        List.of(Town.AP, Town.EU).forEach(r -> town.does(Town.agent(r), Papers.accept(r, 2, 2)));
        assertThat(town.state().get(Table.POLICY_STATE, Table.ONLY)).map(PolicyState::active).contains(2L);

        town.confirm(Town.AP);
        town.climb(id, Town.AP, 1);
        assertThat(town.target(Town.AP).stable()).contains(Town.V2);
    }

    @Test
    void a_step_is_refused_while_anything_stands_in_its_way() {
        RolloutId id = town.rollout(Town.V2);
        assertThat(town.refused(Town.CONTROLLER, new Command.AdvanceRegion(id, Town.EU, 0)))
                .isInstanceOf(Rejection.NotNow.class);
        assertThat(town.refused(Town.CONTROLLER, new Command.AdvanceRegion(id, Town.AP, 2)))
                .isInstanceOf(Rejection.InvalidField.class);
        assertThat(town.refused(Town.OPERATOR, new Command.AdvanceRegion(id, Town.AP, 0)))
                .isInstanceOf(Rejection.NotPermitted.class);
    }

    @Test
    void a_region_that_cannot_compare_leaves_and_the_others_wait_for_a_person() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        ServingTarget target = town.target(Town.AP);
        var less = new ServingTarget.Actual(target.index(), target.stable(), Optional.empty(), 0, Instant.EPOCH);
        town.does(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP, less, "300 users of the canary",
                Town.signed(Town.AP)));
        assertThat(town.part(id, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
        assertCause(town.rollout(id).cause()).has(Cause.WentBackAlone.class, "ap-south").has(Cause.LookIntoIt.class);
    }

    @Test
    void a_region_that_took_nothing_back_has_no_concern() {
        town.advance(town.rollout(Town.V2), Town.AP);
        ServingTarget target = town.target(Town.AP);
        var whole = new ServingTarget.Actual(target.index(), target.stable(), Optional.of(Town.V2), 1_000,
                Instant.EPOCH);
        assertCause(town.refused(Town.agent(Town.AP),
                new Command.ReportActual(Town.DIGITS, Town.AP, whole, "nothing", Town.signed(Town.AP))))
                .has(RegionRefusal.NO_CANARY_TAKEN_BACK);
    }

    @Test
    void a_region_that_rolled_back_by_itself_leaves_the_rollout_and_the_others_go_on() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        ServingTarget target = town.target(Town.AP);
        town.does(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP,
                new ServingTarget.Actual(target.index(), target.stable(), Optional.empty(), 0, Instant.EPOCH),
                "", Town.signed(Town.AP)));
        assertThat(town.part(id, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertCause(town.part(id, Town.AP).cause()).has(Cause.WentBackAlone.class);
        assertThat(town.target(Town.AP).canary()).as("the registry shows what is served").isEmpty();
        town.promote(id, Town.US);
        town.passes(1_000);
        town.promote(id, Town.EU);
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertCause(town.rollout(id).cause()).has(Cause.Partly.class);
    }

    @Test
    void a_rollout_tells_which_commit_asked_for_it() {
        var id = new RolloutId(town.ulid());
        var commit = new GitCommit("8843d7f92416211de9ebb963ff4ce28125932878");
        town.does(Town.OPERATOR,
                new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), "", Optional.of(commit)));
        assertThat(town.rollout(id).commit()).contains(commit);
        town.passes(60_000);
        assertThat(town.rollout(id).commit()).as("once it has ended").contains(commit);
    }

    @Test
    void only_ready_versions_of_the_same_shape_are_rolled_out() {
        var v4 = new VersionId("v4");
        town.does(Town.OPERATOR, Town.version(v4));
        assertThat(rule(town.refused(Town.OPERATOR, request(v4)))).isEqualTo("not-ready");
        var v5 = new VersionId("v5");
        Command.RegisterVersion narrow = Town.version(v5);
        town.does(Town.OPERATOR, new Command.RegisterVersion(Town.DIGITS, v5, "", narrow.artifacts(),
                new IoSchema(List.of(new IoSchema.Tensor("input", "FP32", List.of(-1L, 32L))),
                        narrow.ioSchema().outputs()),
                Lineage.unknown(), narrow.metrics()));
        town.does(Town.node(Town.AP), new Command.ConfirmArtifacts(Town.DIGITS, v5, Town.AP));
        town.does(Town.node(Town.US), new Command.ConfirmArtifacts(Town.DIGITS, v5, Town.US));
        assertThat(town.refused(Town.OPERATOR, request(v5))).isInstanceOfSatisfying(Rejection.InvalidField.class,
                r -> assertThat(r.field()).isEqualTo("ioSchema"));
    }

    /** Whether a version with the inputs of the stable one in another order is refused. */
    private static boolean refusesAnotherOrder(Town town) {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "other inputs"));
        town.confirmAll();
        List<IoSchema.Tensor> inputs = List.of(new IoSchema.Tensor("age", "FP32", List.of(-1L, 1L)),
                new IoSchema.Tensor("income", "FP32", List.of(-1L, 1L)));
        var v4 = new VersionId("v4");
        var v5 = new VersionId("v5");
        for (VersionId version : List.of(v4, v5)) {
            Command.RegisterVersion like = Town.version(version);
            town.does(Town.OPERATOR, new Command.RegisterVersion(Town.DIGITS, version, "", like.artifacts(),
                    new IoSchema(version.equals(v4) ? inputs : inputs.reversed(), like.ioSchema().outputs()),
                    Lineage.unknown(), like.metrics()));
            town.does(Town.node(Town.AP), new Command.ConfirmArtifacts(Town.DIGITS, version, Town.AP));
            town.does(Town.node(Town.US), new Command.ConfirmArtifacts(Town.DIGITS, version, Town.US));
        }
        RolloutId first = town.rollout(v4);
        Town.REGIONS.forEach(region -> town.advance(first, region));
        town.confirmAll();
        return town.asks(Town.OPERATOR, Optional.empty(), request(v5)) instanceof Outcome.Rejected;
    }

    @Test
    void the_order_in_which_a_version_lists_its_tensors_does_not_matter() {
        assertThat(refusesAnotherOrder(Town.serving())).isFalse();
    }

    @Test
    void an_abort_returns_every_region_to_stable() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "changed our mind"));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ABORTED);
        assertThat(town.target(Town.AP).canary()).isEmpty();
        assertThat(town.target(Town.AP).stable()).contains(Town.V1);
        town.rollout(Town.V3);
    }

    @Test
    void an_abort_that_names_an_old_revision_changes_nothing() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        long seen = town.rollout(id).revision();
        Outcome late = town.asks(Town.OPERATOR, Optional.of(seen - 1), new Command.AbortRollout(id, "late"));
        assertThat(late).isInstanceOfSatisfying(Outcome.Rejected.class,
                r -> assertThat(r.rejection()).isInstanceOf(Rejection.StaleRevision.class));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        assertThat(town.asks(Town.OPERATOR, Optional.of(seen), new Command.AbortRollout(id, "in time")))
                .isInstanceOf(Outcome.Accepted.class);
    }

    @Test
    void an_emergency_rollback_withdraws_a_canary_and_quarantines_it() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR,
                new Command.RollbackModel(Town.DIGITS, Optional.empty(), Optional.empty(), List.of(), "it smells"));
        assertThat(town.target(Town.AP).canary()).isEmpty();
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        assertThat(rule(town.refused(Town.OPERATOR, request(Town.V2)))).isEqualTo("quarantined");
    }

    @Test
    void a_region_that_requires_one_that_rolled_back_does_not_wait_for_ever() {
        RegionPolicy eu = Papers.regionPolicy(Town.EU);
        var strict = new RegionPolicy(eu.region(), eu.owner(), eu.strategy(), eu.steps(), eu.analysis(),
                new RegionPolicy.Gates(1, 60_000, List.of(Town.AP)), eu.rollback(), eu.partition(), eu.accepts());
        long present = town.state().get(Table.REGION_POLICIES, Town.EU.value()).orElseThrow().revision();
        town.does(Town.agent(Town.EU), new Command.ProposeRegionPolicy(strict, Papers.policy(strict).file(), present,
                Town.signed(Town.EU)));
        long attempt = town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000)).stream()
                .filter(Event.CandidateAssembled.class::isInstance).map(Event.CandidateAssembled.class::cast)
                .findFirst()
                .orElseThrow().attempt();
        List.of(Town.AP, Town.EU).forEach(r -> town.does(Town.agent(r), Papers.accept(r, 2, attempt)));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.US);
        town.does(Town.OPERATOR, town.rollback(Optional.empty(), Town.US));
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(RegionRollout.Phase.WAITING);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.empty(), Town.AP));
        town.confirmAll();
        assertCause(town.part(id, Town.EU).cause()).has(Cause.AwaitedLeft.class, "ap-south");
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    private void cannot(Region region, VersionId version) {
        town.cannotServe(region, version, "the file is no ONNX model");
    }

    @Test
    void a_version_that_no_region_of_the_first_wave_can_load_ends_its_rollout_with_the_reason() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        cannot(Town.AP, Town.V2);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        cannot(Town.US, Town.V2);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        assertCause(town.rollout(id).cause()).has(Cause.CannotServe.class, "us-east", "digits", "v2",
                "the file is no ONNX model");
        Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).contains(Town.V1));
        town.live(Town.V3);
    }

    @Test
    void a_first_version_that_no_region_can_load_does_not_succeed() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "moved"));
        town.confirmAll();
        RolloutId first = town.rollout(Town.V2);
        Town.REGIONS.forEach(r -> town.advance(first, r));
        Town.REGIONS.forEach(r -> cannot(r, Town.V2));
        town.confirmAll();
        assertThat(town.rollout(first).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        assertThat(town.target(Town.EU).stable()).isEmpty();
        assertThat(town.target(Town.EU).fault().orElseThrow().why()).isEqualTo("the file is no ONNX model");
    }

    @Test
    void a_region_that_cannot_load_what_others_serve_goes_back_alone() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirm(Town.AP);
        town.advance(id, Town.US);
        cannot(Town.US, Town.V2);
        assertCause(town.part(id, Town.US).cause()).has(Cause.CannotServe.class, "us-east", "digits", "v2");
        assertThat(town.target(Town.US).canary()).isEmpty();
        town.promote(id, Town.AP);
        town.passes(1_000);
        town.promote(id, Town.EU);
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertCause(town.rollout(id).cause()).has(Cause.Partly.class);
    }

    private static Command.RequestRollout request(VersionId version) {
        return new Command.RequestRollout(new RolloutId("01JZZZZZZZZZZZZZZZZZZZZZZZ"), Town.DIGITS, version, List.of(),
                "");
    }

    private static String rule(Rejection rejection) {
        return rejection instanceof Rejection.NotNow now ? now.rule() : rejection.toString();
    }
}
