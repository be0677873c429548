package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.telemetry.count.ArmWindow.LatencyCount;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Turns the growth of cumulative histogram buckets into counts per bucket. Each histogram is read by itself, since processes may have
 * different edges, and cumulative counts of different edges do not add up.
 */
final class Buckets {
    static final double MICROS = 1e6;
    private static final int PARTS = 16;
    /** A process counts on while it is scraped, so its buckets may disagree by one request and this share. */
    private static final double DISAGREEMENT = 0.01;

    private Buckets() {}

    /**
     * Values are spread evenly over their bucket, so that a quantile does not leap by a bucket's width at its edge. The last bucket ends at twice
     * the last finite edge.
     *
     * @param chance places what cannot be divided evenly; a fixed place would make the version with few requests look different
     */
    static List<LatencyCount> counts(Map<JsonNode, Double> growth, RandomGenerator chance) {
        SortedMap<Long, Long> all = new TreeMap<>();
        histograms(growth).forEach(cumulative -> count(cumulative, chance, all));
        List<LatencyCount> counts = new ArrayList<>();
        all.forEach((micros, count) -> counts.add(new LatencyCount(micros, count)));
        return counts;
    }

    private static void count(SortedMap<Double, Double> cumulative, RandomGenerator chance, SortedMap<Long, Long> all) {
        double below = 0;
        double finite = 0;
        // a native histogram's wide bucket is spread over several edges, in fractions that must not all round to 0
        double rounding = cumulative.values().stream().allMatch(n -> n % 1 == 0) ? 0.5 : chance.nextDouble(0.01, 0.99);
        for (Map.Entry<Double, Double> bucket : cumulative.entrySet()) {
            long count = (long) (bucket.getValue() + rounding) - (long) (below + rounding);
            double upper = Double.isInfinite(bucket.getKey()) ? 2 * finite : bucket.getKey();
            int offset = chance.nextInt(PARTS);
            for (int part = 0; count > 0 && part < PARTS; part++) {
                long many = ((part + 1) * count + offset) / PARTS - (part * count + offset) / PARTS;
                if (many > 0) {
                    all.merge(Math.round((finite + (upper - finite) * (part + 0.5) / PARTS) * MICROS), many, Long::sum);
                }
            }
            below = Math.max(below, bucket.getValue());
            finite = upper;
        }
    }

    /** Whether a bucket grew by less than one below it, which it contains: then they are not of the same scrapes. */
    static boolean torn(Map<JsonNode, Double> growth) {
        return falls(growth, DISAGREEMENT);
    }

    /** Whether a bucket stands below one that it contains: then this reading is torn, and not only the one before. */
    static boolean contradict(Map<JsonNode, Double> counters) {
        return falls(counters, 0);
    }

    private static boolean falls(Map<JsonNode, Double> buckets, double share) {
        for (SortedMap<Double, Double> cumulative : histograms(buckets)) {
            double below = 0;
            for (double grown : cumulative.values()) {
                if (below - grown > 1 + share * below) {
                    return true;
                }
                below = Math.max(below, grown);
            }
        }
        return false;
    }

    /** Whether the same latency counts alike in both: else the one with wider buckets would look slower. */
    static boolean comparable(Map<JsonNode, Double> one, Map<JsonNode, Double> other) {
        Set<Set<Double>> edges = edges(one);
        Set<Set<Double>> others = edges(other);
        return edges.isEmpty() || others.isEmpty() || edges.equals(others);
    }

    private static Set<Set<Double>> edges(Map<JsonNode, Double> growth) {
        return histograms(growth).stream().filter(cumulative -> cumulative.values().stream().anyMatch(n -> n > 0))
                .map(cumulative -> Set.copyOf(cumulative.keySet())).collect(Collectors.toSet());
    }

    private static Collection<SortedMap<Double, Double>> histograms(Map<JsonNode, Double> growth) {
        Map<JsonNode, SortedMap<Double, Double>> all = new HashMap<>();
        growth.forEach((series, grown) -> all.computeIfAbsent(CounterGrowth.histogram(series), key -> new TreeMap<>())
                .merge(edge(series), grown, Double::sum));
        return all.values();
    }

    /** Up to where all histograms that grew have finite edges; 0 if one has only the infinite edge, empty if none grew. */
    static Optional<Duration> lastEdge(Map<JsonNode, Double> growth) {
        return edges(growth).stream()
                .map(edges -> edges.stream().filter(Double::isFinite).max(Double::compare).orElse(0.0))
                .min(Double::compare)
                .map(seconds -> Duration.of(Math.round(seconds * MICROS), ChronoUnit.MICROS));
    }

    private static double edge(JsonNode series) {
        return PrometheusAnswer.number(series.path("le").asText());
    }
}
