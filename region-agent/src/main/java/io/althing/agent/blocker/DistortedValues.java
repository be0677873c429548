package io.althing.agent.blocker;

import io.althing.agent.plan.Gating;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Level;
import io.althing.canary.MetricCounts;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Notices values that cannot be compared as they were counted: above the last latency bucket, below 0, or off a quantile's grid. */
final class DistortedValues implements Detector {
    private final RegionPolicy policy;
    private final CanaryAnalysis analysis;
    private Optional<Duration> lastBucket = Optional.empty();

    DistortedValues(RegionPolicy policy, CanaryAnalysis analysis) {
        this.policy = policy;
        this.analysis = analysis;
    }

    void lastBucket(Optional<Duration> edge) {
        lastBucket = edge;
    }

    @Override
    public void check(Seen seen) {
        lastBucket.ifPresent(edge -> policy.analysis().metrics().stream().filter(DistortedValues::isLatency)
                .forEach(rule -> analysis.ceiling(rule.name(), millis(edge))));
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        lastBucket.flatMap(this::beyond).ifPresent(why -> found.put(Blocker.BEYOND_LAST_BUCKET, why));
        analysis.cutAtZero().ifPresent(why -> found.put(Blocker.NEGATIVE_VALUES, why));
        analysis.offGrid().ifPresent(why -> found.put(Blocker.OFF_GRID, why));
    }

    private Optional<String> beyond(Duration edge) {
        List<MetricCounts> ofStep = analysis.ofStep();
        return Gating.metrics(policy).stream().filter(DistortedValues::isLatency)
                .filter(rule -> ofStep.stream().anyMatch(counts -> counts.metric().equals(rule.name())
                        && Level.guessed(AnalysisSettings.metric(rule).kind(), counts.canary(), millis(edge))))
                .findFirst()
                .map(rule -> rule.name() + " of the canary is above the last latency bucket, which ends at "
                        + edge.toMillis()
                        + " ms, so the versions cannot be compared; give the histogram higher buckets");
    }

    private static boolean isLatency(MetricRule rule) {
        return MetricNames.source(rule) == MetricNames.Source.LATENCIES;
    }

    private static double millis(Duration edge) {
        return edge.toNanos() / 1e6;
    }
}
