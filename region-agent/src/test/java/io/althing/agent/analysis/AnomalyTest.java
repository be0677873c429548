package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.port.AgentStatus;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.earlywarning.CheckForest;
import io.althing.registry.policy.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnomalyTest {
    private static final int CHECKS = 120;
    private static final int[] PERCENT = {1, 5, 25};

    private final Random random = new Random(1);
    private final RolloutAnalysis analysis = new RolloutAnalysis(
            JudgedUsers.subject("{abTest: {}}", "{name: error_rate, kind: rate, bad: increase}", "30s"), 0);

    @ParameterizedTest
    @CsvSource({"100, 0.01", "100, 0.0005", "3000, 0.0005"})
    @Tag("long")
    void chance_raises_it_in_few_rollouts_even_if_most_checks_have_no_error(int users, double failing) {
        long raised = IntStream.range(0, 20).filter(rollout -> first(check -> {
            int canary = some(users, PERCENT[check * PERCENT.length / CHECKS] / 100.0);
            return new MetricCounts("error_rate", errors(canary, failing), errors(users - canary, failing));
        }) < CHECKS).count();

        assertThat(raised).isLessThanOrEqualTo(2);
    }

    @Test
    void a_canary_that_always_varies_more_than_chance_explains_raises_it_in_few_rollouts() {
        long raised = IntStream.range(0, 20).filter(rollout -> first(check -> new MetricCounts("error_rate",
                errors(1_500, 0.3 + 0.05 * random.nextGaussian()), errors(1_500, 0.3))) < CHECKS).count();

        assertThat(raised).isLessThanOrEqualTo(2);
    }

    @Test
    void a_larger_step_after_a_long_wait_raises_it_in_few_rollouts() {
        long raised = IntStream.range(0, 5).filter(rollout -> first(540, check -> {
            int canary = check < 500 ? 30 : 750;
            return new MetricCounts("error_rate", errors(canary, 0.3 + 0.06 * random.nextGaussian()),
                    errors(1_000, 0.3));
        }) < 540).count();

        assertThat(raised).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void one_bad_check_at_the_beginning_does_not_hide_a_later_jump(int bad) {
        assertThat(first(check -> new MetricCounts("error_rate",
                errors(1_500, check == bad ? 0.3 : check < 60 ? 0.01 : 0.05), errors(1_500, 0.01)))).isEqualTo(60);
    }

    @Test
    void errors_that_rise_in_the_canary_raise_it_at_once() {
        assertThat(first(check -> new MetricCounts("error_rate", errors(1_500, check < 60 ? 0.01 : 0.05),
                errors(1_500, 0.01)))).isEqualTo(60);
    }

    @Test
    void a_dozen_errors_of_the_canary_raise_it_after_checks_without_any() {
        assertThat(first(check -> new MetricCounts("error_rate", ArmCounts.rate(75, check < 60 ? 0 : 12),
                ArmCounts.rate(75, 0)))).isEqualTo(60);
    }

    @Test
    void a_first_error_just_before_many_does_not_hide_them() {
        assertThat(first(check -> new MetricCounts("error_rate",
                ArmCounts.rate(75, check < 45 ? 0 : check == 45 ? 1 : 25), ArmCounts.rate(75, 0)))).isEqualTo(46);
    }

    @Test
    void purchases_that_cease_raise_it_even_if_few_users_buy() {
        assertThat(first(check -> new MetricCounts("revenue", revenue(1_500, check < 60 ? 0.05 : 0),
                revenue(1_500, 0.05)))).isEqualTo(60);
    }

    @Test
    void ratings_that_fall_raise_it_even_if_many_users_give_the_highest() {
        assertThat(first(check -> new MetricCounts("rating", revenue(1_500, check < 60 ? 0.4 : 0.1),
                revenue(1_500, 0.4)))).isEqualTo(60);
    }

    @ParameterizedTest
    @CsvSource({"100, 4, true", "5760, 4, false", "5760, 6, true"})
    void what_chance_brings_once_in_a_weekend_does_not_raise_it_then(int checks, double deviations, boolean raised) {
        assertThat(raises(new CheckForest.Rank(3, 0, 50, deviations, checks))).isEqualTo(raised);
    }

    @ParameterizedTest
    @CsvSource({"4, false", "7, true"})
    void a_jump_in_one_of_many_metrics_raises_it_despite_a_low_score(double deviations, boolean raised) {
        assertThat(raises(new CheckForest.Rank(1.6, 0, 80, deviations, 100))).isEqualTo(raised);
    }

    /** The first check that raises the signal; {@link #CHECKS} if none does. */
    private int first(IntFunction<MetricCounts> counts) {
        return first(CHECKS, counts);
    }

    private int first(int checks, IntFunction<MetricCounts> counts) {
        var forest = new CheckForest(1);
        for (int check = 0; check < checks; check++) {
            if (raises(forest.check(new CheckCounts(check + 1, 0, 0, List.of(counts.apply(check)))))) {
                return check;
            }
        }
        return checks;
    }

    private boolean raises(CheckForest.Rank rank) {
        return Signals.of(analysis.differences(), new AgentStatus.Outlook(Optional.empty(), rank, Optional.empty()))
                .containsKey(Finding.ANOMALY);
    }

    private ArmCounts errors(int users, double failing) {
        return ArmCounts.rate(users, some(users, failing));
    }

    private ArmCounts revenue(int users, double buying) {
        int buyers = some(users, buying);
        var nothing = new ArmCounts.CellCount(0, users - buyers);
        return new ArmCounts(users, 0,
                buyers == 0 ? List.of(nothing) : List.of(nothing, new ArmCounts.CellCount(40, buyers)));
    }

    private int some(int users, double share) {
        return (int) random.doubles(users).filter(lot -> lot < share).count();
    }
}
