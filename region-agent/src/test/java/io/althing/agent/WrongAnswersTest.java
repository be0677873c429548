package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong answers count without labels, and no step passes unjudged by a metric that its policy names. */
class WrongAnswersTest extends UsersStory {
    private static final String COPIES = steps("{mirror: 50}, {pause: {duration: 5s}}, {setWeight: 50}");
    private static final String AGREEMENT = "{name: agreement, kind: rate, bad: decrease, slo: 0.9}";

    WrongAnswersTest(@TempDir Path directory) {
        super(directory);
    }

    private Rollout end() {
        RolloutId id = rollsOutFor(1);
        world.until("the rollout stops", () -> world.state(id) != Rollout.State.RUNNING);
        return world.rollout(id);
    }

    @ParameterizedTest
    @CsvSource({"0, '', PAUSED", "1, '', SUCCEEDED", "0, 'signals: {drift: notify}', SUCCEEDED"})
    void a_canary_that_gives_other_answers_is_paused_unless_the_policy_says_otherwise(String answer, String signals,
            Rollout.State expected) {
        users.canaryAnswers = answer;
        policy(QUARTER, BRISK, ERRORS, signals);

        assertThat(end().state()).isEqualTo(expected);
    }

    @Test
    void a_mirror_step_asks_a_person_if_most_answers_differ() {
        users.agreeing = 0.3;
        policy(COPIES, BRISK, ERRORS);

        assertThat(end().why()).contains("most mirrored answers differ");
        assertThat(world.part(world.station(AP).status().analyses().getFirst().state().rollout(), AP).step()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0.7, '', true", "0.95, ', " + AGREEMENT + "', true", "0.7, ', " + AGREEMENT + "', false"})
    void some_answers_may_differ_as_far_as_the_metric_allows(double agreeing, String metric, boolean succeeds) {
        users.agreeing = agreeing;
        policy(COPIES, BRISK, ERRORS + metric);

        Rollout end = end();
        assertThat(end.state() == Rollout.State.SUCCEEDED).as(end.why()).isEqualTo(succeeds);
        assertThat(world.serves(AP, V1)).isEqualTo(!succeeds);
    }

    @ParameterizedTest
    @ValueSource(strings = {AGREEMENT, "{name: clicks, kind: rate, bad: decrease}",
            "{name: refunds, kind: rate, bad: increase, labelWindow: 2s}",
            "{name: revenue, kind: mean, cap: 9, bad: decrease, labelWindow: 2s}",
            "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1h}"})
    void a_metric_without_values_holds_the_step_and_a_person_is_told(String metric) {
        policy(QUARTER, BRISK, ERRORS + ", " + metric);

        Rollout end = end();
        assertThat(end.state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(end.why()).contains(metric.substring("{name: ".length(), metric.indexOf(',')) + " has no values");
    }

    @Test
    void zeros_that_were_sent_are_values() {
        users.buying = Map.of(V1, 0.0, V2, 0.0);
        policy(QUARTER, BRISK, ERRORS + ", {name: bought, kind: rate, bad: increase, labelWindow: 2s}");

        assertThat(end().state()).isEqualTo(Rollout.State.SUCCEEDED);
    }
}
