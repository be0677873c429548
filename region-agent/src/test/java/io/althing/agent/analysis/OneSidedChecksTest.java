package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.UsersStory;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.agent.port.Observations;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks in which one version has few requests, or none. */
class OneSidedChecksTest {
    private static final String STEPS = "{canary: {steps: [{setWeight: 50}, {setWeight: 100}]}}";

    private long now;

    private AgentTime time() {
        return new AgentTime(now, Instant.EPOCH.plusNanos(now));
    }

    private RolloutAnalysis analysis(String metric) {
        var analysis = new RolloutAnalysis(JudgedUsers.subject(STEPS, metric, "30s"), 0);
        analysis.counts(Observations.Counting.REQUESTS);
        analysis.enter(0, 5_000, time());
        return analysis;
    }

    private AnalysisResult after(int checks, RolloutAnalysis analysis, ArmWindow stable, ArmWindow canary) {
        for (int check = 0; check < checks; check++) {
            now += Duration.ofSeconds(30).toNanos();
            analysis.check(new ArmWindows(stable, canary), time());
        }
        return analysis.state().result();
    }

    private static ArmWindow requests(int all, int failed) {
        return new ArmWindow(all, failed, List.of(), LabelCounts.NONE);
    }

    private RolloutAnalysis proven() {
        RolloutAnalysis analysis = analysis(UsersStory.ERRORS);
        assertThat(after(5, analysis, requests(300, 0), requests(300, 0))).isEqualTo(AnalysisResult.PROMOTE);
        return analysis;
    }

    @Test
    void a_canary_that_fails_while_nothing_is_reported_of_stable_is_not_promoted() {
        RolloutAnalysis analysis = proven();
        assertThat(after(3, analysis, ArmWindow.EMPTY, requests(300, 300))).isEqualTo(AnalysisResult.PARTIAL);
        assertThat(analysis.state().words()).startsWith("no request of the stable version was counted");
        assertThat(after(1, analysis, requests(300, 0), requests(300, 300))).isEqualTo(AnalysisResult.ROLLBACK);
    }

    @Test
    void a_canary_that_has_ceased_to_report_waits_for_its_next_request() {
        RolloutAnalysis analysis = proven();
        assertThat(after(3, analysis, requests(300, 0), ArmWindow.EMPTY)).isEqualTo(AnalysisResult.PARTIAL);
        assertThat(after(1, analysis, requests(300, 0), requests(300, 0))).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void a_monitoring_has_not_watched_the_time_since_a_version_ceased_to_report() {
        RolloutAnalysis analysis = proven();
        after(12, analysis, ArmWindow.EMPTY, requests(300, 0));
        assertThat(analysis.state().watchedEarlier()).isEqualTo(Duration.ofMinutes(-5));

        after(1, analysis, requests(300, 0), requests(300, 0));
        assertThat(analysis.state().watchedEarlier()).isZero();
    }

    @Test
    void a_restart_does_not_end_that_wait() {
        RolloutAnalysis before = proven();
        after(3, before, requests(300, 0), ArmWindow.EMPTY);
        RolloutAnalysis analysis = RolloutAnalysis.resume(before.subject(),
                before.memory());
        analysis.counts(Observations.Counting.REQUESTS);
        analysis.enter(0, 5_000, time());
        assertThat(after(1, analysis, requests(300, 0), ArmWindow.EMPTY)).isEqualTo(AnalysisResult.PARTIAL);
    }

    @Test
    void a_late_scrape_or_a_quiet_night_holds_up_nothing() {
        assertThat(after(2, proven(), requests(300, 0), ArmWindow.EMPTY)).isEqualTo(AnalysisResult.PROMOTE);
        assertThat(after(10, proven(), requests(1, 0), ArmWindow.EMPTY)).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void an_objective_that_few_callers_break_fails_the_analysis_although_stable_has_one_caller() {
        RolloutAnalysis analysis = analysis("{name: error_rate, kind: rate, bad: increase, slo: 0.001}");
        assertThat(after(1, analysis, requests(1, 0), requests(35, 35))).isEqualTo(AnalysisResult.ROLLBACK);
    }
}
