package io.althing.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.althing.audit.json.CanonicalJson;
import io.althing.codec.Codecs;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.store.DigestMark;
import io.althing.store.ForwardingStore;
import io.althing.store.Levels;
import io.althing.store.MemoryStore;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaCheckTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private final AtomicInteger asked = new AtomicInteger();
    private volatile boolean silent;
    private volatile List<NodeId> voters = List.of(A, B);
    private volatile Digests answer = new Digests(B, List.of(new DigestMark(7, Sha256.of("b"))));
    private HttpServer peer;

    /** Another replica became something else at the same index. */
    @BeforeEach
    void b_differs() throws IOException {

        peer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        peer.createContext("/", exchange -> {
            asked.incrementAndGet();
            byte[] digests = CanonicalJson.write(answer.json());
            exchange.sendResponseHeaders(silent ? 503 : 200, digests.length);
            exchange.getResponseBody().write(digests);
            exchange.close();
        });
        peer.start();
    }

    @AfterEach
    void stop() {
        peer.stop(0);
    }

    private RegistryStore store() {
        var memory = new MemoryStore(A, new Registry((key, statement, signature) -> true), Codecs.create(),
                InstantSource.system());
        return new ForwardingStore(memory) {
            @Override
            public StoreStatus status() {
                return new StoreStatus(A, Optional.of(A), true, 1, 7, 7, Duration.ZERO, Duration.ZERO, 0,
                        Sha256.of("a"),
                        voters.stream().map(node -> new StoreStatus.MemberStatus(node, node.value(), true)).toList(),
                        new Levels(2, 2), false);
            }
        };
    }

    private static Replica replica() {
        return new Replica() {
            @Override
            public List<DigestMark> recentDigests() {
                return List.of(new DigestMark(7, Sha256.of("a")));
            }

            @Override
            public void fence(String why) {
                throw new AssertionError(why);
            }
        };
    }

    @Test
    void nothing_is_promoted_while_replicas_differ_without_a_majority_also_when_one_of_them_is_silent() {
        var peers = new Peers(List.of(URI.create("http://127.0.0.1:" + peer.getAddress().getPort())), Optional.empty(),
                Optional.empty());
        try (RegistryStore store = store(); var check = new ReplicaCheck(store, replica(), peers)) {
            check.start(Duration.ofMillis(1));
            RaftTestCluster.await("the difference is seen", () -> check.doubt().isPresent());
            silent = true;
            int before = asked.get();
            RaftTestCluster.await("two comparisons without an answer", () -> asked.get() > before + 2);
            assertThat(check.doubt()).isPresent();
            voters = List.of(A);
            RaftTestCluster.await("the other one is no voter any more", () -> check.doubt().isEmpty());
        }
    }

    @Test
    void a_majority_ends_the_doubt_although_the_replica_that_differed_has_stopped() {
        var third = new NodeId("c");
        voters = List.of(A, B, third);
        var peers = new Peers(List.of(URI.create("http://127.0.0.1:" + peer.getAddress().getPort())), Optional.empty(),
                Optional.empty());
        try (RegistryStore store = store(); var check = new ReplicaCheck(store, replica(), peers)) {
            check.start(Duration.ofMillis(1));
            RaftTestCluster.await("the difference is seen", () -> check.doubt().isPresent());
            answer = new Digests(third, replica().recentDigests());
            RaftTestCluster.await("two of three agree", () -> check.doubt().isEmpty());
        }
    }
}
