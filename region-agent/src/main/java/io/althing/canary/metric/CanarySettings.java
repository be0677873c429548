package io.althing.canary.metric;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a rollout is judged by; pinned when it starts.
 *
 * @param alpha
 *            error probabilities
 * @param minSampleSize
 *            observations each arm needs in a step before a promotion counts; rollback never waits for it
 * @param maxDuration
 *            after this time without a verdict the analysis is inconclusive
 * @param metrics
 *            at least one, names unique
 * @param tuning
 *            how to bet
 */
public record CanarySettings(Alpha alpha, long minSampleSize, Duration maxDuration, List<MetricSettings> metrics,
        Tuning tuning) {

    public CanarySettings {
        metrics = List.copyOf(metrics);
        if (metrics.isEmpty()) {
            throw new IllegalArgumentException("metrics: name at least one metric to judge by");
        }
        if (minSampleSize < 0) {
            throw new IllegalArgumentException("minSampleSize must be at least 0, was " + minSampleSize);
        }
        Set<String> names = new HashSet<>();
        for (MetricSettings metric : metrics) {
            if (!names.add(metric.name())) {
                throw new IllegalArgumentException(
                        "metrics: " + metric.name() + " appears twice; give each metric its own name");
            }
        }
    }

    /** The given metrics with default error probabilities, 400 observations per arm and step, and two hours. */
    public static CanarySettings of(MetricSettings... metrics) {
        return new CanarySettings(Alpha.STANDARD, 400, Duration.ofHours(2), List.of(metrics), Tuning.DEFAULT);
    }

    /** By how much a metric's evidence of harm counts towards the verdict's bound; that of a dry run is its own. */
    public double weight(String metric) {
        double all = metrics.stream().filter(MetricSettings::gating)
                .mapToDouble(m -> m.standing().share().doubleValue()).sum();
        return metrics.stream().filter(m -> m.gating() && m.name().equals(metric)).findFirst()
                .map(m -> m.standing().share().doubleValue() / all).orElse(1.0);
    }

    public CanarySettings with(Alpha other) {
        return new CanarySettings(other, minSampleSize, maxDuration, metrics, tuning);
    }

    public CanarySettings with(Tuning other) {
        return new CanarySettings(alpha, minSampleSize, maxDuration, metrics, other);
    }
}
