package io.althing.registry;

import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;

/** A rollback vote that is still open, so that finding it needs no scan. */
public record OpenRollbackVoteRef(RollbackVoteId rollbackVote, RolloutId rollout) {}
