package io.althing.agent.analysis;

import io.althing.agent.plan.Gating;
import io.althing.canary.Check;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.telemetry.count.ArmWindows;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the gating metrics that have had no value although a step has all its users: it would pass without being judged by them. Not thread-safe. */
final class MissingMetrics {
    /** With a {@code labelWindow} a user without a value counts as 0, so the counts do not tell whether any came. */
    private final Set<String> sent = new HashSet<>();

    void check(ArmWindows windows) {
        Stream.of(windows.stable(), windows.canary()).flatMap(arm -> arm.outcomes().values().stream())
                .forEach(values -> sent.add(values.name()));
    }

    /** For people; empty if there are none. */
    Optional<String> in(RegionPolicy policy, int step, Check.Totals totals) {
        boolean copies = PolicyTraits.step(policy, step, RegionPolicy.Step.Mirror.class).isPresent();
        return PolicyTraits.monitors(policy, step)
                ? Optional.empty()
                : of(policy, totals, rule -> switch (MetricNames.source(rule)) {
                    // missing requests and latencies are among the hindrances
                    case REQUESTS, LATENCIES -> false;
                    case LABELS -> true;
                    case BUSINESS -> (!copies || MetricNames.isAgreement(rule))
                            && (rule.promoteWithin().isPresent() || !MetricNames.mayBeAbsent(rule.name()));
                }, sent::contains);
    }

    /** Of a recording, whose rows are all values. */
    static Optional<String> recorded(RegionPolicy policy, Check.Totals totals) {
        return of(policy, totals, _ -> true, _ -> true);
    }

    private static Optional<String> of(RegionPolicy policy, Check.Totals totals, Predicate<MetricRule> due,
            Predicate<String> sent) {
        if (Math.min(totals.stepCanary(), totals.stepStable()) < Math.max(1, policy.analysis().minSampleSize())) {
            return Optional.empty();
        }
        return Gating.metrics(policy).stream().filter(due)
                .flatMap(rule -> totals.cumulative().stream().filter(counts -> counts.metric().equals(rule.name()))
                        .filter(counts -> counts.canary().n() == 0 || (!sent.test(rule.name()) && zeros(rule, counts)))
                        .map(_ -> rule.name() + " has no values yet, so the step waits: " + remedy(rule)))
                .reduce((one, next) -> one + "; " + next);
    }

    private static boolean zeros(MetricRule rule, MetricCounts counts) {
        return MetricNames.ofUsersActions(rule) && rule.labelWindowMillis().isPresent()
                && zeros(rule, counts.canary()) && zeros(rule, counts.stable());
    }

    private static boolean zeros(MetricRule rule, ArmCounts arm) {
        return rule.kind() == MetricRule.Kind.RATE
                ? arm.bad() == (rule.bad() == MetricRule.Bad.INCREASE ? 0 : arm.n())
                : arm.cells().stream().allMatch(cell -> cell.cell() == 0);
    }

    private static String remedy(MetricRule rule) {
        String judged = rule.labelWindowMillis().isPresent() ? ", which count once their labelWindow is over" : "";
        return switch (MetricNames.source(rule)) {
            case REQUESTS, LATENCIES -> "none was counted for the canary";
            case LABELS -> "send labels" + judged;
            case BUSINESS -> MetricNames.isAgreement(rule)
                    ? "it needs a mirror step in which both versions answer"
                    : "send values under this name" + judged;
        };
    }
}
