package io.althing.chaos.stores;

import io.althing.chaos.cluster.Waiting;
import io.althing.codec.Codecs;
import io.althing.raft.LeadershipListener;
import io.althing.raft.RaftNode;
import io.althing.raft.formation.ClusterSeeds;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.formation.RaftSettings;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.handover.Upgrade;
import io.althing.raft.registry.JraftStore;
import io.althing.raft.transport.LinkFaults;
import io.althing.raft.transport.LinkFaults.Direction;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.store.Ed25519Check;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Replicated registries in this process, each with files of its own and a loopback port; what they say to each other can be dropped. */
public final class Stores implements AutoCloseable {
    /** How long a store that hears no leader waits before it stands for election. */
    static final Duration ELECTION = Duration.ofMillis(400);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final RaftSettings QUICK = RaftSettings.defaults()
            .with(new RaftSettings.Timing(ELECTION, Duration.ofMillis(200), Duration.ofSeconds(2),
                    Duration.ofSeconds(2)));

    private final Path directory;
    private final ClusterSeeds genesis;
    private final Map<String, JraftStore> running = new ConcurrentHashMap<>();
    private volatile Predicate<Message> dropped = message -> false;

    /**
     * What one store is about to send.
     *
     * @param to who receives a request; an address for an answer
     * @param number its kind in {@code MessageTable}
     */
    record Message(String from, Direction direction, String to, int number) {}

    private Stores(Path directory, ClusterSeeds genesis) {
        this.directory = directory;
        this.genesis = genesis;
    }

    /** The stores of these names on a directory; none runs yet. */
    public static Stores on(Path directory, List<String> names) throws IOException {
        List<Member> members = new ArrayList<>();
        List<String> ports = ports(directory.resolveSibling("ports"), names.size());
        for (int i = 0; i < names.size(); i++) {
            members.add(new Member(new NodeId(names.get(i)), new Region("eu-west"),
                    new HostPort("127.0.0.1", Integer.parseInt(ports.get(i)))));
        }
        return new Stores(directory, new ClusterSeeds("stores", members));
    }

    /** An address is part of a store's identity, so it is drawn once; that it is kept is promised by nobody, so it lies elsewhere. */
    private static List<String> ports(Path file, int count) throws IOException {
        if (!Files.exists(file)) {
            Files.write(file, FreePorts.draw(count).stream().map(String::valueOf).toList());
        }
        return Files.readAllLines(file);
    }

    /** Where a store keeps its files. */
    static Path files(Path directory, String name) {
        return directory.resolve(name).resolve("data");
    }

    /** Starts these at the same time: on their first start they wait for each other. */
    public void start(List<String> names) throws IOException {
        List<CompletableFuture<Void>> starts = names.stream().map(name -> CompletableFuture.runAsync(() -> open(name),
                task -> Thread.ofPlatform().start(task))).toList();
        try {
            starts.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw new IOException("a store does not start: " + e.getCause(), e);
        }
    }

    private void open(String name) {
        Member self = genesis.seed(new NodeId(name)).orElseThrow();
        var config = RaftNodeConfig.direct(self, genesis, files(directory, name), QUICK);
        LinkFaults links = (direction, peer, number) -> dropped.test(new Message(name, direction, peer, number))
                ? LinkFaults.Fate.DROP
                : LinkFaults.Fate.DELIVER;
        var hooks = new RaftNode.Hooks(InstantSource.system(), new SecureRandom(), LeadershipListener.none(),
                error -> Runtime.getRuntime().halt(1), links, Upgrade.unguarded());
        try {
            var store = new JraftStore(config, new Registry(new Ed25519Check()), Codecs.create(), hooks);
            running.put(name, store);
            store.start();
        } catch (IOException | StartRefused | InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    /** A store that was started. */
    public JraftStore store(String name) {
        return Objects.requireNonNull(running.get(name), name);
    }

    /** From now on these messages do not arrive, and all others do. */
    void drop(Predicate<Message> messages) {
        dropped = messages;
    }

    /** Which of these leads, once one does. */
    public String awaitLeader(List<String> among) throws InterruptedException {
        return Waiting.value("one of " + among + " leads", PATIENCE,
                () -> among.stream().filter(name -> store(name).status().leads()).findFirst());
    }

    @Override
    public void close() {
        running.values().forEach(JraftStore::close);
    }
}
