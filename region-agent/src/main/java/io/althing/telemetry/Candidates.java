package io.althing.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.VersionId;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A model's latest canary, the stable version beside it, and the canary before. */
record Candidates(VersionId latest, Optional<VersionId> stable, Optional<FormerCanary> before) {
    /**
     * Which series of the canary's arm are of another version. An agent without a quorum is in another rollout than the others of its region, and
     * agents' meters name their versions, unless an expression or a scrape has replaced that label.
     */
    Predicate<JsonNode> leftOut(Map<JsonNode, Double> requests, long time) {
        boolean named = requests.keySet().stream().anyMatch(this::names);
        Predicate<JsonNode> other = series -> named && series.has(TrafficMeters.REGION)
                && series.has(SinceRollback.VERSION) && !names(series);
        return before.map(former -> other.or(former.leftOut(requests, time, stable))).orElse(other);
    }

    private boolean names(JsonNode series) {
        return series.path(SinceRollback.VERSION).asText().equals(latest.value());
    }
}
