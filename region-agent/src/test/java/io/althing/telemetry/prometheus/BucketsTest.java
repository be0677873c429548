package io.althing.telemetry.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.telemetry.count.ArmWindow.LatencyCount;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BucketsTest {
    private static final Map<JsonNode, Double> OLD = histogram("a", "0.1", 90, "1", 100, "+Inf", 100);
    private static final Map<JsonNode, Double> NEW = histogram("b", "0.25", 90, "2.5", 100, "+Inf", 101);

    private static Map<JsonNode, Double> histogram(String instance, Object... buckets) {
        Map<JsonNode, Double> growth = new HashMap<>();
        for (int i = 0; i < buckets.length; i += 2) {
            growth.put(new ObjectMapper().createObjectNode().put("instance", instance).put("le", "" + buckets[i]),
                    Double.valueOf("" + buckets[i + 1]));
        }
        return growth;
    }

    @Test
    void processes_with_different_buckets_are_counted_each_by_its_own() {
        Map<JsonNode, Double> both = new HashMap<>(OLD);
        both.putAll(NEW);
        List<LatencyCount> counts = Buckets.counts(both, new Random(1));
        assertThat(counts).anyMatch(latency -> latency.micros() > 2_500_000 && latency.count() == 1);
        assertThat(above(counts, 0)).isEqualTo(201);
        assertThat(above(counts, 250_000)).isBetween(19L, 21L);
    }

    @Test
    void latencies_are_told_apart_up_to_the_lowest_last_edge_of_the_processes_that_have_requests() {
        Map<JsonNode, Double> all = new HashMap<>(OLD);
        all.putAll(NEW);
        all.putAll(histogram("idle", "0.1", 0, "+Inf", 0));
        assertThat(Buckets.lastEdge(all)).contains(Duration.ofSeconds(1));
    }

    private static long above(List<LatencyCount> counts, long micros) {
        return counts.stream().filter(latency -> latency.micros() > micros).mapToLong(LatencyCount::count).sum();
    }

    @Test
    void a_quantile_just_beyond_an_edge_is_not_a_whole_bucket_slower() {
        var counts = Buckets.counts(histogram("a", "0.06", 9_400, "0.08", 10_000, "+Inf", 10_000), new Random(1));
        assertThat(above(counts, 60_000)).isEqualTo(600);
        assertThat(above(counts, 65_000)).isEqualTo(450);
    }

    @Test
    void single_requests_are_spread_over_their_bucket_as_many_are() {
        var chance = new Random(1);
        assertThat(IntStream.range(0, 400)
                .mapToLong(check -> above(Buckets.counts(histogram("a", "0.1", 1, "+Inf", 1), chance), 75_000)).sum())
                .isBetween(70L, 130L);
    }

    @Test
    void versions_with_different_buckets_cannot_be_compared() {
        assertThat(Buckets.comparable(OLD, NEW)).isFalse();
        assertThat(Buckets.comparable(OLD, histogram("c", "0.1", 1, "1", 1, "+Inf", 1))).isTrue();
        assertThat(Buckets.comparable(OLD, histogram("b", "0.25", 0, "+Inf", 0))).as("nobody asked it").isTrue();
        assertThat(Buckets.comparable(OLD, Map.of())).isTrue();
    }
}
