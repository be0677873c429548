package io.althing.registry;

import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Sha256;
import java.util.Optional;

/**
 * A region's policy as its region proposed it last.
 *
 * @param digest of the policy itself, by which policy sets name it
 * @param file digest of the text it was read from, kept as a blob
 * @param leftOut why it is not part of the next policy set, if so
 * @param commit the commit that has the file as it is
 * @param revision log index of the last change
 */
public record RegionPolicyFile(RegionPolicy policy, Sha256 digest, Sha256 file, Optional<LeftOut> leftOut,
        Optional<GitCommit> commit, long revision) {
    public RegionPolicyFile leftOut(Optional<LeftOut> why, long index) {
        return new RegionPolicyFile(policy, digest, file, why, commit, index);
    }
}
