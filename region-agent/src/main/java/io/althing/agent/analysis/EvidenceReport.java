package io.althing.agent.analysis;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentStatus;
import io.althing.canary.Check;
import io.althing.canary.Evidence;
import io.althing.canary.MetricCounts;
import io.althing.canary.MetricEvidence;
import io.althing.canary.Verdict;
import io.althing.canary.metric.ArmCounts;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.RegionEvidence;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** From the engine's evidence to what a region reports: integers only, gating metrics only. */
final class EvidenceReport {
    private EvidenceReport() {}

    /**
     * The evidence of a check.
     *
     * @param number the check's number within rollout and region
     */
    static RegionEvidence of(RegionPolicy policy, Check check, long number) {
        Evidence evidence = check.evidence();
        var metrics = new ArrayList<RegionEvidence.Metric>();
        List<LogWealth> promotes = new ArrayList<>();
        for (MetricRule rule : policy.analysis().metrics()) {
            if (rule.mode() == MetricRule.Mode.DRY_RUN) {
                continue;
            }
            MetricEvidence its = evidence.of(rule.name());
            MetricCounts counts = check.totals().cumulative().stream().filter(c -> c.metric().equals(rule.name()))
                    .findFirst().orElseThrow();
            metrics.add(new RegionEvidence.Metric(rule.name(), rule.kind(), AnalysisSettings.boundaryText(rule),
                    rule.share(),
                    its.rollback().components(), arm(counts.canary()), arm(counts.stable())));
            promote(rule, its).ifPresent(promotes::add);
        }
        LogWealth rollback = check.verdict() instanceof Verdict.Rollback ? evidence.peak() : evidence.rollback();
        return new RegionEvidence(number, rollback,
                promotes.stream().min(LogWealth::compareTo).orElse(LogWealth.ONE), metrics);
    }

    /**
     * What each metric shows in a check.
     *
     * @param ofStep counts that take the place of a quantile's cumulative ones
     */
    static List<AgentStatus.Metric> metrics(RegionPolicy policy, Check check, List<MetricCounts> ofStep) {
        return check.totals().cumulative().stream().flatMap(counts -> policy.analysis().metrics().stream()
                .filter(rule -> rule.name().equals(counts.metric()))
                .map(rule -> new AgentStatus.Metric(rule, ofStep.stream()
                        .filter(step -> rule.kind() == MetricRule.Kind.QUANTILE && step.metric().equals(rule.name()))
                        .findFirst().orElse(counts), check.evidence().of(rule.name()).effect(),
                        failed(policy, rule, check), check.evidence().of(rule.name()).distortion(),
                        AnalysisSettings.negligible(rule))))
                .toList();
    }

    /** The verdict names one metric, and none of a dry run. */
    private static boolean failed(RegionPolicy policy, MetricRule rule, Check check) {
        boolean byItself = check.evidence().of(rule.name()).peak().rollback()
                .atLeast(LogWealth.of(-StrictMath.log(policy.analysis().alphaRollback().doubleValue())));
        return check.verdict() instanceof Verdict.Rollback harm
                ? byItself || harm.metric().equals(rule.name())
                : byItself && rule.mode() == MetricRule.Mode.DRY_RUN;
    }

    private static Optional<LogWealth> promote(MetricRule rule, MetricEvidence its) {
        return rule.promoteWithin().isEmpty() ? Optional.empty() : its.promote().map(ComponentWealth::mixture);
    }

    private static RegionEvidence.ArmCounts arm(ArmCounts counts) {
        return new RegionEvidence.ArmCounts(counts.n(), counts.bad());
    }

    /** A proof of the margins stays the verdict, although the step may be held up by now. */
    static String reason(Verdict verdict, AnalysisState.AnalysisResult found, List<AgentStatus.Metric> metrics) {
        if (!(verdict instanceof Verdict.Promote)) {
            return verdict.reason();
        }
        if (found != AnalysisState.AnalysisResult.PROMOTE) {
            return "every metric that has a promoteWithin was within it earlier";
        }
        List<String> beyond = metrics.stream().filter(Signals::beyondProof).map(metric -> metric.rule().name())
                .toList();
        return verdict.reason() + (beyond.isEmpty()
                ? ""
                : "; yet the estimate lies beyond the margin for " + String.join(", ", beyond)
                        + ", which may be chance, a slow start or later harm");
    }

    /**
     * @param doubted whether a metric looks worse than allowed, and no proof of a margin covers that
     * @param late whether the policy's {@code maxDuration} is over
     */
    static AnalysisState.AnalysisResult result(Verdict verdict, boolean doubted, boolean late) {
        if (verdict instanceof Verdict.Promote && doubted) {
            return late ? AnalysisState.AnalysisResult.INCONCLUSIVE : AnalysisState.AnalysisResult.CONTINUE;
        }
        return switch (verdict) {
            case Verdict.Rollback v -> AnalysisState.AnalysisResult.ROLLBACK;
            case Verdict.Promote v -> AnalysisState.AnalysisResult.PROMOTE;
            case Verdict.Continue v -> AnalysisState.AnalysisResult.CONTINUE;
            case Verdict.Inconclusive v -> AnalysisState.AnalysisResult.INCONCLUSIVE;
            case Verdict.Invalid v -> AnalysisState.AnalysisResult.INVALID;
            case Verdict.NoData v -> AnalysisState.AnalysisResult.NO_DATA;
        };
    }
}
