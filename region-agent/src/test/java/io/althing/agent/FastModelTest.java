package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState.AnalysisResult;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new process that is seldom asked takes one to three milliseconds longer than a busy one with the same model. */
class FastModelTest {
    @ParameterizedTest
    @CsvSource({"0.3, 3, PROMOTE", "0.3, 7, ROLLBACK", "30, 39, ROLLBACK"})
    void a_few_milliseconds_more_are_no_harm_however_fast_the_stable_version_is(double stable, double canary,
            AnalysisResult expected) {
        var users = new JudgedUsers("{canary: {steps: [{setWeight: 25}, {setWeight: 100}]}}",
                "{name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.2},"
                        + " promoteWithin: {ratio: 1.5}}");
        users.step(0, 2_500);
        var random = new Random(1);
        AnalysisResult found = AnalysisResult.NONE;
        for (int user = 1; user <= 6_000; user++) {
            String name = "user-" + user;
            users.ask(name, (users.onCanary(name) ? canary : stable) * (1 + random.nextDouble() / 10), true);
            found = user % 2_000 == 0 ? users.check().result() : found;
        }

        assertThat(found).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"2, 10, 25, DOUBTFUL", "30, 1, 3, PROMOTE"})
    void the_few_milliseconds_are_added_to_the_latency_of_this_step(double before, double stable, double canary,
            AnalysisResult expected) {
        var users = new JudgedUsers("{canary: {steps: [{setWeight: 25}, {setWeight: 50}, {setWeight: 100}]}}",
                "{name: latency_p50, kind: quantile, quantile: 0.5, bad: increase, rollbackBeyond: {ratio: 1.2},"
                        + " promoteWithin: {ratio: 1.5}}");
        users.step(0, 2_500);
        for (int user = 1; user <= 4_000; user++) {
            users.ask("early-" + user, before, true);
            if (user % 2_000 == 0) {
                users.check();
            }
        }
        users.step(1, 5_000);
        for (int user = 1; user <= 70; user++) {
            String name = "late-" + user;
            users.ask(name, users.onCanary(name) ? canary : stable, true);
        }

        assertThat(users.check().result()).isEqualTo(expected);
    }

    @Test
    void a_fast_earlier_step_does_not_make_a_loss_look_small() {
        var users = new JudgedUsers("{canary: {steps: [{setWeight: 25}, {setWeight: 50}, {setWeight: 100}]}}",
                "{name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.2}}");
        users.step(0, 2_500);
        for (int user = 1; user <= 10_000; user++) {
            users.ask("early-" + user, 1, true);
            if (user % 5_000 == 0) {
                users.check();
            }
        }
        users.step(1, 5_000);
        for (int user = 1; user <= 70; user++) {
            String name = "late-" + user;
            users.ask(name, users.onCanary(name) ? 75 : 30, true);
        }

        assertThat(users.check().figures()).contains("too few users to tell");
    }
}
