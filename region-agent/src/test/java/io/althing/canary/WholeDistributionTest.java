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
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WholeDistributionTest {
    private static Verdict slowerMedianAndBetterP95(Threshold rollbackBeyond) {
        var analysis = new CanaryAnalysis(CanarySettings.of(new MetricSettings("latency_p95",
                new MetricKind.Quantile(new BigDecimal("0.95")), HarmDirection.INCREASE,
                new Limits(rollbackBeyond, Optional.empty(), Optional.empty()), Standing.ordinary())));
        analysis.record(Arm.STABLE, "latency_p95", 20.0, 100);
        analysis.record(Arm.CANARY, "latency_p95", 25.0, 100);
        analysis.closeCheck(Instant.EPOCH);
        analysis.record(Arm.STABLE, "latency_p95", 20.0, 900);
        analysis.record(Arm.STABLE, "latency_p95", 60.0, 100);
        analysis.record(Arm.CANARY, "latency_p95", 25.0, 1_000);
        return analysis.closeCheck(Instant.EPOCH).verdict();
    }

    @Test
    void a_rollback_in_spite_of_a_better_quantile_says_what_was_compared() {
        assertThat(slowerMedianAndBetterP95(Threshold.ZERO).reason())
                .contains("without rollbackBeyond the whole distribution is compared");
    }

    @Test
    void with_a_ratio_the_quantile_alone_is_judged() {
        assertThat(slowerMedianAndBetterP95(new Threshold.Ratio(new BigDecimal("1.05"))))
                .isInstanceOf(Verdict.Continue.class);
    }
}
