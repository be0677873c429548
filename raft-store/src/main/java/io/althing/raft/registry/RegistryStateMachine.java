package io.althing.raft.registry;

import io.althing.codec.Codecs;
import io.althing.raft.formation.Member;
import io.althing.raft.handover.ConvertibleState;
import io.althing.raft.machine.ReplicatedStateMachine;
import io.althing.registry.Table;
import io.althing.registry.rules.Registry;
import io.althing.rocks.RocksKeyValue;
import io.althing.store.Applier;
import io.althing.store.LogRecord;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StateMigration;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueFault;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry under the log: hands committed entries to the {@link Applier} over RocksDB, takes and installs snapshots. Raft calls it on
 * one thread; reading is for any.
 */
final class RegistryStateMachine implements ReplicatedStateMachine<Receipt>, ConvertibleState, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryStateMachine.class);
    private static final Duration SYNCED_EVERY = Duration.ofSeconds(1);

    private final StateHome home;
    private final Registry registry;
    private final Codecs codecs;
    private final Consumer<RegistryStore.AppliedNotice> onApplied;
    private final ScheduledExecutorService syncing = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("state-sync").factory());
    private volatile Replica replica;
    private long syncedIndex;

    /** One open state. */
    private record Replica(KeyValue values, Applier applier, long handedOverAt) {}

    RegistryStateMachine(Path directory, Registry registry, Codecs codecs,
            Consumer<RegistryStore.AppliedNotice> onApplied) throws IOException {
        this.home = new StateHome(directory);
        this.registry = registry;
        this.codecs = codecs;
        this.onApplied = onApplied;
        this.replica = open(home.current());
        var _ = syncing.scheduleWithFixedDelay(this::sync, SYNCED_EVERY.toMillis(), SYNCED_EVERY.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** What a loss of power takes from the state is applied again from the log before this node can lead: a second's work at most. */
    private void sync() {
        try {
            Replica now = replica;
            long applied = now.applier().appliedIndex();
            if (applied != syncedIndex) {
                now.values().sync();
                syncedIndex = applied;
            }
        } catch (KeyValueFault e) {
            LOG.error("the state cannot be synced to disk; this node stops itself at the next entry", e);
        } catch (RuntimeException | Error e) {
            LOG.error("the state could not be synced to disk, trying again in {}", SYNCED_EVERY, e);
        }
    }

    private Replica open(Path directory) {
        KeyValue values = RocksKeyValue.open(directory);
        try {
            return new Replica(values, new Applier(values, registry, codecs), StateMigration.index(values));
        } catch (RuntimeException e) {
            values.close();
            throw e;
        }
    }

    KeyValue.Snapshot snapshot() {
        return replica.values().snapshot();
    }

    Applier applier() {
        return replica.applier();
    }

    @Override
    public List<Receipt> apply(List<LogRecord> entries) {
        Applier applier = replica.applier();
        List<Receipt> receipts = new ArrayList<>(entries.size());
        for (Optional<Applier.Result> result : applier.apply(entries)) {
            receipts.add(result.map(Applier.Result::receipt).orElseThrow(
                    () -> new IllegalStateException("the log repeated an entry that was applied already")));
        }
        onApplied.accept(new RegistryStore.AppliedNotice(applier.appliedIndex(), applier.auditSize(),
                applier.changed(), applier.events()));
        return receipts;
    }

    @Override
    public Optional<String> objection(byte[] payload, Member sender) {
        return Forwarded.objection(codecs.proposals(), payload, sender);
    }

    @Override
    public long appliedIndex() {
        return replica.applier().appliedIndex();
    }

    @Override
    public void saveSnapshot(Path emptyDir) {
        replica.values().checkpoint(emptyDir);
    }

    @Override
    public void loadSnapshot(Path dir) throws IOException {
        Path fresh = home.next();
        copy(dir, fresh);
        Replica before = replica;
        Replica installed = open(fresh);
        home.use(fresh);
        replica = installed;
        before.values().close();
        home.removeStrangers();
        onApplied.accept(new RegistryStore.AppliedNotice(installed.applier().appliedIndex(),
                installed.applier().auditSize(), Set.copyOf(Table.all()), List.of()));
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(file.getFileName().toString());
                Files.copy(file, copy);
                try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                    channel.force(true);
                }
            }
        }
    }

    @Override
    public boolean ahead(long snapshotIndex) {
        return appliedIndex() >= snapshotIndex;
    }

    @Override
    public int rules() {
        return registry.level();
    }

    @Override
    public Optional<ConvertibleState> convertible() {
        return Optional.of(this);
    }

    /** Before the cluster is formed, which its first audit entry records, a state has no rules and holds only refusals. It counts as empty. */
    @Override
    public Position position() {
        Replica now = replica;
        long entries = now.applier().auditSize();
        return new Position(now.applier().levels().agreed(), entries == 0 ? 0 : now.applier().appliedIndex(), entries,
                now.handedOverAt());
    }

    @Override
    public void saveConverted(Path into, Path work) {
        saveSnapshot(work);
        try (KeyValue copy = RocksKeyValue.open(work)) {
            StateMigration.run(copy, codecs);
            copy.checkpoint(into);
        }
    }

    @Override
    public void close() {
        syncing.shutdown();
        replica.values().close();
    }
}
