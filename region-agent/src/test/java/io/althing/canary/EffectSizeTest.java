package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.metric.Cells;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Scale;
import io.althing.serving.evidence.Arm;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class EffectSizeTest {

    private static final Scale RATE = new Scale.Binary();

    private final SplittableRandom random = new SplittableRandom(1);

    @ParameterizedTest
    @EnumSource(HarmDirection.class)
    void the_range_of_a_small_canary_with_rare_failures_misses_in_less_than_5_of_100_rollouts(HarmDirection bad) {
        assertThat(IntStream.range(0, 400).filter(run -> misses(0.015, 0.001, bad)).count()).isLessThan(20);
    }

    @ParameterizedTest
    @EnumSource(HarmDirection.class)
    void the_range_of_a_rate_ends_at_a_hundred_points(HarmDirection bad) {
        var size = new EffectSize();
        var check = new Cells(2);
        check.add(Arm.CANARY, 1, 1);
        check.add(Arm.STABLE, 0, 3);
        size.close(check, RATE);

        Effect effect = size.effect(check, RATE, 0.01, bad).orElseThrow();

        assertThat(new double[]{effect.lowValue(), effect.highValue()}).containsExactly(-1, 1);
    }

    private boolean misses(double canaryFails, double stableFails, HarmDirection bad) {
        boolean up = bad == HarmDirection.INCREASE;
        double truth = up ? canaryFails - stableFails : stableFails - canaryFails;
        var size = new EffectSize();
        var totals = new Cells(2);
        return IntStream.range(0, 40).anyMatch(number -> {
            var check = new Cells(2);
            random.doubles(10).forEach(luck -> check.add(Arm.CANARY, (luck < canaryFails) == up ? 1 : 0, 1));
            random.doubles(190).forEach(luck -> check.add(Arm.STABLE, (luck < stableFails) == up ? 1 : 0, 1));
            size.close(check, RATE);
            totals.addAll(check);
            Effect effect = size.effect(totals, RATE, 0.01, bad).orElseThrow();
            return truth < effect.lowValue() || truth > effect.highValue();
        });
    }

    @ParameterizedTest
    @EnumSource(HarmDirection.class)
    void the_range_of_a_canary_that_never_fails_misses_its_gain_in_less_than_5_of_100_rollouts(HarmDirection bad) {
        assertThat(IntStream.range(0, 400).filter(run -> misses(0, 0.01, bad)).count()).isLessThan(20);
    }

    @ParameterizedTest
    @EnumSource(HarmDirection.class)
    void the_range_of_an_equal_canary_with_rare_successes_misses_in_less_than_5_of_100_rollouts(HarmDirection bad) {
        assertThat(IntStream.range(0, 400).filter(run -> misses(0.98, 0.98, bad)).count()).isLessThan(20);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.01, 0.002, 0.0001})
    void a_canary_that_sells_half_as_much_again_is_shown_as_a_gain_under_any_margin(double margin) {
        var check = new Cells(2);
        check.add(Arm.CANARY, 0, 2_550);
        check.add(Arm.CANARY, 1, 450);
        check.add(Arm.STABLE, 0, 2_700);
        check.add(Arm.STABLE, 1, 300);
        var size = new EffectSize();
        size.close(check, RATE);

        assertThat(size.effect(check, RATE, margin, HarmDirection.DECREASE).orElseThrow().lowValue())
                .isBetween(0.015, 0.035);
    }

    @Test
    void a_small_stable_share_without_a_sale_shows_no_gain() {
        var check = new Cells(2);
        check.add(Arm.CANARY, 0, 6_720);
        check.add(Arm.CANARY, 1, 210);
        check.add(Arm.STABLE, 0, 70);
        var size = new EffectSize();
        size.close(check, RATE);

        assertThat(size.effect(check, RATE, 0.01, HarmDirection.DECREASE).orElseThrow().lowValue()).isNegative();
    }

    @Test
    void no_range_allows_a_loss_far_beyond_what_the_stable_version_sells() {
        var check = new Cells(2);
        check.add(Arm.CANARY, 0, 12);
        check.add(Arm.STABLE, 0, 1_960);
        check.add(Arm.STABLE, 1, 40);
        var size = new EffectSize();
        size.close(check, RATE);

        assertThat(size.effect(check, RATE, 0.01, HarmDirection.DECREASE).orElseThrow().lowValue())
                .isBetween(-0.04, -0.02);
    }

    @Test
    void a_canary_that_fails_all_its_users_looks_worse_however_strict_the_margin() {
        var check = new Cells(2);
        check.add(Arm.CANARY, 1, 9);
        check.add(Arm.STABLE, 0, 190);
        check.add(Arm.STABLE, 1, 1);
        var size = new EffectSize();
        size.close(check, RATE);

        assertThat(size.effect(check, RATE, 0.001, HarmDirection.INCREASE).orElseThrow().lowValue()).isGreaterThan(0.3);
    }

    @Test
    void no_range_allows_a_gain_far_beyond_what_the_stable_version_fails() {
        var check = new Cells(2);
        check.add(Arm.CANARY, 0, 90);
        check.add(Arm.CANARY, 1, 10);
        check.add(Arm.STABLE, 0, 2_004);
        check.add(Arm.STABLE, 1, 4);
        var size = new EffectSize();
        size.close(check, RATE);

        assertThat(size.effect(check, RATE, 0.001, HarmDirection.INCREASE).orElseThrow().lowValue())
                .isBetween(-0.01, -0.002);
    }

    @Test
    void one_slow_user_beside_many_of_the_stable_version_shows_no_slower_median() {
        var scale = new Scale.Logarithmic();
        var check = new Cells(scale.cells());
        check.add(Arm.CANARY, scale.cell(600), 1);
        check.add(Arm.STABLE, scale.cell(100), 150);

        assertThat(new QuantileEffect(0.5, scale).effect(check).orElseThrow().lowValue()).isLessThan(1);
    }

    @Test
    void a_canary_without_a_failure_among_thousands_has_a_narrow_range() {
        var check = new Cells(2);
        check.add(Arm.CANARY, 0, 5_000);
        check.add(Arm.STABLE, 0, 495_000);
        var size = new EffectSize();
        size.close(check, RATE);

        assertThat(size.effect(check, RATE, 0.0001, HarmDirection.INCREASE).orElseThrow().highValue())
                .isBetween(3.0 / 5_000, 0.01);
    }
}
