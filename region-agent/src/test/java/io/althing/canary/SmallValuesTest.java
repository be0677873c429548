package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.canary.metric.Threshold.Absolute;
import io.althing.canary.metric.Threshold.Relative;
import io.althing.serving.evidence.Arm;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values of kind mean that are small beside a cap that only guards against outliers. */
class SmallValuesTest {
    private static final Limits WITHIN_5_PERCENT = Limits.promoteWithin(new Relative(new BigDecimal("0.05")));

    private final Random random = new Random(7);

    @ParameterizedTest
    @CsvSource({"INCREASE, 10, 0.25, 0.5", "INCREASE, 100, 0.25, 0.5", "INCREASE, 500, 0.25, 0.5",
            "DECREASE, 50, 2.4, 1.2", "DECREASE, 500, 2.4, 1.2", "DECREASE, 500, 0.9, 0"})
    void a_version_that_doubles_the_error_or_halves_revenue_is_rolled_back(HarmDirection bad, String cap,
            double stable, double canary) {
        CanaryAnalysis analysis = analysis(cap, bad, WITHIN_5_PERCENT);

        assertThat(decided(analysis, stable, canary)).isInstanceOf(Verdict.Rollback.class);
    }

    @Test
    void a_difference_that_the_policy_allows_rolls_nobody_back() {
        var allowed = new Limits(new Absolute(new BigDecimal("0.1")), Optional.empty(), Optional.empty());

        assertThat(decided(analysis("100", HarmDirection.INCREASE, allowed), 0.19, 0.2))
                .isInstanceOf(Verdict.Continue.class);
    }

    @ParameterizedTest
    @CsvSource({"30000, true", "40, false"})
    void a_cap_far_above_all_values_is_named_while_the_mean_is_unproven(String cap, boolean named) {
        CanaryAnalysis analysis = analysis(cap, HarmDirection.INCREASE, WITHIN_5_PERCENT);
        for (Arm arm : Arm.values()) {
            analysis.record(arm, analysis.settings().metrics().getFirst().name(), 12.0, 20_000);
        }
        analysis.record(Arm.CANARY, analysis.settings().metrics().getFirst().name(), 1_600.0);

        assertThat(analysis.closeCheck(Instant.EPOCH).verdict().toString().contains("far below its cap"))
                .isEqualTo(named);
    }

    @Test
    void values_too_small_to_show_are_not_said_to_be_missing_without_a_doubt() {
        CanaryAnalysis analysis = analysis("1000", HarmDirection.DECREASE, WITHIN_5_PERCENT);
        for (Arm arm : Arm.values()) {
            analysis.record(arm, analysis.settings().metrics().getFirst().name(), 0.004, 250);
        }

        assertThat(analysis.closeCheck(Instant.EPOCH).verdict().toString())
                .contains("unless its values are far below its cap");
    }

    @ParameterizedTest
    @CsvSource({"2.5, true", "0.5, false"})
    void a_fast_model_that_is_proven_beyond_its_ratio_is_told_why(double canaryMillis, boolean told) {
        var analysis = new CanaryAnalysis(CanarySettings.of(new MetricSettings("latency",
                new MetricKind.Quantile(new BigDecimal("0.95"), 5), HarmDirection.INCREASE,
                new Limits(new Relative(new BigDecimal("0.02")), WITHIN_5_PERCENT.promoteWithin(), Optional.empty()),
                Standing.ordinary())));
        for (int check = 0; check < 20; check++) {
            analysis.record(Arm.CANARY, "latency", canaryMillis, 500);
            analysis.record(Arm.STABLE, "latency", 0.5, 500);
            analysis.closeCheck(Instant.EPOCH);
        }
        Verdict verdict = analysis.closeCheck(Instant.EPOCH).verdict();

        assertThat(verdict).isInstanceOf(Verdict.Promote.class);
        assertThat(verdict.toString().contains("the margin of latency is at least 5 ms")).isEqualTo(told);
    }

    @Test
    void a_slow_model_that_worsens_after_its_proof_is_not_excused_by_5_ms() {
        var analysis = new CanaryAnalysis(CanarySettings.of(new MetricSettings("latency",
                new MetricKind.Quantile(new BigDecimal("0.95"), 5), HarmDirection.INCREASE,
                new Limits(new Relative(new BigDecimal("0.02")), WITHIN_5_PERCENT.promoteWithin(), Optional.empty()),
                Standing.ordinary())));
        for (int check = 0; check < 20; check++) {
            analysis.record(Arm.CANARY, "latency", 200.0, 500);
            analysis.record(Arm.STABLE, "latency", 200.0, 500);
            analysis.closeCheck(Instant.EPOCH);
        }
        analysis.beginStep(new StepStart(1, 5000, Instant.EPOCH));
        for (Arm arm : Arm.values()) {
            analysis.record(arm, "latency", 200.0, arm == Arm.CANARY ? 470 : 480);
            analysis.record(arm, "latency", 900.0, arm == Arm.CANARY ? 30 : 20);
        }

        assertThat(analysis.closeCheck(Instant.EPOCH).verdict()).isInstanceOf(Verdict.Promote.class).asString()
                .doesNotContain("5 ms");
    }

    @Test
    void an_equal_version_is_promoted() {
        assertThat(decided(analysis("100", HarmDirection.INCREASE, WITHIN_5_PERCENT), 2.4, 2.4))
                .isInstanceOf(Verdict.Promote.class);
    }

    @Test
    void counting_in_the_middle_of_a_check_goes_on_after_a_restart_as_without() {
        CanaryAnalysis whole = analysis("100", HarmDirection.INCREASE, WITHIN_5_PERCENT);
        record(whole, 0.25, 0.3);
        CanaryAnalysis restarted = CanaryAnalysis.restore(whole.settings(), whole.snapshot());
        for (CanaryAnalysis each : new CanaryAnalysis[]{whole, restarted}) {
            each.record(Arm.CANARY, "value", 0.1, 7);
            each.record(Arm.STABLE, "value", 0.1);
        }

        assertThat(restarted.closeCheck(Instant.EPOCH)).isEqualTo(whole.closeCheck(Instant.EPOCH));
    }

    private static CanaryAnalysis analysis(String cap, HarmDirection bad, Limits limits) {
        var analysis = new CanaryAnalysis(CanarySettings.of(new MetricSettings("value",
                new MetricKind.Mean(new BigDecimal(cap)), bad, limits, Standing.ordinary())));
        analysis.beginStep(new StepStart(0, 5_000, Instant.EPOCH));
        return analysis;
    }

    private void record(CanaryAnalysis analysis, double stable, double canary) {
        for (int unit = 0; unit < 500; unit++) {
            analysis.record(Arm.STABLE, "value", stable * (0.9 + 0.2 * random.nextDouble()));
            analysis.record(Arm.CANARY, "value", canary * (0.9 + 0.2 * random.nextDouble()));
        }
    }

    /** The verdict of the last of 300 checks, or of the first that decides. */
    private Verdict decided(CanaryAnalysis analysis, double stable, double canary) {
        Verdict verdict = new Verdict.Continue("");
        for (int check = 0; check < 300 && verdict instanceof Verdict.Continue; check++) {
            record(analysis, stable, canary);
            verdict = analysis.closeCheck(Instant.EPOCH).verdict();
        }
        return verdict;
    }
}
