package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

class TrendTest {
    private final List<Usage> samples = new ArrayList<>();

    private void life(int number, double born, DoubleUnaryOperator threads) {
        for (double age = 0; age <= 600; age += 5) {
            samples.add(
                    new Usage("a", number, born + age, 0, 0, (long) threads.applyAsDouble(age), 0, (long) (age * 300),
                            (long) age));
        }
    }

    private Trend hourly() {
        return Trend.hourly(samples, 60, Usage::threads);
    }

    @Test
    void what_grows_while_processes_live_is_not_flat() {
        life(1, 0, age -> 100 + age / 10);
        life(2, 700, age -> 50 + age / 10);
        Trend trend = hourly();
        assertThat(trend.slope()).isCloseTo(360, within(1.0));
        assertThat(trend.flat()).isFalse();
    }

    @Test
    void a_process_that_is_larger_than_the_one_before_is_no_growth() {
        life(1, 0, age -> 50);
        life(2, 700, age -> 100);
        assertThat(hourly().slope()).isCloseTo(0, within(1e-9));
        assertThat(hourly().flat()).isTrue();
    }

    @Test
    void growth_in_the_first_minute_of_a_process_does_not_count() {
        life(1, 0, age -> Math.min(60, age));
        assertThat(hourly().flat()).isTrue();
    }

    @Test
    void without_samples_nothing_is_flat() {
        assertThat(hourly().flat()).isFalse();
    }

    @Test
    void a_single_sample_of_a_life_says_nothing() {
        samples.add(new Usage("a", 1, 100, 0, 0, 50, 0, 0, 0));
        assertThat(Trend.hourly(samples, 0, Usage::threads).flat()).isFalse();
    }

    @Test
    void disk_grows_with_entries() {
        life(1, 0, age -> 50);
        life(2, 700, age -> 50);
        assertThat(Trend.of(samples, 60, Usage::entries, Usage::diskBytes).slope()).isCloseTo(300, within(1e-6));
    }
}
