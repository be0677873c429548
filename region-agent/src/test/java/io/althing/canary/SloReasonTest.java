package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.canary.metric.Threshold;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which version the reason of a rollback blames under an slo of 0.1 % errors. */
class SloReasonTest {
    private final CanaryAnalysis analysis = new CanaryAnalysis(CanarySettings.of(new MetricSettings("error_rate",
            new MetricKind.Rate(), HarmDirection.INCREASE,
            new Limits(Threshold.ZERO, Optional.empty(), Optional.of(new BigDecimal("0.001"))), Standing.ordinary())));

    SloReasonTest() {
        analysis.beginStep(new StepStart(0, 2_500, Instant.EPOCH));
    }

    @Test
    void one_failure_of_stable_does_not_excuse_a_broken_canary() {
        assertThat(rollback(25, 1)).contains("the canary misses the slo of 0.1 %)");
    }

    @Test
    void a_few_failures_of_the_canary_alone_are_put_down_to_it() {
        assertThat(rollback(4, 0)).contains("the canary misses the slo of 0.1 %)");
    }

    @Test
    void a_late_fault_of_both_versions_is_not_put_down_to_the_canary() {
        for (int calm = 0; calm < 400; calm++) {
            check(0, 0);
        }

        assertThat(rollback(1, 3)).contains(
                "in its latest checks the canary misses the slo of 0.1 %, though it is not shown to be worse than stable");
    }

    @Test
    void a_step_without_users_of_stable_says_nothing_of_it() {
        check(0, 0);
        analysis.beginStep(new StepStart(1, StepStart.FULL, Instant.EPOCH));
        analysis.record(new MetricCounts("error_rate", ArmCounts.rate(300, 150), ArmCounts.NONE));

        assertThat(analysis.closeCheck(Instant.EPOCH).verdict().reason()).contains("misses the slo of 0.1 %)");
    }

    private String rollback(int canary, int stable) {
        for (int check = 0; check < 100; check++) {
            if (check(canary, stable) instanceof Verdict.Rollback rollback) {
                return rollback.reason();
            }
        }
        throw new AssertionError("no rollback");
    }

    private Verdict check(int canary, int stable) {
        analysis.record(new MetricCounts("error_rate", ArmCounts.rate(75, canary), ArmCounts.rate(225, stable)));
        return analysis.closeCheck(Instant.EPOCH).verdict();
    }
}
