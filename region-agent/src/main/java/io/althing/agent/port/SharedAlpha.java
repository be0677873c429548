package io.althing.agent.port;

import io.althing.canary.metric.Alpha;
import io.althing.canary.metric.CanarySettings;
import io.althing.registry.RegionEvidence;
import io.althing.registry.evidence.LogWealth;
import java.math.BigDecimal;

/**
 * Keeps a region's error probabilities where several agents judge a version: each tests at its share of alpha (Bonferroni) and reports its share of
 * the evidence of harm. That is at most the mean of all agents' e-values, and so an e-value whichever agent reports, however their users overlap.
 * Pooled agents need it too: they cut the same users into different checks, so each makes other bets.
 */
public record SharedAlpha(int agents) {
    /** So that evidence which reached an agent's bound reaches the policy's after rounding. */
    private static final double MARGIN = 1 - 1e-6;

    public CanarySettings of(CanarySettings whole) {
        return agents == 1
                ? whole
                : new CanarySettings(new Alpha(of(whole.alpha().rollback()), of(whole.alpha().promote()), agents),
                        whole.minSampleSize(), whole.maxDuration(), whole.metrics(), whole.tuning());
    }

    private BigDecimal of(BigDecimal alpha) {
        return alpha.multiply(BigDecimal.valueOf(MARGIN / agents));
    }

    public RegionEvidence of(RegionEvidence own) {
        return agents == 1
                ? own
                : new RegionEvidence(own.check(), of(own.rollback()), own.promote(),
                        own.metrics().stream().map(metric -> new RegionEvidence.Metric(metric.name(), metric.kind(),
                                metric.boundary(), metric.share(), metric.components().stream().map(this::of).toList(),
                                metric.canary(), metric.stable())).toList());
    }

    public LogWealth of(LogWealth wealth) {
        return LogWealth.of(wealth.toDouble() - StrictMath.log(agents));
    }
}
