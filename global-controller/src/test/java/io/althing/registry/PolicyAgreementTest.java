package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.FieldFault;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PolicyAgreementTest {
    private final Town town = Town.withModel();

    @Test
    void the_first_policy_set_needs_every_region() {
        propose(Papers.regionPolicy(Town.AP));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        town.does(Town.agent(Town.AP), Papers.accept(Town.AP, 1, 1));
        town.does(Town.agent(Town.EU), Papers.accept(Town.EU, 1, 1));
        assertThat(active()).isZero();
        town.does(Town.agent(Town.US), Papers.accept(Town.US, 1, 1));
        assertThat(active()).isEqualTo(1);
        assertThat(Policies.region(town.state(), 1, Town.AP)).isEqualTo(Papers.regionPolicy(Town.AP));
    }

    @Test
    void a_rejected_candidate_leaves_the_old_policy_set_and_an_amended_file_takes_the_same_number() {
        RegionPolicy reckless = Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE);
        propose(reckless);
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        List<PolicySet.Objection> objections = PolicyRules.objections(Papers.regionPolicy(Town.EU), reckless);
        assertThat(objections).hasSize(1);
        assertThat(objections.get(0).value()).isEqualTo("allAtOnce");
        town.does(Town.agent(Town.EU),
                new Command.VoteOnCandidate(1, 1, Town.EU, false, objections, Town.signed(Town.EU)));
        assertThat(town.last()).anySatisfy(e -> assertThat(e).isInstanceOfSatisfying(Event.CandidateRejected.class,
                r -> assertCause(r.cause()).has(Cause.Objected.class, "eu-west", "ap-south", "spec.strategy",
                        "allAtOnce")));
        assertThat(active()).isZero();
        assertThat(town.refused(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000)))
                .isInstanceOfSatisfying(Rejection.NotNow.class, r -> {
                    assertThat(r.rule()).isEqualTo("files-missing");
                    assertCause(r).has(PolicyRefusal.POLICY_LEFT_OUT, "ap-south").has(Cause.Objected.class, "eu-west",
                            "ap-south");
                });

        town.proposes(Papers.regionPolicy(Town.AP));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Town.REGIONS.forEach(r -> town.does(Town.agent(r), Papers.accept(r, 1, 2)));
        assertThat(active()).isEqualTo(1);
    }

    @Test
    void a_candidate_nobody_votes_on_falls_at_its_deadline() {
        propose(Papers.regionPolicy(Town.AP));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 3_000));
        town.passes(2_500);
        assertThat(candidate()).isEqualTo(1);
        town.passes(500);
        assertThat(candidate()).isZero();
        assertThat(active()).isZero();
    }

    @Test
    void a_region_speaks_only_for_itself_and_only_with_its_key() {
        var forged = new Command.ProposeRegionPolicy(Papers.regionPolicy(Town.AP), Papers.policy(Town.AP).file(), 0,
                Town.signed(Town.EU));
        assertThat(town.refused(Town.agent(Town.AP), forged)).isInstanceOf(Rejection.BadSignature.class);
        assertThat(town.refused(Town.agent(Town.EU), Papers.policy(Town.AP)))
                .isInstanceOf(Rejection.NotPermitted.class);
    }

    @Test
    void a_region_that_sends_its_policy_beside_another_s_file_changes_no_rules_but_its_own() {
        agreed();
        Command.ProposeRegionPolicy other = Papers.policy(Town.AP);
        RegionPolicy own = Papers.regionPolicy(Town.EU);
        long present = town.state().get(Table.REGION_POLICIES, Town.EU.value()).orElseThrow().revision();
        town.does(Town.agent(Town.EU),
                new Command.ProposeRegionPolicy(own, other.file(), present, Town.signed(Town.EU)));
        assertThat(Policies.region(town.state(), 1, Town.AP)).isEqualTo(other.policy());
        assertThat(Policies.region(town.state(), 1, Town.EU)).isEqualTo(own);
    }

    @Test
    void another_global_policy_beside_the_active_one_s_file_changes_nothing_before_the_vote() {
        agreed();
        Command.ProposeGlobalPolicy active = Papers.global();
        GlobalPolicy other = Papers.global(GlobalPolicy.OnSilence.ROLLBACK).policy();
        town.does(Town.ADMIN, new Command.ProposeGlobalPolicy(other, active.file()));
        assertThat(Policies.global(town.state(), 1)).isEqualTo(active.policy());
    }

    @Test
    void policy_files_tell_which_commit_has_them() {
        var commit = Optional.of(new GitCommit("8843d7f92416211de9ebb963ff4ce28125932878"));
        Command.ProposeRegionPolicy own = Papers.policy(Town.AP);
        Command.ProposeGlobalPolicy global = Papers.global();
        town.does(Town.agent(Town.AP), new Command.ProposeRegionPolicy(own.policy(), own.file(), own.replaces(),
                own.signature(), commit));
        town.does(Town.ADMIN, new Command.ProposeGlobalPolicy(global.policy(), global.file(), commit));
        assertThat(town.state().get(Table.REGION_POLICIES, Town.AP.value()).orElseThrow().commit()).isEqualTo(commit);
        assertThat(town.state().get(Table.GLOBAL_POLICIES, Table.ONLY).orElseThrow().commit()).isEqualTo(commit);
    }

    @Test
    void an_old_signed_file_cannot_be_proposed_again() {
        agreed();
        Command.ProposeRegionPolicy old = Papers.policy(Town.AP);
        town.proposes(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        assertThat(town.refused(Town.agent(Town.AP), old)).isInstanceOfSatisfying(Rejection.NotNow.class,
                r -> assertThat(r.rule()).isEqualTo("replaced"));
    }

    @Test
    void an_impossible_global_file_is_refused_with_the_field_at_fault() {
        GlobalPolicy good = Papers.global().policy();
        var bad = new GlobalPolicy(List.of(List.of(Town.AP, new Region("mars"))), good.barrier(), 0, 1,
                good.policyQuorum(), good.rollbackVote());
        Rejection why = town.refused(Town.ADMIN, new Command.ProposeGlobalPolicy(bad, Papers.global().file()));
        assertThat(why).isInstanceOfSatisfying(Rejection.InvalidField.class, r -> {
            assertThat(r.field()).isEqualTo("spec.waves");
            assertThat(r.value()).isEqualTo("mars");
            assertCause(r).has(PolicyRefusal.MORE_FAULTS, 2);
        });
    }

    @Test
    void promotions_that_wait_for_each_other_in_a_circle_are_refused() {
        List<RegionPolicy> files = List.of(waiting(Town.AP, Town.US), waiting(Town.US, Town.AP),
                Papers.regionPolicy(Town.EU));
        assertThat(PolicyRules.faults(files, Papers.global().policy(), Town.REGIONS))
                .extracting(FieldFault::field)
                .containsExactly("ap-south: spec.gates.requires", "us-east: spec.gates.requires");
    }

    @Test
    void one_region_s_impossible_policy_keeps_nobody_else_s_from_being_agreed() {
        agreed();
        town.proposes(waiting(Town.AP, Town.EU));
        town.proposes(owned(Town.US, "new owners"));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        Town.REGIONS.forEach(r -> votes(r, 2, 2));
        assertThat(active()).isEqualTo(2);
        assertThat(Policies.region(town.state(), 2, Town.US).owner()).isEqualTo("new owners");
        assertThat(Policies.region(town.state(), 2, Town.AP)).isEqualTo(Papers.regionPolicy(Town.AP));
        assertThat(leftOut(Town.AP)).contains("spec.gates.requires eu-west: goes in a later wave than ap-south");
        assertThat(town.refused(Town.CONTROLLER, new Command.AssembleCandidate(3, 600_000)))
                .isInstanceOfSatisfying(Rejection.NotNow.class, r -> assertThat(r.rule()).isEqualTo("nothing-changed"));
    }

    @Test
    void a_policy_the_others_reject_is_left_out_and_the_rest_is_agreed() {
        agreed();
        town.proposes(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        town.proposes(owned(Town.US, "new owners"));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        objects(Town.EU, 2);
        objects(Town.US, 2);
        assertThat(candidate()).isZero();
        assertThat(leftOut(Town.AP)).contains("eu-west rejects ap-south's", "us-east rejects ap-south's");
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        Town.REGIONS.forEach(r -> votes(r, 2, 3));
        assertThat(Policies.region(town.state(), 2, Town.US).owner()).isEqualTo("new owners");
        assertThat(Policies.region(town.state(), 2, Town.AP).strategy()).isEqualTo(RegionPolicy.Strategy.CANARY);
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(3, 600_000));
        assertThat(town.last()).as("under the next policy set it is tried once more")
                .anySatisfy(e -> assertThat(e).isInstanceOfSatisfying(Event.CandidateAssembled.class,
                        c -> assertThat(c.changed()).containsExactly(Town.AP)));
    }

    @Test
    void a_silent_region_does_not_let_one_objection_stand_in_everybody_s_way() {
        agreed();
        town.proposes(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        town.proposes(owned(Town.EU, "new owners"));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 3_000));
        objects(Town.EU, 2);
        votes(Town.AP, 2, 2);
        town.passes(3_000);
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 3_000));
        votes(Town.AP, 2, 3);
        votes(Town.EU, 2, 3);
        assertThat(Policies.region(town.state(), 2, Town.EU).owner()).isEqualTo("new owners");
        assertThat(leftOut(Town.AP)).contains("eu-west rejects");
    }

    @Test
    void a_policy_that_one_region_objects_to_is_tried_again_until_the_others_have_voted() {
        agreed();
        town.proposes(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        for (long attempt = 2; attempt <= 4; attempt++) {
            town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 3_000));
            objects(Town.EU, attempt);
            votes(Town.AP, 2, attempt);
            if (attempt < 4) {
                town.passes(3_000);
                assertThat(leftOut(Town.AP)).contains("eu-west rejects");
            }
        }
        votes(Town.US, 2, 4);
        assertThat(active()).isEqualTo(2);
        assertThat(leftOut(Town.AP)).isEmpty();
    }

    @Test
    void the_first_agreement_says_whose_policy_is_missing_or_at_fault() {
        town.does(Town.agent(Town.AP), Papers.policy(waiting(Town.AP, new Region("mars"))));
        town.does(Town.agent(Town.US), Papers.policy(Town.US));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Rejection why = town.refused(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        assertThat(why.detail()).contains("no global policy", "no policy file from eu-west",
                "ap-south's policy is left out: ap-south: spec.gates.requires mars: there is no such region")
                .doesNotContain("us-east");
    }

    @Test
    void policies_nobody_voted_on_in_time_are_put_to_the_vote_again() {
        propose(Papers.regionPolicy(Town.AP));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 3_000));
        town.passes(3_000);
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 3_000));
        Town.REGIONS.forEach(r -> votes(r, 1, 2));
        assertThat(active()).isEqualTo(1);
    }

    @Test
    void a_region_cannot_reject_without_naming_another_s_changed_policy() {
        agreed();
        town.proposes(owned(Town.US, "new owners"));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        for (List<PolicySet.Objection> objections : List.of(List.<PolicySet.Objection>of(),
                List.of(new PolicySet.Objection(Town.AP, "spec", "x", "y")))) {
            assertThat(town.refused(Town.agent(Town.EU),
                    new Command.VoteOnCandidate(2, 2, Town.EU, false, objections, Town.signed(Town.EU))))
                    .isInstanceOf(Rejection.InvalidField.class);
        }
    }

    @Test
    void pauses_that_cancel_each_other_out_are_refused() {
        RegionPolicy p = Papers.regionPolicy(Town.AP);
        RegionPolicy timeTraveller = stepping(p, new RegionPolicy.Step.SetWeight(1_000), pause(3_600_000),
                pause(-3_600_000), new RegionPolicy.Step.SetWeight(10_000));
        assertThat(town.refused(Town.agent(Town.AP), Papers.policy(timeTraveller)))
                .isInstanceOfSatisfying(Rejection.InvalidField.class, r -> {
                    assertThat(r.field()).isEqualTo("spec.strategy.steps[2].pause.duration");
                    assertCause(r).is(PolicyRefusal.OUT_OF_RANGE, "0ms", "720h");
                });
    }

    @Test
    void others_judge_the_pause_that_is_really_kept_and_the_strategy_that_really_happens() {
        RegionPolicy p = Papers.regionPolicy(Town.EU);
        var strict = new RegionPolicy(Town.EU, p.owner(), p.strategy(), p.steps(), p.analysis(), p.gates(),
                p.rollback(),
                p.partition(), new RegionPolicy.Accepts(Optional.empty(), Optional.of(3_000L), Optional.empty(),
                        List.of(RegionPolicy.Strategy.ALL_AT_ONCE), false));
        RegionPolicy other = Papers.regionPolicy(Town.AP);
        var first = new RegionPolicy.Step.SetWeight(1_000);
        var last = new RegionPolicy.Step.SetWeight(10_000);
        assertThat(PolicyRules.objections(strict, stepping(other, first, pause(1_000), pause(2_000), last))).isEmpty();
        assertThat(PolicyRules.objections(strict, stepping(other, first, pause(1_000), last)))
                .extracting(PolicySet.Objection::value).containsExactly("a first pause of 1s");
        assertThat(PolicyRules.objections(strict, stepping(other, last))).extracting(PolicySet.Objection::value)
                .containsExactly("allAtOnce", "a first pause of 0ms");
        var mirror = new RegionPolicy.Step.Mirror(100);
        var copies = new RegionPolicy.Step.Mirror(5_000);
        assertThat(PolicyRules.objections(strict,
                stepping(other, mirror, pause(9_000), copies, pause(9_000), last)))
                .as("users get no answers of copies").extracting(PolicySet.Objection::value)
                .containsExactly("allAtOnce", "a first pause of 0ms");
        assertThat(PolicyRules.objections(strict, stepping(other, mirror, copies, first, pause(3_000), last)))
                .isEmpty();
    }

    @Test
    void what_no_file_may_say_is_refused_from_any_client_with_field_and_remedy() {
        RegionPolicy p = Papers.regionPolicy(Town.AP);
        RegionPolicy.Analysis a = p.analysis();
        assertThat(refusal(stepping(p))).isEqualTo("spec.strategy.steps: must be from 1 to 100 (and 2 more faults)");
        assertThat(refusal(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.SHADOW)))
                .isEqualTo("spec.strategy.steps: shadow begins with mirrored requests; use canary for other steps");
        assertThat(refusal(judging(p, a.onInconclusive(), a.onNoData(), Collections.nCopies(100,
                a.metrics().get(0))))).startsWith("spec.analysis.metrics: must be from 0 to 32");
        var latency = new MetricRule("latency_p95", MetricRule.Kind.QUANTILE, Optional.empty(), MetricRule.Bad.INCREASE,
                Optional.empty(), Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(),
                MetricRule.Mode.CRITICAL);
        assertThat(refusal(judging(p, a.onInconclusive(), a.onNoData(), List.of(latency))))
                .isEqualTo("spec.analysis.metrics[0]: quantile is missing; add it");
    }

    @Test
    void a_global_policy_that_no_file_could_say_is_refused() {
        GlobalPolicy g = Papers.global().policy();
        GlobalPolicy.RollbackVoteRules v = g.rollbackVote();
        var never = new GlobalPolicy.RollbackVoteRules(v.quorum(), v.votes(), v.veto(), v.alpha(), v.alphaVote(),
                v.deadlineMillis(), v.onSilence(), 0, Optional.of(4), v.abortScope());
        assertThat(refusal(new GlobalPolicy(g.waves(), g.barrier(), 0, 1, g.policyQuorum(), never)))
                .isEqualTo("spec.rollbackVote.quorum.votes: can never be met; all regions together have 3 votes");
        assertThat(refusal(Papers.untrusting(g, -1)))
                .isEqualTo("spec.rollbackVote.untrustedRegions: must be from 0 to 100");
        assertThat(refusal(Papers.untrusting(g, 2)))
                .startsWith("spec.rollbackVote.untrustedRegions: of 3 regions at most 1 may lie");
        assertThat(refusal(new GlobalPolicy(List.of(Town.REGIONS, List.of()), g.barrier(), 0, 1, g.policyQuorum(),
                g.rollbackVote()))).isEqualTo("spec.waves: name the regions of each wave");
    }

    private String refusal(GlobalPolicy policy) {
        return words(town.refused(Town.ADMIN, new Command.ProposeGlobalPolicy(policy, Papers.global().file())));
    }

    private String refusal(RegionPolicy policy) {
        return words(town.refused(Town.agent(policy.region()), Papers.policy(policy)));
    }

    private static String words(Rejection rejection) {
        return rejection instanceof Rejection.InvalidField field
                ? field.field() + ": " + field.detail()
                : rejection.toString();
    }

    private static RegionPolicy.Step pause(long millis) {
        return new RegionPolicy.Step.Pause(Optional.of(millis));
    }

    private static RegionPolicy stepping(RegionPolicy p, RegionPolicy.Step... steps) {
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), List.of(steps), p.analysis(), p.gates(),
                p.rollback(), p.partition(), p.accepts());
    }

    private static RegionPolicy judging(RegionPolicy p, RegionPolicy.OnInconclusive inconclusive,
            RegionPolicy.OnNoData noData, List<MetricRule> metrics) {
        RegionPolicy.Analysis a = p.analysis();
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(),
                new RegionPolicy.Analysis(a.intervalMillis(), a.minSampleSize(), a.maxDurationMillis(),
                        a.alphaRollback(), a.alphaPromote(), inconclusive, noData, metrics),
                p.gates(), p.rollback(), p.partition(), p.accepts());
    }

    /** Votes yes, unless the candidate was agreed without the region's vote. */
    private void votes(Region region, long policySet, long attempt) {
        if (candidate() == policySet) {
            town.does(Town.agent(region), Papers.accept(region, policySet, attempt));
        }
    }

    private void objects(Region region, long attempt) {
        var objection = new PolicySet.Objection(Town.AP, "spec.strategy", "allAtOnce", "canary");
        town.does(Town.agent(region), new Command.VoteOnCandidate(2, attempt, region, false, List.of(objection),
                Town.signed(region)));
    }

    private String leftOut(Region region) {
        return town.state().get(Table.REGION_POLICIES, region.value()).flatMap(RegionPolicyFile::leftOut)
                .map(LeftOut::why).orElse("");
    }

    private static RegionPolicy owned(Region region, String owner) {
        RegionPolicy p = Papers.regionPolicy(region);
        return new RegionPolicy(region, owner, p.strategy(), p.steps(), p.analysis(), p.gates(), p.rollback(),
                p.partition(), p.accepts());
    }

    private static RegionPolicy waiting(Region region, Region other) {
        RegionPolicy p = Papers.regionPolicy(region);
        return new RegionPolicy(region, p.owner(), p.strategy(), p.steps(), p.analysis(),
                new RegionPolicy.Gates(1, 60_000, List.of(other)), p.rollback(), p.partition(), p.accepts());
    }

    private void propose(RegionPolicy ap) {
        town.does(Town.ADMIN, Papers.global());
        town.does(Town.agent(Town.AP), Papers.policy(ap));
        town.does(Town.agent(Town.EU), Papers.policy(Town.EU));
        town.does(Town.agent(Town.US), Papers.policy(Town.US));
    }

    private void agreed() {
        propose(Papers.regionPolicy(Town.AP));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Town.REGIONS.forEach(r -> town.does(Town.agent(r), Papers.accept(r, 1, 1)));
    }

    private long active() {
        return town.state().get(Table.POLICY_STATE, Table.ONLY).map(PolicyState::active).orElse(0L);
    }

    private long candidate() {
        return town.state().get(Table.POLICY_STATE, Table.ONLY).map(PolicyState::candidate).orElse(0L);
    }
}
