package io.althing.registry;

import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;

/**
 * By when something must be settled, or the next tick settles it. Rows are ordered by due time.
 *
 * @param due agreed time, milliseconds, 0 or more
 * @param id of the rollback vote, the candidate, …
 */
public record Deadline(long due, Kind kind, String id) {
    /** What is to be settled. */
    public enum Kind {
        ROLLBACK_VOTE, CANDIDATE, CONFIRMATION, APPROVAL
    }

    public static Deadline of(RollbackVoteId rollbackVote, long due) {
        return new Deadline(due, Kind.ROLLBACK_VOTE, rollbackVote.value());
    }

    public static Deadline ofCandidate(long policySet, long due) {
        return new Deadline(due, Kind.CANDIDATE, Long.toString(policySet));
    }

    public static Deadline of(RolloutId rollout, long due) {
        return new Deadline(due, Kind.CONFIRMATION, rollout.value());
    }

    public static Deadline ofApproval(RolloutId rollout, long due) {
        return new Deadline(due, Kind.APPROVAL, rollout.value());
    }

    /** The row's key. */
    public String key() {
        return Table.key(Table.ordinal(due), kind, id);
    }
}
