package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** No rollout waits for nobody: regions never wait for each other in a circle, nor for what cannot come. */
class WaitingStoryTest {
    private static UnaryOperator<GlobalPolicy> barrier(GlobalPolicy.Barrier barrier) {
        return g -> new GlobalPolicy(g.waves(), barrier, 0, 1, g.policyQuorum(), g.rollbackVote());
    }

    private static RegionPolicy.Gates requires(Region... regions) {
        return new RegionPolicy.Gates(0, 0, List.of(regions));
    }

    private static RegionPolicy.Gates skew(int most) {
        return new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER, List.of(), Optional.of(most), List.of());
    }

    @Test
    void a_region_that_serves_nothing_holds_up_no_other() {
        Town town = Town.serving(p -> p.with(p.region().equals(Town.EU) ? requires(Town.AP) : requires()), g -> g);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "a law"));
        town.confirmAll();
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.US);
        town.passes(1_000);
        town.promote(id, Town.EU);
        town.promote(id, Town.AP);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void regions_that_serve_nothing_yet_follow_waves_and_requirements_among_themselves() {
        UnaryOperator<GlobalPolicy> daily = g -> new GlobalPolicy(List.of(List.of(Town.AP), List.of(Town.US, Town.EU)),
                g.barrier(), 5_000, 1, g.policyQuorum(), g.rollbackVote());
        for (boolean everywhere : List.of(true, false)) {
            Town town = Town.serving(p -> p.with(p.region().equals(Town.EU) ? requires(Town.US) : requires()), daily);
            town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.US, Town.EU), "new regions"));
            town.confirmAll();
            RolloutId id = everywhere ? town.rollout(Town.V2) : town.rollout(Town.V2, Town.US, Town.EU);
            if (everywhere) {
                town.promote(id, Town.AP);
                assertThat(town.waits(id, Town.US)).isEqualTo("bake");
                town.passes(5_000);
            }
            assertThat(town.waits(id, Town.EU)).isEqualTo("requires");
            town.promote(id, Town.US);
            town.promote(id, Town.EU);
            assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
        }
    }

    @Test
    void harm_that_leaves_the_only_serving_region_with_nothing_does_not_send_the_version_everywhere_at_once() {
        Town town = Town.serving(p -> p, g -> new GlobalPolicy(List.of(List.of(Town.AP, Town.US), List.of(Town.EU)),
                g.barrier(), 5_000, 1, g.policyQuorum(), g.rollbackVote()));
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.US, Town.EU), "new regions"));
        town.confirmAll();
        RolloutId id = town.rollout(Town.V1);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        for (Region region : List.of(Town.US, Town.EU)) {
            town.does(Town.agent(region), Papers.vote(vote, region, Vote.Choice.KEEP, RegionEvidence.none()));
        }
        assertThat(town.target(Town.AP).stable()).isEmpty();
        assertThat(town.waits(id, Town.EU)).isEqualTo("bake");
    }

    @Test
    void a_region_that_may_not_start_any_more_leaves_the_rollout() {
        Town town = Town.serving(p -> p.with(skew(1)), g -> g);
        town.promote(town.rollout(Town.V2, Town.US), Town.US);
        RolloutId id = town.rollout(Town.V3);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.does(Town.OPERATOR, town.rollback(Optional.empty(), Town.AP));
        assertThat(town.part(id, Town.EU).phase()).as("the others serve one version besides").isEqualTo(Phase.WAITING);
        town.does(Town.OPERATOR, town.rollback(Optional.empty(), Town.US));
        assertCause(town.part(id, Town.EU).cause()).has(Cause.VersionSkew.class, 1).has(Cause.VersionSkew.class, "v1",
                "v2");
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void in_lockstep_copies_of_requests_are_no_traffic() {
        Town town = Town.serving(p -> p.region().equals(Town.AP)
                ? p.withSteps(List.of(new Step.Mirror(5_000), new Step.SetWeight(10_000)))
                : p, barrier(GlobalPolicy.Barrier.LOCKSTEP));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.passes(2_000);
        town.passed(id, Town.US, true);
        assertThat(town.waits(id, Town.US)).as("ap-south's users get nothing of it yet").isEqualTo("lockstep");
        town.passed(id, Town.AP, true);
        assertThat(town.waits(id, Town.AP)).isEqualTo("nothing");
    }

    @Test
    void in_lockstep_no_region_requires_another_of_its_wave() {
        GlobalPolicy global = Papers.global().policy();
        List<RegionPolicy> files = List.of(Papers.regionPolicy(Town.AP).with(requires(Town.US)));
        assertThat(PolicyRules.faults(files, global, Town.REGIONS)).isEmpty();
        assertThat(PolicyRules.faults(files, barrier(GlobalPolicy.Barrier.LOCKSTEP).apply(global), Town.REGIONS))
                .singleElement().satisfies(f -> assertThat(f.problem()).contains("each would wait for the other"));
    }

    @Test
    void a_paused_rollout_that_every_region_has_left_is_rolled_back() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));
        ServingTarget target = town.target(Town.AP);
        town.does(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP,
                new ServingTarget.Actual(target.index(), target.stable(), Optional.empty(), 0, Town.NOON), "",
                Town.signed(Town.AP)));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void votes_that_weigh_nothing_decide_nothing() {
        Town town = Town.serving(p -> p, g -> {
            GlobalPolicy.RollbackVoteRules v = g.rollbackVote();
            return new GlobalPolicy(g.waves(), g.barrier(), 0, 1, g.policyQuorum(),
                    new GlobalPolicy.RollbackVoteRules(GlobalPolicy.QuorumRule.ALL, new TreeMap<>(Map.of(Town.AP, 0)),
                            v.veto(),
                            v.alpha(), v.alphaVote(), v.deadlineMillis(), v.onSilence(), 0));
        });
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.OPEN);
    }

    @Test
    void a_tag_that_goes_away_saves_no_approval() {
        Town town = Town.serving(p -> p.with(List.of(gold(p))), g -> g);
        town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "tier", "gold"));
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));
        town.does(Town.ADMIN, new Command.DeleteTag(Town.DIGITS, "tier"));
        town.doesAt(Town.APPROVER, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
    }

    /** The same for models with the tag, with another approval. */
    private static RegionPolicy gold(RegionPolicy p) {
        return Papers.only(Papers.approvedBy(2, p), new RegionPolicy.Selector(List.of(), List.of("tier=gold")));
    }

    @Test
    void a_finding_counts_once() {
        Town town = Town.serving(WaitingStoryTest::pausesOnDrift, g -> g);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        var drift = new Command.ReportFinding(id, Town.AP, Finding.DRIFT, "x has moved", Town.signed(Town.AP));
        town.does(Town.agent(Town.AP), drift);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, "we know"));
        assertCause(town.refused(Town.agent(Town.AP), drift)).has(RolloutRefusal.FINDING_TWICE);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
    }

    private static RegionPolicy pausesOnDrift(RegionPolicy p) {
        return Papers.reacting(p, Finding.DRIFT, RegionPolicy.Reaction.PAUSE);
    }

    @Test
    void what_a_person_must_decide_is_asked_after_a_pause_for_another_reason() {
        Town town = Town.serving(WaitingStoryTest::pausesOnDrift, g -> g);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PauseRollout(id, "lunch"));
        for (Finding finding : List.of(Finding.DRIFT, Finding.INCONCLUSIVE)) {
            var report = new Command.ReportFinding(id, Town.AP, finding, "so it is", Town.signed(Town.AP));
            assertCause(town.refused(Town.agent(Town.AP), report)).has(RolloutRefusal.PAUSED_OTHERWISE);
            town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, "back"));
            town.does(Town.agent(Town.AP), report);
            assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
            assertThat(town.rollout(id).why()).contains("so it is");
        }
    }

    @Test
    void a_vote_without_result_keeps_the_question_that_was_open_before() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.agent(Town.US), new Command.ReportFinding(id, Town.US, Finding.INCONCLUSIVE, "too few users",
                Town.signed(Town.US)));
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        town.passes(30_000);
        assertCause(town.rollout(id).cause()).has(Cause.TooFewVotes.class, "atDeadline").has(Cause.Found.class,
                "inconclusive", "too few users");
    }

    @Test
    void a_word_on_one_closed_window_does_not_open_the_next() {
        var noon = new Window(Window.Kind.DENY, "0 12 * * *", 3_600_000, "UTC", "", List.of());
        Town town = Town.serving(p -> p.with(new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER, List.of(),
                Optional.empty(), List.of(noon))), g -> g);
        town.at(Town.NOON);
        RolloutId id = town.rollout(Town.V2);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, "a fix for ap-south"));
        town.advance(id, Town.AP);
        town.at(Town.NOON.plusSeconds(86_400));
        assertCause(town.refused(Town.CONTROLLER, new Command.AdvanceRegion(id, Town.US, 0)))
                .has(Wait.ClosedWindow.class, "2026-01-02T13:00:00Z", "not atLeast");
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, "us-east as well"));
        town.advance(id, Town.US);
    }

    @Test
    void two_people_who_end_the_same_pause_end_one() {
        Town town = Town.serving(p -> p.withSteps(List.of(new Step.SetWeight(500), new Step.Pause(Optional.empty()),
                new Step.SetWeight(5_000), new Step.Pause(Optional.empty()), new Step.SetWeight(10_000))), g -> g);
        RolloutId id = town.rollout(Town.V2);
        long before = town.rollout(id).revision();
        town.advance(id, Town.AP);
        town.confirmAll();
        var promote = new Command.PromoteRollout(id, "");
        assertThat(town.asks(Town.OPERATOR, Optional.of(before), promote)).as("nobody saw the step")
                .isInstanceOf(Outcome.Rejected.class);
        long seen = town.rollout(id).revision();
        town.doesAt(Town.OPERATOR, seen, promote);
        town.passed(id, Town.AP, true);
        town.advance(id, Town.AP);
        assertThat(town.asks(Town.person("omar", Actor.Role.OPERATOR), Optional.of(seen), promote))
                .isInstanceOf(Outcome.Rejected.class);
        town.passed(id, Town.AP, true);
        assertThat(town.waits(id, Town.AP)).isEqualTo("person");
    }

    @Test
    void a_closed_window_is_named_though_the_time_of_the_log_is_ahead_of_the_clock() {
        var noon = new Window(Window.Kind.DENY, "0 12 * * *", 3_600_000, "UTC", "", List.of());
        Town town = Town.serving(p -> p.with(new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER, List.of(),
                Optional.empty(), List.of(noon))), g -> g);
        RolloutId id = town.rollout(Town.V2);
        town.at(Town.NOON.plusSeconds(3 * 86_400));
        town.passes(500);

        assertThat(StepGates.next(town.state(), id, Town.AP, StepGates.clock(town.state(), Town.NOON.minusSeconds(60)))
                .map(Wait::rule)).contains(Wait.WINDOW);
    }

    @Test
    void the_next_wave_waits_from_the_last_step_whether_the_version_is_still_compared_or_not() {
        Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 1_000)), g -> new GlobalPolicy(g.waves(),
                g.barrier(), 2_000, 1, g.policyQuorum(), g.rollbackVote()));
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(1_500);
        town.monitored(id, Town.AP);
        town.monitored(id, Town.US);
        assertThat(town.waits(id, Town.EU)).isEqualTo("bake");
        town.passes(500);
        assertThat(town.waits(id, Town.EU)).isEqualTo("nothing");
    }

    @Test
    void the_next_wave_does_not_wait_for_a_version_to_bake_where_it_was_taken_back() {
        Town town = Town.serving(p -> p, g -> new GlobalPolicy(g.waves(), g.barrier(), 60_000,
                g.maxConcurrentRollouts(), g.policyQuorum(), g.rollbackVote()));
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.passes(60_000);
        town.advance(id, Town.US);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.US));
        town.advance(id, Town.EU);
        assertThat(town.part(id, Town.EU).phase()).isEqualTo(RegionRollout.Phase.CANARY);
    }

    @Test
    void before_the_first_agreement_a_policy_counts_again_once_the_objection_to_it_is_withdrawn() {
        Town town = Town.withModel();
        town.does(Town.ADMIN, Papers.global());
        RegionPolicy atOnce = Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE);
        List.of(atOnce, Papers.regionPolicy(Town.EU), Papers.regionPolicy(Town.US)).forEach(town::proposes);
        var assemble = new Command.AssembleCandidate(1, 600_000);
        town.does(Town.CONTROLLER, assemble);
        town.does(Town.agent(Town.EU), new Command.VoteOnCandidate(1, 1, Town.EU, false,
                PolicyRules.objections(Papers.regionPolicy(Town.EU), atOnce), Town.signed(Town.EU)));
        assertCause(town.refused(Town.CONTROLLER, assemble)).has(Cause.Objected.class, "eu-west", "ap-south");

        RegionPolicy p = Papers.regionPolicy(Town.EU);
        town.proposes(new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(), p.gates(),
                p.rollback(), p.partition(), Papers.regionPolicy(Town.US).accepts()));
        town.does(Town.CONTROLLER, assemble);
        Town.REGIONS.forEach(r -> town.does(Town.agent(r), Papers.accept(r, 1, 2)));
        assertThat(Policies.region(town.state(), 1, Town.AP)).isEqualTo(atOnce);
    }

    @Test
    void whoever_ends_one_region_s_pause_opens_no_other_region_s_closed_window() {
        var noon = new Window(Window.Kind.DENY, "0 12 * * *", 3_600_000, "UTC", "", List.of());
        Town town = Town.serving(p -> p.region().equals(Town.AP)
                ? p.withSteps(List.of(new Step.SetWeight(500), new Step.Pause(Optional.empty()),
                        new Step.SetWeight(10_000)))
                : p.with(new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER, List.of(), Optional.empty(),
                        List.of(noon))),
                g -> g);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passed(id, Town.AP, true);
        town.at(Town.NOON);
        town.passes(500);
        assertThat(town.waits(id, Town.AP)).isEqualTo("person");
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, ""));
        town.heartbeat(Town.AP);
        assertThat(town.waits(id, Town.AP)).isEqualTo("nothing");
        assertThat(town.waits(id, Town.US)).isEqualTo("window");
    }

    @Test
    void a_region_without_users_can_be_left_out_while_the_others_keep_the_version() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(1_000);
        town.advance(id, Town.EU);
        town.confirmAll();
        town.passes(2_000);
        assertCause(StepGates.next(town.state(), id, Town.EU, town.agreed()).orElseThrow())
                .endsWith(Wait.Evidence.class, "v2", "eu-west", "not strands", "not stop");
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(town.target(Town.AP).words()).isEqualTo("v2");
    }

    @Test
    void a_region_that_went_back_during_a_vote_gets_all_of_the_time_to_confirm_it() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(2_000);
        town.advance(id, Town.EU);
        while (town.part(id, Town.EU).open()) {
            town.confirm(Town.EU);
            town.passes(2_000);
            town.passed(id, Town.EU, true);
            town.advance(id, Town.EU);
        }
        town.passes(GlobalPolicy.REGION_LOST_AFTER - 10_000);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        for (Region region : List.of(Town.US, Town.EU)) {
            town.does(Town.agent(region), Papers.vote(vote, region, Vote.Choice.KEEP, RegionEvidence.none()));
        }
        town.confirm(Town.EU);
        town.passes(20_000);
        assertThat(town.rollbackVote(vote).result()).isEqualTo(RollbackVote.Result.KEEP);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
    }
}
