package io.althing.raft.member;

import static io.althing.raft.RaftTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.althing.raft.HeldTransport;
import io.althing.raft.RaftNode;
import io.althing.raft.RaftTestCluster;
import io.althing.raft.Status;
import io.althing.raft.Transports;
import io.althing.raft.formation.Member;
import io.althing.raft.transport.LinkFaults;
import io.althing.registry.values.NodeId;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipChangesTest {
    private final Path dir;

    MembershipChangesTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void a_joiner_is_a_learner_first_and_then_votes() {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            String leader = cluster.awaitLeader();
            cluster.put(leader, "r1", "a", "1");
            Member joiner = RaftTestCluster.member("n4");
            refused(cluster.node(leader).addLearner(joiner), "does not answer");
            cluster.start(joiner);
            assertThat(cluster.node("n4").status().role()).isEqualTo(Status.Role.LEARNER);
            RaftTestCluster.get(cluster.node(leader).addLearner(joiner));
            assertThat(cluster.node(leader).status().members()).contains(new Status.MemberStatus(joiner, false));
            await("the learner to apply", () -> cluster.machine("n4").get("a").equals("1"));
            RaftTestCluster.get(cluster.node("n4").readIndex(RaftTestCluster.PATIENCE));
            RaftTestCluster.get(cluster.node(leader).makeVoter(joiner.node()));
            assertThat(cluster.node(leader).status().members()).contains(new Status.MemberStatus(joiner, true))
                    .hasSize(4);
            await("the joiner to know that it votes", () -> cluster.node("n4").status().role() == Status.Role.FOLLOWER);
            refused(cluster.node(leader).makeVoter(joiner.node()), "votes already");
            refused(cluster.node(leader).addLearner(joiner), "is a member already");
        }
    }

    @Test
    void a_learner_on_its_way_to_a_vote_is_not_taken_for_a_stranger() {
        var slow = new AtomicBoolean();
        var released = new CompletableFuture<Boolean>();
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            RaftNode<String> leader = cluster.node(cluster.awaitLeader());
            RaftNode<String> follower = cluster.node(cluster.awaitFollower());
            Member joiner = RaftTestCluster.member("n4");
            cluster.transport(config -> new HeldTransport(Transports.standard(config, LinkFaults.none()),
                    Map.of(AppendEntriesRequest.class, () -> {
                        if (slow.get()) {
                            released.join();
                        }
                    }))).start(joiner);
            RaftTestCluster.get(leader.addLearner(joiner));
            await("the follower to know the learner", () -> follower.status().members().size() == 4);
            slow.set(true);
            var _ = leader.makeVoter(joiner.node());
            try {
                await("the learner to leave", () -> follower.status().members().size() == 3);

                refused(leader.removeMember(joiner.node()), "in flight");
                refused(leader.makeVoter(joiner.node()), "in flight");
                refused(follower.removeMember(joiner.node()), "does not lead");
            } finally {
                released.complete(true);
            }
        }
    }

    @Test
    void voters_are_removed_one_by_one_but_never_to_a_single_one() {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            String leader = cluster.awaitLeader();
            String out = cluster.awaitFollower();
            RaftTestCluster.get(cluster.node(leader).removeMember(new NodeId(out)));
            assertThat(cluster.node(leader).status().members()).hasSize(2);
            cluster.stop(out);
            cluster.put(leader, "r1", "a", "1");
            refused(cluster.node(leader).removeMember(new NodeId(leader)), "would leave a single voter");
            refused(cluster.node(leader).removeMember(new NodeId(out)), "is no member");
        }
    }

    @Test
    void while_a_voter_is_down_only_that_one_is_removed() {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            String leader = cluster.awaitLeader();
            String down = cluster.awaitFollower();
            cluster.stop(down);

            Stream.of("n1", "n2", "n3").filter(name -> !name.equals(down))
                    .forEach(needed -> refused(cluster.node(leader).removeMember(new NodeId(needed)),
                            "would have no quorum; first start or replace " + down));

            RaftTestCluster.get(cluster.node(leader).removeMember(new NodeId(down)));
            cluster.put(leader, "r1", "a", "1");
        }
    }

    @Test
    void a_voter_that_waits_on_an_empty_directory_counts_as_down() throws Exception {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            RaftNode<String> leader = cluster.node(cluster.awaitLeader());
            String needed = cluster.awaitFollower();
            Member wiped = cluster.genesis().seeds().stream().filter(seed -> !seed.node().value().equals(needed)
                    && !seed.node().equals(leader.status().self())).findFirst().orElseThrow();
            String name = wiped.node().value();
            cluster.stop(name);
            cluster.forgetState(name);
            Files.move(cluster.dir(name), dir.resolve("unmounted"));
            // the nodes that it asks before its first start were replaced long ago
            cluster.dial(name, needed, FreePorts.one());
            cluster.dial(name, leader.status().self().value(), FreePorts.one());
            var start = new FutureTask<>(() -> cluster.start(wiped));
            Thread starting = Thread.ofPlatform().start(start);
            try {
                await(name + " to answer", () -> listens(wiped));

                refused(leader.removeMember(new NodeId(needed)), "first start or replace " + name);
            } finally {
                starting.interrupt();
                starting.join();
            }
        }
    }

    private static boolean listens(Member member) {
        try (var _ = new Socket(member.address().host(), member.address().port())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void leadership_moves_where_it_is_asked_to() {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            String old = cluster.awaitLeader();
            String next = cluster.awaitFollower();
            refused(cluster.node(old).transferLeadership(new NodeId("nobody")), "does not vote");
            assertThat(cluster.node(next).transferLeadership(new NodeId(next))).failsWithin(RaftTestCluster.PATIENCE)
                    .withThrowableOfType(ExecutionException.class).withMessageContaining("Not a leader");
            RaftTestCluster.get(cluster.node(old).transferLeadership(new NodeId(next)));
            await(next + " to lead", () -> cluster.node(next).status().role() == Status.Role.LEADER);
            cluster.put(old, "r1", "a", "1");
            long term = cluster.node(next).status().term();
            await("the listener to hear of it", () -> cluster.leadership(next).contains("leading " + term));
            assertThat(cluster.leadership(old)).anyMatch(l -> l.startsWith("stopped"));
        }
    }

    private static void refused(CompletableFuture<Void> change, String why) {
        assertThat(change).failsWithin(RaftTestCluster.PATIENCE).withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(AdminFailure.class).withMessageContaining(why);
    }
}
