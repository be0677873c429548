package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.AnalysisSetUp;
import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.CheckRecord;
import io.althing.agent.port.Observations;
import io.althing.canary.Check;
import io.althing.canary.CheckCounts;
import io.althing.canary.EvidenceReplay;
import io.althing.policy.AnalysisSettings;
import io.althing.policy.PolicyFile;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.RegionPolicy;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.count.Outcomes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RolloutAnalysisTest extends AnalysisSetUp {
    @Test
    void a_check_is_due_once_an_interval_has_passed() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        assertThat(analysis.due(at(0))).as("nothing is active yet").isFalse();
        analysis.enter(0, 1_000, at(0));
        assertThat(analysis.due(at(499))).isFalse();
        assertThat(analysis.due(at(500))).isTrue();
        analysis.check(WELL, at(500));
        assertThat(analysis.due(at(999))).isFalse();
    }

    @Test
    void a_canary_that_has_no_room_for_its_users_is_not_promoted_until_it_has() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 1_000, at(0));
        analysis.check(new ArmWindows(arm(180, 171), turningAway(180)), at(500));
        assertThat(analysis.state().result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(analysis.state().words()).contains("the canary is overloaded");
        for (int check = 2; check < 12; check++) {
            analysis.check(WELL, at(500L * check));
        }
        assertThat(analysis.lacking()).isEmpty();
    }

    @Test
    void an_overload_of_both_versions_holds_nothing_up() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 5_000, at(0));
        analysis.check(new ArmWindows(turningAway(180), turningAway(180)), at(500));
        assertThat(analysis.lacking()).isEmpty();
    }

    private static ArmWindow turningAway(long users) {
        return new ArmWindow(20 + users, 20, 0, List.of(), new LabelCounts(20, 20, 19), List.of(), Outcomes.NONE);
    }

    @Test
    void after_a_change_of_weight_checks_go_undeclared_until_the_old_values_are_in() {
        var analysis = new RolloutAnalysis(JudgedUsers.subject("{abTest: {}}",
                "{name: bought, kind: rate, bad: decrease, labelWindow: 3s}", "500ms"), 0);
        analysis.enter(0, 1_000, at(0));
        analysis.check(WELL, at(500));
        analysis.enter(2, 2_500, at(1_000));
        for (long t = 1_500; t <= 6_000; t += 500) {
            analysis.check(WELL, at(t));
        }
        assertThat(checks(analysis)).extracting(CheckCounts::weight).containsExactly(1_000, 0, 0, 0, 0, 0, 0, 0, 0,
                2_500, 2_500);
    }

    @Test
    void a_clock_that_is_set_makes_the_analysis_neither_longer_nor_shorter() {
        for (Duration set : List.of(Duration.ofDays(3), Duration.ofDays(-3))) {
            var analysis = new RolloutAnalysis(SUBJECT, 0);
            analysis.enter(0, 1_000, at(0));
            analysis.check(WELL, at(500));
            analysis.check(WELL, new AgentTime(at(1_000).nanos(), at(1_000).wall().plus(set)));

            assertThat(analysis.state().lasted()).isEqualTo(Duration.ofSeconds(1));
            assertThat(analysis.state().result()).isEqualTo(AnalysisState.AnalysisResult.CONTINUE);
        }
    }

    @Test
    void checks_are_numbered_after_those_that_others_reported() {
        var analysis = new RolloutAnalysis(SUBJECT, 7);
        analysis.enter(0, 1_000, at(0));
        analysis.check(WELL, at(500));
        assertThat(analysis.state().evidence().check()).isEqualTo(8);
    }

    @Test
    void users_who_prove_nothing_new_count_for_the_step_and_for_nothing_else() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 1_000, at(0));
        var returned = new ArmWindow(0, 0, 0, List.of(), LabelCounts.NONE, List.of(), Outcomes.NONE,
                new ArmWindow.Returned(120, 110, 120));
        analysis.check(new ArmWindows(returned, returned), at(500));

        assertThat(analysis.state().stepCanary()).isEqualTo(120);
        assertThat(analysis.state().evidence().rollback()).isEqualTo(LogWealth.ONE);
        assertThat(analysis.state().words()).contains("has no values yet");
    }

    @Test
    void broken_routing_is_noticed_in_every_step_while_old_labels_still_come_in() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 1_000, at(0));
        analysis.check(WELL, at(500));
        analysis.enter(2, 2_500, at(1_000));
        analysis.check(new ArmWindows(arm(500, 475), arm(500, 475)), at(1_500));

        assertThat(analysis.state().result()).isEqualTo(AnalysisState.AnalysisResult.INVALID);
    }

    @Test
    void with_counters_of_requests_bets_go_by_the_totals_of_each_check() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.counts(Observations.Counting.REQUESTS_OF_KNOWN_UNITS);
        analysis.enter(0, 1_000, at(0));
        analysis.check(WELL, at(500));
        assertThat(checks(analysis)).extracting(CheckCounts::weight).containsExactly(0);
    }

    @Test
    void a_version_that_everybody_has_is_held_to_its_slo_at_once_whoever_counts_and_whatever_step_was_before() {
        RegionPolicy policy = ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml", """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  strategy: {blueGreen: {keep: 2h}}
                  analysis:
                    metrics:
                      - {name: error_rate, kind: rate, bad: increase, slo: 0.05, critical: true}
                      - {name: revenue, kind: mean, cap: 500, bad: decrease, labelWindow: 24h}
                """.getBytes(StandardCharsets.UTF_8))).policy();
        var fails = new ArmWindow(1_000, 500, List.of(), LabelCounts.NONE);
        for (Observations.Counting counting : Observations.Counting.values()) {
            for (int before : List.of(0, 5_000)) {
                var analysis = new RolloutAnalysis(
                        new RolloutAnalysis.Subject(SUBJECT.model(), SUBJECT.rollout(), policy.region(), policy), 0);
                analysis.counts(counting);
                if (before > 0) {
                    analysis.enter(0, before, at(0));
                    analysis.check(new ArmWindows(arm(500, 500), arm(500, 500)), at(30_000));
                }
                analysis.enter(1, 10_000, at(30_000));
                analysis.check(new ArmWindows(ArmWindow.EMPTY, fails), at(60_000));
                analysis.check(new ArmWindows(ArmWindow.EMPTY, fails), at(90_000));

                assertThat(analysis.state().result()).as("%s after %d", counting, before)
                        .isEqualTo(AnalysisState.AnalysisResult.ROLLBACK);
            }
        }
    }

    @Test
    void units_that_arrive_in_another_proportion_make_counters_of_requests_invalid() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.counts(Observations.Counting.REQUESTS_OF_KNOWN_UNITS);
        analysis.enter(0, 1_000, at(0));
        for (long t = 500; t <= 5_000; t += 500) {
            analysis.check(new ArmWindows(arm(500, 480).measured(arm(900, 0)), arm(500, 480).measured(arm(100, 0))),
                    at(t));
        }
        assertThat(analysis.state().result()).isEqualTo(AnalysisState.AnalysisResult.INVALID);
    }

    @Test
    void anyone_can_recompute_a_failed_analysis_from_its_check_counts() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 2_500, at(0));
        for (long t = 500; analysis.state().result() != AnalysisState.AnalysisResult.ROLLBACK
                && t < 20_000; t += 500) {
            analysis.check(HARM, at(t));
        }
        CheckRecord record = CheckRecord.read(json, analysis.checkCounts(json));
        List<Check> replayed = EvidenceReplay.replay(AnalysisSettings.settings(POLICY), List.of(), record.checks());

        assertThat(analysis.state().result()).isEqualTo(AnalysisState.AnalysisResult.ROLLBACK);
        assertThat(replayed.get(replayed.size() - 1).evidence().peak())
                .isEqualTo(analysis.state().evidence().rollback());
        assertThat(analysis.path()).hasSize(record.checks().size());
    }

    @Test
    void a_closed_judge_takes_no_check() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 1_000, at(0));
        assertThat(analysis.due(at(5_000))).isTrue();
        analysis.close();
        assertThat(analysis.due(at(5_000))).isFalse();
        assertThat(analysis.open()).isFalse();
    }

    @Test
    void harm_that_shows_before_it_is_proven_lets_no_step_pass() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 1_000, at(0));
        List<AnalysisState.AnalysisResult> found = new ArrayList<>();
        String words = "";
        for (long t = 500; found.isEmpty() || found.getLast() != AnalysisState.AnalysisResult.ROLLBACK; t += 500) {
            analysis.check(new ArmWindows(arm(30, 29), arm(4, 1)), at(t));
            found.add(analysis.state().result());
            words = found.getLast() == AnalysisState.AnalysisResult.DOUBTFUL ? analysis.state().words() : words;
        }

        assertThat(found).contains(AnalysisState.AnalysisResult.DOUBTFUL);
        assertThat(found.subList(found.indexOf(AnalysisState.AnalysisResult.DOUBTFUL), found.size()))
                .doesNotContain(AnalysisState.AnalysisResult.CONTINUE);
        assertThat(words).contains("looks worse than allowed, and more users are needed to be sure");
        assertThat(analysis.state().words()).as("once it is proven").doesNotContain("to be sure");
    }

    @Test
    void two_versions_that_are_never_right_do_not_pass_for_alike() {
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 5_000, at(0));
        analysis.blockers().source(false, Optional.of("label 'cat' for prediction 'Cat'"), Optional.empty());
        for (long t = 500; t <= 60_000; t += 500) {
            analysis.check(new ArmWindows(arm(100, 0), arm(100, 0)), at(t));
        }

        assertThat(analysis.state().result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(analysis.state().words())
                .startsWith("none of 24000 labels of digits is what either version predicted, "
                        + "so labels and predictions seem to be written in different ways, for example label 'cat' for prediction 'Cat'; ");
    }

    @Test
    void labels_that_cannot_be_compared_promote_nobody_before_and_after_a_restart() {
        var odd = new ArmWindow(100, 0, List.of(), new LabelCounts(100, 90, 88, 10));
        var analysis = new RolloutAnalysis(SUBJECT, 0);
        analysis.enter(0, 5_000, at(0));
        for (long t = 500; t <= 60_000; t += 500) {
            analysis.check(new ArmWindows(odd, odd), at(t));
        }
        RolloutAnalysis resumed = RolloutAnalysis.resume(SUBJECT, analysis.memory());
        resumed.enter(0, 5_000, at(60_000));
        resumed.check(WELL, at(60_500));

        for (RolloutAnalysis each : List.of(analysis, resumed)) {
            assertThat(each.state().result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
            assertThat(each.state().words()).startsWith("labels of digits cannot be compared with its predictions");
        }
    }

    @Test
    void losses_that_count_as_0_promote_nobody_before_and_after_a_restart() {
        RegionPolicy policy = ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml",
                """
                        apiVersion: althing.io/v1
                        kind: RegionPolicy
                        metadata: {region: eu-west}
                        spec: {analysis: {metrics: [{name: profit, kind: mean, cap: 50, bad: decrease, promoteWithin: {absolute: 1}}]}}
                        """
                        .getBytes(StandardCharsets.UTF_8)))
                .policy();
        var subject = new RolloutAnalysis.Subject(SUBJECT.model(), SUBJECT.rollout(), policy.region(), policy);
        var analysis = new RolloutAnalysis(subject, 0);
        analysis.enter(0, 5_000, at(0));
        for (long check = 1; check <= 20; check++) {
            analysis.check(new ArmWindows(profits(0), profits(-30)), at(30_000 * check));
        }
        RolloutAnalysis resumed = RolloutAnalysis.resume(subject, analysis.memory());
        resumed.enter(0, 5_000, at(630_000));
        resumed.check(new ArmWindows(profits(0), profits(0)), at(660_000));

        for (RolloutAnalysis each : List.of(analysis, resumed)) {
            assertThat(each.state().result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
            assertThat(each.state().words()).startsWith("values of profit are below 0, and count as 0; send gains and");
        }
    }

    private static ArmWindow profits(double low) {
        var values = List.of(new Measured.ValueCount(low, 500), new Measured.ValueCount(2, 500));
        return new ArmWindow(1_000, 0, List.of(), LabelCounts.NONE, List.of(new Measured("profit", values)),
                Outcomes.NONE);
    }
}
