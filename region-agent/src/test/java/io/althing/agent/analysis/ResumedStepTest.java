package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.agent.port.Observations;
import io.althing.codec.RecordJson;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A step behind a router of the user's own goes on after a restart as it was. */
class ResumedStepTest {
    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.5}}";

    private Duration uptime = Duration.ofDays(9);

    private AgentTime now() {
        return new AgentTime(uptime.toNanos(), Instant.EPOCH);
    }

    private RolloutAnalysis entered(RolloutAnalysis analysis) {
        analysis.counts(Observations.Counting.REQUESTS);
        analysis.enter(0, 5_000, now());
        return analysis;
    }

    private RolloutAnalysis started(String strategy) {
        return entered(new RolloutAnalysis(JudgedUsers.subject(strategy, ERRORS, "2m"), 0));
    }

    private RolloutAnalysis rebooted(RolloutAnalysis before) {
        var json = new RecordJson();
        byte[] stored = json.write(AnalysisMemory.class, before.memory());
        uptime = Duration.ofSeconds(40);
        return entered(RolloutAnalysis.resume(before.subject(),
                json.read(AnalysisMemory.class, stored, RecordJson.Reading.EXACT)));
    }

    private AnalysisResult check(RolloutAnalysis analysis, int stable, int canary, int failed) {
        uptime = uptime.plusMinutes(2);
        analysis.check(new ArmWindows(new ArmWindow(stable, 0, List.of(), LabelCounts.NONE),
                new ArmWindow(canary, failed, List.of(), LabelCounts.NONE)), now());
        return analysis.state().result();
    }

    @Test
    void a_bandit_keeps_its_choice_on_a_machine_that_has_just_booted() {
        RolloutAnalysis before = started("{bandit: {metric: error_rate, floor: 5, ceiling: 50, duration: 10h}}");
        check(before, 1_000, 1_000, 50);

        assertThat(rebooted(before).state().chosen()).isEqualTo(before.state().chosen()).isZero();
    }

    @Test
    void a_canary_that_has_ceased_to_report_holds_the_step_up_until_its_next_request() {
        RolloutAnalysis before = started("{abTest: {weight: 50, duration: 10h}}");
        check(before, 100, 100, 0);
        assertThat(check(before, 30, 0, 0)).isEqualTo(AnalysisResult.PARTIAL);
        RolloutAnalysis after = rebooted(before);

        assertThat(check(after, 5, 0, 0)).isEqualTo(AnalysisResult.PARTIAL);
        assertThat(check(after, 5, 1, 0)).isEqualTo(AnalysisResult.CONTINUE);
    }
}
