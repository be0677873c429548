package io.althing.chaos.strategy;

import io.althing.demo.traffic.Sample;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Everybody gets the new version at once, and the one before back at once. */
final class BlueGreen implements Strategy {
    private static final int ENOUGH = 2_000;

    @Override
    public String name() {
        return "blue/green";
    }

    @Override
    public void run(Stage stage, Findings findings) throws InterruptedException {
        stage.settle("v1", Stage.REGIONS);
        Instant began = Instant.now();
        String rollout = stage.start("blue-green", "v2", Stage.REGIONS);
        stage.awaitCanary(Stage.REGIONS);
        stage.requests(ENOUGH);
        Instant aborted = Instant.now();
        stage.abort(rollout);
        stage.requests(ENOUGH);
        List<Sample> all = stage.since(began);
        List<Sample> there = all.stream().filter(sample -> sample.sentAt().isBefore(aborted)).toList();
        List<Sample> back = all.stream().filter(sample -> !sample.sentAt().isBefore(aborted)).toList();
        findings.answered(all);
        findings.none("requests mixed", mixed(there, "v2") + mixed(back, "v1"));
        findings.measured("from `rollout start` to the last answer by v1, all regions",
                millis(began, last(there, "v1")));
        findings.measured("of which some regions had switched and others not",
                millis(first(there, "v2").orElseThrow(), last(there, "v1")));
        findings.measured("from `rollout abort` to the last answer by v2, all regions",
                millis(aborted, last(all, "v2")));
    }

    /** Requests that another version answered though their region had answered with this one before they were sent. */
    private static long mixed(List<Sample> samples, String version) {
        return Stage.REGIONS.stream().mapToLong(region -> {
            List<Sample> its = in(region, samples);
            return first(its, version).map(first -> its.stream().filter(sample -> !sample.failed()
                    && !sample.version().equals(version) && sample.sentAt().isAfter(first)).count()).orElse(0L);
        }).sum();
    }

    private static List<Sample> in(Region region, List<Sample> samples) {
        return samples.stream().filter(sample -> sample.region().equals(region)).toList();
    }

    private static Optional<Instant> first(List<Sample> samples, String version) {
        return samples.stream().filter(sample -> sample.version().equals(version)).map(Sample::answeredAt)
                .min(Comparator.naturalOrder());
    }

    private static Instant last(List<Sample> samples, String version) {
        return samples.stream().filter(sample -> sample.version().equals(version)).map(Sample::answeredAt)
                .max(Comparator.naturalOrder()).orElse(Instant.MIN);
    }

    private static String millis(Instant from, Instant to) {
        return Math.max(0, Duration.between(from, to).toMillis()) + " ms";
    }
}
