package io.althing.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Alarm.Metric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What raises an alarm, what does not, and what ends one. `althing chaos users` measures the rates. */
class VersionWatchTest {
    private static final long HOUR = 3_600_000;
    private static final VersionWatch.Allowed SLO = new VersionWatch.Allowed(OptionalDouble.of(0.02),
            OptionalDouble.of(0.1), 0);

    private final VersionWatch watch = new VersionWatch();
    private VersionWatch.Allowed allowed = VersionWatch.Allowed.BY_PAST;
    private long now = 1_000 * HOUR;

    private void labels(int count, IntFunction<Optional<String>> user, IntPredicate wrong) {
        for (int label = 0; label < count; label++) {
            now += 10;
            watch.label(user.apply(label), wrong.test(label), now, now);
        }
        pass(5_000);
    }

    private void pass(long millis) {
        now += millis;
        watch.check(allowed, now);
    }

    /** Slices of 50 users. */
    private void serve(int slices, IntPredicate failed, double millis, IntFunction<String> answer) {
        for (int slice = 0; slice < slices; slice++) {
            for (int user = 0; user < 50; user++) {
                watch.request("u" + user, failed.test(user), millis, Optional.of(answer.apply(user)), now);
            }
            pass(10_000);
        }
    }

    private void serveWell(int slices) {
        serve(slices, _ -> false, 20, user -> "" + user % 10);
    }

    private List<Metric> degraded() {
        return Stream.of(Metric.values()).filter(watch::degraded).toList();
    }

    @Test
    void wrong_labels_in_a_row_raise_the_alarm_without_a_policy_and_right_ones_end_it() {
        labels(100, _ -> Optional.empty(), label -> label % 20 == 0);
        labels(30, _ -> Optional.empty(), _ -> true);
        assertThat(watch.alarm(Metric.ACCURACY)).get().asString().startsWith("accuracy fell to 0.0 % in ")
                .contains("its past allows");

        labels(600, _ -> Optional.empty(), _ -> true);
        assertThat(degraded()).containsExactly(Metric.ACCURACY);
        labels(60, _ -> Optional.empty(), _ -> false);
        assertThat(watch.well(Metric.ACCURACY)).isTrue();
    }

    @Test
    void an_slo_needs_no_past_and_an_acceptance_overrides_it_once() {
        allowed = SLO;
        labels(12, _ -> Optional.empty(), _ -> true);
        assertThat(watch.alarm(Metric.ACCURACY)).get().asString().endsWith("its slo allows no less than 90.0 %");

        watch.accept(Metric.ACCURACY, 7);
        labels(1_000, _ -> Optional.empty(), label -> label % 4 == 0);
        assertThat(degraded()).isEmpty();

        watch.accept(Metric.ACCURACY, 7);
        labels(50, _ -> Optional.empty(), _ -> true);
        assertThat(degraded()).containsExactly(Metric.ACCURACY);
    }

    @Test
    void luck_ends_no_acceptance() {
        allowed = SLO;
        var dice = new SplittableRandom(1);
        labels(1_000, _ -> Optional.empty(), _ -> dice.nextInt(5) == 0);
        assertThat(degraded()).containsExactly(Metric.ACCURACY);
        watch.accept(Metric.ACCURACY, 7);
        for (int round = 0; round < 200; round++) {
            labels(1_000, _ -> Optional.empty(), _ -> dice.nextInt(5) == 0);
            assertThat(degraded()).isEmpty();
        }

        labels(100, _ -> Optional.empty(), _ -> true);
        watch.accept(Metric.ACCURACY, 8);
        labels(2_000, _ -> Optional.empty(), _ -> true);
        labels(200, _ -> Optional.empty(), label -> label % 5 == 0);
        assertThat(degraded()).isEmpty();
        labels(100, _ -> Optional.empty(), _ -> true);
        assertThat(degraded()).as("the level that was accepted first has returned").containsExactly(Metric.ACCURACY);
    }

    @Test
    void accepted_errors_and_latency_end_with_their_trouble() {
        serveWell(100);
        for (int acceptance = 1; acceptance <= 2; acceptance++) {
            serve(30, user -> user >= 20, 500, user -> "" + user % 10);
            assertThat(degraded()).containsExactly(Metric.ERRORS, Metric.LATENCY);
            watch.accept(Metric.ERRORS, acceptance);
            watch.accept(Metric.LATENCY, acceptance);
            serve(400, user -> user >= 20, 500, user -> "" + user % 10);
            assertThat(degraded()).isEmpty();
            serveWell(40);
        }
    }

    @Test
    void one_user_raises_no_alarm_but_a_few_who_were_served_well_do() {
        allowed = SLO;
        labels(1_000, _ -> Optional.of("unlucky"), _ -> true);
        for (int slice = 0; slice < 100; slice++) {
            serve(1, user -> user == 0, 20, _ -> "1");
            watch.request("u0", true, 20, Optional.empty(), now);
        }
        labels(400, label -> Optional.of("u" + label % 40), _ -> false);
        assertThat(degraded()).isEmpty();

        labels(40, label -> Optional.of("u" + label), _ -> true);
        assertThat(degraded()).containsExactly(Metric.ACCURACY);
        labels(120, label -> Optional.of("u" + label % 40), _ -> false);
        assertThat(degraded()).isEmpty();
    }

    @Test
    void a_file_of_labels_counts_in_the_order_of_their_requests() {
        allowed = SLO;
        for (boolean wrong : List.of(true, false)) {
            for (int request = 0; request < 50_000; request++) {
                if ((request % 20 == 0) == wrong) {
                    watch.label(Optional.of("u" + request / 20), wrong,
                            now - HOUR + request / 20 * 20L + (request + 7) % 20,
                            now);
                }
            }
        }
        pass(HOUR);
        assertThat(watch.well(Metric.ACCURACY)).isTrue();
    }

    @Test
    void errors_latency_and_answers_each_have_their_own_alarm_which_a_hiccup_does_not_raise() {
        serveWell(360);
        serve(2, _ -> true, 20, _ -> "1");
        serve(2, _ -> false, 5_000, _ -> "1");
        serveWell(200);
        assertThat(degraded()).isEmpty();

        serve(12, user -> user >= 20, 20, user -> "" + user % 10);
        assertThat(degraded()).containsExactly(Metric.ERRORS);
        serveWell(200);
        serve(20, _ -> false, 45, user -> "" + user % 10);
        assertThat(degraded()).containsExactly(Metric.LATENCY);
        serveWell(200);
        serve(40, _ -> false, 20, _ -> "0");
        assertThat(degraded()).containsExactly(Metric.DRIFT);
        assertThat(watch.alarm(Metric.DRIFT)).get().asString().contains("are like '0'");
    }

    @Test
    void a_slow_decline_does_not_become_the_past() {
        for (int hour = 0; hour < 170; hour++) {
            labels(100, _ -> Optional.empty(), label -> label % 20 == 0);
            pass(HOUR);
        }
        for (int percent = 5; percent <= 20; percent++) {
            int wrong = percent;
            labels(4_000, _ -> Optional.empty(), label -> label * 37 % 100 < wrong);
            pass(HOUR);
        }
        assertThat(degraded()).containsExactly(Metric.ACCURACY);
    }

    @Test
    void the_counts_of_a_metrics_server_do_for_errors_and_latency() {
        for (int slice = 0; slice < 130; slice++) {
            boolean well = slice < 100;
            watch.requests(1_000, well ? 2 : 300, Map.of(well ? 25.0 : 100.0, 1_000L), now);
            pass(15_000);
        }
        assertThat(degraded()).containsExactly(Metric.ERRORS, Metric.LATENCY);
    }
}
