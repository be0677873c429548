package io.althing.chaos.strategy;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.demo.step.DemoContext;
import io.althing.demo.traffic.Sample;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Three versions of one model at once: another in each region, and two of them beside each other in one. */
final class MixedPicture implements Strategy {
    private static final int ENOUGH = 6_000;
    private static final double OFF = 3;

    @Override
    public String name() {
        return "mixed";
    }

    @Override
    public void run(Stage stage, Findings findings) throws InterruptedException {
        stage.settle("v2", List.of(DemoContext.US));
        stage.settle("v1", List.of(DemoContext.EU));
        stage.settle("v3", List.of(DemoContext.AP));
        stage.start("canary", "v3", List.of(DemoContext.US));
        stage.awaitCanary(List.of(DemoContext.US));
        Instant began = Instant.now();
        stage.requests(ENOUGH);
        List<Sample> seen = stage.since(began);
        show(stage, seen, findings, DemoContext.US, Map.of("v2", 80, "v3", 20));
        show(stage, seen, findings, DemoContext.EU, Map.of("v1", 100));
        show(stage, seen, findings, DemoContext.AP, Map.of("v3", 100));
        findings.answered(seen);
    }

    private static void show(Stage stage, List<Sample> seen, Findings findings, Region region,
            Map<String, Integer> wanted) {
        Map<String, Integer> told = told(stage.serving(region));
        findings.promised(region + " by the API", words(told), words(wanted), told.equals(wanted));
        List<Sample> its = seen.stream().filter(sample -> sample.region().equals(region)).toList();
        Map<String, Integer> got = its.stream().collect(Collectors.groupingBy(Sample::version, Collectors
                .collectingAndThen(Collectors.counting(), count -> Math.round(100f * count / its.size()))));
        findings.promised(region + " by " + its.size() + " answers", words(got), words(wanted),
                got.keySet().equals(wanted.keySet())
                        && wanted.entrySet().stream().allMatch(
                                share -> Math.abs(got.getOrDefault(share.getKey(), 0) - share.getValue()) <= OFF));
    }

    private static Map<String, Integer> told(JsonNode target) {
        int canary = target.path("canary").path("weightBasisPoints").asInt() / 100;
        var shares = new TreeMap<String, Integer>();
        shares.put(target.path("stable").asText(), 100 - canary);
        if (canary > 0) {
            shares.put(target.path("canary").path("version").asText(), canary);
        }
        return shares;
    }

    private static String words(Map<String, Integer> shares) {
        return new TreeMap<>(shares).entrySet().stream().map(share -> share.getKey() + " " + share.getValue() + " %")
                .collect(Collectors.joining(", "));
    }
}
