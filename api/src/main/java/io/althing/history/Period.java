package io.althing.history;

import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A time in which users of a region got a version without a break. A rollout that brings a withdrawn version again begins a new one.
 *
 * @param weightBasisPoints the share of the region's users who got it last, or at the instant that was asked for; under a bandit, the share
 *        that it began with
 * @param highestWeightBasisPoints the highest share until then; under a bandit, its ceiling
 * @param from when the region began to serve it
 * @param to when the region served it no more; empty if it still did
 * @param why why the region began to serve it
 * @param rollout the rollout that brought it; empty if the region returned to it
 * @param requestedBy who requested that rollout, or decided the return
 * @param approvedBy who approved that rollout
 * @param auditIndex the audit entry that had the region serve it
 */
public record Period(Region region, VersionId version, int weightBasisPoints, int highestWeightBasisPoints,
        Instant from, Optional<Instant> to, String why, Optional<RolloutId> rollout, String requestedBy,
        List<String> approvedBy, long auditIndex) {
    public Period {
        approvedBy = List.copyOf(approvedBy);
    }

    Period weighing(int weight, int most) {
        return new Period(region, version, weight, Math.max(most, highestWeightBasisPoints), from, to, why, rollout,
                requestedBy, approvedBy, auditIndex);
    }

    /** A copy with the name that the version has now. */
    Period named(Names names) {
        return new Period(region, names.present(version, from).orElse(version), weightBasisPoints,
                highestWeightBasisPoints, from, to, why, rollout, requestedBy, approvedBy, auditIndex);
    }

    Period until(Instant end) {
        return new Period(region, version, weightBasisPoints, highestWeightBasisPoints, from, Optional.of(end), why,
                rollout, requestedBy, approvedBy, auditIndex);
    }
}
