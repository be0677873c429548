package io.althing.raft.log;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.Optional;

/**
 * How far this node's log is known to be the leader's: as far as it has confirmed entries of the leader that speaks (Raft §5.3). A heartbeat
 * may be sent before the leader hears the confirmation, or come before the entry itself. JRaft would take nothing from it and apply the entry
 * with the next one: the slower follower of two would lag behind every lone write. Any thread.
 */
public final class ConfirmedLog {
    private Match match = new Match(0, 0, 0);
    /** The latest heartbeat that told of more committed entries than were confirmed. */
    private Optional<AppendEntriesRequest> ahead = Optional.empty();

    /** In the leader's term, the entry at this index is of this term here as there. */
    private record Match(long leaderTerm, long index, long term) {}

    /**
     * The entries of the request lie on this node's disk.
     *
     * @return a heartbeat that came too early for them and is to be heard again
     */
    public synchronized Optional<AppendEntriesRequest> confirmed(AppendEntriesRequest request) {
        int count = request.getEntriesCount();
        long index = request.getPrevLogIndex() + count;
        boolean newer = request.getTerm() > match.leaderTerm
                || (request.getTerm() == match.leaderTerm && index > match.index);
        if (count == 0 || !newer) {
            return Optional.empty();
        }
        match = new Match(request.getTerm(), index, request.getEntries(count - 1).getTerm());
        return ahead.map(this::heard).filter(heartbeat -> heartbeat.getPrevLogIndex() == index);
    }

    /** The request, and if it is a heartbeat, as the leader would send it now that it has heard the confirmation. */
    public synchronized AppendEntriesRequest heard(AppendEntriesRequest request) {
        boolean heartbeat = request.getEntriesCount() == 0 && !request.hasData();
        if (!heartbeat) {
            return request;
        }
        boolean known = request.getTerm() == match.leaderTerm && request.getPrevLogIndex() < match.index
                && request.getPrevLogIndex() < request.getCommittedIndex();
        AppendEntriesRequest now = known
                ? request.toBuilder().setPrevLogIndex(match.index).setPrevLogTerm(match.term).build()
                : request;
        ahead = Optional.of(now).filter(told -> told.getCommittedIndex() > told.getPrevLogIndex());
        return now;
    }
}
