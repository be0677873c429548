package io.althing.registry;

import io.althing.registry.evidence.LogWealth;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Told;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One proceeding on whether a version is taken back.
 *
 * @param opener the region that asked for it, since its analysis failed or a signal hinted at harm; empty if a person did, or an older build did not record it
 * @param calledBy the person who asked for it
 * @param voters the regions that served or were about to serve the version when it opened
 * @param deadline agreed time, milliseconds, at which it is settled with the papers in hand
 * @param minor whether only a minor metric failed
 * @param checkCounts digest of the blob with the opener's counts per check, from which regions without checks judge
 * @param revision log index of the last change
 */
public record RollbackVote(RollbackVoteId id, RolloutId rollout, ModelName model, VersionId version,
        Optional<Region> opener,
        List<Region> voters, long deadline, Optional<Sha256> checkCounts, boolean minor, Result result,
        Optional<Counts> counts,
        Instant openedAt, Optional<String> calledBy, long revision) {
    public RollbackVote {
        voters = List.copyOf(voters);
    }

    /** A vote that a region opened. */
    public RollbackVote(RollbackVoteId id, RolloutId rollout, ModelName model, VersionId version,
            Optional<Region> opener, List<Region> voters, long deadline, Optional<Sha256> checkCounts, boolean minor,
            Result result, Optional<Counts> counts, Instant openedAt, long revision) {
        this(id, rollout, model, version, opener, voters, deadline, checkCounts, minor, result, counts, openedAt,
                Optional.empty(), revision);
    }

    /** How a rollback vote stands. */
    public enum Result {
        OPEN, ROLLBACK, KEEP, UNDECIDED
    }

    /**
     * The count that settled it, recomputable from the votes.
     *
     * @param cause which rule decided
     * @param combined log-wealth of the regions' combined evidence, where there was any
     */
    public record Counts(int rollback, int keep, int abstain, int silent, int needed, Optional<LogWealth> combined,
            @Told("rule") Cause cause) {
        /** The rule that decided, in words. */
        public String rule() {
            return Sentences.of(cause);
        }
    }

    public RollbackVote settled(Result outcome, Counts count, long index) {
        return new RollbackVote(id, rollout, model, version, opener, voters, deadline, checkCounts, minor, outcome,
                Optional.of(count), openedAt, calledBy, index);
    }

    public RollbackVote without(Region voter, long index) {
        return new RollbackVote(id, rollout, model, version, opener,
                voters.stream().filter(r -> !r.equals(voter)).toList(), deadline, checkCounts, minor, result, counts,
                openedAt, calledBy, index);
    }

    /** Who opened it, for people. */
    public String openedBy() {
        return opener.map(Region::value).or(() -> calledBy).orElse("a region's signal");
    }
}
