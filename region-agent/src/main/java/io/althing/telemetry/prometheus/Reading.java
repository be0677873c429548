package io.althing.telemetry.prometheus;

import static io.althing.telemetry.prometheus.PrometheusSource.CANARY;
import static io.althing.telemetry.prometheus.PrometheusSource.ERRORS;
import static io.althing.telemetry.prometheus.PrometheusSource.LATENCY;
import static io.althing.telemetry.prometheus.PrometheusSource.REQUESTS;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Counters as they stood: what they measure, and per series its labels and where it stands; whether the canary's requests had any; its last bucket. */
record Reading(Map<String, Map<JsonNode, CounterGrowth.Standing>> counters, boolean canary,
        Optional<Duration> lastBucket) {
    Map<JsonNode, CounterGrowth.Standing> of(String counter) {
        return counters.getOrDefault(counter, Map.of());
    }

    /** As if these series of the canary had never been seen. */
    Reading withoutCanary(Predicate<JsonNode> series) {
        Map<String, Map<JsonNode, CounterGrowth.Standing>> rest = new TreeMap<>(counters);
        for (String counter : List.of(REQUESTS, ERRORS, LATENCY)) {
            Map<JsonNode, CounterGrowth.Standing> kept = new HashMap<>(of(CANARY + counter));
            kept.keySet().removeIf(series);
            rest.put(CANARY + counter, kept);
        }
        return new Reading(rest, canary, lastBucket);
    }
}
