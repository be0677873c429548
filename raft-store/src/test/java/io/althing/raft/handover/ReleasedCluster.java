package io.althing.raft.handover;

import io.althing.codec.Codecs;
import io.althing.files.DurableFiles;
import io.althing.raft.LeadershipListener;
import io.althing.raft.RaftNode;
import io.althing.raft.RaftTestCluster;
import io.althing.raft.formation.ClusterSeeds;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.registry.JraftStore;
import io.althing.raft.transport.LinkFaults;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.store.Ed25519Check;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Three nodes of this build, in this process, on what a cluster of release 601a7ae6c left. ap-south was stopped at log entry 1687; the others wrote on,
 * then eu-west was killed and us-east stopped. {@code backup.gz} is the state of an earlier backup. All data are invented.
 */
public final class ReleasedCluster implements AutoCloseable {
    public static final Member US = Member.parse("us-east-1.us-east@127.0.0.1:9502");
    public static final Member EU = Member.parse("eu-west-1.eu-west@127.0.0.1:9512");
    public static final Member AP = Member.parse("ap-south-1.ap-south@127.0.0.1:9522");
    public static final List<Member> VOTERS = List.of(US, EU, AP);
    /** An audit log's size and root that the release gave. */
    public static final long AUDIT_SIZE = 357;
    public static final String AUDIT_ROOT = "0x7vu/xvj/ykU/K07K6S+NQJ3oiBgnL4sR2yJ75Vp1k=";
    public static final Codecs CODECS = Codecs.create();

    private static final byte[] SEALED = "sealed\n".getBytes(StandardCharsets.UTF_8);

    /** Is no member, and has no data. */
    final Member joiner = new Member(new NodeId("sa-east-1"), new Region("sa-east"),
            new HostPort("127.0.0.1", FreePorts.one()));
    private final Path root;
    /** The ports of the members' names are not used. */
    private final Map<NodeId, HostPort> addresses = new HashMap<>(Map.of(joiner.node(), joiner.address()));
    private final Map<Member, Running> nodes = new ConcurrentHashMap<>();
    private final Map<Member, Boolean> paused = new ConcurrentHashMap<>();
    private volatile Set<NodeId> lost = Set.of();

    private record Running(JraftStore store, CompletableFuture<Void> started) {}

    /** On a directory that {@link #unpack} has filled. */
    public ReleasedCluster(Path root) {
        this.root = root;
        VOTERS.forEach(voter -> addresses.put(voter.node(), new HostPort("127.0.0.1", FreePorts.one())));
    }

    public static Path unpack(Path root) throws IOException {
        try (InputStream file = ReleasedCluster.class.getResourceAsStream("release-601a7ae6c.zip");
                var zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path to = root.resolve(entry.getName());
                Files.createDirectories(to.getParent());
                Files.copy(zip, to);
            }
        }
        return root;
    }

    public static Path data(Path root, Member member) {
        return root.resolve(member.region().value());
    }

    HostPort address(Member member) {
        return Objects.requireNonNull(addresses.get(member.node()));
    }

    /** Nodes started from now on do not wait for these. */
    void declareLost(Member... members) {
        lost = Set.copyOf(Stream.of(members).map(Member::node).toList());
    }

    /** What the member tells agents; empty before it has asked the others. */
    Optional<Boolean> paused(Member member) {
        return Optional.ofNullable(paused.get(member));
    }

    public boolean isSealed(Member member) {
        try {
            Path format = data(root, member).resolve("format");
            return Files.exists(format) && Files.readString(format).startsWith("sealed");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Completes when the node takes part in Raft. */
    public CompletableFuture<Void> start(Member member) throws IOException {
        return start(member, new Registry(new Ed25519Check()));
    }

    CompletableFuture<Void> start(Member member, Registry build) throws IOException {
        Path data = data(root, member);
        var config = new RaftNodeConfig(member, new ClusterSeeds("local", VOTERS), data,
                new RaftNodeConfig.Network(address(member), addresses),
                RaftTestCluster.quick());
        var upgrade = new Upgrade(isSealed(member), () -> DurableFiles.replace(data.resolve("format"), SEALED),
                () -> 0, lost, now -> paused.put(member, now));
        var store = new JraftStore(config, build, CODECS, new RaftNode.Hooks(InstantSource.system(),
                new SecureRandom(), LeadershipListener.none(), _ -> {}, LinkFaults.none(), upgrade));
        var started = new CompletableFuture<Void>();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                store.start();
                started.complete(null);
            } catch (Exception e) {
                started.completeExceptionally(e);
            }
        });
        nodes.put(member, new Running(store, started));
        return started;
    }

    /** Starts the members, and waits for all that were started. */
    public void run(List<Member> members) throws IOException {
        for (Member member : members) {
            var _ = start(member);
        }
        nodes.values().forEach(node -> RaftTestCluster.get(node.started()));
    }

    public JraftStore store(Member member) {
        return Objects.requireNonNull(nodes.get(member)).store();
    }

    void stop(Member member) {
        Running node = Objects.requireNonNull(nodes.remove(member));
        node.store().raft().stop();
        node.started().exceptionally(_ -> null).join();
        node.store().close();
    }

    @Override
    public void close() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }
}
