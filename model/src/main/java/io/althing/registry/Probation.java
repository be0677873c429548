package io.althing.registry;

import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;

/**
 * A version's first time with all users of a region: the version to which a rollback would return answers what it fails, and the region rolls it
 * back if that is needed too often. It outlasts the rollout, so it carries what it needs of the rollout's policy.
 *
 * @param until empty before the region has confirmed the version as its stable one; the duration counts from then
 * @param margin by so much it may fail more often than the previous version
 * @param alpha the probability of a false rollback
 */
public record Probation(RolloutId rollout, VersionId version, long durationMillis, Optional<Instant> until,
        Boundary margin, BigDecimal alpha) {
    /** Names its evidence in a verdict. No metric of a policy can have this name. */
    public static final String METRIC = "error_rate on probation";
    private static final Boundary USUAL_MARGIN = new Boundary.Absolute(new BigDecimal("0.01"));

    /** Under the policy by which the rollout goes in the region. */
    public static Probation of(Rollout rollout, RegionPolicy policy) {
        return new Probation(rollout.id(), rollout.version(), policy.probation().toMillis(), Optional.empty(),
                margin(policy.analysis()), policy.analysis().alphaRollback());
    }

    /** The {@code promoteWithin} of the error rate; without one 1 in 100, or its {@code rollbackBeyond} if that allows more. */
    public static Boundary margin(RegionPolicy.Analysis analysis) {
        return analysis.metrics().stream().filter(rule -> MetricNames.source(rule) == MetricNames.Source.REQUESTS)
                .flatMap(rule -> rule.promoteWithin().or(() -> rule.rollbackBeyond().filter(
                        beyond -> beyond instanceof Boundary.Absolute
                                && beyond.value().compareTo(USUAL_MARGIN.value()) > 0))
                        .stream())
                .findFirst().orElse(USUAL_MARGIN);
    }

    /** Whether the evidence is that of a probation, and not of a canary's checks. */
    public static boolean gave(RegionEvidence evidence) {
        return evidence.metrics().stream().anyMatch(metric -> metric.name().equals(METRIC));
    }

    public boolean runs(Instant at) {
        return until.map(at::isBefore).orElse(true);
    }

    /** The region serves the version as its stable one. */
    public Probation confirmed(Instant at) {
        return new Probation(rollout, version, durationMillis,
                until.or(() -> Optional.of(at.plusMillis(durationMillis))), margin, alpha);
    }
}
