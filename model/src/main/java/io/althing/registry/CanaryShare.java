package io.althing.registry;

import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;

/**
 * The canary's part of a region's users.
 *
 * @param weightBasisPoints hundredths of a percent, 0…10000
 * @param salt mixed into the hash of each user, one for each rollout and region
 * @param mirrored whether the canary only gets copies of requests, and callers never get its answers
 */
public record CanaryShare(RolloutId rollout, VersionId version, int weightBasisPoints, String salt, boolean mirrored) {
    /** A share whose callers get the canary's answers. */
    public CanaryShare(RolloutId rollout, VersionId version, int weightBasisPoints, String salt) {
        this(rollout, version, weightBasisPoints, salt, false);
    }

    /** The share of users who get the canary's answers, in basis points. */
    public int live() {
        return mirrored ? 0 : weightBasisPoints;
    }

    public CanaryShare at(int basisPoints) {
        return new CanaryShare(rollout, version, basisPoints, salt, mirrored);
    }

    /** Whether the two differ at most in their weight. */
    public boolean sameCanaryAs(CanaryShare other) {
        return equals(other.at(weightBasisPoints));
    }

    /** The share as people write it. */
    public String share() {
        return (mirrored ? "copies of " : "") + BasisPoints.percent(weightBasisPoints);
    }
}
