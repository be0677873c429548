package io.althing.canary.drift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReferenceDriftTest {
    private static final double TWENTY = Math.log(20);

    private final SplittableRandom random = new SplittableRandom(11);

    private ReferenceDrift trained(int values) {
        return new ReferenceDrift(
                ReferenceSketch.of("score", DoubleStream.generate(random::nextGaussian).limit(values).toArray()));
    }

    /** Live values until the evidence reaches twenty to one, read after every tenth; or the most. */
    private static int until(ReferenceDrift drift, DoubleSupplier value, int most) {
        for (int n = 1; n <= most; n++) {
            drift.observe(value.getAsDouble());
            if (n % 10 == 0 && drift.evidence().toDouble() >= TWENTY) {
                return n;
            }
        }
        return most + 1;
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 300, 3000})
    @Tag("long")
    void without_drift_it_seldom_cries_wolf_however_small_the_training_set(int training) {
        int streams = 400;
        int alarms = 0;
        for (int s = 0; s < streams; s++) {
            alarms += until(trained(training), random::nextGaussian, 1500) <= 1500 ? 1 : 0;
        }
        assertThat(alarms / (double) streams).isLessThan(0.05);
    }

    @Test
    void a_fifth_of_a_standard_deviation_is_found_in_some_hundreds_of_values() {
        double sum = 0;
        for (int s = 0; s < 40; s++) {
            sum += until(trained(20_000), () -> random.nextGaussian() + 0.2, 10_000);
        }
        assertThat(sum / 40).isBetween(200.0, 1_200.0);
    }

    @Test
    void a_change_of_spread_is_found_too() {
        double sum = 0;
        for (int s = 0; s < 40; s++) {
            sum += until(trained(20_000), () -> random.nextGaussian() * 1.3, 10_000);
        }
        assertThat(sum / 40).isLessThan(700);
    }

    @Test
    void a_feature_that_was_constant_and_no_longer_is_is_found_either_way() {
        double[] zeros = new double[1_000];
        assertThat(until(new ReferenceDrift(ReferenceSketch.of("pixel", zeros)), () -> 0.0, 2_000))
                .isGreaterThan(2_000);
        assertThat(until(new ReferenceDrift(ReferenceSketch.of("pixel", zeros)), () -> 1.0, 100)).isLessThan(30);
        assertThat(until(new ReferenceDrift(ReferenceSketch.of("pixel", zeros)), () -> -1.0, 100)).isLessThan(30);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void categories_as_in_training_are_no_drift_however_many_users_come(int categories) {
        var drift = new ReferenceDrift(ReferenceSketch.of("kind",
                IntStream.range(0, 200).mapToDouble(i -> i % categories).toArray()));
        IntStream.range(0, 200_000).forEach(i -> drift.observe(i % categories));

        assertThat(drift.evidence().toDouble()).isLessThan(TWENTY);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2024, 2023", "2023, 2022", "0, -10", "100, 99.9", "1e6, 0"})
    void a_rare_value_that_takes_the_place_of_a_frequent_one_above_it_has_moved(double frequent, double rare) {
        double[] training = IntStream.range(0, 1_000).mapToDouble(i -> i % 20 == 0 ? rare : frequent).toArray();

        assertThat(until(new ReferenceDrift(ReferenceSketch.of("verified", training)), () -> rare, 100)).isLessThan(30);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.3, 1, 100})
    void a_cap_is_told_from_the_values_below_it_and_has_not_moved_in_an_input_of_16_bits(double cap) {
        DoubleSupplier capped = () -> cap * Math.min(1, 0.9 + 2 * random.nextDouble());
        ReferenceSketch sketch = ReferenceSketch.of("share", DoubleStream.generate(capped).limit(20_000).toArray());

        assertThat(until(new ReferenceDrift(sketch), () -> 0.95 * cap, 100)).isLessThan(30);
        assertThat(until(new ReferenceDrift(sketch),
                () -> Float.float16ToFloat(Float.floatToFloat16((float) capped.getAsDouble())), 1_000))
                .isGreaterThan(1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {2022, 2023})
    void each_year_is_told_from_the_next_and_from_those_that_training_lacks(int first) {
        ReferenceSketch years = ReferenceSketch.of("year",
                IntStream.range(0, 100).mapToDouble(i -> first + i % 2).toArray());

        assertThat(IntStream.rangeClosed(first - 1, first + 2).map(years::cell)).containsExactly(0, 1, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({"2023, 2023", "2020, 2020", "840, 840", "2023, 0", "2023, 9999"})
    void the_only_year_or_code_of_training_is_told_from_its_neighbours(double only, double unknown) {
        ReferenceSketch sketch = ReferenceSketch.of("year",
                IntStream.range(0, 100).mapToDouble(i -> i == 0 ? unknown : only).toArray());

        assertThat(List.of(sketch.cell(only - 1), sketch.cell(only + 1))).doesNotContain(sketch.cell(only));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1234.567, 3001, 4099, 123_456_789})
    void a_constant_has_not_moved_in_an_input_of_16_or_32_bits(double only) {
        ReferenceSketch sketch = ReferenceSketch.of("code", DoubleStream.generate(() -> only).limit(20).toArray());

        assertThat(List.of(sketch.cell((float) only),
                sketch.cell(Float.float16ToFloat(Float.floatToFloat16((float) only))))).containsOnly(1);
    }

    @Test
    void one_value_in_a_cell_that_training_left_empty_is_no_proof() {
        var drift = new ReferenceDrift(new ReferenceSketch("code",
                DoubleStream.of(0, 1, 2, 3).mapToObj(BigDecimal::valueOf).toList(), List.of(0L, 25L, 0L, 25L, 0L)));
        DoubleStream.of(0.5, 1.5, 2.5).forEach(drift::observe);

        assertThat(drift.evidence().toDouble()).isLessThan(TWENTY);
    }

    @Test
    void distances_are_near_nothing_without_drift_and_grow_with_it() {
        ReferenceDrift same = trained(20_000);
        ReferenceDrift moved = trained(20_000);
        for (int i = 0; i < 20_000; i++) {
            same.observe(random.nextGaussian());
            moved.observe(random.nextGaussian() + 0.5);
        }
        assertThat(same.distance().psi()).isLessThan(0.01);
        assertThat(same.distance().ks()).isLessThan(0.03);
        assertThat(moved.distance().psi()).isBetween(0.15, 0.4);
        assertThat(moved.distance().ks()).isBetween(0.15, 0.22);
    }

    @Test
    void evidence_beyond_all_measure_stays_finite() {
        ReferenceDrift drift = trained(100_000);
        for (int i = 0; i < 200_000; i++) {
            drift.observe(50);
        }
        assertThat(drift.evidence().toDouble()).isFinite().isGreaterThan(1e5);
    }

    @Test
    void a_saved_state_goes_on_with_the_same_bits() throws IOException {
        ReferenceDrift drift = trained(500);
        DoubleStream.generate(random::nextGaussian).limit(300).forEach(drift::observe);
        drift.evidence();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        drift.save(new DataOutputStream(bytes));
        ReferenceDrift again = new ReferenceDrift(drift.reference());
        again.load(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        drift.observe(0.3);
        again.observe(0.3);
        assertThat(again.evidence()).isEqualTo(drift.evidence());
        assertThat(again.peak()).isEqualTo(drift.peak());
        assertThat(bytes.size()).isLessThan(200);
    }

    @Test
    void mistakes_are_named_with_their_remedy() {
        assertThatThrownBy(() -> ReferenceSketch.of("age", new double[]{1, 2})).hasMessageContaining("at least 20");
        assertThatThrownBy(() -> trained(100).observe(Double.NaN)).hasMessageContaining("score")
                .hasMessageContaining("not a number");
        ReferenceSketch sketch = trained(100).reference();
        assertThatThrownBy(() -> ReferenceProfile.of(List.of(sketch, sketch))).hasMessageContaining("twice");
    }

    @Test
    void training_values_stay_in_their_cells_when_an_input_of_16_or_32_bits_rounds_them() {
        double[] tenths = IntStream.range(0, 700).mapToDouble(i -> (i % 7 + 1) / 10.0).toArray();
        ReferenceSketch sketch = ReferenceSketch.of("discount", tenths);
        for (double value : tenths) {
            assertThat(List.of(sketch.cell((float) value),
                    sketch.cell(Float.float16ToFloat(Float.floatToFloat16((float) value))))).as("%s", value)
                    .containsOnly(sketch.cell(value));
        }
    }
}
