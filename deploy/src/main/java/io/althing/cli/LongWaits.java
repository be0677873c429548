package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The waits of a watched rollout that may last for days, and that none of its events announces. Any thread. */
final class LongWaits {
    private static final Set<String> RULES = Set.of("frozen", "window", "person", "failing");

    private final Map<String, String> ruleByRegion = new HashMap<>();

    /** A line for each one that has begun since the rollout was last read. */
    synchronized List<String> begun(JsonNode whole) {
        Map<String, String> before = Map.copyOf(ruleByRegion);
        JsonNode waits = whole.path("waits");
        ruleByRegion.clear();
        waits.properties().forEach(wait -> ruleByRegion.put(wait.getKey(), Views.text(wait.getValue(), "rule")));
        return ruleByRegion.entrySet().stream()
                .filter(now -> RULES.contains(now.getValue()) && !now.getValue().equals(before.get(now.getKey())))
                .map(now -> Views.text(waits.path(now.getKey()), "detail")).sorted().toList();
    }
}
