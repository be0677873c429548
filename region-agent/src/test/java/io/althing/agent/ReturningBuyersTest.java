package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Measured;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A user's first values count, whether a restart or an outage comes between. */
class ReturningBuyersTest {
    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.1}}";
    private static final String REVENUE = "{name: value, kind: mean, cap: 50, bad: decrease, labelWindow: 1m}";

    private final List<String> regular = named("regular", 2_000);

    private static List<String> named(String name, int count) {
        return IntStream.range(0, count).mapToObj(each -> name + "-" + each).toList();
    }

    private JudgedUsers restarted(String metric, int restarts) {
        var users = new JudgedUsers("{abTest: {}}", metric);
        users.step(0, 2_500);
        for (int each = 0; each < restarts; each++) {
            regular.forEach(user -> users.value(users.ask(user), 20));
            users.restart(2_500);
        }
        return users;
    }

    @ParameterizedTest
    @CsvSource({"1m, 1", "1m, 2", "90s, 1", "90s, 2"})
    void those_who_come_back_after_a_restart_count_by_their_first_values(String window, int restarts) {
        JudgedUsers users = restarted(REVENUE.replace("1m", window), restarts);
        for (String user : regular) {
            String request = users.ask(user);
            users.value(request, 1);
            users.label(request, true);
        }
        named("new", 300).forEach(user -> users.value(users.ask(user), 7));

        ArmWindows counted = users.counted();
        ArmWindow both = counted.stable().plus(counted.canary());
        assertThat(both.outcomes().entered()).isEqualTo(2_300);
        assertThat(both.outcomes().values())
                .containsExactly(new Measured("value",
                        List.of(new Measured.ValueCount(7, 300), new Measured.ValueCount(20, 2_000))));
        assertThat(both.labels().labelled()).isEqualTo(regular.size());
    }

    /** Stable turns these users away when they first come; then all return and buy. */
    private static AnalysisState afterAnOutageOfStable(JudgedUsers users, List<String> visitors) {
        for (String user : visitors) {
            if (users.onCanary(user)) {
                users.ask(user);
            } else {
                users.askInVain(user, false);
            }
        }
        for (int visit = 0; visit < 5; visit++) {
            users.passes(Duration.ofSeconds(30));
            visitors.forEach(user -> users.value(users.ask(user), 20));
            users.check();
        }
        return users.check();
    }

    private JudgedUsers afterAFirstStep(String metric) {
        var users = new JudgedUsers(
                "{canary: {steps: [{setWeight: 5}, {pause: {}}, {setWeight: 50}, {pause: {}}, {setWeight: 100}]}}",
                ERRORS + ", " + metric);
        users.step(0, 500);
        regular.forEach(user -> users.value(users.ask(user), 20));
        users.check();
        users.step(2, 5_000);
        return users;
    }

    @ParameterizedTest
    @ValueSource(strings = {", labelWindow: 1m", ""})
    void a_step_waits_for_new_users_if_stable_was_down_when_all_regular_users_came(String window) {
        var users = new JudgedUsers("{abTest: {}}", ERRORS + ", " + REVENUE.replace(", labelWindow: 1m", window));
        users.step(0, 5_000);

        AnalysisState waiting = afterAnOutageOfStable(users, regular);
        assertThat(waiting.result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(waiting.words()).contains("the stable version turned users away", "start the rollout again");

        named("new", 400).forEach(user -> users.value(users.ask(user), 20));
        assertThat(users.check().result()).isEqualTo(AnalysisState.AnalysisResult.PROMOTE);
    }

    @Test
    void the_few_values_of_an_earlier_step_do_not_stand_in_for_those_that_an_outage_has_cost() {
        AnalysisState waiting = afterAnOutageOfStable(afterAFirstStep(REVENUE), regular);

        assertThat(waiting.result()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(waiting.words()).contains("the stable version turned users away");
    }

    @Test
    void a_later_step_does_not_wait_for_fewer_users_than_earlier_steps_had() {
        AnalysisState state = afterAnOutageOfStable(afterAFirstStep(REVENUE), regular.subList(0, 60));

        assertThat(state.words()).doesNotContain("turned users away");
    }

    @ParameterizedTest
    @ValueSource(strings = {", labelWindow: 1m", ""})
    void a_restart_does_not_end_the_wait_for_users_that_an_outage_has_cost(String window) {
        JudgedUsers users = afterAFirstStep(REVENUE.replace(", labelWindow: 1m", window));
        afterAnOutageOfStable(users, regular);
        users.restart(5_000);
        users.goesOn();
        regular.forEach(user -> users.value(users.ask(user), users.onCanary(user) ? 0 : 20));

        AnalysisState waiting = users.check();
        assertThat(waiting.result()).as(waiting.words()).isEqualTo(AnalysisState.AnalysisResult.PARTIAL);
        assertThat(waiting.words()).contains("the stable version turned users away");

        named("new", 400).forEach(user -> users.value(users.ask(user), 20));
        assertThat(users.check().result()).isEqualTo(AnalysisState.AnalysisResult.PROMOTE);
    }

    @Test
    void the_users_of_earlier_steps_still_outweigh_a_small_outage_after_a_restart() {
        JudgedUsers users = afterAFirstStep(REVENUE);
        users.restart(5_000);
        users.goesOn();

        assertThat(afterAnOutageOfStable(users, regular.subList(0, 60)).words()).doesNotContain("turned users away");
    }

    @Test
    void a_step_waits_for_no_new_users_because_stable_turned_one_user_away() {
        var users = new JudgedUsers("{abTest: {}}", ERRORS + ", " + REVENUE.replace("1m", "12h"));
        users.step(0, 5_000);
        users.askInVain(regular.stream().filter(user -> !users.onCanary(user)).findFirst().orElseThrow(), false);
        for (List<String> visitors : List.of(regular, regular, regular, named("new", 400))) {
            visitors.forEach(users::ask);
            users.check();
        }

        assertThat(users.check().words()).doesNotContain("turned users away");
    }

    @Test
    void values_that_were_awaited_at_a_restart_roll_back_a_version_that_sells_nothing() {
        var users = new JudgedUsers("{abTest: {}}", ERRORS + ", " + REVENUE.replace("1m", "1h"));
        users.step(0, 2_500);
        regular.forEach(user -> users.value(users.ask(user), users.onCanary(user) ? 0 : 20));
        users.check();
        users.restart(2_500);
        users.goesOn();
        assertThat(users.check().words()).startsWith("value has no values yet");

        users.passes(Duration.ofHours(1));
        assertThat(users.check().result()).isEqualTo(AnalysisState.AnalysisResult.ROLLBACK);
    }

    @ParameterizedTest
    @CsvSource({"1m, 2000, false", "1m, 12, false", "1h, 0, false", "1h, 2000, true"})
    void a_restart_holds_nothing_up(String window, int count,
            boolean copies) {
        var users = new JudgedUsers(
                copies
                        ? "{canary: {steps: [{mirror: 25}, {pause: {duration: 1m}}, {setWeight: 100}]}}"
                        : "{abTest: {}}",
                ERRORS + ", " + REVENUE.replace("1m", window));
        users.step(0, 2_500, copies);
        regular.subList(0, count).forEach(user -> users.value(users.ask(user), 20));
        users.check();
        users.restart(2_500);
        users.goesOn();

        assertThat(users.check().result()).isNotEqualTo(AnalysisState.AnalysisResult.PARTIAL);
    }

    @Test
    void the_figures_of_many_metrics_fit_into_the_report_of_a_passed_step() {
        String many = IntStream.range(0, 20)
                .mapToObj(each -> REVENUE.replace("value", "revenue_of_customer_segment_" + each))
                .collect(Collectors.joining(", "));
        JudgedUsers users = restarted(ERRORS + ", " + many, 1);
        users.goesOn();
        named("new", 1_000).forEach(users::ask);

        assertThat(users.check().figures()).hasSizeBetween(900, 1_000).contains("error_rate").endsWith(")");
    }
}
