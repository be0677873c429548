package io.althing.telemetry.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CounterGrowthTest {
    private static final JsonNode A = JsonNodeFactory.instance.objectNode().put("pod", "a");
    private static final JsonNode B = JsonNodeFactory.instance.objectNode().put("pod", "b");
    private static final JsonNode ALL = JsonNodeFactory.instance.objectNode();

    private static CounterGrowth requests(Map<JsonNode, Double> before, Map<JsonNode, Double> now) {
        return CounterGrowth.of(CounterGrowth.begin(before), now, CounterGrowth.NOTHING, CounterGrowth.CHECKS);
    }

    private static double errors(Map<JsonNode, Double> before, Map<JsonNode, Double> now, CounterGrowth requests) {
        return CounterGrowth.of(CounterGrowth.begin(before), now, requests, CounterGrowth.CHECKS).total();
    }

    @Test
    void the_first_errors_of_a_process_count_although_another_process_is_new() {
        CounterGrowth requests = requests(Map.of(A, 1000.0), Map.of(A, 1500.0, B, 30.0));
        assertThat(errors(Map.of(), Map.of(A, 400.0, B, 7.0), requests)).isEqualTo(400);
        assertThat(errors(Map.of(), Map.of(ALL, 407.0), requests)).as("a sum with the new one's").isZero();
    }

    @Test
    void a_process_that_restarted_counts_from_zero_also_where_it_is_above_its_old_value() {
        CounterGrowth requests = requests(Map.of(A, 10_000.0, B, 10_000.0), Map.of(A, 500.0, B, 10_500.0));
        assertThat(errors(Map.of(A, 100.0), Map.of(A, 150.0), requests)).isEqualTo(150);
        assertThat(errors(Map.of(ALL, 100.0), Map.of(ALL, 150.0), requests)).as("a sum with one that did not")
                .isEqualTo(50);
    }

    @Test
    void an_agent_counts_once_although_the_first_of_its_two_jobs_misses_scrapes() {
        Map<JsonNode, CounterGrowth.Standing> standing = Map.of();
        double counted = 0;
        double requests = 1_000;
        for (String job : new String[]{"first", "second", "first", "first", "first", "second", "second"}) {
            JsonNode series = JsonNodeFactory.instance.objectNode().put("althing_region", "eu")
                    .put("instance", "a:7727").put("job", job);
            requests += 100;
            CounterGrowth growth = CounterGrowth.of(standing, Map.of(series, requests), CounterGrowth.NOTHING,
                    CounterGrowth.CHECKS);
            standing = growth.standing();
            counted += growth.total();
        }

        assertThat(counted).as("of 600, without those of the checks in which the job changed").isEqualTo(300);
    }

    @Test
    void errors_whose_restart_has_not_arrived_yet_do_not_count_again() {
        CounterGrowth requests = requests(Map.of(A, 10_000.0), Map.of(A, 500.0));
        assertThat(errors(Map.of(A, 100.0), Map.of(A, 100.0), requests)).isZero();
        assertThat(errors(Map.of(A, 900.0), Map.of(A, 901.0), requests)).isEqualTo(1);
    }
}
