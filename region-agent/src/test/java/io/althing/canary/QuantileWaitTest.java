package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A quantile after a wait in which a caller's batches to the stable version changed the versions' shares again and again. */
class QuantileWaitTest {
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

    private Verdict check(double canaryMillis, int canaryUsers, int stableUsers) {
        record(Arm.CANARY, canaryMillis, canaryUsers);
        record(Arm.STABLE, 50, stableUsers);
        return analysis.closeCheck(Instant.EPOCH).verdict();
    }

    private void record(Arm arm, double median, int users) {
        for (int user = 0; user < users; user++) {
            analysis.record(arm, "latency_p95", median * Math.exp(0.4 * random.nextGaussian()));
        }
    }
}
