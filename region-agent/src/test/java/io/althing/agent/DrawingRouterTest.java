package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A router of the user's own that draws a version for each request. Users send five requests, and the last one gets the feedback. */
class DrawingRouterTest {
    private static final String STEPS = "{canary: {steps: [{setWeight: 25}, {setWeight: 100}]}}";

    private static JudgedUsers users(String metric) {
        var users = new JudgedUsers(STEPS, "{name: " + metric + ", kind: rate, bad: decrease, labelWindow: 1m,"
                + " rollbackBeyond: {absolute: 0.01}, promoteWithin: {absolute: 0.05}}");
        users.stepOfOwnRouter(2_500, false);
        return users;
    }

    private static AnalysisState verdict(String metric, boolean draws, double goodOnCanary) {
        return verdict(users(metric), metric, draws, goodOnCanary);
    }

    private static AnalysisState verdict(JudgedUsers users, String metric, boolean draws, double goodOnCanary) {
        var random = new Random(1);
        for (int user = 1;; user++) {
            boolean canary = false;
            String last = "";
            for (int request = 0; request < 5; request++) {
                canary = draws ? random.nextInt(4) == 0 : users.onCanary("user-" + user);
                last = users.observed("user-" + user, canary);
            }
            boolean good = random.nextDouble() < (canary ? goodOnCanary : 0.9);
            if (metric.equals("accuracy")) {
                users.label(last, good);
            } else if (good) {
                users.value(last, 1);
            }
            if (user % 500 == 0) {
                AnalysisState state = users.check();
                if (state.result() != AnalysisResult.CONTINUE || user == 10_000) {
                    return state;
                }
            }
        }
    }

    @Test
    void purchases_of_users_who_got_both_versions_pass_no_step() {
        AnalysisState state = verdict("value", true, 0.5);
        assertThat(state.result()).isEqualTo(AnalysisResult.PARTIAL);
        assertThat(state.words()).contains("the router gave both versions");
    }

    @Test
    void a_restart_lets_no_such_step_pass() {
        JudgedUsers users = users("value");
        verdict(users, "value", true, 0.5);
        users.restartBehindOwnRouter();
        assertThat(users.check().result()).isEqualTo(AnalysisResult.PARTIAL);
    }

    private static void eachComesOnce(JudgedUsers users) {
        IntStream.range(0, 2_000).mapToObj(each -> "user-" + each)
                .forEach(user -> users.observed(user, users.onCanary(user)));
    }

    @Test
    void users_who_return_after_a_restart_do_not_lower_the_share_of_those_who_got_both_versions() {
        JudgedUsers users = users("value");
        eachComesOnce(users);
        IntStream.range(0, 300).mapToObj(each -> "user-" + each)
                .forEach(user -> users.observed(user, !users.onCanary(user)));
        users.check();
        users.restartBehindOwnRouter();
        eachComesOnce(users);

        assertThat(users.check().words()).contains("the router gave both versions");
    }

    @Test
    void users_whom_a_new_weight_moves_during_a_restart_did_not_get_both_versions() {
        JudgedUsers users = users("value");
        eachComesOnce(users);
        users.check();
        users.restartBehindOwnRouter(5_000);
        eachComesOnce(users);

        assertThat(users.check().words()).doesNotContain("the router gave both versions");
    }

    @Test
    void reports_of_the_weight_before_that_come_after_a_restart_do_not_show_users_with_both_versions() {
        JudgedUsers users = users("value");
        users.check();
        List<String> moved = IntStream.range(0, 2_000).mapToObj(each -> "user-" + each)
                .filter(user -> !users.onCanary(user)).toList();
        users.restartBehindOwnRouter(5_000);
        moved.forEach(user -> users.observed(user, false));
        eachComesOnce(users);

        assertThat(users.check().words()).doesNotContain("the router gave both versions");
    }

    @Test
    void labels_of_the_other_version_do_not_hide_a_loss_of_accuracy() {
        assertThat(verdict("accuracy", true, 0.5).result()).isIn(AnalysisResult.ROLLBACK, AnalysisResult.INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"value", "accuracy"})
    void a_router_that_keeps_its_users_gets_both_verdicts(String metric) {
        assertThat(verdict(metric, false, 0.9).result()).isEqualTo(AnalysisResult.PROMOTE);
        assertThat(verdict(metric, false, 0.5).result()).isEqualTo(AnalysisResult.ROLLBACK);
    }
}
