package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.meter.TrafficMeters;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A model's latest canary, the stable version beside it, and the canary before. */
record Candidates(VersionId latest, Optional<VersionId> stable, Optional<FormerCanary> before) {
    /** Which series of the canary's arm are of another version. */
    Predicate<JsonNode> notCanary(Map<JsonNode, Double> requests, long time) {
        Predicate<JsonNode> other = otherThan(latest, requests);
        return before.map(former -> other.or(former.leftOut(requests, time, stable))).orElse(other);
    }

    /**
     * An agent without a quorum serves other versions than the rest of its region. Agents' meters name their versions, unless an expression or a
     * scrape has replaced that label.
     */
    static Predicate<JsonNode> otherThan(VersionId version, Map<JsonNode, Double> requests) {
        Predicate<JsonNode> names = series -> series.path(SinceRollback.VERSION).asText().equals(version.value());
        boolean named = requests.keySet().stream().anyMatch(names);
        return series -> named && series.has(TrafficMeters.REGION) && series.has(SinceRollback.VERSION)
                && !names.test(series);
    }
}
