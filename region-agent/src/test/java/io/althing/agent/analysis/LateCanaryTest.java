package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.agent.plan.AgentTime;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LateCanaryTest {
    private static final String BOUGHT = "{name: bought, kind: rate, bad: decrease, labelWindow: 3s}";

    private static Optional<String> hindrance(String metric, long lateOf200) {
        return hindrance(metric, new Visits(new Visits.Count(200, 0), new Visits.Count(200, 0, lateOf200, 0)));
    }

    private static Optional<String> hindrance(String metric, Visits visits) {
        var analysis = new RolloutAnalysis(JudgedUsers.subject("{abTest: {}}", metric, "500ms"), 0);
        var now = new AgentTime(0, Instant.EPOCH);
        analysis.enter(0, 5_000, now);
        analysis.check(new ArmWindows(ArmWindow.EMPTY, ArmWindow.EMPTY),
                visits, Optional.empty(), now);
        return analysis.lacking();
    }

    @Test
    void no_step_passes_by_the_purchases_of_users_who_got_stables_answers() {
        assertThat(hindrance(BOUGHT, 21))
                .hasValueSatisfying(why -> assertThat(why).contains("too slow", "21 of its 200"));
    }

    @Test
    void no_step_passes_while_an_overloaded_stable_version_hides_the_canarys_failures() {
        assertThat(hindrance("{name: error_rate, kind: rate, bad: increase}",
                new Visits(new Visits.Count(1_800, 1_200), new Visits.Count(200, 20, 0, 20))))
                .hasValueSatisfying(why -> assertThat(why).contains("failed for 20 of its last 200"));
    }

    @Test
    void a_slow_spell_that_regular_users_met_holds_its_step_up_after_a_restart_and_no_later_one() {
        var users = new JudgedUsers("{abTest: {}}", BOUGHT);
        List<String> regular = IntStream.range(0, 2_000).mapToObj(each -> "user-" + each).toList();
        users.step(0, 5_000);
        for (int check = 0; check < 12; check++) {
            boolean slow = check >= 1 && check <= 5;
            regular.forEach(slow ? users::getsStablesAnswer : users::ask);
            users.check();
        }
        users.restart(5_000);
        users.goesOn();
        regular.forEach(users::ask);
        assertThat(users.check().words()).contains("too slow");

        users.step(1, 6_000);
        regular.forEach(users::ask);
        assertThat(users.check().words()).doesNotContain("too slow");
    }

    @Test
    void one_late_answer_in_ten_holds_nothing_up() {
        assertThat(hindrance(BOUGHT, 20)).isEmpty();
    }

    @Test
    void late_answers_hold_nothing_up_without_a_business_metric() {
        assertThat(hindrance("{name: error_rate, kind: rate, bad: increase}", 200)).isEmpty();
    }
}
