package io.althing.raft;

import com.alipay.sofa.jraft.NodeManager;
import io.althing.raft.formation.ClusterSeeds;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.PeerNames;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.formation.RaftSettings;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.handover.Handover;
import io.althing.raft.machine.Committed;
import io.althing.raft.machine.FatalError;
import io.althing.raft.transport.NodeCertificates;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.RaftTransport;
import io.althing.raft.transport.TlsFiles;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A cluster in this process: each node with its own directory and loopback port. */
public final class RaftTestCluster implements AutoCloseable {
    /** The system may offer a port again as soon as it is let go. */
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Raft's name of the cluster. */
    public static final String GROUP = Handover.group("test", 1);

    private final Path root;
    private final ClusterSeeds genesis;
    private RaftSettings settings;
    private final Map<NodeId, Map<NodeId, HostPort>> dialMaps = new TreeMap<>();
    private final Map<NodeId, RaftNode<String>> nodes = new ConcurrentHashMap<>();
    private final Map<NodeId, HeapMachine> machines = new ConcurrentHashMap<>();
    private final Map<NodeId, FatalError> fatal = new ConcurrentHashMap<>();
    private final Map<NodeId, List<String>> leadership = new ConcurrentHashMap<>();
    private Optional<NodeCertificates> authority = Optional.empty();
    private Optional<Path> bulk = Optional.empty();
    private Supplier<HeapMachine> machineKind = HeapMachine::new;
    private InstantSource clock = InstantSource.system();
    private Function<RaftNodeConfig, Optional<RaftTransport>> transports = config -> Optional.empty();

    private RaftTestCluster(Path root, ClusterSeeds genesis, RaftSettings settings) {
        this.root = root;
        this.genesis = genesis;
        this.settings = settings;
    }

    /** Seeds named {@code n1}, {@code n2}, …, each in a region of its own, that will speak TLS; nothing is started. */
    public static RaftTestCluster of(int seeds, Path root) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= seeds; i++) {
            members.add(member("n" + i));
        }
        return new RaftTestCluster(root, new ClusterSeeds("test", members), quick()).secure();
    }

    /** A member on a free loopback port. */
    public static Member member(String name) {
        return new Member(new NodeId(name), new Region("region-" + name), new HostPort("127.0.0.1", FreePorts.one()));
    }

    /** Elections in a few hundred milliseconds. */
    public static RaftSettings quick() {
        return RaftSettings.defaults()
                .with(new RaftSettings.Timing(Duration.ofMillis(800), Duration.ofMillis(500), Duration.ofSeconds(2),
                        Duration.ofSeconds(2)));
    }

    public ClusterSeeds genesis() {
        return genesis;
    }

    /** Nodes made from now on use that transport instead of the standard one. */
    public RaftTestCluster transport(Function<RaftNodeConfig, RaftTransport> choice) {
        transports = choice.andThen(Optional::of);
        return this;
    }

    /** Every node started from now on is stamped by this clock when it leads. */
    public RaftTestCluster clock(InstantSource other) {
        clock = other;
        return this;
    }

    /** From its next start, {@code from} reaches {@code to} at that port. */
    public void dial(String from, String to, int port) {
        dialMaps.computeIfAbsent(new NodeId(from), n -> new TreeMap<>()).put(new NodeId(to),
                new HostPort("127.0.0.1", port));
    }

    public RaftTestCluster startAll() {
        List<CompletableFuture<Void>> starts = genesis.seeds().stream()
                .map(seed -> CompletableFuture.runAsync(() -> start(seed),
                        r -> Thread.ofPlatform().start(r)))
                .toList();
        starts.forEach(CompletableFuture::join);
        return this;
    }

    /** For tests that count on one leader: it is elected at once, and a stall of the machine of a few seconds does not unseat it. */
    public RaftTestCluster startSteady() {
        Duration seconds = Duration.ofSeconds(5);
        return settings(settings.with(new RaftSettings.Timing(seconds, Duration.ofMillis(500), seconds, seconds)))
                .startAll().electAtOnce();
    }

    public void start(String name) {
        start(genesis.seed(new NodeId(name)).orElseThrow());
    }

    public RaftNode<String> start(Member member) {
        try {
            RaftNode<String> node = prepare(member);
            node.start();
            return node;
        } catch (IOException | StartRefused | InterruptedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** A node with everything set, not started. */
    public RaftNode<String> prepare(Member member) {
        RaftNodeConfig config = new RaftNodeConfig(member, genesis, dir(member.node().value()),
                new RaftNodeConfig.Network(member.address(), dialMaps.getOrDefault(member.node(), Map.of()),
                        certificate(member)),
                settings);
        HeapMachine machine = machines.computeIfAbsent(member.node(),
                n -> bulk.map(machineKind.get()::carrying).orElseGet(machineKind));
        RaftNode.Hooks hooks = new RaftNode.Hooks(clock, RandomGenerator.of("SecureRandom"), listener(member.node()),
                error -> fatal.put(member.node(), error));
        RaftNode<String> node = transports.apply(config)
                .map(t -> new RaftNode<>(config, machine, new HeapMachine.Codec(), hooks, t))
                .orElseGet(() -> new RaftNode<>(config, machine, new HeapMachine.Codec(), hooks));
        nodes.put(member.node(), node);
        return node;
    }

    private LeadershipListener listener(NodeId id) {
        List<String> log = leadership.computeIfAbsent(id, n -> Collections.synchronizedList(new ArrayList<>()));
        return new LeadershipListener() {
            @Override
            public void leading(long term) {
                log.add("leading " + term + (Objects.requireNonNull(nodes.get(id)).fenced() ? ", not found" : ""));
            }

            @Override
            public void stopped(long term) {
                log.add("stopped " + term);
            }
        };
    }

    /** Nodes started from now on speak plaintext. */
    public RaftTestCluster plaintext() {
        authority = Optional.empty();
        return this;
    }

    /** Nodes made from now on run by other settings. */
    RaftTestCluster settings(RaftSettings other) {
        settings = other;
        return this;
    }

    /** Machines made from now on keep neither entries nor request ids. */
    RaftTestCluster forgetful() {
        machineKind = () -> new HeapMachine().forgetful();
        return this;
    }

    /** Snapshots of machines made from now on also hold that directory's files. */
    RaftTestCluster carrying(Path files) {
        bulk = Optional.of(files);
        return this;
    }

    private RaftTestCluster secure() {
        authority = Optional.of(NodeCertificates.create("test authority", Duration.ofDays(1), InstantSource.system(),
                new SecureRandom()));
        return this;
    }

    private Optional<TlsFiles> certificate(Member member) {
        return authority.map(a -> issue(a, member));
    }

    /** Gives a member a new certificate and key in its files. */
    TlsFiles issue(NodeCertificates by, Member member) {
        Path pki = root.resolve("pki-" + member.node());
        TlsFiles files = new TlsFiles(pki.resolve("node.pem"), pki.resolve("node.key"), pki.resolve("authorities.pem"));
        try {
            by.issue(new PeerIdentity(genesis.clusterId(), member.region().value(), member.node().value()),
                    Duration.ofHours(1), files);
            return files;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    NodeCertificates authority() {
        return authority.orElseThrow();
    }

    public Path dir(String name) {
        return root.resolve(name);
    }

    public RaftNode<String> node(String name) {
        return Objects.requireNonNull(nodes.get(new NodeId(name)), name);
    }

    public HeapMachine machine(String name) {
        return Objects.requireNonNull(machines.get(new NodeId(name)), name);
    }

    /** The next start of that node finds an empty state machine. */
    public void forgetState(String name) {
        machines.remove(new NodeId(name));
    }

    public Optional<FatalError> fatal(String name) {
        return Optional.ofNullable(fatal.get(new NodeId(name)));
    }

    /** What that node's leadership listener was told, oldest first. */
    public List<String> leadership(String name) {
        return List.copyOf(leadership.getOrDefault(new NodeId(name), List.of()));
    }

    public void stop(String name) {
        node(name).stop();
    }

    /** The name of a node that leads and that a majority of the running nodes follow. */
    public String awaitLeader() {
        return awaitPresent("a leader", this::agreedLeader);
    }

    private Optional<String> agreedLeader() {
        for (RaftNode<String> node : nodes.values()) {
            Status status = node.status();
            if (status.role() == Status.Role.LEADER) {
                long following = nodes.values().stream().map(RaftNode::status)
                        .filter(s -> s.leader().filter(l -> l.node().equals(status.self())).isPresent()
                                && s.term() == status.term())
                        .count();
                if (following > genesis.seeds().size() / 2) {
                    return Optional.of(status.self().value());
                }
            }
        }
        return Optional.empty();
    }

    /** Elects quickly until all seeds follow one leader. From then on the election timeout is that of the settings. */
    RaftTestCluster electAtOnce() {
        electionTimeout(quick().timing().election());
        await("a leader that all follow", () -> {
            if (!allFollow()) {
                return false;
            }
            electionTimeout(settings.timing().election());
            boolean stillLeads = allFollow();
            if (!stillLeads) {
                electionTimeout(quick().timing().election());
            }
            return stillLeads;
        });
        return this;
    }

    private boolean allFollow() {
        return agreedLeader().isPresent()
                && nodes.values().stream().map(node -> node.status().leader()).distinct().count() == 1;
    }

    private void electionTimeout(Duration timeout) {
        genesis.seeds().forEach(seed -> NodeManager.getInstance().get(GROUP, PeerNames.peer(seed))
                .resetElectionTimeoutMs(Math.toIntExact(timeout.toMillis())));
    }

    /** Some running node that follows a leader. */
    public String awaitFollower() {
        return awaitPresent("a follower",
                () -> agreedLeader().flatMap(leader -> nodes.values().stream().map(RaftNode::status)
                        .filter(s -> s.role() == Status.Role.FOLLOWER
                                && s.leader().filter(l -> l.node().value().equals(leader)).isPresent())
                        .map(s -> s.self().value()).findFirst()));
    }

    private static String awaitPresent(String what, Supplier<Optional<String>> source) {
        List<String> found = new ArrayList<>();
        await(what, () -> source.get().map(found::add).orElse(false));
        return found.getLast();
    }

    /** Commits a value through that node. */
    public Committed<String> put(String through, String requestId, String key, String value) {
        return get(node(through).propose(HeapMachine.put(requestId, key, value), false, PATIENCE));
    }

    /**
     * Writes {@code k} as "round 0" to "round 2" and has each running node take a snapshot after each write. A log is cut at the snapshot
     * before the newest, so a node that is stopped now needs a snapshot, whoever leads when it returns.
     */
    void cutLogs() {
        List<String> running = nodes.values().stream().map(RaftNode::status)
                .filter(status -> status.role() != Status.Role.STOPPED).map(status -> status.self().value()).toList();
        for (int round = 0; round < 3; round++) {
            long last = put(running.getFirst(), "round-" + round, "k", "round " + round).index();
            for (String name : running) {
                await("the entry on " + name, () -> node(name).status().positions().applied() >= last);
                get(node(name).snapshotNow());
            }
        }
    }

    public static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get(PATIENCE.toSeconds() + 5, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits for a condition, looking every few milliseconds. */
    public static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("waited " + PATIENCE.toSeconds() + " s in vain for " + what);
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    @Override
    public void close() {
        nodes.values().forEach(RaftNode::stop);
    }
}
