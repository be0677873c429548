package io.althing.chaos.strategy;

import io.althing.canary.SampleRatio;
import io.althing.client.EventStream.Occurred;
import io.althing.demo.traffic.Sample;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Two versions side by side for a fixed time; then the better one gets everybody. */
final class AbTest implements Strategy {
    private static final double DECLARED = 0.5;
    /** As for the agents: a sound split is called a wrong one once in a thousand times. */
    private static final double BOUND = Math.log(1_000);

    @Override
    public String name() {
        return "A/B";
    }

    @Override
    public void run(Stage stage, Findings findings) throws InterruptedException {
        stage.settle("v1", Stage.REGIONS);
        Instant began = Instant.now();
        String rollout = stage.start("ab-test", "v2", Stage.REGIONS);
        stage.until("the test to end", () -> stage.state(rollout).equals("succeeded"));
        List<Sample> seen = stage.since(began);
        for (Region region : Stage.REGIONS) {
            split(region, seen.stream().filter(sample -> sample.region().equals(region)).toList(), findings);
        }
        List<Occurred> passed = stage.events("step-passed", rollout);
        for (Region region : Stage.REGIONS) {
            String basis = passed.stream().filter(e -> e.data().path("region").asText().equals(region.value()))
                    .flatMap(e -> Stream.of(e.data().path("basis").asText().split("; ", -1)))
                    .filter(figure -> figure.startsWith("accuracy")).reduce("", (earlier, later) -> later);
            findings.promised("v2 beside v1 in " + region, basis, "a difference with its interval", !basis.isEmpty());
        }
        findings.answered(seen);
    }

    /** Of the users who came while both versions answered. */
    private static void split(Region region, List<Sample> seen, Findings findings) {
        List<Instant> test = seen.stream().filter(sample -> sample.arm().equals("canary")).map(Sample::sentAt).toList();
        Instant first = test.stream().min(Comparator.naturalOrder()).orElse(Instant.MAX);
        Instant last = test.stream().max(Comparator.naturalOrder()).orElse(Instant.MIN);
        long canary = users(seen, "canary", first, last);
        long stable = users(seen, "stable", first, last);
        findings.promised("users who got v2 in " + region + ", of " + (canary + stable),
                String.format(Locale.ROOT, "%.1f %%", 100.0 * canary / Math.max(1, canary + stable)),
                "50 % by the sample-ratio test",
                canary > 0 && SampleRatio.mismatch(DECLARED, canary, stable).toDouble() < BOUND);
    }

    private static long users(List<Sample> seen, String arm, Instant first, Instant last) {
        return seen.stream().filter(sample -> sample.arm().equals(arm) && !sample.sentAt().isBefore(first)
                && !sample.sentAt().isAfter(last)).map(Sample::user).distinct().count();
    }
}
