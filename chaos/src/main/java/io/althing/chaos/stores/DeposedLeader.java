package io.althing.chaos.stores;

import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import io.althing.chaos.workload.LogReader;
import io.althing.chaos.workload.Recorder;
import io.althing.node.trust.GenesisFiles;
import io.althing.raft.registry.JraftStore;
import io.althing.raft.transport.LinkFaults.Direction;
import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;
import io.althing.store.AuditReader;
import io.althing.store.StoreStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Three stores whose leader is cut off and goes on being asked. It is asked to write as soon as it is alone, while it still takes itself for
 * the leader, and to read once the others have another leader and a newer value.
 */
final class DeposedLeader {
    private static final List<String> ALL = List.of("a", "b", "c");
    private static final int ROUNDS = 2;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** A store that is alone answers after so long, that it cannot. */
    private static final Duration ALONE = Duration.ofSeconds(2);

    private final Stores stores;
    private final Recorder recorder = new Recorder(System::nanoTime);
    private final RegisterClient client;

    DeposedLeader(Stores stores) {
        this.stores = stores;
        this.client = new RegisterClient(stores, recorder);
    }

    /** Plays it; what clients saw, and the log at the end. */
    static History on(Path directory) throws IOException, InterruptedException {
        Stores stores = Stores.on(directory, ALL);
        stores.start(ALL);
        return new DeposedLeader(stores).run();
    }

    private History run() throws IOException, InterruptedException {
        recorder.add(new Line.Header("deposed-leader", 1, "loopback", ALL, Stores.ELECTION.toMillis()));
        form(stores.awaitLeader(ALL));
        for (int round = 0; round < ROUNDS; round++) {
            depose(stores.awaitLeader(ALL));
        }
        client.write(stores.awaitLeader(ALL), PATIENCE).join();
        settle();
        return recorder.history();
    }

    private void form(String leader) {
        JraftStore store = stores.store(leader);
        var genesis = GenesisFiles.create("stores", "althing.io/stores", List.of("a.eu-west@127.0.0.1:1")).genesis();
        store.propose(RegisterClient.proposal("form", leader, Actor.Role.NODE, new Command.FormCluster(genesis)),
                PATIENCE).join();
        store.propose(RegisterClient.proposal("create", leader, Actor.Role.OPERATOR,
                new Command.CreateModel(RegisterClient.MODEL, "has a register", "olga")), PATIENCE).join();
    }

    private void depose(String leader) throws InterruptedException {
        client.write(leader, PATIENCE).join();
        List<String> others = ALL.stream().filter(name -> !name.equals(leader)).toList();
        long begin = recorder.now();
        stores.drop(message -> message.direction() == Direction.REQUEST
                && (message.from().equals(leader) || message.to().startsWith(leader + ".")));
        CompletableFuture<Void> alone = client.write(leader, ALONE);
        client.write(stores.awaitLeader(others), PATIENCE).join();
        client.read(leader, ALONE).join();
        alone.join();
        long healing = recorder.now();
        stores.drop(message -> false);
        recorder.add(new Line.FaultSpan("isolate-leader", leader, List.of(leader),
                new Line.Span(begin, healing, recorder.now())));
        client.read(leader, PATIENCE).join();
    }

    /** Waits until all have applied all there is, and adds what they then are, and the log. */
    private void settle() throws IOException, InterruptedException {
        List<StoreStatus> all = Waiting.value("all stores have applied the same log", PATIENCE,
                () -> Optional.of(ALL.stream().map(name -> stores.store(name).status()).toList())
                        .filter(now -> now.stream().flatMap(s -> Stream.of(s.appliedIndex(), s.lastIndex())).distinct()
                                .count() == 1));
        for (StoreStatus status : all) {
            AuditReader audit = stores.store(status.node().value()).audit();
            recorder.add(new Line.Replica(status.node().value(), status.appliedIndex(), status.chainDigest().toString(),
                    status.auditSize(), audit.head().root().toString()));
        }
        AuditReader audit = stores.store(ALL.getFirst()).audit();
        List<byte[]> entries = audit.entries(0, Math.toIntExact(audit.size()));
        for (int i = 0; i < entries.size(); i++) {
            recorder.add(LogReader.entry(i, entries.get(i)));
        }
    }
}
