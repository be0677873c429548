package io.althing.canary.drift;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.evidence.Arm;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class AnswerShiftTest {
    private static final double ALARM = Math.log(1_000);

    private final Random random = new Random(17);
    private final AnswerShift shift = new AnswerShift();
    private int units;

    private void check(int ofStable, Supplier<Object> stable, int ofCanary, Supplier<Object> canary) {
        List<AnswerShift.Answer> answers = new ArrayList<>();
        for (int i = 0; i < ofStable + ofCanary; i++) {
            answers.add(new AnswerShift.Answer(i < ofStable ? Arm.STABLE : Arm.CANARY, "u" + units++,
                    (i < ofStable ? stable : canary).get().toString()));
        }
        shift.check(answers);
    }

    private boolean shifted(Supplier<Object> stable, Supplier<Object> canary) {
        for (int check = 0; check < 20; check++) {
            check(300, stable, 100, canary);
        }
        return shift.peak() >= ALARM;
    }

    private Supplier<Object> flags(double share) {
        return () -> random.nextDouble() < share ? "fraud" : "fine";
    }

    @Test
    void a_plain_shift_shows_at_the_first_check_since_a_step_may_pass_by_that_one() {
        check(500, flags(0.1), 500, flags(0.9));

        assertThat(shift.peak()).isGreaterThan(ALARM);
    }

    @Test
    void a_class_that_is_a_little_more_frequent_is_no_shift() {
        assertThat(shifted(flags(0.3), flags(0.4))).isFalse();
    }

    @Test
    void a_less_sure_model_is_no_shift_where_rounding_gives_probabilities_above_1() {
        assertThat(shifted(() -> random.nextInt(10) == 0 ? 1.0000001f : 0.15f * random.nextFloat(),
                () -> random.nextInt(10) == 0 ? 1.0000001f : 0.25f * random.nextFloat())).isFalse();
    }

    @Test
    void a_rare_class_that_is_four_times_as_frequent_is_a_shift() {
        assertThat(shifted(flags(0.02), flags(0.08))).isTrue();
    }

    @Test
    void one_of_ten_classes_that_is_never_given_any_more_is_a_shift() {
        assertThat(shifted(() -> random.nextInt(10), () -> random.nextInt(9))).isTrue();
    }

    @Test
    void sharper_probabilities_with_the_same_mean_are_no_shift() {
        assertThat(shifted(() -> random.nextBoolean() ? 0.3 : 0.7, () -> random.nextBoolean() ? 1e-5 : 0.999))
                .isFalse();
    }

    @Test
    void probabilities_that_grow_fivefold_are_a_shift_though_all_stay_below_a_half() {
        assertThat(shifted(() -> random.nextDouble(0.06), () -> random.nextDouble(0.3))).isTrue();
    }

    @Test
    void one_probability_for_everybody_is_a_shift_though_the_mean_stays() {
        assertThat(shifted(random::nextDouble, () -> 0.51)).isTrue();
    }

    @Test
    void probabilities_in_place_of_the_classes_0_and_1_are_no_shift() {
        assertThat(shifted(() -> random.nextInt(2), random::nextDouble)).isFalse();
    }

    @Test
    void measured_values_that_scatter_a_little_less_are_no_shift() {
        assertThat(shifted(() -> random.nextGaussian(150, 50), () -> random.nextGaussian(155, 40))).isFalse();
    }

    @Test
    void measured_values_that_moved_by_their_standard_deviation_are_a_shift() {
        assertThat(shifted(() -> random.nextGaussian(150, 50), () -> random.nextGaussian(100, 50))).isTrue();
    }

    @Test
    void traffic_that_changes_for_both_versions_while_the_canary_grows_is_no_shift() {
        for (int check = 0; check < 20; check++) {
            Supplier<Object> both = flags(check < 10 ? 0.05 : 0.6);
            check(check < 10 ? 396 : 100, both, check < 10 ? 4 : 300, both);
        }
        check(0, flags(0), 300, flags(1));
        assertThat(shift.peak()).isLessThan(ALARM);
    }
}
