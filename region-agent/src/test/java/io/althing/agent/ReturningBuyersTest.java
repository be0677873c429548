package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.FeedbackSink;
import io.althing.telemetry.ArmWindow;
import io.althing.telemetry.ArmWindows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a restart, the users who come back are evidence for business metrics only if they can stand for all. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ReturningBuyersTest {
    private static final String REVENUE = "{name: value, kind: mean, cap: 50, bad: decrease, labelWindow: 1m}";
    private static final String TRIED = "{name: left, kind: rate, bad: increase, labelWindow: 1m, dryRun: true}";

    private final List<String> all = IntStream.range(0, 4_000).mapToObj(each -> "user-" + each).toList();
    private final Random random = new Random(5);
    private final JudgedUsers users = new JudgedUsers("{abTest: {}}", REVENUE + ", " + TRIED);

    private void everyFifthBuys(boolean zerosSent) {
        for (String user : all) {
            String request = users.ask(user);
            if (buys(user) || zerosSent) {
                users.value(request, buys(user) ? 20 : 0);
            }
        }
    }

    private static boolean buys(String user) {
        return user.endsWith("0") || user.endsWith("5");
    }

    private void comeBack(double buyers, double others) {
        all.stream().filter(user -> random.nextDouble() < (buys(user) ? buyers : others)).forEach(users::ask);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, false, false", "0.5, 0.5, false, true", "1, 0.5, false, false", "0.2, 1, true, false",
            "0.5, 0.5, true, true"})
    void users_are_judged_only_if_buyers_come_back_as_often_as_others(double buyers, double others, boolean zerosSent,
            boolean judged) {
        users.step(0, 2_500);
        everyFifthBuys(zerosSent);
        users.restart(2_500);
        comeBack(buyers, others);

        assertThat(judged()).isEqualTo(judged);
    }

    @ParameterizedTest
    @CsvSource({"0.2, 1, false", "1, 1, true", "1, 2, true"})
    void so_it_is_in_a_step_in_which_most_users_prove_nothing_new(double buyers, int restarts, boolean judged) {
        users.step(0, 4_000);
        all.forEach(users::ask);
        users.check();
        users.step(2, 5_000);
        everyFifthBuys(false);
        for (int each = 0; each < restarts; each++) {
            comeBack(0.5, 0.5);
            users.restart(5_000);
        }
        comeBack(buyers, 1);

        assertThat(judged()).isEqualTo(judged);
    }

    @ParameterizedTest
    @CsvSource({"5000, 5000, 4000", "8000, 8000, 0", "5000, 8000, 0", "8000, 5000, 0"})
    void once_a_bandit_has_changed_the_weight_they_are_judged_by_their_labels_alone(int before, int after,
            long judged) {
        users.step(0, 5_000);
        everyFifthBuys(false);
        users.route(before);
        users.restart(after);
        all.forEach(user -> users.label(users.ask(user), true));

        ArmWindows counted = users.counted();
        ArmWindow both = counted.stable().plus(counted.canary());
        assertThat(both.outcomes().entered()).isEqualTo(judged);
        assertThat(both.labels().labelled()).isEqualTo(all.size());
    }

    private boolean judged() {
        return users.counted().stable().outcomes().entered() > 0;
    }

    /** Everybody asks; gives the report of every fifth user's purchase. */
    private Runnable purchases(boolean byUnit) {
        List<FeedbackSink.Key> buyers = new ArrayList<>();
        for (String user : all) {
            String request = users.ask(user);
            if (buys(user)) {
                buyers.add(byUnit ? new FeedbackSink.Key.ByUnit(user) : new FeedbackSink.Key.ByRequest(request));
            }
        }
        return () -> buyers.forEach(buyer -> users.value(buyer, "value", 20));
    }

    @ParameterizedTest
    @CsvSource({"false, false, 1", "true, false, 1", "false, true, 1", "true, true, 1", "false, false, 2"})
    void nobody_who_comes_back_is_judged_if_the_restart_has_lost_the_purchases(boolean byUnit, boolean whileLoading,
            int restarts) {
        users.step(0, 2_500);
        Runnable report = purchases(byUnit);
        users.restart(2_500, whileLoading ? report : () -> {});
        if (!whileLoading) {
            report.run();
        }
        for (int each = 1; each < restarts; each++) {
            users.restart(2_500);
        }
        comeBack(1, 1);

        assertThat(judged()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void purchases_that_are_reported_in_the_next_step_are_found_only_by_their_users(boolean byUnit, boolean judged) {
        users.step(0, 2_500);
        Runnable report = purchases(byUnit);
        users.restart(2_500);
        comeBack(1, 1);
        users.step(2, 5_000);
        report.run();

        assertThat(judged()).isEqualTo(judged);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void once_buyers_were_left_out_so_are_those_who_come_later(boolean restartsAgain) {
        users.step(0, 2_500);
        everyFifthBuys(false);
        users.restart(2_500);
        comeBack(1, 0);
        users.check();
        if (restartsAgain) {
            users.restart(2_500);
        }
        comeBack(0, 1);

        assertThat(judged()).isFalse();
    }

    @Test
    void what_a_restart_has_lost_leaves_nobody_out_in_a_later_step() {
        users.step(0, 500);
        Runnable report = purchases(false);
        users.restart(500);
        report.run();
        comeBack(1, 1);
        users.check();
        users.step(2, 5_000);
        everyFifthBuys(false);
        users.restart(5_000);
        comeBack(1, 1);

        assertThat(judged()).isTrue();
    }

    /** Everybody is reported by an own router; gives the report of a further request of each buyer. */
    private Runnable backlog(boolean inObservation) {
        users.stepOfOwnRouter(2_500, false);
        all.forEach(user -> users.observed(user, Duration.ZERO, Map.of()));
        return () -> all.stream().filter(ReturningBuyersTest::buys).forEach(user -> {
            String request = users.observed(user, Duration.ofSeconds(5),
                    inObservation ? Map.of("value", 20.0) : Map.of());
            if (!inObservation) {
                users.value(request, 20);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void purchases_are_lost_whose_requests_say_that_they_came_before_the_restart(boolean inObservation) {
        Runnable report = backlog(inObservation);
        users.restartBehindOwnRouter();
        report.run();
        all.forEach(user -> users.observed(user, Duration.ZERO, Map.of()));

        assertThat(judged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void purchases_before_the_analysis_goes_on_are_lost_even_if_they_find_a_request(boolean inObservation) {
        users.restartBehindOwnRouter(backlog(inObservation));
        all.forEach(user -> users.observed(user, Duration.ZERO, Map.of()));

        assertThat(judged()).isFalse();
    }

    @Test
    void a_few_lost_purchases_and_those_of_strangers_leave_nobody_out() {
        users.step(0, 2_500);
        everyFifthBuys(false);
        users.restart(2_500);
        IntStream.range(0, 8).forEach(each -> users.value("lost-" + each, 20));
        for (String user : all) {
            users.value("lost-" + user, 0);
            users.value(new FeedbackSink.Key.ByUnit("no-" + user), "value", 20);
        }
        comeBack(1, 1);

        assertThat(judged()).isTrue();
    }

    @Test
    void a_metric_under_dry_run_leaves_nobody_out() {
        users.step(0, 2_500);
        everyFifthBuys(false);
        List<String> leaving = all.subList(0, 1_000);
        leaving.forEach(user -> users.value(new FeedbackSink.Key.ByUnit(user), "left", 1));
        users.restart(2_500);
        leaving.forEach(user -> users.value(new FeedbackSink.Key.ByUnit(user), "left", 1));
        all.subList(leaving.size(), all.size()).forEach(users::ask);

        assertThat(judged()).isTrue();
    }
}
