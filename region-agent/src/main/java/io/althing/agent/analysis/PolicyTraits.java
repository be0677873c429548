package io.althing.agent.analysis;

import io.althing.agent.plan.Gating;
import io.althing.canary.StepStart;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import java.time.Duration;
import java.util.Optional;

/** What a {@link RolloutAnalysis} asks of its policy. */
final class PolicyTraits {
    /** For values that come later than their requests, of metrics without a window. */
    static final Duration LABEL_WINDOW = Duration.ofMinutes(1);

    private PolicyTraits() {}

    /** The step at an index, if there is one and it is of that kind. */
    static <S extends RegionPolicy.Step> Optional<S> step(RegionPolicy policy, int index, Class<S> kind) {
        return index >= 0 && index < policy.steps().size()
                ? Optional.of(policy.steps().get(index)).filter(kind::isInstance).map(kind::cast)
                : Optional.empty();
    }

    /** Whether the step gives everybody the version, but for a holdback. */
    static boolean monitors(RegionPolicy policy, int index) {
        return Policies.weightAt(policy, index) == StepStart.FULL;
    }

    /** The age at which requests are judged. A dry run does not shorten it for the business metrics that count. */
    static Optional<Duration> labelWindow(RegionPolicy policy) {
        boolean waitsByItself = Gating.needs(policy, MetricNames.Source.BUSINESS)
                && Gating.metrics(policy).stream().allMatch(rule -> rule.labelWindowMillis().isEmpty());
        return policy.analysis().metrics().stream().flatMap(m -> m.labelWindowMillis().stream()).max(Long::compare)
                .map(millis -> Duration.ofMillis(waitsByItself ? Math.max(millis, LABEL_WINDOW.toMillis()) : millis));
    }

    /** How long the metrics that decide anything wait for labels. */
    static Duration awaited(RegionPolicy policy) {
        return Duration.ofMillis(Gating.metrics(policy).stream().flatMap(rule -> rule.labelWindowMillis().stream())
                .max(Long::compare).orElse(0L));
    }

    /**
     * Whether every metric has a value of every user. One that counts only the labels or values that came has the canary's share of
     * these, which the version itself may change; a bet by the weight would scale its harm up or down by as much.
     */
    static boolean countsEverybody(RegionPolicy policy) {
        return policy.analysis().metrics().stream().allMatch(rule -> switch (MetricNames.source(rule)) {
            case REQUESTS, LATENCIES -> true;
            case LABELS -> false;
            case BUSINESS -> rule.labelWindowMillis().isPresent();
        });
    }
}
