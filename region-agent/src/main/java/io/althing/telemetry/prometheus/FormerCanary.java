package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.meter.TrafficMeters;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which series of the canary's arm belong to the canary before: those whose label {@code version} names it, for its last scrapes may come later.
 * But once it is the stable version, a router may count the next canary's fallbacks under that name. Such series go on rising. Any thread.
 */
final class FormerCanary {
    /** A scrape from before the next canary began may be stored or seen late, and the one after it still has earlier requests. */
    private static final int LATE_SCRAPES = 2;

    private final VersionId version;
    private final long replacedAt;
    private final Map<JsonNode, Integer> rises = new HashMap<>();
    private Map<JsonNode, CounterGrowth.Standing> standing = Map.of();

    /** @param replacedAt when the next canary began, in milliseconds since the epoch */
    FormerCanary(VersionId version, long replacedAt) {
        this.version = version;
        this.replacedAt = replacedAt;
    }

    /**
     * Takes note of the canary's requests as they stood at that time, and tells which series to leave out of that reading. An agent's own meters
     * name the version that failed, so they hold no fallbacks.
     */
    synchronized Predicate<JsonNode> leftOut(Map<JsonNode, Double> requests, long time, Optional<VersionId> stable) {
        if (time < replacedAt || !stable.equals(Optional.of(version))) {
            return this::names;
        }
        Map<JsonNode, Double> named = new HashMap<>(requests);
        named.keySet().removeIf(series -> !names(series) || series.has(TrafficMeters.REGION));
        CounterGrowth grown = CounterGrowth.of(standing, named, CounterGrowth.NOTHING, CounterGrowth.CHECKS);
        standing = grown.standing();
        grown.growth().forEach((series, more) -> rises.merge(series, more > 0 ? 1 : 0, Integer::sum));
        Set<JsonNode> fallbacks = rises.entrySet().stream().filter(series -> series.getValue() >= LATE_SCRAPES)
                .map(Map.Entry::getKey).collect(Collectors.toSet());
        return series -> names(series) && !CounterGrowth.among(fallbacks, series);
    }

    private boolean names(JsonNode series) {
        return series.path(SinceRollback.VERSION).asText().equals(version.value());
    }
}
