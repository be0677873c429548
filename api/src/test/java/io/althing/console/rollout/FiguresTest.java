package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FiguresTest {
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");

    private static Figures.Metric whereLessIsWorse(String kind, int bad) throws IOException {
        String agent = """
                {"analyses": [{"rollout": "%s", "metrics": [{"kind": "%s", "bad": "decrease",
                  "canary": {"n": 200, "bad": %s}, "stable": {"n": 800, "bad": 0},
                  "difference": {"estimate": -0.1, "low": -0.3, "high": 0.1}}]}]}""".formatted(ROLLOUT, kind, bad);
        return Figures.of(List.of(new JsonMapper().readTree(agent)), ROLLOUT).getFirst().metrics().getFirst();
    }

    @Test
    void means_and_quantiles_do_not_say_that_the_canary_failed_nobody() throws IOException {
        assertThat(whereLessIsWorse("mean", 0).canary().rate()).isEqualTo("–");
        assertThat(whereLessIsWorse("quantile", 0).canary().rate()).isEqualTo("–");
        assertThat(whereLessIsWorse("rate", 20).canary()).isEqualTo(new Figures.Arm(200, "90.00 %", "good"));
    }

    @Test
    void a_range_begins_at_its_lower_end_where_less_is_worse() throws IOException {
        assertThat(whereLessIsWorse("mean", 0).range()).isEqualTo("-0.300 to +0.100");
        assertThat(whereLessIsWorse("rate", 20).range()).isEqualTo("10.0 better to 30.0 worse");
    }

    @Test
    void totals_that_lie_outside_the_range_are_pointed_out() throws IOException {
        assertThat(whereLessIsWorse("rate", 100).range()).contains("the totals say otherwise", "harm began late");
        assertThat(whereLessIsWorse("rate", 50).range()).doesNotContain("totals");
    }

    @Test
    void a_wrong_difference_gives_way_to_its_cause() throws IOException {
        String agent = """
                {"analyses": [{"rollout": "%s", "metrics": [{"kind": "mean", "distortion": "values below 0",
                  "difference": {"estimate": 7, "low": 6, "high": 8}}]}]}""".formatted(ROLLOUT);

        assertThat(Figures.of(List.of(new JsonMapper().readTree(agent)), ROLLOUT).getFirst().metrics().getFirst()
                .toString())
                .contains("values below 0").doesNotContain("7", "6");
    }

    @Test
    void a_signal_is_shown_with_its_name() throws IOException {
        String agent = """
                {"analyses": [{"rollout": "%s", "signals": {"drift": "age has moved"}}]}""".formatted(ROLLOUT);

        assertThat(Figures.of(List.of(new JsonMapper().readTree(agent)), ROLLOUT).getFirst().signals())
                .containsExactly("drift: age has moved");
    }

    private static Figures.Metric metric(String json) throws IOException {
        String agent = "{\"analyses\": [{\"rollout\": \"" + ROLLOUT + "\", \"metrics\": [" + json + "]}]}";
        return Figures.of(List.of(new JsonMapper().readTree(agent)), ROLLOUT).getFirst().metrics().getFirst();
    }

    @Test
    void a_chat_models_quantile_shows_its_value_and_unit() throws IOException {
        assertThat(metric("""
                {"name": "token_ms", "kind": "quantile", "quantile": 0.5, "canary": {"n": 40, "value": 31.256}}""")
                .canary()).isEqualTo(new Figures.Arm(40, "31.3 ms", "p50"));
    }

    @Test
    void harm_that_is_proven_has_no_range_that_seems_to_deny_it() throws IOException {
        assertThat(metric("""
                {"kind": "rate", "difference": {"estimate": 1, "low": -0.8, "high": 1, "provenBeforeRange": true}}""")
                .range()).startsWith("proven worse").doesNotContain("better");
    }
}
