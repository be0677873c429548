package io.althing.registry;

import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.Signature;
import java.time.Instant;

/**
 * One region's part in a rollback vote. A later check replaces an earlier one.
 *
 * @param basis in words: by what the region decided
 */
public record Vote(RollbackVoteId rollbackVote, Region region, Choice choice, RegionEvidence evidence, String basis,
        Signature signature, Instant at) {
    /** Begins the basis of a region whose own analysis failed, if another one opened the vote. */
    public static final String FAILED_TOO = "the analysis failed here too: ";

    /** What a region says. */
    public enum Choice {
        ROLLBACK, KEEP, ABSTAIN
    }
}
