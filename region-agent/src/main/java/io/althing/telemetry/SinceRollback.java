package io.althing.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.VersionId;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Which series of the stable arm say how users are after a rollback. A process's first scrape after it also has requests from before. A label
 * {@code version} tells which of them the version that left answered; without that label the scrape is left out. Any thread.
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
        return series -> series.has(VERSION)
                ? left.filter(version -> version.value().equals(series.path(VERSION).asText())).isEmpty()
                : CounterGrowth.among(before, series);
    }
}
