package io.althing.registry.policy;

import io.althing.registry.values.RecordText;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The administrators' file: in which order regions go and how they vote. Durations in milliseconds.
 *
 * @param regionLostAfterMillis how long a rollout waits for a region that says nothing
 */
public record GlobalPolicy(List<List<Region>> waves, Barrier barrier, long bakeMillis, int maxConcurrentRollouts,
        QuorumRule policyQuorum, RollbackVoteRules rollbackVote, String owner, long regionLostAfterMillis) {
    /** Five minutes. */
    public static final long REGION_LOST_AFTER = 300_000;

    public GlobalPolicy {
        waves = waves.stream().map(List::copyOf).toList();
    }

    /** A policy without an owner that waits five minutes for silent regions. */
    public GlobalPolicy(List<List<Region>> waves, Barrier barrier, long bakeMillis, int maxConcurrentRollouts,
            QuorumRule policyQuorum, RollbackVoteRules rollbackVote) {
        this(waves, barrier, bakeMillis, maxConcurrentRollouts, policyQuorum, rollbackVote, "", REGION_LOST_AFTER);
    }

    /** The name by which policy sets refer to this policy: the digest of everything it says, however its file was written. */
    public Sha256 digest() {
        return RecordText.digest(this);
    }

    /** How strictly waves wait for each other. */
    public enum Barrier {
        /** Waves, and in a wave no region gets ahead of the others by more than a step. */
        LOCKSTEP,
        /** A wave begins when the one before has finished. */
        WAVES,
        /** Nobody waits. */
        FREE
    }

    /** How many must agree. */
    public enum QuorumRule {
        MAJORITY, ALL, ANY
    }

    /** What happens to regions that do not vote by the deadline. */
    public enum OnSilence {
        ABSTAIN, ROLLBACK, KEEP
    }

    /** Which regions a failed version leaves when the vote is for rollback. */
    public enum AbortScope {
        /** Those that voted for it. */
        REGION,
        /** All of the opener's wave. */
        WAVE,
        /** All. */
        FLEET
    }

    /**
     * How a rollback vote is decided.
     *
     * @param votes weight of each region's vote; a region not named has 1
     * @param veto regions whose single vote to keep the version decides
     * @param alpha bound of the combined evidence
     * @param alphaVote a region with checks of its own votes rollback when its evidence reaches 1/alphaVote
     * @param untrustedRegions how many regions may lie
     * @param needed so many votes decide, in place of the quorum's rule
     */
    public record RollbackVoteRules(QuorumRule quorum, SortedMap<Region, Integer> votes, List<Region> veto,
            BigDecimal alpha,
            BigDecimal alphaVote, long deadlineMillis, OnSilence onSilence, int untrustedRegions,
            Optional<Integer> needed, AbortScope abortScope) {
        public RollbackVoteRules {
            votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
            veto = veto.stream().sorted().distinct().toList();
        }

        /** Rules by which a rollback is everywhere. */
        public RollbackVoteRules(QuorumRule quorum, SortedMap<Region, Integer> votes, List<Region> veto,
                BigDecimal alpha, BigDecimal alphaVote, long deadlineMillis, OnSilence onSilence,
                int untrustedRegions) {
            this(quorum, votes, veto, alpha, alphaVote, deadlineMillis, onSilence, untrustedRegions, Optional.empty(),
                    AbortScope.FLEET);
        }

        /** The weight of a region's vote. */
        public int votesOf(Region region) {
            return votes.getOrDefault(region, 1);
        }
    }
}
