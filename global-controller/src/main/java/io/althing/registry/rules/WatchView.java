package io.althing.registry.rules;

import io.althing.registry.Alarm;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * What a region's agent needs to watch its stable versions.
 *
 * @param alarms the region's, open or not
 * @param terms of the models whose active policy has any
 */
public record WatchView(List<Alarm> alarms, List<Terms> terms) {
    public WatchView {
        alarms = List.copyOf(alarms);
        terms = List.copyOf(terms);
    }

    /** What a model's policy says of its watch. */
    public record Terms(ModelName model, Optional<BigDecimal> errorSlo, Optional<BigDecimal> accuracySlo,
            Optional<Long> labelWindowMillis) {
        /** Of a policy that says nothing. */
        public static Terms usual(ModelName model) {
            return new Terms(model, Optional.empty(), Optional.empty(), Optional.empty());
        }

        static Terms of(ModelName model, RegionPolicy policy) {
            Optional<MetricRule> accuracy = rule(policy, MetricNames.Source.LABELS);
            return new Terms(model, rule(policy, MetricNames.Source.REQUESTS).flatMap(MetricRule::slo),
                    accuracy.flatMap(MetricRule::slo), accuracy.flatMap(MetricRule::labelWindowMillis));
        }

        private static Optional<MetricRule> rule(RegionPolicy policy, MetricNames.Source source) {
            return policy.analysis().metrics().stream()
                    .filter(rule -> MetricNames.source(rule) == source && rule.mode() != MetricRule.Mode.DRY_RUN)
                    .findFirst();
        }
    }
}
