package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.agent.port.Observations;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.count.Outcomes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that were counted as others prove no safety, also after the user has done what the status advises. */
class DistortedValuesTest {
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

    private static ArmWindow taking(long millis) {
        return new ArmWindow(300, 0, List.of(new ArmWindow.LatencyCount(millis * 1_000, 300)), LabelCounts.NONE);
    }

    @Test
    void latencies_above_the_last_bucket_prove_nothing_once_there_are_higher_buckets() {
        RolloutAnalysis analysis = analysis(
                "{name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, promoteWithin: {ratio: 1.5}}");
        analysis.blockers().source(false, Optional.empty(), Optional.of(Duration.ofMillis(100)));
        assertThat(after(5, analysis, taking(150), taking(150))).isEqualTo(AnalysisResult.PARTIAL);
        analysis.blockers().source(false, Optional.empty(), Optional.of(Duration.ofSeconds(10)));
        assertThat(after(1, analysis, ArmWindow.EMPTY, ArmWindow.EMPTY)).isEqualTo(AnalysisResult.NO_DATA);
        assertThat(after(5, analysis, taking(200), taking(200))).isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void a_long_step_before_does_not_hide_latencies_above_the_last_bucket() {
        RolloutAnalysis analysis = analysis(
                "{name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, promoteWithin: {ratio: 1.5}}");
        analysis.blockers().source(false, Optional.empty(), Optional.of(Duration.ofMillis(100)));
        assertThat(after(25, analysis, taking(50), taking(50))).isEqualTo(AnalysisResult.PROMOTE);
        analysis.enter(1, 7_500, time());

        assertThat(after(1, analysis, taking(150), taking(150))).isEqualTo(AnalysisResult.PARTIAL);
    }

    private static ArmWindow earning(double most, double oneInTen) {
        return new ArmWindow(1_000, 0, List.of(), LabelCounts.NONE, List.of(new Measured("profit",
                List.of(new Measured.ValueCount(oneInTen, 100), new Measured.ValueCount(most, 900)))), Outcomes.NONE);
    }

    @Test
    void the_version_with_the_smaller_losses_is_not_rolled_back_for_their_being_cut() {
        RolloutAnalysis analysis = analysis("{name: profit, kind: mean, cap: 20, bad: decrease}");

        assertThat(after(25, analysis, earning(10, -80), earning(6, -1))).isEqualTo(AnalysisResult.PARTIAL);
    }

    private static ArmWindow taking(long most, long oneInTen) {
        return new ArmWindow(300, 0, List.of(new ArmWindow.LatencyCount(most * 1_000, 270),
                new ArmWindow.LatencyCount(oneInTen * 1_000, 30)), LabelCounts.NONE);
    }

    @ParameterizedTest
    @CsvSource({"40, 90, 40, 90, PROMOTE", "40, 90, 40, 150, PARTIAL", "20, 150, 80, 90, DOUBTFUL"})
    void a_mean_with_a_tail_above_the_last_bucket_decides_nothing(long stable, long stableTail, long canary,
            long canaryTail, AnalysisResult expected) {
        RolloutAnalysis analysis = analysis("{name: latency, kind: mean, cap: 1000, bad: increase,"
                + " rollbackBeyond: {ratio: 1.2}, promoteWithin: {ratio: 1.5}}");
        analysis.blockers().source(false, Optional.empty(), Optional.of(Duration.ofMillis(100)));

        assertThat(after(25, analysis, taking(stable, stableTail), taking(canary, canaryTail))).isEqualTo(expected);
    }

    @Test
    void values_that_were_cut_at_zero_prove_nothing_once_they_are_shifted() {
        RolloutAnalysis analysis = analysis(
                "{name: profit, kind: mean, cap: 1020, bad: decrease, promoteWithin: {absolute: 1}}");
        assertThat(after(25, analysis, earning(10, 0), earning(10, -13))).isEqualTo(AnalysisResult.PARTIAL);
        assertThat(after(4, analysis, earning(1_010, 1_000), earning(1_010, 987))).isEqualTo(AnalysisResult.CONTINUE);
    }
}
