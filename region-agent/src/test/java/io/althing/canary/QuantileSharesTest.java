package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.canary.metric.Threshold;
import io.althing.serving.evidence.Arm;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A quantile while the versions' shares of the values change, as with a caller's batches or under a bandit. */
class QuantileSharesTest {
    private final Random random = new Random(7);
    private final CanaryAnalysis analysis = new CanaryAnalysis(CanarySettings.of(new MetricSettings("latency_p95",
            new MetricKind.Quantile(new BigDecimal("0.95")), HarmDirection.INCREASE,
            new Limits(new Threshold.Relative(new BigDecimal("0.2")), Optional.empty(), Optional.empty()),
            Standing.ordinary())));

    @Test
    void a_slow_canary_is_still_rolled_back_within_twenty_checks() {
        analysis.beginStep(new StepStart(0, 5_000, 0, Instant.EPOCH));
        for (int batch = 0; batch < 60; batch++) {
            check(50, 500, 500);
            assertThat(check(50, 500, 3_000)).isNotInstanceOf(Verdict.Rollback.class);
        }
        analysis.beginStep(new StepStart(1, 5_000, 0, Instant.EPOCH));
        for (int check = 1; check < 20; check++) {
            check(85, 150, 150);
        }

        assertThat(check(85, 150, 150)).isInstanceOf(Verdict.Rollback.class);
    }

    @ParameterizedTest
    @CsvSource({"3000, 100", "100, 3000"})
    void a_batch_during_a_slow_spell_of_both_versions_counts_against_neither(int canaryUsers, int stableUsers) {
        analysis.beginStep(new StepStart(0, 0, 0, Instant.EPOCH));
        for (int check = 0; check < 60; check++) {
            check(50, 100, 100);
        }
        check(150, canaryUsers, 150, stableUsers);

        assertThat(range(analysis).low()).isBetween(700_000_000.0, 1_000_000_000.0);
        assertThat(range(analysis).high()).isBetween(1_000_000_000.0, 1_400_000_000.0);
        assertThat(range(CanaryAnalysis.restore(analysis.settings(), analysis.snapshot()))).isEqualTo(range(analysis));
    }

    @Test
    void a_batch_does_not_hide_what_the_step_has_shown_of_a_slow_canary() {
        analysis.beginStep(new StepStart(0, 0, 0, Instant.EPOCH));
        for (int check = 0; check < 60; check++) {
            check(70, 100, 100);
        }
        check(70, 10, 3_000);

        assertThat(range(analysis).low()).isGreaterThan(1_200_000_000.0);
    }

    @ParameterizedTest
    @ValueSource(ints = {89, 144, 150, 233})
    void checks_of_one_size_under_a_bandit_show_a_slow_tail(int users) {
        analysis.beginStep(new StepStart(0, 0, 0, Instant.EPOCH));
        analysis.shifting(true);
        for (int check = 0; check < 60; check++) {
            int slow = users / 9;
            record(Arm.CANARY, 5_000, slow);
            check(50, users - slow - users / 20, users / 20);
        }

        assertThat(range(analysis).estimateValue()).isGreaterThan(10);
    }

    @Test
    void a_restart_keeps_what_a_step_stakes_after_a_long_wait() {
        analysis.beginStep(new StepStart(0, 5_000, 0, Instant.EPOCH));
        check(50, 500, 500);
        analysis.closeCheck(Instant.EPOCH, 3_000);
        check(50, 500, 500);
        analysis.beginStep(new StepStart(1, 5_000, 0, Instant.EPOCH));
        CanaryAnalysis restarted = CanaryAnalysis.restore(analysis.settings(), analysis.snapshot());

        for (CanaryAnalysis each : List.of(analysis, restarted)) {
            each.record(Arm.CANARY, "latency_p95", 90.0, 200);
            each.record(Arm.STABLE, "latency_p95", 50.0, 200);
            each.closeCheck(Instant.EPOCH);
        }

        assertThat(restarted.evidence()).isEqualTo(analysis.evidence());
    }

    private static Effect range(CanaryAnalysis of) {
        return of.evidence().of("latency_p95").effect().orElseThrow();
    }

    private Verdict check(double canaryMillis, int canaryUsers, int stableUsers) {
        return check(canaryMillis, canaryUsers, 50, stableUsers);
    }

    private Verdict check(double canaryMillis, int canaryUsers, double stableMillis, int stableUsers) {
        record(Arm.CANARY, canaryMillis, canaryUsers);
        record(Arm.STABLE, stableMillis, stableUsers);
        return analysis.closeCheck(Instant.EPOCH).verdict();
    }

    private void record(Arm arm, double median, int users) {
        for (int user = 0; user < users; user++) {
            analysis.record(arm, "latency_p95", median * Math.exp(0.4 * random.nextGaussian()));
        }
    }
}
