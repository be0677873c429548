package io.althing.agent.journal;

import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Optional;

/** What a region did by itself, and what became of telling the registry. */
public sealed interface JournalAct {
    /** Why a region went back without asking. */
    enum Cause {
        /** Its analysis of the canary failed. */
        FAILED_ANALYSIS,
        /** Its versions cannot be compared: users or labels did not reach them in the proportions they should. */
        BROKEN_COMPARISON,
        /** It was cut off for longer than its policy allows a canary to run unwatched. */
        PARTITION
    }

    /**
     * The region took the canary's traffic back to the stable version.
     *
     * @param version the canary
     * @param why in words for people
     * @param failedAnalysis what is to be told to the registry, unsigned; empty if there is no verdict
     */
    record WentBack(ModelName model, RolloutId rollout, VersionId version, Cause cause, String why,
            Optional<Command.OpenRollbackVote> failedAnalysis) implements JournalAct {}

    /** The registry knows of the act with the given sequence; nothing about it remains to be told. Sequence 0 is no act. */
    record Told(long of, String how) implements JournalAct {}

    /** The act with the given sequence was done before it was on disk. */
    record JournalledLate(long of, long afterMillis) implements JournalAct {}
}
