package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.VersionId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Which series of the stable arm say how users are after a rollback. A process's first scrape after it also has requests from before, so it is
 * left out, with all that arrives before it, such as a backlog of remote write. So are the series whose label {@code version} names the version that left.
 * Times are milliseconds since the epoch. Any thread.
 */
final class SinceRollback {
    static final String VERSION = "version";

    private final Optional<VersionId> left;
    private final long rolledBackAt;
    /** The time of each process's newest sample. */
    private final Map<JsonNode, Long> newest = new ConcurrentHashMap<>();
    /** Series of requests that have grown since the rollback. */
    private final Set<JsonNode> scraped = ConcurrentHashMap.newKeySet();

    /** @param left the version that was taken back */
    SinceRollback(Optional<VersionId> left, long rolledBackAt) {
        this.left = left;
        this.rolledBackAt = rolledBackAt;
    }

    /** The expression for {@link #sampled}; empty if that of the requests has no selector of an arm. */
    static Optional<String> sampleTimes(String requests, UnaryOperator<String> own) {
        return Standstill.times(requests).map(own)
                .map(times -> "max by (" + String.join(", ", CounterGrowth.PROCESS) + ") (" + times + ")");
    }

    /** Takes note of the time of each process's newest sample, in seconds. */
    void sampled(Map<JsonNode, Double> seconds) {
        seconds.forEach((process, time) -> newest.merge(process, Math.round(time * 1_000), Math::max));
    }

    /** Whether the series is known to be of a scrape before the rollback. A sum goes by the newest of its processes: some may have ended. */
    private boolean earlier(JsonNode series) {
        return newest.entrySet().stream().filter(process -> CounterGrowth.sameProcess(process.getKey(), series))
                .map(Map.Entry::getValue).max(Long::compare).or(() -> newest.values().stream().max(Long::compare))
                .filter(time -> time < rolledBackAt).isPresent();
    }

    /** Takes note of how the requests grew in one reading, and tells which series count in that reading. */
    Predicate<JsonNode> counted(CounterGrowth requests) {
        Set<JsonNode> before = Set.copyOf(scraped);
        requests.growth().entrySet().stream().filter(series -> series.getValue() > 0 && !earlier(series.getKey()))
                .forEach(series -> scraped.add(series.getKey()));
        return series -> CounterGrowth.among(before, series)
                && left.filter(version -> version.value().equals(series.path(VERSION).asText())).isEmpty();
    }
}
