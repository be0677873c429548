package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState.AnalysisResult;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A metric is judged by the values that say something of it, and by all of them. */
class MissingValuesTest {
    private final Random random = new Random(1);
    private int seen;

    private static JudgedUsers halved(String metrics) {
        var users = new JudgedUsers("{abTest: {weight: 50, duration: 1h}}", metrics);
        users.step(0, 5_000);
        return users;
    }

    private AnalysisResult after(JudgedUsers users, int checks, int each, Consumer<String> visit) {
        for (int user = 0; user < each; user++) {
            visit.accept("user-" + seen++);
        }
        AnalysisResult found = users.check().result();
        return checks == 1 ? found : after(users, checks - 1, each, visit);
    }

    @ParameterizedTest
    @CsvSource({"false, 1, CONTINUE", "true, 200, ROLLBACK", "true, 10000, ROLLBACK"})
    void a_failure_is_no_fast_answer_but_a_time_out_is_a_slow_one(boolean ofCanary, double millis,
            AnalysisResult found) {
        var users = halved("{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {ratio: 2}, dryRun: "
                + ofCanary
                + "}, {name: latency, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.2}}");

        assertThat(after(users, 2, 1_000, user -> {
            if (users.onCanary(user) == ofCanary) {
                users.fail(user, millis);
            } else {
                users.ask(user);
            }
        })).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({"0.3, ROLLBACK", "1, PROMOTE"})
    void the_lowest_hundredth_is_judged(double ofCanary, AnalysisResult found) {
        var users = halved("{name: value, kind: quantile, quantile: 0.01, bad: decrease, rollbackBeyond: {ratio: 0.9},"
                + " promoteWithin: {ratio: 0.4}}");
        Consumer<String> visit = user -> users.value(users.ask(user),
                (1 + random.nextDouble()) * (users.onCanary(user) ? ofCanary : 1));
        after(users, 1, 100, visit);

        assertThat(after(users, 1, 5_000, visit)).isEqualTo(found);
    }

    @Test
    void the_difference_of_small_means_is_shown_with_its_digits() {
        var users = halved("{name: value, kind: mean, cap: 0.01, bad: increase}");
        after(users, 1, 400, user -> users.value(users.ask(user), users.onCanary(user) ? 0.004 : 0.001));

        assertThat(users.check().figures()).startsWith("value +0.0030 (");
    }

    @Test
    void values_without_a_window_do_not_wait_for_that_of_a_dry_run() {
        var users = halved("{name: value, kind: mean, cap: 10, bad: increase},"
                + " {name: revenue, kind: mean, cap: 500, bad: decrease, labelWindow: 12h, dryRun: true}");

        assertThat(after(users, 2, 400, user -> users.value(users.ask(user), users.onCanary(user) ? 6 : 2)))
                .isEqualTo(AnalysisResult.ROLLBACK);
    }

    @Test
    void one_value_sent_by_hand_does_not_make_up_for_those_that_never_come() {
        var users = halved("{name: value, kind: rate, bad: decrease, labelWindow: 1m, promoteWithin: {absolute: 0.1}}");
        after(users, 1, 500, users::ask);
        users.value(users.ask("tester"), 1);

        assertThat(after(users, 3, 500, users::ask)).isEqualTo(AnalysisResult.CONTINUE);
        IntStream.range(0, 20).forEach(user -> users.ask("later-" + user));
        assertThat(users.check().words()).contains("value (above 0 for fewer than 14 users)");
    }

    @Test
    void values_that_stop_coming_prove_nothing_until_they_come_again() {
        var users = halved("{name: value, kind: rate, bad: decrease, labelWindow: 1m, promoteWithin: {absolute: 0.1}}");
        Consumer<String> buying = user -> users.value(users.ask(user), random.nextDouble() < 0.2 ? 1 : 0);
        after(users, 1, 100, buying);

        assertThat(after(users, 3, 500, users::ask)).isEqualTo(AnalysisResult.CONTINUE);
        assertThat(after(users, 3, 500, buying)).isEqualTo(AnalysisResult.PROMOTE);
    }
}
