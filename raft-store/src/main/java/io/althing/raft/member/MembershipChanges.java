package io.althing.raft.member;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.althing.raft.formation.IdentityService;
import io.althing.raft.formation.Incarnation;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.PeerNames;
import io.althing.raft.member.AdminFailure.Kind;
import io.althing.raft.proto.IdentityResponse;
import io.althing.registry.values.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Changes of membership: only on the leader, one at a time, one voter per change, and never down to a single voter or to a group without a quorum. */
public final class MembershipChanges {
    /** A snapshot links the state's files, and writes only what is in memory. */
    private static final long ROOM_FOR_SNAPSHOT = 64L << 20;
    private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration NUDGE = Duration.ofMillis(250);

    private final NodeImpl node;
    private final IdentityService identities;
    private final RaftLinks links;
    private final Runnable barrier;
    private final AtomicBoolean changing = new AtomicBoolean();

    /** @param barrier appends an entry that changes nothing */
    public MembershipChanges(NodeImpl node, IdentityService identities, RaftLinks links, Runnable barrier) {
        this.node = node;
        this.identities = identities;
        this.links = links;
        this.barrier = barrier;
    }

    public CompletableFuture<Void> addLearner(Member member) {
        if (find(member.node()).isPresent()) {
            return refuse("node '" + member.node() + "' is a member already");
        }
        return exclusively(() -> links.ask(member, identities.question(), IDENTITY_TIMEOUT)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new AdminFailure(Kind.UNREACHED,
                        member + " does not answer (" + RaftFailures.cause(failure).getMessage()
                                + "); check that it runs")))
                .thenCompose(answer -> objection(member, answer).map(CompletableFuture::<Void>failedFuture)
                        .orElseGet(() -> run(done -> node.addLearners(List.of(PeerNames.peer(member)), done)))));
    }

    private Optional<AdminFailure> objection(Member member, IdentityResponse answer) {
        try {
            if (!answer.getMember().equals(member.toString())
                    || !answer.getCluster().equals(identities.identity().cluster())) {
                return Optional
                        .of(new AdminFailure(Kind.REFUSED, "at " + member.address() + " answers '" + answer.getMember()
                                + "' of cluster '" + answer.getCluster() + "', not " + member));
            }
            Optional<String> otherRules = identities.otherRules(answer);
            if (otherRules.isPresent()) {
                return Optional.of(new AdminFailure(Kind.REFUSED,
                        "node '" + member.node() + "' cannot be added: " + otherRules.get() + ", then add it"));
            }
            if (!identities.meet(member.node(), Incarnation.of(answer.getIncarnation().toByteArray()))) {
                return Optional.of(new AdminFailure(Kind.REFUSED, "node '" + member.node()
                        + "' has been part of this cluster with other data; start it under a new node id"));
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(new AdminFailure(Kind.FAILED, "the identity file cannot be written: " + e.getMessage()));
        }
    }

    /** JRaft knows no direct way: the learner leaves and is added as a voter, which waits until it has caught up. */
    public CompletableFuture<Void> makeVoter(NodeId id) {
        Optional<PeerId> peer = find(id);
        if (peer.isEmpty()) {
            return noMember("node '" + id + "' is no member; add it as a learner first");
        }
        if (node.getCurrentConf().contains(peer.get())) {
            return refuse("node '" + id + "' votes already");
        }
        return exclusively(() -> run(done -> node.removeLearners(List.of(peer.get()), done))
                .thenCompose(v -> nudged(run(done -> node.addPeer(peer.get(), done)))
                        .exceptionallyCompose(failure -> backToLearner(peer.get(), failure))));
    }

    /**
     * JRaft 1.4.1 notices that a new voter has caught up when the voter answers; one that had answered before JRaft began to wait is
     * noticed with the next entry, which on an idle cluster nobody writes. So barriers are written until the change is through.
     */
    private CompletableFuture<Void> nudged(CompletableFuture<Void> change) {
        CompletableFuture.delayedExecutor(NUDGE.toMillis(), TimeUnit.MILLISECONDS).execute(() -> {
            if (!change.isDone() && node.isLeader()) {
                var _ = nudged(change);
                barrier.run();
            }
        });
        return change;
    }

    private CompletableFuture<Void> backToLearner(PeerId peer, Throwable failure) {
        if (!node.isLeader()) {
            return CompletableFuture.failedFuture(RaftFailures.cause(failure));
        }
        return run(done -> node.addLearners(List.of(peer), done))
                .thenCompose(v -> CompletableFuture.failedFuture(RaftFailures.cause(failure)));
    }

    public CompletableFuture<Void> remove(NodeId id) {
        Optional<PeerId> peer = find(id);
        if (peer.isEmpty()) {
            return noMember("node '" + id + "' is no member");
        }
        Configuration conf = node.getCurrentConf();
        if (!conf.contains(peer.get())) {
            return exclusively(() -> run(done -> node.removeLearners(List.of(peer.get()), done)));
        }
        if (conf.size() <= 2) {
            return refuse("removing '" + id + "' would leave a single voter; add another voter first");
        }
        List<Member> others = conf.getPeers().stream().filter(voter -> !voter.equals(peer.get()))
                .map(PeerNames::member).toList();
        return exclusively(() -> silent(others).thenCompose(silent -> 2 * silent.size() >= others.size()
                ? refuse("without '" + id + "' the cluster would have no quorum; first start or replace "
                        + String.join(", ", silent))
                : run(done -> node.removePeer(peer.get(), done))));
    }

    /** The names of those that do not answer now, or have no log: a node on an empty directory answers while it waits for its first start. */
    private CompletableFuture<List<String>> silent(List<Member> members) {
        List<CompletableFuture<Optional<String>>> asked = members.stream()
                .filter(member -> !member.equals(identities.identity().self()))
                .map(member -> links.ask(member, identities.question(), IDENTITY_TIMEOUT)
                        .handle((answer, failure) -> answer != null && answer.getMember().equals(member.toString())
                                && answer.getStage() == IdentityResponse.Stage.FORMED
                                        ? Optional.<String>empty()
                                        : Optional.of(member.node().value())))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> asked.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList());
    }

    public CompletableFuture<Void> transfer(NodeId id) {
        Optional<PeerId> peer = find(id).filter(node.getCurrentConf()::contains);
        if (peer.isEmpty()) {
            return refuse("node '" + id + "' does not vote and cannot lead");
        }
        com.alipay.sofa.jraft.Status status = node.transferLeadershipTo(peer.get());
        if (status.isOk()) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.failedFuture(status.getRaftError() == RaftError.EINVAL
                ? new AdminFailure(Kind.BUSY,
                        "this leader has not reached node '" + id + "' yet; ask again in a second")
                : failure(status));
    }

    public CompletableFuture<Void> snapshot() {
        long usable = Path.of(node.getOptions().getSnapshotUri()).toFile().getUsableSpace();
        return usable < ROOM_FOR_SNAPSHOT
                ? refuse("the disk has only " + (usable >> 20) + " MiB free, and a snapshot that fails stops the node")
                : run(node::snapshot);
    }

    private Optional<PeerId> find(NodeId id) {
        Configuration conf = node.getCurrentConf();
        return Stream.concat(conf.getPeers().stream(), conf.getLearners().stream())
                .filter(p -> PeerNames.member(p).node().equals(id)).findFirst();
    }

    /** Only a leader that changes nothing can tell: a learner that is being made a voter is in no configuration meanwhile. */
    private CompletableFuture<Void> noMember(String why) {
        return exclusively(() -> refuse(why));
    }

    private <T> CompletableFuture<T> exclusively(Supplier<CompletableFuture<T>> change) {
        if (!node.isLeader()) {
            return CompletableFuture.failedFuture(new AdminFailure(Kind.NOT_LEADER, "this node does not lead"));
        }
        if (!changing.compareAndSet(false, true)) {
            return CompletableFuture
                    .failedFuture(new AdminFailure(Kind.BUSY, "another change of membership is in flight"));
        }
        CompletableFuture<T> begun;
        try {
            begun = change.get();
        } catch (RuntimeException | Error e) {
            begun = CompletableFuture.failedFuture(e);
        }
        return begun.whenComplete((v, failure) -> changing.set(false));
    }

    private static CompletableFuture<Void> run(Consumer<Closure> change) {
        CompletableFuture<Void> future = new CompletableFuture<>();
        change.accept(status -> {
            if (status.isOk()) {
                future.complete(null);
            } else if (status.getRaftError() == RaftError.EPERM) {
                // the next leader may commit what this one appended before it stepped down
                future.completeExceptionally(new AdminFailure(Kind.FAILED, String.valueOf(status.getErrorMsg())));
            } else {
                future.completeExceptionally(failure(status));
            }
        });
        return future;
    }

    private static AdminFailure failure(com.alipay.sofa.jraft.Status status) {
        String detail = String.valueOf(status.getErrorMsg());
        if (status.getRaftError() == RaftError.EPERM) {
            return new AdminFailure(Kind.NOT_LEADER, detail);
        }
        return new AdminFailure(status.getRaftError() == RaftError.EBUSY ? Kind.BUSY : Kind.FAILED, detail);
    }

    private static <T> CompletableFuture<T> refuse(String why) {
        return CompletableFuture.failedFuture(new AdminFailure(Kind.REFUSED, why));
    }
}
