package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How much each series of one expression grew between two readings. It never counts more than was certainly new:
 * <ul>
 * <li>a series that fell to less than a tenth has restarted and counts from zero, unless its process is known to be seen through a replica
 * that is behind;
 * <li>one that fell by less is seen through another replica, or is a sum of which a part went away: nothing counts until it is above where
 * it stood, or has stayed below for some readings, from which on it counts anew;
 * <li>one that rose counts from zero if all its requests have restarted;
 * <li>one that was missing goes on from where it stood, or from zero if its process restarted meanwhile; if another job's series of its agent counted in its place, it is
 * as never seen;
 * <li>one never seen before counts from where it is first seen, unless its requests show that it began just now.
 * </ul>
 *
 * @param growth by labels, not below 0
 * @param standing what the next reading is compared with
 * @param restarted the series that restarted
 * @param behind the series that fell and did not restart
 * @param appeared the series that were seen for the first time
 */
record CounterGrowth(Map<JsonNode, Double> growth, Map<JsonNode, Standing> standing, Set<JsonNode> restarted,
        Set<JsonNode> behind, Set<JsonNode> appeared) {
    /** Tells nothing of any process. */
    static final CounterGrowth NOTHING = new CounterGrowth(Map.of(), Map.of(), Set.of(), Set.of(), Set.of());
    /** For so many checks in a row a series may be below where it stood, before it counts from there. */
    static final int CHECKS = 3;
    /** The labels that tell processes apart. */
    static final List<String> PROCESS = List.of("job", "instance", "pod");

    private static final double RESTARTED = 0.1;

    /**
     * Where a series stands.
     *
     * @param value the highest seen since it began
     * @param lower readings in a row below it
     */
    record Standing(double value, int lower) {}

    /** Whether a series of one of these processes began anew, so that whatever fell of it counts from zero. */
    private boolean beganAnew(JsonNode series) {
        return among(restarted, series);
    }

    /** Whether one of these series began anew, and names the same single process as this one. */
    boolean restartedProcessOf(JsonNode series) {
        return restarted.stream().anyMatch(process -> sameProcess(process, series)
                && Stream.of("instance", "pod").anyMatch(label -> process.has(label) && series.has(label)));
    }

    /** Whether all requests that the series may be part of began anew, and are enough for its value. */
    private boolean onlyAnew(JsonNode series, double value) {
        return beganAnew(series) && value <= total() && growth.keySet().stream()
                .filter(requests -> sameProcess(requests, series)).allMatch(restarted::contains);
    }

    /** Whether a series that is seen for the first time began since the last reading: its process was known, and the new requests suffice. */
    private boolean born(JsonNode series, double value) {
        return !among(appeared, series) && value <= total();
    }

    /** Whether the series is of one of these series' processes. A label that one of the expressions sums away tells no processes apart. */
    static boolean among(Set<JsonNode> processes, JsonNode series) {
        return processes.stream().anyMatch(process -> sameProcess(process, series));
    }

    static boolean sameProcess(JsonNode one, JsonNode other) {
        return PROCESS.stream().filter(one::has).filter(other::has)
                .allMatch(label -> one.path(label).equals(other.path(label)));
    }

    static Map<JsonNode, Standing> begin(Map<JsonNode, Double> first) {
        return first.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, series -> new Standing(series.getValue(), 0)));
    }

    /**
     * @param requests how the requests of the same processes grew; where they fell a little, a deep fall of a small counter is no restart
     * @param lower after so many readings in a row below where it stood, a series counts anew
     */
    static CounterGrowth of(Map<JsonNode, Standing> before, Map<JsonNode, Double> now, CounterGrowth requests,
            int lower) {
        Map<JsonNode, Double> growth = new HashMap<>();
        Map<JsonNode, Standing> standing = new HashMap<>(before);
        standing.keySet().removeIf(PrometheusAnswer.ofOtherJob(now.keySet()));
        // a counter by status code is missing after a restart until its first error
        standing.replaceAll(
                (series, old) -> !now.containsKey(series) && requests.beganAnew(series) ? new Standing(0, 0) : old);
        Set<JsonNode> behind = new HashSet<>();
        Set<JsonNode> restarted = new HashSet<>();
        Set<JsonNode> appeared = new HashSet<>();
        for (Map.Entry<JsonNode, Double> series : now.entrySet()) {
            double value = series.getValue();
            Standing old = before.get(series.getKey());
            boolean fell = old != null && value < old.value();
            boolean anew = old != null && (fell
                    ? requests.beganAnew(series.getKey())
                            || (value < RESTARTED * old.value() && !among(requests.behind(), series.getKey()))
                    : value > old.value() && requests.onlyAnew(series.getKey(), value));
            if (anew) {
                restarted.add(series.getKey());
            } else if (fell) {
                behind.add(series.getKey());
            }
            if (old == null) {
                appeared.add(series.getKey());
                growth.put(series.getKey(), requests.born(series.getKey(), value) ? value : 0.0);
            } else {
                growth.put(series.getKey(), anew ? value : Math.max(0, value - old.value()));
            }
            boolean waits = fell && !anew && old != null && old.lower() + 1 < lower;
            standing.put(series.getKey(),
                    waits && old != null ? new Standing(old.value(), old.lower() + 1) : new Standing(value, 0));
        }
        return new CounterGrowth(growth, standing, restarted, behind, appeared);
    }

    /** A copy with the growth of only these series. */
    CounterGrowth only(Predicate<JsonNode> counted) {
        return new CounterGrowth(growth.entrySet().stream().filter(series -> counted.test(series.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)), standing, restarted, behind,
                appeared);
    }

    double total() {
        return growth.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /**
     * The growth of histograms whose buckets are the same as before; where some were renamed, came or went, the others would tell of other
     * latencies than there were.
     */
    Map<JsonNode, Double> ofSameBuckets(Map<JsonNode, Standing> before) {
        Map<JsonNode, Set<JsonNode>> was = buckets(before.keySet());
        Map<JsonNode, Set<JsonNode>> is = buckets(growth.keySet());
        return growth.entrySet().stream().filter(series -> {
            JsonNode histogram = histogram(series.getKey());
            return Objects.equals(is.get(histogram), was.get(histogram));
        }).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Where the buckets stand; of a histogram that was seen now, those that it has now. */
    Map<JsonNode, Standing> standingBuckets() {
        Set<JsonNode> seen = buckets(growth.keySet()).keySet();
        return standing.entrySet().stream()
                .filter(series -> growth.containsKey(series.getKey()) || !seen.contains(histogram(series.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Map<JsonNode, Set<JsonNode>> buckets(Set<JsonNode> series) {
        return series.stream().collect(Collectors.groupingBy(CounterGrowth::histogram, Collectors.toSet()));
    }

    static JsonNode histogram(JsonNode series) {
        return series instanceof ObjectNode labels ? labels.deepCopy().without("le") : series;
    }
}
