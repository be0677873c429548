package io.althing.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.VersionId;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Which series of the stable arm say how users are after a rollback. A process's first scrape after it also has requests from before, so it is
 * left out. So are the series whose label {@code version} names the version that left. Any thread.
 */
final class SinceRollback {
    static final String VERSION = "version";

    private final Optional<VersionId> left;
    /** Series of requests that have grown since the rollback. */
    private final Set<JsonNode> scraped = ConcurrentHashMap.newKeySet();

    /** @param left the version that was taken back */
    SinceRollback(Optional<VersionId> left) {
        this.left = left;
    }

    /** Takes note of how the requests grew in one reading, and tells which series count in that reading. */
    Predicate<JsonNode> counted(CounterGrowth requests) {
        Set<JsonNode> before = Set.copyOf(scraped);
        requests.growth().entrySet().stream().filter(series -> series.getValue() > 0)
                .forEach(series -> scraped.add(series.getKey()));
        return series -> CounterGrowth.among(before, series)
                && left.filter(version -> version.value().equals(series.path(VERSION).asText())).isEmpty();
    }
}
