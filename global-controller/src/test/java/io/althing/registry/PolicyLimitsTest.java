package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Each number of a policy at its limit and just beyond. */
class PolicyLimitsTest {
    private static UnaryOperator<GlobalPolicy> global(int rollouts, Optional<Integer> votes) {
        return g -> {
            GlobalPolicy.RollbackVoteRules v = g.rollbackVote();
            return new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), rollouts, g.policyQuorum(),
                    new GlobalPolicy.RollbackVoteRules(v.quorum(), v.votes(), v.veto(), v.alpha(), v.alphaVote(),
                            v.deadlineMillis(), v.onSilence(), 0, votes, v.abortScope()));
        };
    }

    @Test
    void two_approvals_are_two() {
        Town town = Town.serving(2);
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));
        var yes = new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "");
        town.doesAt(Town.APPROVER, town.rollout(id).revision(), yes);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
        town.doesAt(Town.person("abel", Actor.Role.APPROVER), town.rollout(id).revision(), yes);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void as_many_rollouts_run_at_once_as_the_global_policy_says() {
        Town town = Town.serving(p -> Papers.approvedBy(0, p), global(2, Optional.empty()));
        List<String> models = List.of("faces", "sounds", "words");
        for (String name : models) {
            var model = new ModelName(name);
            Command.RegisterVersion v = Town.version(Town.V1);
            town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
            town.does(Town.OPERATOR, new Command.RegisterVersion(model, v.version(), "", v.artifacts(), v.ioSchema(),
                    v.lineage(), v.metrics()));
            List.of(Town.AP, Town.EU)
                    .forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(model, Town.V1, r)));
        }
        assertThat(models).filteredOn(name -> town.asks(Town.OPERATOR, Optional.empty(), new Command.RequestRollout(
                new RolloutId(town.ulid()), new ModelName(name), Town.V1, List.of(), "")) instanceof Outcome.Accepted)
                .containsExactly("faces", "sounds");
    }

    @Test
    void regions_outside_a_rollout_serve_as_many_other_versions_as_its_region_allows() {
        for (int most = 1; most <= 2; most++) {
            Optional<Integer> skew = Optional.of(most);
            Town town = Town.serving(p -> p.with(new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER,
                    List.of(), skew, List.of())), g -> g);
            town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
            var third = new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V3, List.of(Town.EU),
                    "");
            assertThat(town.asks(Town.OPERATOR, Optional.empty(), third) instanceof Outcome.Accepted)
                    .as("v1 and v2 besides, allowed: " + most).isEqualTo(most == 2);
        }
    }

    @Test
    void as_many_votes_decide_on_a_rollback_as_are_needed() {
        Town town = Town.serving(p -> p, global(1, Optional.of(3)));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        town.does(Town.agent(Town.EU), Papers.vote(vote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.OPEN);
        town.does(Town.agent(Town.US), Papers.vote(vote, Town.US, Vote.Choice.ROLLBACK, RegionEvidence.none()));
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.ROLLBACK);
    }

    @Test
    void more_votes_than_there_are_cannot_be_needed() {
        assertThat(PolicyRules.faults(global(1, Optional.of(3)).apply(Papers.global().policy()), Town.REGIONS))
                .isEmpty();
        assertThat(PolicyRules.faults(global(1, Optional.of(4)).apply(Papers.global().policy()), Town.REGIONS))
                .singleElement().satisfies(f -> assertThat(f.problem()).contains("3 votes"));
    }

    @Test
    void a_holdback_is_at_most_half_of_the_users() {
        RegionPolicy policy = Papers.regionPolicy(Town.AP);
        assertThat(PolicyRules.faults(policy.with(new RegionPolicy.Monitoring(5_000, 1_000)))).isEmpty();
        assertThat(PolicyRules.faults(policy.with(new RegionPolicy.Monitoring(5_001, 1_000)))).hasSize(1);
        assertThat(PolicyRules.faults(policy.with(new RegionPolicy.Monitoring(0, 999)))).hasSize(1);
    }

    @Test
    void pauses_that_outlast_the_analysis_are_refused_however_long_they_are() {
        for (int days : new int[]{14, 15, 16, 30}) {
            var pause = new Step.Pause(Optional.of(days * 86_400_000L));
            RegionPolicy policy = Papers.regionPolicy(Town.AP).withSteps(List.of(new Step.SetWeight(1_000), pause,
                    new Step.SetWeight(5_000), pause, new Step.SetWeight(10_000)));
            assertThat(PolicyRules.faults(policy)).as("twice " + days + " days").singleElement()
                    .satisfies(f -> assertThat(f.field()).isEqualTo("spec.analysis.maxDuration"));
        }
    }

    @Test
    void a_pause_ends_with_its_last_millisecond() {
        Town town = Town.serving(p -> p.withSteps(List.of(new Step.SetWeight(1_000),
                new Step.Pause(Optional.of(2_000L)), new Step.SetWeight(10_000))), g -> g);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passed(id, Town.AP, true);
        town.passes(1_500);
        town.passes(499);
        assertThat(town.waits(id, Town.AP)).isEqualTo("pause");
        town.passes(1);
        assertThat(town.waits(id, Town.AP)).isEqualTo("nothing");
    }

    @Test
    void a_pause_beside_one_for_a_person_begins_with_the_step() {
        Town town = Town.serving(p -> p.withSteps(List.of(new Step.SetWeight(1_000),
                new Step.Pause(Optional.of(2_000L)), new Step.Pause(Optional.empty()), new Step.SetWeight(10_000))),
                g -> g);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passed(id, Town.AP, true);
        assertThat(town.waits(id, Town.AP)).as("so the planner lets time pass").isEqualTo("pause");
        town.passes(2_000);
        assertThat(town.waits(id, Town.AP)).isEqualTo("person");
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, ""));
        assertThat(town.waits(id, Town.AP)).isEqualTo("nothing");
    }

    @Test
    void a_window_is_closed_from_its_first_second_to_its_last() {
        var noon = new Window(Window.Kind.DENY, "0 12 * * *", 3_600_000, "UTC", "", List.of());
        Town town = Town.serving(p -> p.with(new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER, List.of(),
                Optional.empty(), List.of(noon))), g -> g);
        for (int seconds : new int[]{0, 3_599, -1, 3_600}) {
            RolloutId id = town.rollout(Town.V2);
            Instant then = Town.NOON.plusSeconds(seconds);
            town.at(then);
            boolean allowed = town.asks(Town.CONTROLLER, Optional.empty(),
                    new Command.AdvanceRegion(id, Town.AP, 0)) instanceof Outcome.Accepted;
            assertThat(allowed).as(then.toString()).isEqualTo(seconds < 0 || seconds == 3_600);
            town.does(Town.OPERATOR, new Command.AbortRollout(id, ""));
        }
    }

    @Test
    void a_rollback_vote_ends_at_its_deadline_and_a_late_vote_changes_nothing() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        town.passes(29_500);
        town.passes(499);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.OPEN);
        town.passes(1);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.UNDECIDED);
        assertCause(town.refused(Town.agent(Town.EU),
                Papers.vote(vote, Town.EU, Vote.Choice.ROLLBACK, RegionEvidence.none())))
                .has(RollbackRefusal.VOTE_IS_SETTLED);
    }

    @Test
    void a_silent_region_is_waited_for_until_the_last_millisecond() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.empty()));
        town.passes(GlobalPolicy.REGION_LOST_AFTER - 500);
        town.passes(499);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.passes(1);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ESCALATED);
    }
}
