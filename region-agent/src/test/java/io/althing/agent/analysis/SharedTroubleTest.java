package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.agent.plan.CheckRecord;
import io.althing.canary.EvidenceReplay;
import io.althing.canary.MetricCounts;
import io.althing.codec.RecordJson;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What hits both versions speaks neither for nor against the canary. */
class SharedTroubleTest {
    private static final String QUARTER = "{abTest: {weight: 25}}";
    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase,"
            + " rollbackBeyond: {absolute: 0.001}, promoteWithin: {absolute: 0.01}}";
    private static final String LATENCY = "{name: latency, kind: quantile, quantile: 0.95, bad: increase,"
            + " rollbackBeyond: {ratio: 1.2}}";

    private long seconds;

    private RolloutAnalysis analysis(String strategy, String metrics) {
        var analysis = new RolloutAnalysis(JudgedUsers.subject(strategy, metrics, "30s"), 0);
        analysis.enter(0, 2_500, later());
        return analysis;
    }

    private AgentTime later() {
        seconds += 30;
        return new AgentTime(seconds * 1_000_000_000, Instant.EPOCH.plusSeconds(seconds));
    }

    private static ArmWindow arm(int users, double failing, long millis) {
        return new ArmWindow(users, Math.round(users * failing),
                List.of(new ArmWindow.LatencyCount(millis * 1_000, users)), LabelCounts.NONE);
    }

    private AnalysisResult after(RolloutAnalysis analysis, int checks, double ofStable, double ofCanary) {
        for (int check = 0; check < checks; check++) {
            analysis.check(new ArmWindows(arm(300, ofStable, 20), arm(100, ofCanary, 20)), later());
        }
        return analysis.state().result();
    }

    @Test
    void a_harmless_canary_is_proven_soon_after_an_outage_of_both() {
        var analysis = analysis(QUARTER, ERRORS);
        assertThat(after(analysis, 3, 0, 0)).isEqualTo(AnalysisResult.CONTINUE);
        assertThat(after(analysis, 2, 1, 1)).isEqualTo(AnalysisResult.CONTINUE);

        assertThat(after(analysis, 10, 0, 0)).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void an_outage_of_both_that_outlasts_the_time_before_proves_nothing_and_spoils_no_proof() {
        var analysis = analysis(QUARTER, ERRORS);
        after(analysis, 1, 0, 0);

        assertThat(after(analysis, 60, 1, 1)).isEqualTo(AnalysisResult.CONTINUE);
        assertThat(after(analysis, 1, 0.3, 0.36)).isEqualTo(AnalysisResult.CONTINUE);
        assertThat(after(analysis, 12, 0, 0)).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void an_outage_from_the_start_in_which_a_few_are_answered_proves_nothing() {
        assertThat(after(analysis(QUARTER, ERRORS), 60, 0.99, 0.99)).isEqualTo(AnalysisResult.CONTINUE);
    }

    @Test
    void a_canary_that_fails_even_more_users_in_an_outage_is_rolled_back() {
        var analysis = analysis(QUARTER, ERRORS);
        after(analysis, 2, 0, 0);

        assertThat(after(analysis, 10, 0.6, 0.9)).isEqualTo(AnalysisResult.ROLLBACK);
    }

    @Test
    void time_outs_of_both_prove_no_latency() {
        var analysis = analysis(QUARTER, "{name: error_rate, kind: rate, bad: increase}, "
                + LATENCY.replace("rollbackBeyond", "promoteWithin"));
        for (int check = 0; check < 10; check++) {
            analysis.check(new ArmWindows(arm(300, 1, 5_000), arm(100, 1, 5_000)), later());
        }

        assertThat(analysis.state().result()).isEqualTo(AnalysisResult.CONTINUE);
        assertThat(after(analysis, 10, 0, 0)).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void users_whom_both_versions_failed_prove_no_business_metric() {
        var users = new JudgedUsers(QUARTER,
                "{name: value, kind: rate, bad: increase, promoteWithin: {absolute: 0.02}, labelWindow: 1m}");
        users.step(0, 2_500);
        // without any value the step would wait for that reason alone
        for (int user = 0; user < 40; user++) {
            users.value(users.ask("early-" + user), 0);
        }
        users.check();
        for (int check = 0; check < 6; check++) {
            for (int user = 0; user < 400; user++) {
                users.fail("failed-" + check + "-" + user, 5);
            }
            assertThat(users.check().result()).isEqualTo(AnalysisResult.CONTINUE);
        }
        for (int check = 0; check < 6; check++) {
            for (int user = 0; user < 400; user++) {
                users.ask("answered-" + check + "-" + user);
            }
            users.check();
        }

        assertThat(users.check().result()).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void a_canary_that_mends_what_broke_the_stable_version_for_good_is_proven() {
        var analysis = analysis(QUARTER, ERRORS);
        after(analysis, 2, 0, 0);

        assertThat(after(analysis, 5, 0.6, 0)).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void versions_that_both_fail_every_user_prove_nothing() {
        var analysis = analysis(QUARTER, ERRORS);

        assertThat(after(analysis, 20, 1, 1)).isEqualTo(AnalysisResult.CONTINUE);
        assertThat(analysis.state().words()).contains("error_rate (100 % in both versions)");
    }

    @Test
    void a_mean_at_its_cap_for_all_users_proves_nothing() {
        String mean = "{name: latency_mean, kind: mean, cap: %d, bad: increase, promoteWithin: {ratio: 1.5}}";
        var inSeconds = analysis(QUARTER, mean.formatted(2));
        var inMillis = analysis(QUARTER, mean.formatted(200));
        for (int check = 0; check < 10; check++) {
            inSeconds.check(new ArmWindows(arm(3_000, 0, 50), arm(1_000, 0, 500)), later());
            inMillis.check(new ArmWindows(arm(3_000, 0, 50), arm(1_000, 0, 50)), later());
        }

        assertThat(inSeconds.state().result()).isEqualTo(AnalysisResult.CONTINUE);
        assertThat(inSeconds.state().words()).contains("latency_mean (at its cap for all users of both versions");
        assertThat(inMillis.state().result()).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void other_regions_find_no_harm_in_a_slow_spell_of_both_under_a_bandit() {
        var analysis = analysis("{bandit: {metric: error_rate}}", ERRORS + ", " + LATENCY);
        for (int check = 0; check < 10; check++) {
            analysis.check(new ArmWindows(arm(10_000, 0, 20), arm(10_000, 0, 20)), later());
        }
        analysis.check(new ArmWindows(arm(4_000, 0, 200), arm(7_000, 0, 200)), later());
        var json = new RecordJson();

        assertThat(EvidenceReplay.replay(analysis.subject().settings(), List.of(),
                CheckRecord.read(json, analysis.checkCounts(json)).checks()).getLast().evidence().peak().toDouble())
                .isLessThan(1);
    }

    @Test
    void no_signal_is_made_of_a_dry_run() {
        var analysis = analysis(QUARTER, ERRORS + ", " + LATENCY.replace("kind:", "dryRun: true, kind:"));
        after(analysis, 1, 0, 0);

        assertThat(analysis.trace().checks().getFirst().metrics()).extracting(MetricCounts::metric)
                .containsExactly("error_rate");
    }
}
