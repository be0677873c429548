package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.UsersStory;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.agent.plan.SafetyPlan;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.route.ActualWeights;
import io.althing.telemetry.count.ArmWindows;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A version is judged by what it did itself, wherever its users go and however their values arrive. */
class FairVerdictsTest {
    private static final String STEPS = "{canary: {steps: [{setWeight: 25}, {pause: {duration: 1m}}, {setWeight: 75},"
            + " {pause: {duration: 1m}}, {setWeight: 100}]}}";
    private static final String BANDIT = "{bandit: {metric: error_rate, duration: 1h}}";
    private static final String REVENUE = "{name: value, kind: mean, cap: 50, bad: decrease, labelWindow: 1m}";
    private static final String ACCURACY = "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1m}";
    private static final String LATENCY = "{name: error_rate, kind: rate, bad: increase},"
            + " {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.2}}";

    private final Random random = new Random(3);
    private int seen;

    private List<String> newUsers(int count) {
        return IntStream.range(0, count).mapToObj(each -> "user-" + seen++).toList();
    }

    /** The last of so many checks of 400 new users each, or the first that decides. */
    private AnalysisState decided(JudgedUsers users, int checks, Consumer<String> visit) {
        newUsers(400).forEach(visit);
        AnalysisState state = users.check();
        boolean decides = state.result() == AnalysisResult.PROMOTE || state.result() == AnalysisResult.ROLLBACK;
        return decides || checks == 1 ? state : decided(users, checks - 1, visit);
    }

    @ParameterizedTest
    @CsvSource({"60, ROLLBACK", "1, CONTINUE"})
    void an_slo_holds_although_no_caller_is_in_the_holdback(int failing, AnalysisResult found) {
        var users = new JudgedUsers(STEPS, "{name: error_rate, kind: rate, bad: increase, slo: 0.01}");
        users.step(4, 9_800);
        List<String> callers = newUsers(100).stream().filter(users::onCanary).limit(60).toList();
        callers.subList(0, failing).forEach(caller -> users.askInVain(caller, true));
        callers.forEach(users::ask);

        assertThat(users.check().result()).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, CONTINUE", "true, 0.03, PARTIAL", "false, 0, PARTIAL"})
    void labels_of_another_kind_hold_a_step_up_until_their_sender_is_mended(boolean ofBoth, double stillOdd,
            AnalysisResult found) {
        var users = new JudgedUsers(STEPS, ACCURACY);
        users.step(0, 2_500);
        newUsers(400).forEach(user -> users.label(users.ask(user), ofBoth || users.onCanary(user) ? "one" : "1"));
        assertThat(users.check().result()).isEqualTo(AnalysisResult.PARTIAL);

        assertThat(decided(users, 4, user -> users.label(users.ask(user), random.nextDouble() < stillOdd ? "one" : "1"))
                .result()).isEqualTo(found);
    }

    @Test
    void later_harm_beyond_promoteWithin_holds_a_step_up_although_rollbackBeyond_is_wider() {
        var users = new JudgedUsers(STEPS,
                "{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {ratio: 3}, promoteWithin: {absolute: 0.05}}");
        users.step(0, 2_500);
        assertThat(decided(users, 50, failing(users, 0.2)).result()).isEqualTo(AnalysisResult.PROMOTE);
        users.step(2, 7_500);
        newUsers(8_000).forEach(failing(users, 0.5));

        assertThat(users.check().result()).isEqualTo(AnalysisResult.DOUBTFUL);
    }

    /** Stable fails for one user in five. */
    private Consumer<String> failing(JudgedUsers users, double ofCanary) {
        return user -> {
            if (random.nextDouble() < (users.onCanary(user) ? ofCanary : 0.2)) {
                users.askInVain(user, true);
            } else {
                users.ask(user);
            }
        };
    }

    @Test
    void what_users_do_after_a_step_moved_them_to_the_canary_does_not_count_for_stable() {
        var users = new JudgedUsers(STEPS, REVENUE);
        users.step(0, 2_500);
        List<String> all = newUsers(400);
        all.forEach(users::ask);
        users.step(2, 7_500);
        for (String user : all) {
            String request = users.ask(user);
            users.value(request, users.onCanary(user) ? 1 : 50);
            users.label(request, !users.onCanary(user));
        }

        ArmWindows first = users.counted();
        assertThat(first.stable().outcomes().values().getFirst().counts()).singleElement()
                .satisfies(count -> assertThat(count.value()).isEqualTo(50));
        assertThat(first.stable().labels().correct()).isEqualTo(first.stable().labels().labelled());
    }

    @ParameterizedTest
    @CsvSource({"7500, true", "1000, true", "10000, false"})
    void a_new_weight_leaves_users_out_by_their_place_although_nobody_comes_back(int weight, boolean leavesOut) {
        var users = new JudgedUsers(STEPS, REVENUE);
        users.step(0, 2_500);
        List<String> all = newUsers(400);
        all.forEach(users::ask);
        List<String> before = all.stream().filter(users::onCanary).toList();
        users.route(weight);
        long moved = all.stream().filter(user -> users.onCanary(user) != before.contains(user)).count();

        ArmWindows counted = users.counted();
        assertThat(counted.stable().outcomes().entered() + counted.canary().outcomes().entered())
                .isEqualTo(400 - (leavesOut ? moved : 0));
    }

    @Test
    void a_purchase_is_evidence_once_although_its_window_spans_all_steps() {
        var users = new JudgedUsers(STEPS, REVENUE);
        List<String> all = newUsers(400);
        for (int step = 0; step < 3; step++) {
            users.step(2 * step, 2_500 * (step + 1));
            all.forEach(users::ask);
        }
        all.forEach(user -> users.value(users.ask(user), 20));

        long purchases = 0;
        for (int step = 0; step < 3; step++) {
            ArmWindows counted = users.counted();
            purchases += counted.stable().outcomes().values().getFirst().n()
                    + counted.canary().outcomes().values().getFirst().n();
        }
        assertThat(purchases).isEqualTo(400);
    }

    @Test
    void labels_of_live_requests_do_not_count_for_a_mirrored_step() {
        var users = new JudgedUsers(STEPS, ACCURACY);
        users.step(0, 5_000, true);
        List<String> all = newUsers(100);
        List<String> mirrored = all.stream().map(users::ask).toList();
        users.step(2, 500);
        mirrored.subList(0, 30).forEach(request -> users.label(request, true));
        all.forEach(user -> users.label(users.ask(user), true));

        ArmWindows first = users.counted();
        assertThat(first.stable().labels().labelled() + first.canary().labels().labelled()).isEqualTo(30);
    }

    @ParameterizedTest
    @CsvSource({"0.9, CONTINUE", "0.7, ROLLBACK"})
    void a_shadow_is_judged_by_its_answers_although_users_whom_stable_fails_send_no_labels(double right,
            AnalysisResult found) {
        var users = new JudgedUsers("{shadow: {mirror: 50}}", "{name: accuracy, kind: rate, bad: decrease,"
                + " promoteWithin: {absolute: 0.001}, labelWindow: 1m}");
        users.step(0, 5_000, true);

        assertThat(decided(users, 10, user -> {
            if (random.nextDouble() < 0.2) {
                users.originalFails(user);
            } else {
                users.label(users.ask(user), random.nextDouble() < (users.onCanary(user) ? right : 0.9));
            }
        }).result()).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({"10, CONTINUE", "8, ROLLBACK"})
    void users_who_give_up_in_the_queue_of_stable_hide_no_lower_sales(double value, AnalysisResult found) {
        var users = new JudgedUsers(STEPS, "{name: value, kind: mean, cap: 10, bad: decrease,"
                + " promoteWithin: {relative: 0.0001}, labelWindow: 1m}");
        users.step(0, 2_500);

        assertThat(decided(users, 5, user -> {
            if (!users.onCanary(user) && random.nextDouble() < 0.5) {
                users.givesUp(user);
            } else {
                users.value(users.ask(user), (users.onCanary(user) ? value : 10) * random.nextDouble());
            }
        }).result()).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({"0.9, CONTINUE", "0.7, ROLLBACK"})
    void a_shadow_is_judged_by_its_answers_although_callers_give_up(double right, AnalysisResult found) {
        var users = new JudgedUsers("{shadow: {mirror: 75}}",
                ACCURACY.replace("}", ", promoteWithin: {absolute: 0.001}}"));
        users.step(0, 7_500, true);

        assertThat(decided(users, 10, user -> {
            if (random.nextDouble() < 0.3) {
                users.givesUp(user);
            } else {
                users.label(users.ask(user), random.nextDouble() < (users.onCanary(user) ? right : 0.9));
            }
        }).result()).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({"90, 0", "46, 0", "19, 6", "0, 10"})
    void who_gave_up_at_the_canary_is_excused_up_to_twice_the_share_of_stable_whose_queue_ends_later(int ofStable,
            int judged) {
        var users = new JudgedUsers(STEPS, REVENUE);
        users.step(0, 1_000);

        newUsers(400).stream().filter(users::onCanary).limit(10).forEach(users::givesUp);
        newUsers(400).stream().filter(user -> !users.onCanary(user)).limit(ofStable).forEach(users::givesUp);

        ArmWindows counted = users.counted();
        assertThat(counted.canary().outcomes().entered()).isEqualTo(judged);
        assertThat(counted.stable().outcomes().entered()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"772, 0, 0", "142, 20, 40"})
    void who_gave_up_at_the_canary_is_excused_also_by_users_for_whom_the_queue_of_stable_had_no_room(int turnedAway,
            long least, long most) {
        var users = new JudgedUsers(STEPS, REVENUE);
        users.step(0, 1_000);
        List<String> ofStable = newUsers(1_200).stream().filter(user -> !users.onCanary(user)).toList();

        ofStable.subList(128, 128 + turnedAway).forEach(user -> users.askInVain(user, false));
        ofStable.subList(128, 128 + turnedAway).forEach(user -> users.askInVain(user, false));
        newUsers(1_500).stream().filter(users::onCanary).limit(100).forEach(users::givesUp);
        ofStable.subList(0, 128).forEach(users::givesUp);

        assertThat(users.counted().canary().outcomes().entered()).isBetween(least, most);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void a_slow_canary_is_excused_neither_by_one_caller_of_stable_nor_by_an_earlier_step(boolean oneCaller,
            boolean stepBefore) {
        var users = new JudgedUsers(STEPS, REVENUE);
        users.step(0, 2_500);
        List<String> ofStable = newUsers(200).stream().filter(user -> !users.onCanary(user)).toList();
        ofStable.forEach(user -> users.givesUp(oneCaller ? ofStable.getFirst() : user));
        users.counted();
        if (stepBefore) {
            users.step(2, 7_500);
        }

        newUsers(200).stream().filter(users::onCanary).limit(20).forEach(users::givesUp);

        assertThat(users.counted().canary().outcomes().entered()).isEqualTo(20);
    }

    @Test
    void a_version_beyond_the_margin_is_not_promoted_because_its_users_rate_less_often() {
        var users = new JudgedUsers(STEPS, "{name: value, kind: mean, cap: 5, bad: decrease,"
                + " rollbackBeyond: {absolute: 0.99}, promoteWithin: {absolute: 1}}");
        users.step(0, 2_500);

        assertThat(decided(users, 60, user -> {
            String request = users.ask(user);
            if (random.nextDouble() < (users.onCanary(user) ? 0.08 : 0.2)) {
                users.value(request, users.onCanary(user) ? 3.95 : 5);
            }
        }).result()).isNotEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void a_purchase_counts_although_it_names_a_request_for_which_the_canary_had_no_room() {
        var users = new JudgedUsers(STEPS, REVENUE);
        users.step(0, 2_500);
        String user = newUsers(50).stream().filter(users::onCanary).findFirst().orElseThrow();
        users.ask(user);
        String request = users.ask(user, 10, false);

        assertThat(users.value(request, 50)).isEqualTo(Fate.JOINED);
        assertThat(users.label(request, false)).as("stable gave that answer").isEqualTo(Fate.UNKNOWN);
        assertThat(users.counted().canary().outcomes().values().getFirst().n()).isEqualTo(1);
    }

    private AnalysisResult latency(JudgedUsers users, int weight, double canary, double stable) {
        users.route(weight);
        return decided(users, 1, user -> users.ask(user,
                (users.onCanary(user) ? canary : stable) * Math.exp(0.1 * random.nextGaussian()), true)).result();
    }

    @ParameterizedTest
    @CsvSource({"2000, 3300", "500, 9000"})
    void a_slow_spell_of_both_versions_does_not_count_against_the_one_a_bandit_prefers_then(int usual, int then) {
        var users = new JudgedUsers(BANDIT, LATENCY);
        users.step(0, 9_500);
        for (int check = 0; check < 72; check++) {
            boolean spell = check % 24 == 11;
            double millis = spell ? 60 : 20;
            assertThat(latency(users, spell ? then : usual, millis, millis)).isEqualTo(AnalysisResult.CONTINUE);
        }
    }

    @Test
    void the_reason_of_a_rollback_tells_how_much_slower_the_version_was() {
        var users = new JudgedUsers(STEPS, LATENCY);
        users.step(0, 2_500);
        AnalysisState state = decided(users, 8, user -> users.ask(user, users.onCanary(user) ? 200 : 40, true));
        var served = new ActualWeights(state.model(), 1, Optional.of(new VersionId("v1")),
                Optional.of(new CanaryShare(state.rollout(), new VersionId("v2"), 2_500, "salt")), Optional.empty());

        assertThat(SafetyPlan.rollback(state, JudgedUsers.subject(STEPS, LATENCY, "30s").policy(), served).orElseThrow()
                .why()).startsWith("latency_p95 is worse than allowed").containsPattern("latency_p95 x(4\\.9|5\\.0)");
    }

    @ParameterizedTest
    @CsvSource({"2000, 7000", "500, 600"})
    void a_slower_version_is_found_at_once_while_a_bandit_changes_the_weight(int second, int third) {
        var users = new JudgedUsers(BANDIT, LATENCY);
        users.step(0, 9_500);

        assertThat(IntStream.of(5_000, second, third).mapToObj(weight -> latency(users, weight, 30, 20)))
                .contains(AnalysisResult.ROLLBACK);
    }

    @ParameterizedTest
    @CsvSource({"decrease, 400000, 400000, PARTIAL", "increase, 400000, 900000, PARTIAL", "decrease, -1, -10, PARTIAL",
            "increase, 0.000001, 0.00001, PARTIAL", "increase, 3000, 400000, ROLLBACK", "decrease, 3000, 0, ROLLBACK",
            "increase, 400000, 3000, PROMOTE", "increase, 0, 0, PROMOTE", "decrease, 240000, 240000, PROMOTE"})
    void a_quantile_outside_the_range_decides_only_what_is_certain(String bad, double stable, double canary,
            AnalysisResult expected) {
        var users = new JudgedUsers(STEPS, "{name: value, kind: quantile, quantile: 0.5, bad: " + bad
                + ", rollbackBeyond: {relative: 0.05}, promoteWithin: {relative: 0.1}}");
        users.step(0, 2_500);

        AnalysisState state = decided(users, 8, user -> users.value(users.ask(user),
                (users.onCanary(user) ? canary : stable) * Math.exp(0.02 * random.nextGaussian())));

        assertThat(state.result()).isEqualTo(expected);
        if (expected == AnalysisResult.PARTIAL) {
            assertThat(state.words()).contains("send them in another unit");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"kind: rate, promoteWithin: {absolute: 0.05}",
            "kind: mean, cap: 50, promoteWithin: {absolute: 2}",
            "kind: quantile, quantile: 0.5, promoteWithin: {ratio: 0.8}"})
    void a_metric_whose_values_never_arrive_proves_nothing_until_they_do(String rule) {
        var users = new JudgedUsers(STEPS, "{name: value, bad: decrease, labelWindow: 1m, " + rule + "}");
        users.step(0, 2_500);

        AnalysisState without = decided(users, 8, users::ask);
        assertThat(without.result()).isEqualTo(AnalysisResult.DOUBTFUL);
        assertThat(without.words()).contains("value has no values yet", "value (0 for all users of both versions");
        assertThat(decided(users, 30, user -> users.value(users.ask(user), 10)).result())
                .isEqualTo(AnalysisResult.PROMOTE);
    }

    @Test
    void regular_users_are_evidence_against_an_slo_although_a_holdback_leaves_stable_few_of_them() {
        var users = new JudgedUsers(STEPS, "{name: accuracy, kind: rate, bad: decrease, slo: 0.9, labelWindow: 1m}");
        users.step(0, 9_800);

        assertThat(decided(users, 1, user -> users.label(users.ask(user), random.nextBoolean())).result())
                .isEqualTo(AnalysisResult.ROLLBACK);
    }

    @Test
    void a_metric_that_looks_worse_than_allowed_holds_the_step_until_time_is_up_although_another_is_proven() {
        var users = new JudgedUsers(STEPS, UsersStory.ERRORS + ", " + ACCURACY.replace("}", ", share: 0.0001}"));
        users.step(0, 2_500);
        decided(users, 5, users::ask);
        Consumer<String> visit = user -> users.label(users.ask(user),
                random.nextDouble() < (users.onCanary(user) ? 0.82 : 0.9));

        assertThat(IntStream.range(0, 20).mapToObj(check -> decided(users, 1, visit).result())
                .filter(result -> result != AnalysisResult.PROMOTE).findFirst()).contains(AnalysisResult.DOUBTFUL);
        users.passes(Duration.ofDays(1));
        assertThat(users.check().result()).isEqualTo(AnalysisResult.INCONCLUSIVE);
        assertThat(users.check().words()).contains("looks worse than allowed");
    }
}
