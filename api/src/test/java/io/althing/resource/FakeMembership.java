package io.althing.resource;

import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.resource.cluster.Membership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Notes what it is asked for and does it, unless told to refuse. */
final class FakeMembership implements Membership {
    private final List<String> done = Collections.synchronizedList(new ArrayList<>());
    private volatile Optional<RuntimeException> refusal = Optional.empty();
    private volatile CompletableFuture<Void> removalBegins = new CompletableFuture<>();
    private volatile CompletableFuture<Void> removalEnds = CompletableFuture.completedFuture(null);

    /** Lets no removal end before {@code end}. The result is completed when one begins. */
    CompletableFuture<Void> holdRemovals(CompletableFuture<Void> end) {
        removalEnds = end;
        removalBegins = new CompletableFuture<>();
        return removalBegins;
    }

    List<String> done() {
        return List.copyOf(done);
    }

    void refuse(RuntimeException why) {
        refusal = Optional.of(why);
    }

    void allow() {
        refusal = Optional.empty();
    }

    @Override
    public CompletionStage<Void> transfer(NodeId node) {
        return act("transfer " + node);
    }

    @Override
    public CompletionStage<Void> addLearner(NodeId node, Region region, String peer) {
        return act("learner " + node + " " + peer);
    }

    @Override
    public CompletionStage<Void> makeVoter(NodeId node) {
        return act("voter " + node);
    }

    @Override
    public CompletionStage<Void> remove(NodeId node) {
        return act("remove " + node).thenCompose(done -> {
            removalBegins.complete(null);
            return removalEnds;
        });
    }

    @Override
    public String address(String text) {
        return HostPort.parse(text).toString();
    }

    @Override
    public Genesis.Member member(String peer) {
        Member member = Member.parse(peer);
        return new Genesis.Member(member.node(), member.region(), member.address().toString());
    }

    @Override
    public CompletionStage<Void> snapshot() {
        return act("snapshot");
    }

    private CompletionStage<Void> act(String what) {
        if (refusal.isPresent()) {
            return CompletableFuture.failedFuture(refusal.get());
        }
        done.add(what);
        return CompletableFuture.completedFuture(null);
    }
}
