package io.althing.raft;

import io.althing.raft.formation.Member;
import io.althing.registry.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node's view of itself and its cluster at one moment.
 *
 * @param leader the leader, if one is known
 * @param term the newest term this node has seen a leader of
 * @param positions how far the log has come
 * @param members all members this node knows of, voters first
 * @param sinceLeader how long ago the leader was last heard, for labelling stale reads; zero on the leader, which counts as heard until
 *        it steps down, at most 1.5 election timeouts after losing its quorum
 * @param applyDelay for how long the oldest entry that is not applied here may have been committed
 * @param fenced whether a fatal error has stopped this node
 */
public record Status(NodeId self, Role role, Optional<Member> leader, long term, Positions positions,
        List<MemberStatus> members,
        Duration sinceLeader, Duration applyDelay, boolean fenced) {

    /** How old the state of this node may be. */
    public Duration age() {
        return new Freshness(term, sinceLeader, applyDelay).age();
    }

    /** The part of a status that labels a local read. */
    public record Freshness(long term, Duration sinceLeader, Duration applyDelay) {
        public Duration age() {
            return applyDelay.compareTo(sinceLeader) > 0 ? applyDelay : sinceLeader;
        }
    }

    /** What the node is doing. */
    public enum Role {
        /** Waits for the other seeds, or is not started. */
        STARTING, LEADER, FOLLOWER, CANDIDATE, LEARNER,
        /** Stopped, or fenced by an error. */
        STOPPED
    }

    /**
     * Log indices: the last entry on disk here, the last known committed, the last applied here.
     */
    public record Positions(long last, long committed, long applied) {}

    /** A member and whether it votes. */
    public record MemberStatus(Member member, boolean voter) {}
}
