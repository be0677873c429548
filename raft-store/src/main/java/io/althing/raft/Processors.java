package io.althing.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.Message;
import io.althing.raft.formation.PeerNames;
import io.althing.raft.handover.Handover;
import io.althing.raft.log.ConfirmedLog;
import io.althing.raft.machine.NodeView;
import io.althing.raft.member.NonMembers;
import io.althing.raft.proto.IdentityRequest;
import io.althing.raft.proto.IdentityResponse;
import io.althing.raft.proto.SnapshotPartRequest;
import io.althing.raft.proto.SnapshotPartResponse;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node answers to: Raft's core messages, pings, and its own. JRaft's administrative messages are not among them; membership
 * is changed only through {@link RaftNode}.
 */
final class Processors {
    private static final Logger LOG = LoggerFactory.getLogger(Processors.class);

    private Processors() {}

    /** Notes when a leader of the newest term was last heard, and what of its log this node has confirmed. */
    private static final class HearingAppendEntries extends AppendEntriesRequestProcessor {
        private final ConfirmedLog log = new ConfirmedLog();
        private final NodeView view;
        private final LongSupplier nanos;

        HearingAppendEntries(Executor executor, NodeView view, LongSupplier nanos) {
            super(executor);
            this.view = view;
            this.nanos = nanos;
        }

        @Override
        public Message processRequest0(RaftServerService service, AppendEntriesRequest request,
                RpcRequestClosure done) {
            if (request.getTerm() >= view.term()) {
                view.termSeen(request.getTerm());
                long now = nanos.getAsLong();
                view.delay().committed(request.getCommittedIndex(), view.leaderHeardNanos(), now);
                view.leaderHeard(now);
            }
            return super.processRequest0(service, log.heard(request),
                    new RpcRequestClosure(new Confirming(done.getRpcCtx(), () -> confirmed(service, request, done)),
                            defaultResp()));
        }

        private void confirmed(RaftServerService service, AppendEntriesRequest request, RpcRequestClosure done) {
            log.confirmed(request).ifPresent(heartbeat -> executor().execute(() -> {
                var _ = service.handleAppendEntriesRequest(heartbeat, done);
            }));
        }
    }

    /** Notes when an append is confirmed. */
    private record Confirming(RpcContext to, Runnable confirmed) implements RpcContext {
        @Override
        public void sendResponse(Object response) {
            if (response instanceof AppendEntriesResponse answer && answer.getSuccess()) {
                confirmed.run();
            }
            to.sendResponse(response);
        }

        @Override
        public Connection getConnection() {
            return to.getConnection();
        }

        @Override
        public String getRemoteAddress() {
            return to.getRemoteAddress();
        }
    }

    /** Hears only candidates that this node's newest configuration knows, and that do not know this node to be an old copy. */
    private static final class MembersVote extends RequestVoteRequestProcessor {
        private final NonMembers nonMembers;
        private final OldCopyCheck copies;

        MembersVote(Executor executor, NonMembers nonMembers, OldCopyCheck copies) {
            super(executor);
            this.copies = copies;
            this.nonMembers = nonMembers;
        }

        @Override
        public @Nullable Message processRequest0(RaftServerService service, RequestVoteRequest request,
                RpcRequestClosure done) {
            if (nonMembers.turnedAway(request.getServerId(), "its call for votes")) {
                return refuse(done, request.getServerId());
            }
            var _ = copies.mayVoteWith(PeerNames.member(PeerId.parsePeer(request.getServerId())))
                    .thenAccept(may -> {
                        if (may) {
                            done.sendResponse(super.processRequest0(service, request, done));
                        } else {
                            done.run(new com.alipay.sofa.jraft.Status(RaftError.EAGAIN,
                                    "this node's data may be an old copy"));
                        }
                    });
            return null;
        }
    }

    /** Lets only members tell this node to stand for election. */
    private static final class MembersTimeoutNow extends TimeoutNowRequestProcessor {
        private final NonMembers nonMembers;

        MembersTimeoutNow(Executor executor, NonMembers nonMembers) {
            super(executor);
            this.nonMembers = nonMembers;
        }

        @Override
        public @Nullable Message processRequest0(RaftServerService service, TimeoutNowRequest request,
                RpcRequestClosure done) {
            return nonMembers.turnedAway(request.getServerId(), "its call to stand for election")
                    ? refuse(done, request.getServerId())
                    : super.processRequest0(service, request, done);
        }
    }

    /**
     * Sends readers through the log while a change of membership is in flight, when a quorum's answer proves too little. JRaft would have a
     * node that does not lead hand the question on in the asker's name, which the next node rightly refuses; here it says so itself.
     */
    private static final class MembersReadIndex extends ReadIndexRequestProcessor {
        private final Reads reads;

        MembersReadIndex(Executor executor, Reads reads) {
            super(executor);
            this.reads = reads;
        }

        @Override
        public @Nullable Message processRequest0(RaftServerService service, ReadIndexRequest request,
                RpcRequestClosure done) {
            if (reads.nonMembers.turnedAway(request.getServerId(), "its reads")) {
                return refuse(done, request.getServerId());
            }
            if (!reads.membershipStable.getAsBoolean()) {
                done.run(new com.alipay.sofa.jraft.Status(RaftError.EAGAIN,
                        "membership is changing; read through the log"));
                return null;
            }
            if (!reads.view.leadsNewestTerm()) {
                done.run(new com.alipay.sofa.jraft.Status(RaftError.EPERM, "this node does not lead"));
                return null;
            }
            return super.processRequest0(service, request, done);
        }
    }

    private static @Nullable Message refuse(RpcRequestClosure done, String sender) {
        done.run(new com.alipay.sofa.jraft.Status(RaftError.EPERM, "%s", NonMembers.why(sender)));
        return null;
    }

    /** Answers a ping with this machine's clock, in milliseconds since 1970 UTC as text. */
    private record ClockPing(InstantSource clock) implements RpcProcessor<PingRequest> {
        @Override
        public void handleRequest(RpcContext context, PingRequest request) {
            context.sendResponse(
                    ErrorResponse.newBuilder().setErrorCode(0).setErrorMsg(Long.toString(clock.millis())).build());
        }

        @Override
        public String interest() {
            return PingRequest.class.getName();
        }
    }

    /** Answers who this node is, from before Raft starts. */
    private record Identity(OldCopyCheck copies, Optional<Handover> handover,
            Executor executor) implements RpcProcessor<IdentityRequest> {
        @Override
        public void handleRequest(RpcContext context, IdentityRequest request) {
            try {
                IdentityResponse.Builder answer = copies.answer(request).toBuilder();
                handover.map(Handover::standing).ifPresent(answer::setStanding);
                context.sendResponse(answer.build());
            } catch (IllegalArgumentException e) {
                LOG.warn("{} sent a malformed identity request ({}); check what runs there",
                        context.getRemoteAddress(),
                        e.getMessage());
                context.sendResponse(IdentityResponse.getDefaultInstance());
            } catch (IOException e) {
                LOG.error("the identity file cannot be written; {} gets no answer until the disk works again",
                        context.getRemoteAddress(), e);
                context.sendResponse(IdentityResponse.getDefaultInstance());
            }
        }

        @Override
        public String interest() {
            return IdentityRequest.class.getName();
        }
    }

    /** Gives members the state that was handed over. */
    private record SnapshotParts(Handover handover, NonMembers nonMembers,
            Executor executor) implements RpcProcessor<SnapshotPartRequest> {
        @Override
        public void handleRequest(RpcContext context, SnapshotPartRequest request) {
            try {
                context.sendResponse(nonMembers.turnedAway(request.getSender(), "the converted state")
                        ? refusal(NonMembers.why(request.getSender()))
                        : handover.serve(request));
            } catch (IOException e) {
                context.sendResponse(refusal(e.toString()));
            }
        }

        private static SnapshotPartResponse refusal(String why) {
            return SnapshotPartResponse.newBuilder().setRefusal(why).build();
        }

        @Override
        public String interest() {
            return SnapshotPartRequest.class.getName();
        }
    }

    /**
     * What the processors read of the node.
     *
     * @param clock this machine's own
     */
    record Reads(NodeView view, LongSupplier nanos, BooleanSupplier membershipStable, NonMembers nonMembers,
            OldCopyCheck copies, InstantSource clock, Optional<Handover> handover) {}

    static void register(RpcServer server, Executor executor, Reads reads, RpcProcessor<?> forward) {
        AppendEntriesRequestProcessor append = new HearingAppendEntries(executor, reads.view, reads.nanos);
        server.registerConnectionClosedEventListener(append);
        server.registerProcessor(append);
        server.registerProcessor(new GetFileRequestProcessor(executor));
        server.registerProcessor(new InstallSnapshotRequestProcessor(executor));
        server.registerProcessor(new MembersVote(executor, reads.nonMembers, reads.copies));
        server.registerProcessor(new ClockPing(reads.clock));
        server.registerProcessor(new MembersTimeoutNow(executor, reads.nonMembers));
        server.registerProcessor(new MembersReadIndex(executor, reads));
        server.registerProcessor(new Identity(reads.copies, reads.handover, executor));
        reads.handover.ifPresent(own -> server.registerProcessor(new SnapshotParts(own, reads.nonMembers, executor)));
        server.registerProcessor(forward);
    }
}
