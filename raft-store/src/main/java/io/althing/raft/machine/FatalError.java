package io.althing.raft.machine;

/**
 * The node can do no more: it is fenced, answers nothing, and its process must end. A restart is safe and often enough; a node that
 * fails again is re-seeded under a new name.
 */
public record FatalError(Kind kind, String detail) {

    /** Where it went wrong. */
    public enum Kind {
        /** The state machine could not apply an entry. The detail says what to do; the data is as it was before the entry. */
        STATE_MACHINE,
        /** The log or the vote could not be written or read. */
        LOG,
        /** A snapshot could not be saved, fetched, verified or loaded. */
        SNAPSHOT,
        /** This replica's state is not the one a majority has. A restart does not help. */
        DIVERGED,
        /** The data directory is a copy older than what another node knows it had. A restart does not help. */
        OLD_COPY,
        /** The log or a snapshot holds what only a newer build knows. A restart of this build does not help; the newer one goes on. */
        BUILD_TOO_OLD,
        /** The disk is full. A restart helps once there is room. */
        DISK_FULL,
        /** Anything else Raft calls an error. */
        OTHER
    }
}
