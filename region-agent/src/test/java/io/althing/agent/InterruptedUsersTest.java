package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verdicts stay right when a busy version, a restart or a new step comes between a user's requests. */
class InterruptedUsersTest {
    private static final String STEPS = "{canary: {steps: [{setWeight: 25}, {pause: {duration: 1m}}, {setWeight: 50},"
            + " {pause: {duration: 1m}}, {setWeight: 100}]}}";
    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase}";
    private static final String LATENCY = "{name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.2}}";
    private static final String REVENUE = "{name: value, kind: mean, cap: 50, bad: decrease, promoteWithin: {relative: 0.1}, labelWindow: 1m}";

    private final Random random = new Random(5);
    private int seen;

    private List<String> newUsers(int count) {
        return IntStream.range(0, count).mapToObj(each -> "user-" + seen++).toList();
    }

    private static JudgedUsers atQuarter(String metrics) {
        var users = new JudgedUsers(STEPS, metrics);
        users.step(0, 2_500);
        return users;
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void a_canary_that_was_busy_when_the_regular_users_first_came_is_rolled_back_only_if_it_is_slower(int slower,
            boolean back) {
        JudgedUsers users = atQuarter(LATENCY);
        List<String> regular = newUsers(600);
        AnalysisResult found = AnalysisResult.NONE;
        for (int check = 0; check < 4; check++) {
            for (String user : regular) {
                for (String each : List.of(user, newUsers(1).getFirst())) {
                    boolean canary = users.onCanary(each);
                    double millis = (each.equals(user) ? 30 : 10) * (1 + random.nextDouble()) * (canary ? slower : 1);
                    users.ask(each, millis, check > 0 || !canary || random.nextBoolean());
                }
            }
            found = users.check().result();
        }
        assertThat(found).isIn(
                back ? List.of(AnalysisResult.ROLLBACK) : List.of(AnalysisResult.PARTIAL, AnalysisResult.CONTINUE));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "0.6, true"})
    void after_stable_was_busy_when_the_regular_users_first_came_a_canary_is_rolled_back_only_if_it_sells_less(
            double sells, boolean back) {
        JudgedUsers users = atQuarter(REVENUE);
        List<String> regular = newUsers(2_000);
        AnalysisResult found = AnalysisResult.NONE;
        for (int check = 0; check < 3; check++) {
            for (String user : regular) {
                for (String each : List.of(user, newUsers(1).getFirst())) {
                    boolean canary = users.onCanary(each);
                    boolean room = check > 0 || canary || random.nextBoolean();
                    String request = users.ask(each, 10, room);
                    if (room && random.nextDouble() < (each.equals(user) ? 0.6 : 0.1) * (canary ? sells : 1)) {
                        users.value(request, 20);
                    }
                }
            }
            found = users.check().result();
        }
        assertThat(found).isIn(
                back ? List.of(AnalysisResult.ROLLBACK) : List.of(AnalysisResult.CONTINUE, AnalysisResult.PROMOTE));
    }

    @ParameterizedTest
    @CsvSource({"true, 0.8, false", "false, 0.8, false", "true, 0.5, true"})
    void labels_of_requests_that_a_busy_version_turned_away_count_as_sent(boolean canaryBusy, double canarySends,
            boolean uneven) {
        JudgedUsers users = atQuarter("{name: accuracy, kind: rate, bad: decrease, labelWindow: 1m}");
        AnalysisResult found = AnalysisResult.NONE;
        for (int check = 0; check < 3; check++) {
            for (String user : newUsers(1_000)) {
                boolean canary = users.onCanary(user);
                users.ask(user);
                String last = users.ask(user, 10, canary != canaryBusy || random.nextDouble() > 0.3);
                if (random.nextDouble() < (canary ? canarySends : 0.8)) {
                    users.label(last, random.nextDouble() < 0.9);
                }
            }
            found = users.check().result();
        }
        assertThat(found).isEqualTo(uneven ? AnalysisResult.INVALID : AnalysisResult.CONTINUE);
    }

    @Test
    void retries_after_a_503_do_not_count_users_of_stable_whose_like_on_the_canary_never_come_back() {
        JudgedUsers users = atQuarter(ERRORS);
        for (String user : newUsers(2_000)) {
            if (!users.onCanary(user) && random.nextBoolean()) {
                users.askInVain(user, false);
            }
            users.ask(user);
        }
        ArmWindows seen = users.counted();

        assertThat(seen.canary().requests() * 3.0 / seen.stable().requests()).isBetween(0.8, 1.25);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void users_who_always_fail_and_ask_often_count_for_both_versions_after_one_was_busy(boolean canaryBusy) {
        JudgedUsers users = atQuarter(ERRORS);
        List<String> regular = newUsers(400);
        for (int round = 0; round < 8; round++) {
            for (String user : regular) {
                boolean room = round > 0 || users.onCanary(user) != canaryBusy;
                if (user.endsWith("0") || !(room || canaryBusy)) {
                    users.askInVain(user, room);
                } else {
                    users.ask(user, 10, room);
                }
            }
            users.passes(Duration.ofSeconds(2));
        }
        ArmWindows seen = users.counted();

        assertThat(seen.canary().errors() + seen.stable().errors()).isEqualTo(40);
    }

    @ParameterizedTest
    @CsvSource({"10, DOUBTFUL", "1, PROMOTE"})
    void what_small_steps_proved_does_not_promote_a_canary_that_is_slow_under_load(int slower,
            AnalysisResult expected) {
        var users = new JudgedUsers("{abTest: {}}", LATENCY.replace("}}", "}, promoteWithin: {ratio: 1.5}}"));
        AnalysisResult found = AnalysisResult.NONE;
        for (int step = 1; step <= 6; step++) {
            users.step(2 * step, 1_000 * step);
            for (String user : newUsers(step == 6 ? 600 : 1_500)) {
                users.ask(user, (10 + 5 * random.nextDouble()) * (step == 6 && users.onCanary(user) ? slower : 1),
                        true);
            }
            found = users.check().result();
        }

        assertThat(found).isEqualTo(expected);
    }

    @Test
    void users_whom_the_canary_turned_away_before_a_restart_arrive_once() {
        JudgedUsers users = atQuarter(ERRORS);
        List<String> all = newUsers(2_000);
        all.forEach(user -> users.ask(user, 10, !users.onCanary(user) || random.nextBoolean()));
        users.check();
        users.restart(2_500);
        all.forEach(users::ask);

        ArmWindows after = users.counted();
        assertThat(after.canary().requests()).isPositive();
        assertThat(List.of(after.canary().arrivals(), after.stable().arrivals())).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {ERRORS, "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1m}"})
    void after_a_restart_each_regular_user_counts_once_for_the_size_of_a_later_step(String metric) {
        JudgedUsers users = atQuarter(metric);
        List<String> all = newUsers(400);
        all.forEach(users::ask);
        users.check();
        users.step(2, 5_000);
        all.forEach(users::ask);
        AnalysisState before = users.checkAtOnce();
        users.restart(5_000);
        all.forEach(user -> users.label(users.ask(user), true));

        AnalysisState state = users.check();

        assertThat(state.stepCanary() + state.stepStable()).isEqualTo(400);
        assertThat(evidence(state) - evidence(before)).isLessThan(250);
    }

    private static long evidence(AnalysisState state) {
        var metric = state.evidence().metrics().getFirst();
        return metric.canary().trials() + metric.stable().trials();
    }

    @Test
    void users_of_a_mirrored_step_are_evidence_again_although_the_agent_restarted_as_it_ended() {
        var users = new JudgedUsers(STEPS, REVENUE);
        users.step(0, 2_500, true);
        List<String> all = newUsers(400);
        all.forEach(users::ask);
        users.check();
        users.restart(2_500);
        users.step(2, 2_500);
        all.forEach(users::ask);

        ArmWindows live = users.counted();
        assertThat(live.canary().outcomes().entered() + live.stable().outcomes().entered()).isEqualTo(400);
    }

    @Test
    void after_a_restart_labels_count_of_users_who_came_under_an_earlier_weight_of_a_bandit() {
        var users = new JudgedUsers("{bandit: {metric: error_rate, duration: 1h}}",
                ERRORS + ", {name: accuracy, kind: rate, bad: decrease, labelWindow: 1m}");
        users.step(0, 5_000);
        List<String> all = newUsers(100);
        all.forEach(users::ask);
        long before = all.stream().filter(users::onCanary).count();
        users.route(5_500);
        long moved = all.stream().filter(users::onCanary).count() - before;
        users.restart(5_500);
        all.forEach(user -> users.label(users.ask(user), true));

        ArmWindows counted = users.counted();
        assertThat(counted.stable().labels().labelled() + counted.canary().labels().labelled()).isEqualTo(100 - moved);
    }

    @Test
    void a_canary_with_few_users_in_each_check_passes_no_step_while_it_turns_many_away() {
        JudgedUsers users = atQuarter(ERRORS);
        for (int check = 0; check < 40; check++) {
            newUsers(20).forEach(user -> users.ask(user, 10, !users.onCanary(user) || random.nextDouble() > 0.3));
            assertThat(users.check().result() == AnalysisResult.PARTIAL || check < 15).as("check %d", check).isTrue();
        }
    }

    @Test
    void values_of_the_step_before_do_not_fill_a_step_that_had_no_user() {
        JudgedUsers users = atQuarter(ERRORS + ", " + REVENUE.replace("1m", "3m"));
        newUsers(400).forEach(users::ask);
        users.check();
        users.step(2, 5_000);

        AnalysisState state = users.check();
        assertThat(state.stepCanary() + state.stepStable()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_latest_request_of_an_id_gets_the_label_also_when_the_first_is_forgotten(boolean namedInBody) {
        var join = new FeedbackJoin(new FeedbackJoin.Settings(Duration.ofNanos(1), 2));
        for (int each = 0; each < 6; each++) {
            join.predicted(new FeedbackJoin.Prediction("session", "ann", Optional.empty(), Arm.STABLE,
                    Optional.of("" + each), Optional.of("body-" + each).filter(name -> namedInBody), Map.of(), true),
                    10L * each);
            assertThat(join.label(new FeedbackSink.Key.ByRequest("session"), "" + each, 10L * each))
                    .isEqualTo(FeedbackSink.Fate.JOINED);
        }
        assertThat(join.unequal()).isEmpty();
    }
}
