package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.canary.metric.Standing.Role;
import io.althing.canary.metric.Threshold;
import io.althing.canary.metric.Threshold.Absolute;
import io.althing.serving.evidence.Arm;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CanaryAnalysisTest {

    private static final Instant START = Instant.parse("2026-11-24T00:00:00Z");

    private final SplittableRandom random = new SplittableRandom(7);

    @Test
    void a_canary_with_five_times_the_errors_is_rolled_back_and_told_why() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        List<Check> checks = checks(analysis, 20, 0.05, 0.9);
        assertThat(checks.get(19).verdict()).isInstanceOfSatisfying(Verdict.Rollback.class, rollback -> {
            assertThat(rollback.metric()).isEqualTo("error_rate");
            assertThat(rollback.critical()).isTrue();
            assertThat(rollback.reason()).startsWith("error_rate is worse than allowed");
        });
        assertThat(checks.get(19).evidence().of("error_rate").effect().orElseThrow().lowValue()).isGreaterThan(0);
    }

    @Test
    void a_critical_failure_is_critical_though_a_minor_metric_fails_even_more() {
        Check last = checks(begun(errorAndAccuracy()), 20, 0.2, 0.1).get(19);
        assertThat(last.evidence().attributed()).contains("accuracy");
        assertThat(last.verdict()).isInstanceOfSatisfying(Verdict.Rollback.class, rollback -> {
            assertThat(rollback.metric()).isEqualTo("error_rate");
            assertThat(rollback.critical()).isTrue();
        });
    }

    @Test
    void a_less_accurate_canary_is_rolled_back_for_its_accuracy() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        Check last = checks(analysis, 40, 0.01, 0.7).get(39);
        assertThat(last.verdict()).isInstanceOfSatisfying(Verdict.Rollback.class,
                rollback -> assertThat(rollback.metric()).isEqualTo("accuracy"));
    }

    @Test
    void an_equal_canary_is_promoted_when_it_is_shown_to_be_within_its_margins() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        Check last = checks(analysis, 150, 0.01, 0.9).get(149);
        assertThat(last.verdict()).isInstanceOf(Verdict.Promote.class);
    }

    @Test
    void harm_that_begins_with_a_step_is_proven_sooner_than_harm_deep_in_a_long_wait() {
        assertThat(checksToProveAfterAWeekend(2)).isLessThan(checksToProveAfterAWeekend(1));
    }

    private static int checksToProveAfterAWeekend(int step) {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        for (int check = -7_000;; check++) {
            if (check == 0) {
                analysis.beginStep(new StepStart(step, 500, START));
            }
            analysis.record(
                    new MetricCounts("error_rate", ArmCounts.rate(100, check < 0 ? 1 : 3), ArmCounts.rate(1900, 19)));
            if (analysis.closeCheck(START).verdict() instanceof Verdict.Rollback || check == 1_000) {
                return check;
            }
        }
    }

    @Test
    void too_few_samples_in_the_step_hold_a_promotion_back() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        checks(analysis, 150, 0.01, 0.9);
        analysis.beginStep(new StepStart(2, 500, START));
        Check next = checks(analysis, 1, 0.01, 0.9).get(0);
        assertThat(next.verdict()).isInstanceOfSatisfying(Verdict.Continue.class,
                go -> assertThat(go.reason()).contains("of the 400 each arm needs"));
    }

    @Test
    void traffic_in_the_wrong_proportion_is_invalid_never_a_success() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        analysis.arrivals(Arm.CANARY, 100);
        analysis.arrivals(Arm.STABLE, 900);
        assertThat(checks(analysis, 1, 0.01, 0.9).get(0).verdict()).isInstanceOf(Verdict.Invalid.class);
    }

    @Test
    void traffic_in_the_wrong_proportion_is_noticed_where_the_weight_changes_at_every_check() {
        for (int sent : new int[]{0, 15}) {
            CanaryAnalysis analysis = new CanaryAnalysis(errorAndAccuracy());
            analysis.beginStep(new StepStart(1, 0, START));
            Check last = analysis.closeCheck(START);
            for (int weight = 40; weight < 60; weight++) {
                analysis.route(100 * weight);
                analysis.arrivals(Arm.CANARY, 2L * (weight - sent));
                analysis.arrivals(Arm.STABLE, 200 - 2 * (weight - sent));
                last = checks(analysis, 1, 0.01, 0.9).get(0);
            }
            assertThat(last.verdict() instanceof Verdict.Invalid).isEqualTo(sent > 0);
        }
    }

    @Test
    void labels_missing_more_often_in_one_arm_make_the_comparison_invalid() {
        CanaryAnalysis analysis = begun(CanarySettings.of(accuracy()));
        Check last = analysis.closeCheck(START);
        for (int check = 0; check < 10; check++) {
            analysis.arrivals(Arm.STABLE, 950);
            analysis.arrivals(Arm.CANARY, 50);
            analysis.labels(Arm.STABLE, "accuracy", 950, 950);
            analysis.labels(Arm.CANARY, "accuracy", 25, 50);
            analysis.record(Arm.STABLE, "accuracy", 0, 950);
            analysis.record(Arm.CANARY, "accuracy", 0, 25);
            last = analysis.closeCheck(START);
        }
        assertThat(last.verdict()).isInstanceOfSatisfying(Verdict.Invalid.class,
                invalid -> assertThat(invalid.reason()).contains("labels of accuracy"));
    }

    @Test
    void a_silent_canary_is_no_data_and_at_the_end_inconclusive() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        analysis.record(Arm.STABLE, "error_rate", 1, 100);
        assertThat(analysis.closeCheck(START.plusSeconds(30)).verdict()).isInstanceOf(Verdict.NoData.class);
        assertThat(analysis.closeCheck(START.plus(Duration.ofHours(2))).verdict())
                .isInstanceOf(Verdict.Inconclusive.class);
    }

    @Test
    void a_check_without_one_arm_stays_open_and_counts_later() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        analysis.record(Arm.STABLE, "error_rate", 1, 100);
        assertThat(analysis.closeCheck(START).counts().metrics().get(0).stable().n()).isZero();
        analysis.record(Arm.CANARY, "error_rate", 0, 5);
        assertThat(analysis.closeCheck(START).counts().metrics().get(0).stable().n()).isEqualTo(100);
    }

    @Test
    void a_dry_run_metric_is_shown_and_fails_nobody() {
        MetricSettings shown = new MetricSettings("error_rate", new MetricKind.Rate(), HarmDirection.INCREASE,
                Limits.promoteWithin(points("0.005")),
                new Standing(BigDecimal.ONE, Role.DRY_RUN));
        CanaryAnalysis analysis = begun(CanarySettings.of(shown, accuracy()));
        Check last = checks(analysis, 30, 0.2, 0.9).get(29);
        assertThat(last.evidence().of("error_rate").rollback().mixture().toDouble()).isGreaterThan(10);
        assertThat(last.verdict()).isNotInstanceOf(Verdict.Rollback.class);
    }

    @Test
    void an_objective_of_the_canary_alone_fails_it_even_if_stable_is_as_bad() {
        MetricSettings error = MetricSettings.errorRate("error_rate",
                new Limits(points("0.5"), Optional.empty(), Optional.of(new BigDecimal("0.02"))));
        CanaryAnalysis analysis = begun(CanarySettings.of(error));
        for (int i = 0; i < 20; i++) {
            analysis.record(Arm.CANARY, "error_rate", 10, 100);
            analysis.record(Arm.STABLE, "error_rate", 190, 1900);
            analysis.closeCheck(START);
        }
        assertThat(analysis.closeCheck(START).verdict()).isInstanceOf(Verdict.Rollback.class);
    }

    @Test
    void an_objective_of_the_canary_alone_fails_it_while_it_has_all_traffic() {
        MetricSettings error = MetricSettings.errorRate("error_rate",
                new Limits(points("0.5"), Optional.empty(), Optional.of(new BigDecimal("0.02"))));
        CanaryAnalysis analysis = begun(CanarySettings.of(error));
        analysis.beginStep(new StepStart(0, StepStart.FULL, START));
        for (int i = 0; i < 20; i++) {
            analysis.record(Arm.CANARY, "error_rate", i < 10 ? 1 : 10, 100);
            Verdict verdict = analysis.closeCheck(START).verdict();
            assertThat(i < 10 && verdict instanceof Verdict.Rollback).as("check %s", i).isFalse();
        }
        assertThat(analysis.closeCheck(START).verdict()).isInstanceOf(Verdict.Rollback.class);
    }

    @Test
    void harm_within_the_boundary_does_not_fail_the_analysis() {
        MetricSettings error = MetricSettings.errorRate("error_rate",
                new Limits(points("0.04"), Optional.empty(), Optional.empty()));
        Check last = checks(begun(CanarySettings.of(error, accuracy())), 100, 0.03, 0.9).get(99);
        assertThat(last.verdict()).isNotInstanceOf(Verdict.Rollback.class);
    }

    @Test
    void a_snapshot_goes_on_with_the_same_bits() {
        CanaryAnalysis one = begun(errorAndAccuracy());
        checks(one, 7, 0.02, 0.85);
        one.record(Arm.STABLE, "error_rate", 2, 50);
        CanaryAnalysis other = CanaryAnalysis.restore(one.settings(), one.snapshot());
        assertThat(other.snapshot()).isEqualTo(one.snapshot());
        for (CanaryAnalysis each : List.of(one, other)) {
            each.record(Arm.CANARY, "error_rate", 3, 20);
        }
        assertThat(one.closeCheck(START)).isEqualTo(other.closeCheck(START));
        assertThat(one.snapshot()).isEqualTo(other.snapshot());
        assertThatThrownBy(() -> CanaryAnalysis.restore(one.settings(), new byte[]{one.snapshot()[0], 2}))
                .hasMessageContaining("does not fit");
    }

    @Test
    void another_region_recomputes_the_same_evidence_from_the_counts() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        List<Check> checks = new ArrayList<>(checks(analysis, 5, 0.02, 0.9));
        analysis.beginStep(new StepStart(2, 2500, START));
        checks.addAll(checks(analysis, 5, 0.02, 0.9));
        List<Check> again = EvidenceReplay.replay(analysis.settings(), List.of(),
                checks.stream().map(Check::counts).toList());
        assertThat(again).extracting(Check::evidence).isEqualTo(checks.stream().map(Check::evidence).toList());
    }

    @Test
    void evidence_stays_finite_at_every_extreme() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        long[][] extremes = {{0, 1_000_000_000, 0, 1_000_000_000}, {1_000_000_000, 1_000_000_000, 0, 1_000_000_000},
                {1, 1, 1, 1},
                {1_000_000_000, 1_000_000_000, 1_000_000_000, 1_000_000_000}, {0, 1, 5, 5}};
        for (long[] check : extremes) {
            analysis.record(Arm.CANARY, "error_rate", check[0], check[1]);
            analysis.record(Arm.STABLE, "error_rate", check[2], check[3]);
            MetricEvidence evidence = analysis.closeCheck(START).evidence().of("error_rate");
            assertThat(evidence.rollback().components()).allSatisfy(c -> assertThat(c.toDouble()).isFinite());
            assertThat(evidence.promote().orElseThrow().components())
                    .allSatisfy(c -> assertThat(c.toDouble()).isFinite());
        }
    }

    @Test
    void evidence_beyond_the_largest_double_goes_on_growing_and_stays_finite() {
        CanaryAnalysis analysis = begun(CanarySettings.of(MetricSettings.errorRate("error_rate",
                new Limits(Threshold.ZERO, Optional.of(new Threshold.Absolute(new BigDecimal("0.5"))),
                        Optional.empty()))));
        analysis.history("error_rate", ArmCounts.rate(2000, 20));
        RateCounter counter = analysis.counter("error_rate");
        double before = 0;
        for (int check = 0; check < 10; check++) {
            for (int i = 0; i < 2000; i++) {
                counter.record(i % 4 == 0 ? Arm.CANARY : Arm.STABLE, i % 4 == 0);
            }
            assertThat(counter.evidence()).isFinite();
            assertThat(counter.logEvidence()).isFinite().isGreaterThan(before);
            before = counter.logEvidence();
            Evidence evidence = analysis.closeCheck(START).evidence();
            assertThat(evidence.rollback().toDouble()).isFinite();
            assertThat(evidence.of("error_rate").promote().orElseThrow().mixture().toDouble()).isFinite();
        }
        assertThat(before).isGreaterThan(1_000);
        assertThat(counter.evidence()).isEqualTo(Double.MAX_VALUE);
        assertThat(analysis.evidence().runningP()).isZero();
        assertThat(CanaryAnalysis.restore(analysis.settings(), analysis.snapshot()).snapshot())
                .isEqualTo(analysis.snapshot());
    }

    @Test
    void mistakes_are_named_with_their_remedy() {
        CanaryAnalysis analysis = begun(errorAndAccuracy());
        assertThatThrownBy(() -> analysis.record(Arm.CANARY, "latency", 0, 1)).hasMessageContaining("no metric latency")
                .hasMessageContaining("error_rate");
        assertThatThrownBy(() -> analysis.record(Arm.CANARY, "accuracy", 2, 1))
                .hasMessageContaining("bad must lie between 0 and n");
        assertThatThrownBy(() -> CanarySettings.of()).hasMessageContaining("at least one metric");
        assertThatThrownBy(() -> CanarySettings.of(accuracy(), accuracy())).hasMessageContaining("appears twice");
    }

    private static CanarySettings errorAndAccuracy() {
        MetricSettings error = new MetricSettings("error_rate", new MetricKind.Rate(), HarmDirection.INCREASE,
                Limits.promoteWithin(points("0.005")),
                new Standing(new BigDecimal("0.4"), Role.CRITICAL));
        return CanarySettings.of(error, accuracy());
    }

    private static MetricSettings accuracy() {
        return new MetricSettings("accuracy", new MetricKind.Rate(), HarmDirection.DECREASE,
                Limits.promoteWithin(points("0.05")),
                new Standing(new BigDecimal("0.4"), Role.ORDINARY));
    }

    private static Absolute points(String value) {
        return new Absolute(new BigDecimal(value));
    }

    private static CanaryAnalysis begun(CanarySettings settings) {
        CanaryAnalysis analysis = new CanaryAnalysis(settings);
        analysis.beginStep(new StepStart(1, 500, START));
        return analysis;
    }

    private List<Check> checks(CanaryAnalysis analysis, int count, double error, double accuracy) {
        List<Check> checks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            feed(analysis, Arm.CANARY, 100, error, accuracy);
            feed(analysis, Arm.STABLE, 1900, 0.01, 0.9);
            checks.add(analysis.closeCheck(START.plusSeconds(30L * i)));
        }
        return checks;
    }

    private void feed(CanaryAnalysis analysis, Arm arm, int n, double error, double accuracy) {
        for (int i = 0; i < n; i++) {
            if (analysis.settings().metrics().stream().anyMatch(m -> m.name().equals("error_rate"))) {
                analysis.record(arm, "error_rate", random.nextDouble() < error ? 1.0 : 0.0);
            }
            if (analysis.settings().metrics().stream().anyMatch(m -> m.name().equals("accuracy"))) {
                analysis.record(arm, "accuracy", random.nextDouble() < accuracy ? 1.0 : 0.0);
            }
        }
    }

    @Test
    void a_rollback_names_the_slo_that_was_missed_and_says_if_stable_misses_it_too() {
        MetricSettings usual = accuracy();
        var strict = new MetricSettings(usual.name(), usual.kind(), usual.bad(),
                new Limits(usual.limits().rollbackBeyond(), usual.limits().promoteWithin(),
                        Optional.of(new BigDecimal("0.98"))),
                usual.standing());

        assertThat(checks(begun(CanarySettings.of(strict)), 20, 0.01, 0.9).getLast().verdict().reason())
                .contains("misses the slo of 98 %, and so does stable");
    }

    @Test
    void a_shared_breach_after_many_calm_checks_is_named_although_the_totals_meet_the_slo() {
        MetricSettings usual = accuracy();
        var analysis = begun(CanarySettings.of(new MetricSettings(usual.name(), usual.kind(), usual.bad(),
                new Limits(usual.limits().rollbackBeyond(), usual.limits().promoteWithin(),
                        Optional.of(new BigDecimal("0.98"))),
                usual.standing())));
        String reason = "";
        for (int check = 0; check < 103; check++) {
            double accuracy = check < 100 ? 0.999 : 0.8;
            feed(analysis, Arm.CANARY, 100, 0, accuracy);
            feed(analysis, Arm.STABLE, 1900, 0, accuracy);
            reason = analysis.closeCheck(START.plusSeconds(30L * check)).verdict().reason();
        }

        assertThat(reason).contains("misses the slo of 98 %, and so does stable");
    }
}
