package io.althing.node.storage;

import io.althing.audit.ColdStore;
import io.althing.audit.DirectoryColdStore;
import io.althing.files.OwnerOnly;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.command.Activity;
import io.althing.resource.audit.Archive;
import io.althing.store.ActivityLog;
import io.althing.store.AuditArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves a node's oldest audit entries to its cold store, a few bundles a minute or as asked, if the configuration names one. */
public final class ArchiveWatch implements Archive, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveWatch.class);
    private static final int MOST_AT_ONCE = 256;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("audit-archive").daemon(true).factory());
    private final JraftStore store;
    private final ActivityLog activity;
    private final Optional<NodeConfig.Cold> cold;

    private ArchiveWatch(JraftStore store, Optional<NodeConfig.Cold> cold, ActivityLog activity) {
        this.activity = activity;
        this.store = store;
        this.cold = cold;
    }

    /** The cold store of the configuration. */
    public static Optional<ColdStore> store(NodeConfig config) {
        return config.audit().cold()
                .map(cold -> new TimedColdStore(new DirectoryColdStore(cold.directory()), PATIENCE));
    }

    /**
     * Begins.
     *
     * @throws ConfigException if entries were moved before and the configuration names no cold store
     */
    public static ArchiveWatch start(NodeConfig config, JraftStore store, ActivityLog activity) throws ConfigException {
        if (store.coldEntries() > 0 && store.archive().isEmpty()) {
            throw new ConfigException("the oldest " + store.coldEntries()
                    + " audit entries were moved to a cold store: name it under audit.cold");
        }
        var watch = new ArchiveWatch(store, config.audit().cold(), activity);
        watch.cold.ifPresent(place -> watch.thread.execute(() -> closeToOthers(place.directory())));
        var _ = watch.thread.scheduleWithFixedDelay(
                () -> watch.cold.ifPresentOrElse(place -> watch.moveOld(place.keep()), watch::warnOfMoved), 10, 60,
                TimeUnit.SECONDS);
        return watch;
    }

    /** Not while the node starts: the directory may be on a volume that hangs. */
    private static void closeToOthers(Path directory) {
        try {
            if (Files.isDirectory(directory) && !OwnerOnly.close(directory)) {
                LOG.warn("other accounts may read the cold store, since this user cannot give {} the mode 700",
                        directory);
            }
        } catch (IOException e) {
            LOG.warn("the cold store cannot be closed to other accounts: {}", e.toString());
        }
    }

    /** Another node's snapshot brings a state that lacks what that node has moved. */
    private void warnOfMoved() {
        if (store.coldEntries() > 0) {
            LOG.warn(
                    "this node got its state from a node that has moved the oldest {} audit entries to a cold store. It"
                            + " cannot serve them, and will not start again without one: fill a directory with `althing audit"
                            + " archive refill DIR`, and name it under audit.cold",
                    store.coldEntries());
        }
    }

    private synchronized void moveOld(long keep) {
        long before = store.coldEntries();
        try {
            archive().moveOn(keep, MOST_AT_ONCE);
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("audit entries could not be moved to the cold store, trying again in a minute: {}",
                    e.toString());
        }
        noteMoved(before, Optional.empty());
    }

    @Override
    public Standing standing() {
        return new Standing(store.audit().size(), store.coldEntries(),
                cold.map(place -> new Store(place.directory().toString(), place.keep())));
    }

    @Override
    public synchronized AuditArchive.Moved move(long keep, int most, String caller) throws IOException {
        long before = store.coldEntries();
        try {
            return archive().move(keep, most);
        } finally {
            noteMoved(before, Optional.of(caller));
        }
    }

    private void noteMoved(long before, Optional<String> caller) {
        long after = store.coldEntries();
        if (after > before) {
            activity.note(Activity.Kind.ENTRIES_ARCHIVED, caller, before + " to " + (after - 1));
        }
    }

    private AuditArchive archive() throws IOException {
        return store.archive().orElseThrow(() -> new IOException("this node has no cold store"));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
