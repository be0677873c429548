package io.althing.chaos.strategy;

import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One file for each region, with a policy for each strategy. The tag {@code strategy} of the model says which one counts. */
final class StrategyPolicies {
    private static final String GLOBAL = """
            apiVersion: althing.io/v1
            kind: GlobalPolicy
            metadata: {owner: bench}
            spec:
              waves: [[%s]]
            """;

    private static final String REGION = """
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata: {region: %s, owner: bench}
            spec:
              selector: {%s}
              strategy: {%s}
              analysis:
                interval: 500ms
                minSampleSize: %s
                maxDuration: 1h
                metrics:
                  - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.01}, promoteWithin: {absolute: 0.1}, share: 0.3, critical: true}
                  - {name: accuracy, kind: rate, bad: decrease, rollbackBeyond: {absolute: 0.01}, promoteWithin: {absolute: 0.1}, labelWindow: 1s, share: 0.7, critical: true, dryRun: %s}
              gates: {approvals: {count: 0}}
              rollback: {recovery: {window: 1s}}
            """;

    /** By tag. The canary waits for a person and may be wrong. */
    private static final Map<String, String> STRATEGIES = new TreeMap<>(Map.of(
            "blue-green", "blueGreen: {keep: 30m}",
            "shadow", "shadow: {mirror: 50, duration: 30m}",
            "ab-test", "abTest: {weight: 50, duration: 10s}",
            "bandit", "bandit: {metric: accuracy, floor: 10, ceiling: 90, duration: 30m}",
            "canary", "canary: {steps: [{setWeight: 20}, {pause: {}}, {setWeight: 100}]}"));

    private StrategyPolicies() {}

    /** Writes the files of all regions and the administrators' one. */
    static void write(Path directory, List<Region> regions) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("global.yaml"),
                GLOBAL.formatted(regions.stream().map(Region::value).collect(Collectors.joining(", "))));
        for (Region region : regions) {
            Files.writeString(directory.resolve(region + ".yaml"), file(region));
        }
    }

    private static String file(Region region) {
        String others = STRATEGIES.entrySet().stream()
                .map(entry -> policy(region, "tags: [strategy=" + entry.getKey() + "]", entry.getValue()))
                .collect(Collectors.joining("---\n"));
        return policy(region, "models: ['*']", "allAtOnce: {}") + "---\n" + others;
    }

    private static String policy(Region region, String selector, String strategy) {
        return REGION.formatted(region, selector, strategy, strategy.startsWith("abTest") ? 2_000 : 100,
                strategy.startsWith("canary"));
    }
}
