package io.althing.agent.plan;

import java.util.List;
import io.althing.registry.RegionPolicy;
import io.althing.registry.MetricRule;
import io.althing.registry.MetricNames;

/** The metrics that decide anything: all but those with {@code dryRun}. */
public final class Gating {
    private Gating() {}

    static List<MetricRule> metrics(RegionPolicy policy) {
        return policy.analysis().metrics().stream().filter(rule -> rule.mode() != MetricRule.Mode.DRY_RUN).toList();
    }

    /** Whether one of them is made from this source. */
    public static boolean needs(RegionPolicy policy, MetricNames.Source source) {
        return metrics(policy).stream().anyMatch(rule -> MetricNames.source(rule) == source);
    }
}
