package io.althing.raft.formation;

import com.google.protobuf.ByteString;
import io.althing.raft.proto.IdentityRequest;
import io.althing.raft.proto.IdentityResponse;
import io.althing.registry.values.NodeId;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Answers who this node is and whether it has met the asking one, before Raft starts and after. A formed node writes down whom it
 * meets for the first time, synced before it answers.
 */
public final class IdentityService {
    private final IdentityFile file;
    private final int rules;
    private final long restored;
    private NodeIdentity identity;

    /** See {@link Formation#Formation}. */
    IdentityService(IdentityFile file, NodeIdentity identity, int rules, long restored) {
        this.file = file;
        this.identity = identity;
        this.rules = rules;
        this.restored = restored;
    }

    /** Why a node that answers so cannot be a member, a clause; empty if it can. */
    public Optional<String> otherRules(IdentityResponse answer) {
        return answer.getRules() == rules
                ? Optional.empty()
                : Optional.of("it runs a build with rules " + answer.getRules() + " and the cluster has rules " + rules
                        + "; start the build the members run there");
    }

    public synchronized NodeIdentity identity() {
        return identity;
    }

    /** From here on Raft may run on this data. On return it is on disk. */
    synchronized void formed(Map<NodeId, Incarnation> met) throws IOException {
        NodeIdentity next = identity.formed(met);
        file.store(next);
        identity = next;
    }

    public IdentityRequest question() {
        NodeIdentity me = identity();
        return IdentityRequest.newBuilder().setCluster(me.cluster()).setMember(me.self().toString())
                .setIncarnation(ByteString.copyFrom(me.incarnation().bytes())).build();
    }

    /** @throws IllegalArgumentException if the question is malformed */
    public synchronized IdentityResponse answer(IdentityRequest question) throws IOException {
        Member asking = Member.parse(question.getMember());
        Incarnation life = Incarnation.of(question.getIncarnation().toByteArray());
        boolean formed = identity.stage() == NodeIdentity.Stage.FORMED;
        if (formed && question.getCluster().equals(identity.cluster()) && identity.recorded(asking.node()).isEmpty()
                && !asking.node().equals(identity.self().node())) {
            NodeIdentity next = identity.meeting(asking.node(), life);
            file.store(next);
            identity = next;
        }
        Optional<Incarnation> recorded = identity.recorded(asking.node());
        return IdentityResponse.newBuilder().setCluster(identity.cluster()).setMember(identity.self().toString())
                .setIncarnation(ByteString.copyFrom(identity.incarnation().bytes()))
                .setStage(formed ? IdentityResponse.Stage.FORMED : IdentityResponse.Stage.FORMING)
                .setRecorded(recorded.map(r -> ByteString.copyFrom(r.bytes())).orElse(ByteString.EMPTY))
                .setRules(rules).setRestoredIndex(restored).build();
    }

    /**
     * Writes down a node met elsewhere.
     *
     * @return false if its name was met before in another life
     */
    public synchronized boolean meet(NodeId node, Incarnation life) throws IOException {
        if (identity.recorded(node).isEmpty()) {
            NodeIdentity next = identity.meeting(node, life);
            file.store(next);
            identity = next;
        }
        return identity.recorded(node).filter(life::equals).isPresent();
    }
}
