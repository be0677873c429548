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

/** A quantile is compared within a step, so only the step's values say whether it can be. */
class DistortionTest {
    private final CanaryAnalysis analysis = new CanaryAnalysis(CanarySettings.of(new MetricSettings("price",
            new MetricKind.Quantile(new BigDecimal("0.5")), HarmDirection.INCREASE,
            new Limits(new Threshold.Ratio(new BigDecimal("1.5")), Optional.empty(), Optional.empty()),
            Standing.ordinary())));

    private Optional<Distortion> step(int number, int users, double canary, double stable) {
        analysis.beginStep(new StepStart(number, 5_000, Instant.EPOCH));
        for (int user = 0; user < users; user++) {
            analysis.record(Arm.CANARY, "price", canary);
            analysis.record(Arm.STABLE, "price", stable);
        }
        return analysis.closeCheck(Instant.EPOCH).evidence().of("price").distortion();
    }

    @Test
    void an_earlier_step_in_range_does_not_hide_a_later_one_beyond_it() {
        assertThat(step(0, 1_000, 240_000, 240_000)).isEmpty();

        assertThat(step(1, 100, 900_000, 240_000)).contains(Distortion.OFF_GRID);
        assertThat(analysis.offGrid()).isPresent();
    }

    @Test
    void an_earlier_step_beyond_the_range_does_not_spoil_a_later_one() {
        assertThat(step(0, 1_000, 900_000, 900_000)).contains(Distortion.OFF_GRID);

        assertThat(step(1, 100, 900, 900)).isEmpty();
        assertThat(analysis.offGrid()).isEmpty();
    }

    @Test
    void an_outlier_at_the_beginning_of_a_step_blocks_nothing() {
        step(0, 1_000, 24_000, 24_000);

        assertThat(step(1, 1, 400_000, 24_000)).isEmpty();
        assertThat(analysis.offGrid()).isEmpty();
    }

    @Test
    void a_canary_above_the_last_bucket_has_no_ratio() {
        analysis.ceiling("price", 1_000);

        assertThat(step(0, 100, 1_500, 900)).contains(Distortion.ABOVE_CEILING);
    }
}
