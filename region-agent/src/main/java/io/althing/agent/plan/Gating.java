package io.althing.agent.plan;

import io.althing.canary.StepStart;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import java.util.List;

/** The metrics that decide anything: all but those with {@code dryRun}. */
public final class Gating {
    private Gating() {}

    /** Those of a policy. */
    public static List<MetricRule> metrics(RegionPolicy policy) {
        return policy.analysis().metrics().stream().filter(rule -> rule.mode() != MetricRule.Mode.DRY_RUN).toList();
    }

    /** The business metrics, if this step is mirrored and a person then gives everybody the version: no step can judge them. Else none. */
    public static List<String> leftToPerson(RegionPolicy policy, int step) {
        boolean shadow = step < policy.steps().size() && policy.steps().get(step) instanceof RegionPolicy.Step.Mirror
                && Policies.waitsForPerson(policy, step)
                && Policies.nextWeightStep(policy, step).stream()
                        .allMatch(next -> Policies.weightAt(policy, next) == StepStart.FULL);
        return metrics(policy).stream()
                .filter(rule -> shadow && MetricNames.ofUsersActions(rule)).map(MetricRule::name)
                .toList();
    }

    /** Whether one of them is made from this source. The gateway's own {@code agreement} needs none. */
    public static boolean needs(RegionPolicy policy, MetricNames.Source source) {
        return metrics(policy).stream()
                .anyMatch(rule -> MetricNames.source(rule) == source && !MetricNames.isAgreement(rule));
    }
}
