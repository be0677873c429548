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
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What each part of a policy does to a rollout. */
class RegionPolicyStoryTest {
    private static final VersionId V1 = Town.V1;
    private static final VersionId V2 = Town.V2;

    private static Town under(UnaryOperator<RegionPolicy> policy) {
        return Town.serving(policy, global -> global);
    }

    private static RegionPolicy.Gates gates(RegionPolicy.Gates g, Optional<Integer> skew, List<Window> windows) {
        return new RegionPolicy.Gates(g.approvals(), g.approvalDeadlineMillis(), g.requiresPromoted(),
                g.approverRole(), g.requiresMonitored(), skew, windows);
    }

    private static String waits(Town town, RolloutId id, Region region) {
        return StepGates.next(town.state(), id, region, StepGates.clock(town.state(), Town.NOON))
                .map(Wait::rule).orElse("nothing");
    }

    private static Command.ReportFinding finding(RolloutId id, Region region, Finding finding) {
        return new Command.ReportFinding(id, region, finding, "12 of 100", Town.signed(region));
    }

    private static RegionPolicy with(RegionPolicy p, Optional<RegionPolicy.Validation> validation,
            List<RegionPolicy.SignalRule> signals, RegionPolicy.Analysis analysis) {
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), analysis, p.gates(), p.rollback(),
                p.partition(), p.accepts(), validation, p.testers(), p.monitoring(), p.retention(), signals,
                p.selector(), p.forModels());
    }

    private static RegionPolicy.Analysis ending(RegionPolicy.Analysis a, RegionPolicy.OnInconclusive then,
            RegionPolicy.OnNoData silent) {
        return new RegionPolicy.Analysis(a.intervalMillis(), a.minSampleSize(), a.maxDurationMillis(),
                a.alphaRollback(), a.alphaPromote(), then, silent, a.metrics());
    }

    @Test
    void a_model_goes_by_the_policy_that_names_it_and_keeps_it_although_its_tags_change() {
        RegionPolicy.Selector tagged = new RegionPolicy.Selector(List.of(), List.of("tier=gold"));
        Town town = under(p -> p.with(List.of(forModels(p, new RegionPolicy.Selector(List.of("d*"), List.of()), 3_000),
                forModels(p, tagged, 4_000))));
        RolloutId id = town.rollout(V2);
        town.advance(id, Town.AP);
        assertThat(town.part(id, Town.AP).weightBasisPoints()).as("by the pattern").isEqualTo(3_000);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, ""));
        town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "tier", "gold"));
        RolloutId next = town.rollout(V2);
        town.does(Town.OPERATOR, new Command.DeleteTag(Town.DIGITS, "tier"));
        town.advance(next, Town.AP);
        assertThat(town.part(next, Town.AP).weightBasisPoints()).as("by the tag").isEqualTo(4_000);
    }

    private static RegionPolicy forModels(RegionPolicy p, RegionPolicy.Selector selector, int weight) {
        return Papers.only(p.withSteps(List.of(new Step.SetWeight(weight), new Step.SetWeight(10_000))), selector);
    }

    @Test
    void a_version_gets_no_traffic_before_it_has_shown_what_the_policy_requires() {
        var needs = new RegionPolicy.Validation(Sha256.of("recorded"),
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))));
        Town town = Town.serving();
        town.agrees(with(Papers.regionPolicy(Town.AP), Optional.of(needs), List.of(),
                Papers.regionPolicy(Town.AP).analysis()));
        RolloutId id = town.rollout(V2);
        assertThat(waits(town, id, Town.AP)).isEqualTo("validation");
        assertThat(waits(town, id, Town.US)).as("has no such requirement").isEqualTo("nothing");
        town.does(Town.agent(Town.AP), finding(id, Town.AP, Finding.VALID));
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, ""));

        RolloutId bad = town.rollout(Town.V3);
        town.does(Town.agent(Town.AP), finding(bad, Town.AP, Finding.INVALID));
        assertThat(town.part(bad, Town.AP).phase()).isEqualTo(Phase.ROLLED_BACK);
        assertCause(town.part(bad, Town.AP).cause()).has(Cause.Invalid.class, "12 of 100");
        assertThat(town.target(Town.AP).names(Town.V3)).isFalse();
    }

    @Test
    void no_step_is_taken_in_a_closed_window_unless_a_person_says_why() {
        var noon = new Window(Window.Kind.DENY, "0 12 * * *", 3_600_000, "UTC", "lunch", List.of());
        Town town = under(p -> p.with(gates(p.gates(), Optional.empty(), List.of(noon))));
        RolloutId id = town.rollout(V2);
        assertThat(waits(town, id, Town.AP)).isEqualTo("window");
        assertThat(StepGates.next(town.state(), id, Town.AP, town.agreed()))
                .as("the registry's clock stands at midnight").isEmpty();
        town.at(Town.NOON);
        assertCause(town.refused(Town.CONTROLLER, new Command.AdvanceRegion(id, Town.AP, 0)))
                .has(Wait.ClosedWindow.class, "2026-01-01T13:00:00Z", "not atLeast", "lunch");
        assertThat(town.asks(Town.OPERATOR, Optional.of(town.rollout(id).revision()),
                new Command.PromoteRollout(id, " "))).isInstanceOf(Outcome.Rejected.class);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, "users wait for it"));
        town.advance(id, Town.AP);
        town.confirm(Town.AP);
        town.passes(2_000);
        town.passed(id, Town.AP, true);
        assertThat(waits(town, id, Town.AP)).as("the next step needs another word").isEqualTo("window");
        town.at(Instant.parse("2026-01-01T13:00:00Z"));
        town.heartbeat(Town.AP);
        town.advance(id, Town.AP);
    }

    @Test
    void after_all_traffic_a_holdback_keeps_judging_and_may_still_take_the_version_back() {
        Town town = under(p -> p.with(new RegionPolicy.Monitoring(200, 60_000)));
        RolloutId id = town.live(V2);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.MONITORING);
        assertThat(town.target(Town.AP).stable()).contains(V1);
        assertThat(town.target(Town.AP).canary().orElseThrow().weightBasisPoints()).isEqualTo(9_800);
        town.monitored(id, Town.AP);
        assertThat(town.target(Town.AP).stable()).contains(V2);
        assertThat(town.target(Town.AP).canary()).isEmpty();

        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.US), Papers.failedAnalysis(town, vote, id, Town.US));
        town.does(Town.agent(Town.EU), Papers.vote(vote, Town.EU, Vote.Choice.ROLLBACK, Papers.evidence(1, 0)));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        Town.REGIONS.forEach(r -> assertThat(town.target(r).names(V2)).as(r.value()).isFalse());
    }

    @Test
    void a_monitored_version_succeeds_when_every_region_has_seen_enough_or_the_next_rollout_begins() {
        Town town = under(p -> p.with(new RegionPolicy.Monitoring(0, 60_000)));
        RolloutId id = town.live(V2);
        Town.REGIONS.forEach(r -> town.monitored(id, r));
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);

        RolloutId second = town.live(Town.V3);
        RolloutId third = town.rollout(V2);
        assertThat(town.rollout(second).state()).isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(town.part(third, Town.AP).previous()).contains(Town.V3);
        assertThat(town.target(Town.AP).stable()).contains(Town.V3);
    }

    @Test
    void a_monitored_version_can_be_aborted_and_rolled_back_by_a_person() {
        for (boolean emergency : new boolean[]{true, false}) {
            Town town = under(p -> p.with(new RegionPolicy.Monitoring(0, 60_000)));
            RolloutId id = town.live(V2);
            town.does(Town.OPERATOR, emergency ? town.rollback(Optional.empty()) : new Command.AbortRollout(id, ""));
            Town.REGIONS.forEach(r -> assertThat(town.target(r).stable()).contains(V1));
            Town.REGIONS.forEach(r -> assertThat(town.target(r).canary()).isEmpty());
            town.confirmAll();
            assertThat(town.rollout(id).state().active()).isFalse();
            assertThat(town.rollout(id).state()).isNotEqualTo(Rollout.State.MONITORING);
        }
    }

    @Test
    void regions_outside_a_rollout_bound_what_it_may_bring() {
        Town town = under(p -> p.with(gates(p.gates(), Optional.of(1), List.of())));
        RolloutId ap = town.rollout(V2, Town.AP);
        town.promote(ap, Town.AP);
        assertCause(town.refused(Town.OPERATOR, new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS,
                Town.V3, List.of(Town.EU), ""))).has(RolloutRefusal.TOO_MANY_VERSIONS_APART, "v1, v2");
        town.rollout(V2, Town.EU);
    }

    @Test
    void a_required_region_that_is_not_part_of_the_rollout_must_serve_the_version() {
        Town town = under(p -> p.region().equals(Town.EU)
                ? p.with(new RegionPolicy.Gates(1, 60_000, List.of(Town.AP)))
                : p);
        assertCause(town.refused(Town.OPERATOR, new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, V2,
                List.of(Town.EU), ""))).has(RolloutRefusal.REQUIRES_SERVED, "ap-south", "v2");
        town.promote(town.rollout(V2, Town.AP), Town.AP);
        assertThat(waits(town, town.rollout(V2, Town.EU), Town.EU)).isEqualTo("nothing");
    }

    @Test
    void a_required_region_that_has_promoted_the_version_may_still_monitor_it_unless_the_policy_says_monitored() {
        for (boolean monitored : List.of(false, true)) {
            List<Region> first = List.of(Town.AP);
            Town town = under(p -> p.with(new RegionPolicy.Monitoring(200, 60_000))
                    .with(p.region().equals(Town.EU)
                            ? new RegionPolicy.Gates(0, 0, monitored ? List.of() : first, Actor.Role.APPROVER,
                                    monitored ? first : List.of(), Optional.empty(), List.of())
                            : p.gates()));
            RolloutId ap = town.rollout(V2, Town.AP);
            town.promote(ap, Town.AP);
            var next = new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, V2, List.of(Town.EU), "");
            if (monitored) {
                assertCause(town.refused(Town.OPERATOR, next)).has(RolloutRefusal.STILL_MONITORED, "ap-south", "v2");
                town.monitored(ap, Town.AP);
                town.confirmAll();
            }
            town.does(Town.OPERATOR, next);
        }
    }

    @Test
    void in_lockstep_no_region_of_a_wave_gets_ahead() {
        Town town = Town.serving(p -> p, g -> new GlobalPolicy(g.waves(), GlobalPolicy.Barrier.LOCKSTEP, 0, 1,
                g.policyQuorum(), g.rollbackVote()));
        RolloutId id = town.rollout(V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passes(2_000);
        town.passed(id, Town.AP, true);
        assertThat(waits(town, id, Town.AP)).isEqualTo("lockstep");
        town.advance(id, Town.US);
        town.heartbeat(Town.AP);
        assertThat(waits(town, id, Town.AP)).isEqualTo("nothing");
        assertThat(waits(town, id, Town.EU)).as("a later wave").isEqualTo("wave");
    }

    @Test
    void an_analysis_without_result_does_what_the_policy_says() {
        for (RegionPolicy.OnInconclusive then : RegionPolicy.OnInconclusive.values()) {
            Town town = under(p -> with(p, Optional.empty(), List.of(),
                    ending(p.analysis(), then, RegionPolicy.OnNoData.WAIT)));
            RolloutId id = town.rollout(V2);
            town.advance(id, Town.AP);
            town.confirmAll();
            town.does(Town.agent(Town.AP), finding(id, Town.AP, Finding.INCONCLUSIVE));
            RegionRollout part = town.part(id, Town.AP);
            assertThat(part.phase() == Phase.ROLLED_BACK).isEqualTo(then == RegionPolicy.OnInconclusive.ROLLBACK);
            assertThat(part.promotable()).isEqualTo(then == RegionPolicy.OnInconclusive.PROMOTE);
            assertThat(town.rollout(id).state()).isEqualTo(then == RegionPolicy.OnInconclusive.PAUSE
                    ? Rollout.State.PAUSED
                    : Rollout.State.RUNNING);
        }
    }

    @Test
    void without_any_data_the_region_waits_or_goes_back() {
        for (RegionPolicy.OnNoData then : RegionPolicy.OnNoData.values()) {
            Town town = under(p -> with(p, Optional.empty(), List.of(),
                    ending(p.analysis(), RegionPolicy.OnInconclusive.PAUSE, then)));
            RolloutId id = town.rollout(V2);
            town.advance(id, Town.AP);
            town.does(Town.agent(Town.AP), finding(id, Town.AP, Finding.NO_DATA));
            assertThat(town.part(id, Town.AP).phase() == Phase.ROLLED_BACK)
                    .isEqualTo(then == RegionPolicy.OnNoData.ROLLBACK);
            assertThat(town.rollout(id).state() == Rollout.State.PAUSED)
                    .isEqualTo(then == RegionPolicy.OnNoData.INCONCLUSIVE);
        }
    }

    @Test
    void a_signal_does_what_the_policy_says_and_nothing_without_it() {
        for (RegionPolicy.Reaction reaction : RegionPolicy.Reaction.values()) {
            Town town = under(p -> with(p, Optional.empty(),
                    List.of(new RegionPolicy.SignalRule(Finding.DRIFT, reaction)), p.analysis()));
            RolloutId id = town.rollout(V2);
            town.advance(id, Town.AP);
            town.confirmAll();
            town.refused(Town.agent(Town.AP), finding(id, Town.AP, Finding.RISK));
            town.does(Town.agent(Town.AP), finding(id, Town.AP, Finding.DRIFT));
            assertThat(town.rollout(id).state() == Rollout.State.PAUSED)
                    .isEqualTo(reaction == RegionPolicy.Reaction.PAUSE);
            assertThat(town.part(id, Town.AP).slow()).isEqualTo(reaction == RegionPolicy.Reaction.SLOW);
            assertThat(town.rollout(id).rollbackVote().isPresent()).isEqualTo(reaction == RegionPolicy.Reaction.VOTE);
            assertThat(town.part(id, Town.AP).phase()).as("no signal takes traffic away").isEqualTo(Phase.CANARY);
        }
    }

    @Test
    void a_slowed_region_pauses_twice_as_long() {
        Town town = under(p -> with(p, Optional.empty(),
                List.of(new RegionPolicy.SignalRule(Finding.ANOMALY, RegionPolicy.Reaction.SLOW)), p.analysis()));
        RolloutId id = town.rollout(V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.does(Town.agent(Town.AP), finding(id, Town.AP, Finding.ANOMALY));
        town.passes(2_000);
        town.passed(id, Town.AP, true);
        assertThat(waits(town, id, Town.AP)).isEqualTo("pause");
        town.passes(2_000);
        town.heartbeat(Town.AP);
        assertThat(waits(town, id, Town.AP)).isEqualTo("nothing");
    }

    private static GlobalPolicy withScope(GlobalPolicy g, GlobalPolicy.AbortScope scope, Optional<Integer> needed) {
        return Papers.voting(g, scope, GlobalPolicy.OnSilence.ABSTAIN, needed);
    }

    @Test
    void as_many_votes_decide_as_the_global_policy_says() {
        Town town = Town.serving(p -> p, g -> withScope(g, GlobalPolicy.AbortScope.FLEET, Optional.of(1)));
        RolloutId id = town.rollout(V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void approvals_count_only_from_the_role_that_the_policy_names() {
        Town town = Town.serving();
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.ADMIN,
                List.of(), Optional.empty(), List.of())));
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, V2, List.of(), ""));
        var yes = new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "");
        assertThat(town.asks(Town.APPROVER, Optional.of(town.rollout(id).revision()), yes))
                .isInstanceOf(Outcome.Rejected.class);
        town.doesAt(Town.ADMIN, town.rollout(id).revision(), yes);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void a_mirrored_step_serves_nobody_and_comes_before_all_others() {
        List<Step> steps = List.of(new Step.Mirror(5_000), new Step.Pause(Optional.of(1_000L)),
                new Step.SetWeight(10_000));
        Town town = under(p -> p.withSteps(steps));
        RolloutId id = town.rollout(V2);
        town.advance(id, Town.AP);
        assertThat(town.target(Town.AP).canary().orElseThrow().mirrored()).isTrue();
        town.promote(id, Town.AP);
        assertThat(town.target(Town.AP).stable()).contains(V2);
    }

    @Test
    void a_region_deletes_files_of_old_versions_that_nobody_serves_or_returns_to() {
        Town town = Town.serving();
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Retention(1, 3_600_000)));
        var forgets = new Command.ForgetArtifacts(Town.DIGITS, V2, Town.AP);
        town.refused(Town.node(Town.AP), forgets);
        town.at(Town.NOON);
        town.refused(Town.node(Town.AP), new Command.ForgetArtifacts(Town.DIGITS, V1, Town.AP));
        town.refused(Town.node(Town.AP), new Command.ForgetArtifacts(Town.DIGITS, Town.V3, Town.AP));
        town.refused(Town.node(Town.EU), new Command.ForgetArtifacts(Town.DIGITS, V2, Town.EU));
        town.does(Town.node(Town.AP), forgets);
        assertThat(town.stored(V2).verifiedIn()).containsExactly(Town.EU);
        assertThat(town.stored(V2).ready()).as("one of three regions has it").isFalse();
    }

    @Test
    void a_region_keeps_the_files_of_two_versions_to_go_back_to_since_one_may_not_load() {
        Town town = Town.serving();
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Retention(1, 3_600_000)));
        town.live(V2);
        town.live(Town.V3);
        town.at(Town.NOON.plusSeconds(7_200));
        town.refused(Town.node(Town.AP), new Command.ForgetArtifacts(Town.DIGITS, V2, Town.AP));
        town.refused(Town.node(Town.AP), new Command.ForgetArtifacts(Town.DIGITS, V1, Town.AP));
    }

    @Test
    void a_quarantine_is_lifted_with_a_reason() {
        Town town = Town.serving();
        town.live(V2);
        town.does(Town.OPERATOR, town.rollback(Optional.empty()));
        assertThat(town.stored(V2).quarantine()).isPresent();
        assertCause(town.refused(Town.OPERATOR, new Command.LiftQuarantine(Town.DIGITS, V2, "")))
                .has(CatalogRefusal.NO_REASON_TO_LIFT);
        town.does(Town.OPERATOR, new Command.LiftQuarantine(Town.DIGITS, V2, "the labels were wrong"));
        assertThat(town.stored(V2).quarantine()).isEmpty();
    }
}
