package io.althing.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.google.protobuf.ByteString;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.PeerNames;
import io.althing.raft.machine.ProposalClosure.Outcome;
import io.althing.raft.member.NonMembers;
import io.althing.raft.proto.ForwardRequest;
import io.althing.raft.proto.ForwardResponse;
import io.althing.raft.request.Appender;
import io.althing.raft.request.ResultCodec;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes proposals that members and learners received. If this node does not lead it says so; it never sends them on. */
final class ForwardProcessor<R> implements RpcProcessor<ForwardRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardProcessor.class);

    private final String cluster;
    private final Supplier<Optional<Appender<R>>> appender;
    private final ResultCodec<R> codec;
    private final Gate gate;
    private final Executor executor;

    /**
     * Who and what is let in.
     *
     * @param objection why the payload must not enter the log when that member sends it; empty if it may
     */
    record Gate(NonMembers nonMembers, BiFunction<byte[], Member, Optional<String>> objection) {}

    /** @param appender absent until Raft has started */
    ForwardProcessor(String cluster, Supplier<Optional<Appender<R>>> appender, ResultCodec<R> codec,
            Gate gate, Executor executor) {
        this.cluster = cluster;
        this.appender = appender;
        this.codec = codec;
        this.gate = gate;
        this.executor = executor;
    }

    @Override
    public void handleRequest(RpcContext context, ForwardRequest request) {
        Optional<Appender<R>> ready = appender.get();
        if (ready.isEmpty() || !request.getCluster().equals(cluster)) {
            context.sendResponse(not(ForwardResponse.Outcome.NOT_LEADER, "not started, or of another cluster"));
            return;
        }
        if (gate.nonMembers.turnedAway(request.getSender(), "its proposals")) {
            context.sendResponse(not(ForwardResponse.Outcome.NOT_LEADER, NonMembers.why(request.getSender())));
            return;
        }
        if (!ready.get().leads()) {
            context.sendResponse(not(ForwardResponse.Outcome.NOT_LEADER, "this node does not lead"));
            return;
        }
        byte[] payload = request.getPayload().toByteArray();
        Optional<String> objection = objection(payload, request.getSender());
        if (objection.isPresent()) {
            LOG.warn("refused a request from {}: {}", request.getSender(), objection.get());
            context.sendResponse(not(ForwardResponse.Outcome.REFUSED, objection.get()));
            return;
        }
        var _ = ready.get().forwarded(payload, request.getUrgent()).whenComplete(
                (outcome, failure) -> context.sendResponse(failure == null ? response(outcome) : unknown(failure)));
    }

    /** A barrier, which is empty, only asks for a place in the log. */
    private Optional<String> objection(byte[] payload, String sender) {
        if (payload.length > RaftNode.MAX_PAYLOAD) {
            return Optional.of("it has " + payload.length + " bytes; at most " + RaftNode.MAX_PAYLOAD + " are taken");
        }
        if (payload.length == 0) {
            return Optional.empty();
        }
        PeerId peer = new PeerId();
        return peer.parse(sender)
                ? gate.objection.apply(payload, PeerNames.member(peer))
                : Optional.of("'" + sender + "' is no node's name");
    }

    private static ForwardResponse not(ForwardResponse.Outcome outcome, String why) {
        return ForwardResponse.newBuilder().setOutcome(outcome).setDetail(why).build();
    }

    private static ForwardResponse unknown(Throwable failure) {
        return ForwardResponse.newBuilder().setOutcome(ForwardResponse.Outcome.UNKNOWN).setDetail(failure.toString())
                .build();
    }

    private ForwardResponse response(Outcome<R> outcome) {
        ForwardResponse.Builder b = ForwardResponse.newBuilder();
        return switch (outcome) {
            case Outcome.Applied<R>(long index, long term, R result) -> {
                if (result != null) {
                    b.setResult(ByteString.copyFrom(codec.encode(result)));
                }
                yield b.setOutcome(ForwardResponse.Outcome.COMMITTED).setIndex(index).setTerm(term).build();
            }
            case Outcome.Unknown<R> unknown ->
                b.setOutcome(ForwardResponse.Outcome.UNKNOWN).setDetail(unknown.detail()).build();
            case Outcome.NotAppended<R> not -> b.setOutcome(switch (not.reason()) {
                case NOT_LEADER -> ForwardResponse.Outcome.NOT_LEADER;
                case BUSY -> ForwardResponse.Outcome.BUSY;
                case STOPPED -> ForwardResponse.Outcome.STOPPED;
                case REFUSED -> ForwardResponse.Outcome.REFUSED;
            }).setDetail(not.detail()).build();
        };
    }

    @Override
    public String interest() {
        return ForwardRequest.class.getName();
    }

    @Override
    public Executor executor() {
        return executor;
    }
}
