package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What becomes of a rollout that waits for approval when people or regions take a version back meanwhile. */
class AwaitingApprovalStoryTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);

    private RolloutId asked(VersionId version) {
        return asked(town, version);
    }

    private static RolloutId asked(Town town, VersionId version) {
        RolloutId id = town.requests(version);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
        return id;
    }

    private static void approve(Town town, RolloutId id) {
        town.doesAt(Town.APPROVER, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
    }

    private RolloutId firstIn(Region region, VersionId version) {
        RolloutId first = town.rollout(version, region);
        town.promote(first, region);
        return first;
    }

    @Test
    void a_version_rolled_back_where_it_came_first_is_not_brought_to_the_others_by_an_approval() {
        firstIn(Town.AP, Town.V2);
        RolloutId everywhere = asked(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(town.rollout(everywhere).state()).isEqualTo(Rollout.State.ABORTED);
    }

    @Test
    void a_version_that_the_regions_voted_against_is_not_brought_to_the_others_by_an_approval() {
        RolloutId first = firstIn(Town.AP, Town.V2);
        RolloutId everywhere = asked(Town.V2);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), first, Town.AP));
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(town.rollout(everywhere).state()).isEqualTo(Rollout.State.ABORTED);
    }

    @Test
    void a_failed_version_asked_for_again_while_its_users_are_watched_can_be_rolled_back() {
        RolloutId first = firstIn(Town.AP, Town.V2);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), first, Town.AP));
        town.confirmAll();
        RolloutId again = asked(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(town.rollout(again).state()).isEqualTo(Rollout.State.ABORTED);
    }

    @Test
    void a_region_that_takes_a_version_back_alone_leaves_the_rollout_that_would_bring_it_again() {
        firstIn(Town.AP, Town.V2);
        RolloutId everywhere = asked(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
        assertThat(town.part(everywhere, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.part(everywhere, Town.EU).phase()).isEqualTo(RegionRollout.Phase.WAITING);
    }

    @Test
    void a_region_in_which_the_model_is_stopped_leaves_the_rollout_that_waits_for_approval() {
        town.live(Town.V2);
        RolloutId next = asked(Town.V3);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        assertThat(town.part(next, Town.EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        approve(town, next);
        assertThat(town.target(Town.EU).stable()).isEmpty();
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void without_a_name_a_rollback_takes_back_what_users_have_and_not_what_waits_for_approval() {
        for (Town each : List.of(town, Town.serving())) {
            each.live(Town.V2);
            RolloutId fix = asked(each, Town.V3);
            each.does(Town.OPERATOR, each.rollback(Optional.empty()));
            assertThat(each.target(Town.EU).stable()).contains(Town.V1);
            assertThat(each.stored(Town.V3).quarantine()).isEmpty();
            assertCause(each.refused(Town.OPERATOR, each.rollback(Optional.empty())))
                    .is(RollbackRefusal.GONE_EVERYWHERE, "digits", "v2");
            assertThat(each.rollout(fix).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
        }
    }

    @Test
    void a_fix_that_waits_for_approval_is_compared_with_what_users_have_after_the_rollback() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        RolloutId fix = asked(plain, Town.V3);
        plain.does(Town.OPERATOR, plain.rollback(Optional.of(Town.V2)));
        plain.confirmAll();
        approve(plain, fix);
        plain.advance(fix, Town.AP);
        assertThat(plain.target(Town.AP).stable()).contains(Town.V1);
        assertThat(plain.target(Town.AP).canary().orElseThrow().version()).isEqualTo(Town.V3);
    }

    @Test
    void a_version_that_turns_out_to_have_failed_after_its_rollout_is_not_brought_to_the_others_by_an_approval() {
        Town plain = Town.serving();
        RolloutId first = plain.rollout(Town.V2, Town.AP);
        plain.promote(first, Town.AP);
        RolloutId everywhere = asked(plain, Town.V2);
        plain.does(Town.agent(Town.AP), Papers.failedAnalysis(plain, new RollbackVoteId(plain.ulid()), first, Town.AP));
        assertThat(plain.target(Town.AP).stable()).contains(Town.V1);
        assertThat(plain.rollout(everywhere).state()).isEqualTo(Rollout.State.ABORTED);
    }

    private static boolean approves(Town town, RolloutId id, Actor who) {
        return town.asks(who, Optional.of(town.rollout(id).revision()),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "")) instanceof Outcome.Accepted;
    }

    private static Wait waits(Town town, RolloutId id) {
        return StepGates.next(town.state(), id, Town.EU, town.agreed()).orElseThrow();
    }

    @Test
    void each_region_counts_the_approvals_that_its_own_policy_wants() {
        Town mixed = Town.serving(2);
        mixed.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.ADMIN,
                List.of(), Optional.empty(), List.of())));
        RolloutId id = asked(mixed, Town.V2);
        assertCause(waits(mixed, id)).is(Wait.Approval.class, 1, 1, 60000);
        assertThat(approves(mixed, id, Town.APPROVER)).isTrue();
        assertThat(approves(mixed, id, Town.person("abel", Actor.Role.APPROVER))).as("an admin is missing").isFalse();
        assertThat(approves(mixed, id, Town.ADMIN)).isTrue();
        assertThat(mixed.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void a_region_that_left_a_waiting_rollout_asks_for_no_approvals() {
        Town two = Town.serving(p -> p.with(new RegionPolicy.Gates(p.region().equals(Town.EU) ? 2 : 1, 60_000,
                List.of())), g -> g);
        for (boolean before : List.of(true, false)) {
            RolloutId id = asked(two, before ? Town.V2 : Town.V3);
            assertThat(before || approves(two, id, Town.APPROVER)).isTrue();
            two.does(Town.OPERATOR, two.rollback(Optional.of(two.rollout(id).version()), Town.EU));
            assertThat(two.rollout(id).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
            assertCause(waits(two, id)).is(Wait.Approval.class, 0, 1, 60000);
            assertThat(approves(two, id, Town.person("abel", Actor.Role.APPROVER))).isTrue();
            assertThat(two.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
            two.does(Town.OPERATOR, new Command.AbortRollout(id, ""));
        }
    }

    @Test
    void a_rollout_that_waits_for_approval_keeps_no_other_model_from_its_own() {
        Town plain = Town.serving();
        var faces = new ModelName("faces");
        var v1 = Town.version(Town.V1);
        plain.does(Town.OPERATOR, new Command.CreateModel(faces, "faces", "olga"));
        plain.does(Town.OPERATOR, new Command.RegisterVersion(faces, Town.V1, "", v1.artifacts(), v1.ioSchema(),
                v1.lineage(), v1.metrics()));
        plain.does(Town.node(Town.AP), new Command.ConfirmArtifacts(faces, Town.V1, Town.AP));
        plain.does(Town.node(Town.EU), new Command.ConfirmArtifacts(faces, Town.V1, Town.EU));
        RolloutId forgotten = asked(plain, Town.V2);
        var other = new RolloutId(plain.ulid());
        plain.does(Town.OPERATOR, new Command.RequestRollout(other, faces, Town.V1, List.of(), "urgent"));
        assertThat(approves(plain, other, Town.APPROVER)).isTrue();
        assertThat(approves(plain, forgotten, Town.APPROVER)).as("one may run at once").isFalse();
        plain.does(Town.OPERATOR, new Command.AbortRollout(other, ""));
        assertThat(approves(plain, forgotten, Town.APPROVER)).isTrue();
    }

    @Test
    void a_word_on_a_closed_window_is_refused_before_the_approval_and_not_forgotten() {
        var always = new Window(Window.Kind.DENY, "0 0 * * *", 86_400_000, "UTC", "freeze", List.of());
        Town frozen = Town.serving();
        Town.REGIONS.forEach(r -> frozen.agrees(Papers.regionPolicy(r).with(new RegionPolicy.Gates(1, 60_000, List.of(),
                Actor.Role.APPROVER, List.of(), Optional.empty(), List.of(always)))));
        RolloutId id = asked(frozen, Town.V2);
        var urgent = new Command.PromoteRollout(id, "urgent");
        assertThat(frozen.asks(Town.OPERATOR, Optional.of(frozen.rollout(id).revision()), urgent))
                .isInstanceOfSatisfying(Outcome.Rejected.class,
                        r -> assertCause(r.rejection()).has(RolloutRefusal.NO_STEPS_BEFORE_APPROVAL));
        approve(frozen, id);
        frozen.doesAt(Town.OPERATOR, frozen.rollout(id).revision(), urgent);
        frozen.advance(id, Town.AP);
    }

    @Test
    void an_approval_that_comes_when_the_other_regions_serve_too_many_versions_starts_nothing() {
        Town apart = Town.serving(p -> p.with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER,
                List.of(), Optional.of(1), List.of())), g -> g);
        apart.live(Town.V2);
        var id = new RolloutId(apart.ulid());
        apart.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V3, List.of(Town.EU), "here first"));
        apart.does(Town.OPERATOR, apart.rollback(Optional.of(Town.V2), Town.AP));
        apart.confirmAll();
        approve(apart, id);
        assertCause(apart.part(id, Town.EU).cause()).has(Cause.VersionSkew.class, 1).has(Cause.VersionSkew.class, "v1",
                "v2");
        assertThat(apart.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }
}
