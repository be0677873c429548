package io.althing.raft.log;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Requires;
import io.althing.raft.snapshot.SnapshotManifest;
import io.althing.rocks.FreshLog;
import io.althing.rocks.PowerLoss;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** JRaft's storages, and a window on the log's last configuration, which JRaft itself does not show while two are joint. */
public final class StorageFactory extends DefaultJRaftServiceFactory {
    private static final Logger LOG = LoggerFactory.getLogger(StorageFactory.class);

    /** No disk fills by what {@link FreshLog} leaves in this time. */
    private static final long LOOK_AT_DISK_NANOS = 20_000_000;

    private final Configuration seeds;
    private volatile ConfigurationManager configurations = new ConfigurationManager();
    private volatile LogId lastWritten = new LogId();
    private volatile Optional<VoteStorage> votes = Optional.empty();

    /** @param seeds the members before the log has any */
    public StorageFactory(Configuration seeds) {
        this.seeds = seeds;
    }

    private final class WatchedLogStorage extends RocksDBLogStorage {
        private final Path directory;
        private final FreshLog fresh;
        /** JRaft forgets an entry once it is applied, and asks for the term of the newest with every message. */
        private volatile @Nullable LogEntry newest;
        private long lookedAtDiskNanos = System.nanoTime() - LOOK_AT_DISK_NANOS;

        WatchedLogStorage(String path, RaftOptions raftOptions) {
            super(path, raftOptions);
            this.directory = Path.of(path);
            this.fresh = new FreshLog(directory);
        }

        @Override
        public boolean init(com.alipay.sofa.jraft.option.LogStorageOptions opts) {
            configurations = opts.getConfigurationManager();
            try {
                // JRaft drops old entries without a sync
                PowerLoss.syncLogs(directory);
            } catch (IOException e) {
                LOG.error("{} cannot be synced; check the disk", directory, e);
                return false;
            }
            return super.init(opts);
        }

        @Override
        public int appendEntries(List<LogEntry> entries) {
            renewLog();
            int written = super.appendEntries(entries);
            if (written > 0) {
                LogEntry last = entries.get(written - 1);
                newest = last;
                lastWritten = last.getId().copy();
            }
            return written;
        }

        @Override
        public @Nullable LogEntry getEntry(long index) {
            LogEntry known = newest;
            return known != null && known.getId().getIndex() == index ? known : super.getEntry(index);
        }

        @Override
        public boolean truncatePrefix(long firstIndexKept) {
            newest = null;
            return super.truncatePrefix(firstIndexKept);
        }

        @Override
        public boolean truncateSuffix(long lastIndexKept) {
            newest = null;
            return super.truncateSuffix(lastIndexKept);
        }

        @Override
        public boolean reset(long nextLogIndex) {
            newest = null;
            return super.reset(nextLogIndex);
        }

        @Override
        public synchronized void shutdown() {
            super.shutdown();
        }

        /** Never beside {@link #shutdown}, which frees the database; JRaft resets it on the thread that appends. */
        private synchronized void renewLog() {
            long now = System.nanoTime();
            if (now - lookedAtDiskNanos >= LOOK_AT_DISK_NANOS) {
                lookedAtDiskNanos = now;
                LogStorageOptions.renewIfDue(this, fresh);
            }
        }
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
        var storage = new VoteStorage(Path.of(uri));
        votes = Optional.of(storage);
        return storage;
    }

    /** The term that was on disk at the start. */
    public long termFound() {
        return votes.map(VoteStorage::termFound).orElse(0L);
    }

    public long termOnDisk() {
        return votes.map(VoteStorage::getTerm).orElse(0L);
    }

    /**
     * Up to which index the committed entries are surely on this disk; 0 if unknown. Others may commit an entry before it is written here, and a
     * tail of an earlier term may still be in its place.
     */
    public long onDisk(long committed) {
        LogId last = lastWritten;
        return last.getTerm() == termOnDisk() ? Math.min(committed, last.getIndex()) : 0;
    }

    /** JRaft links files that an older snapshot has in common with one that it fetches, but makes no directory for the links. */
    private static final class NestedSnapshotStorage extends LocalSnapshotStorage {
        NestedSnapshotStorage(NodeOptions options) {
            super(options.getSnapshotUri(), options.getSnapshotTempUri(), options.getRaftOptions());
        }

        @Override
        public @Nullable SnapshotWriter create(boolean fromEmpty) {
            SnapshotWriter writer = super.create(fromEmpty);
            if (writer != null && !fromEmpty) {
                try {
                    Files.createDirectories(Path.of(writer.getPath(), SnapshotManifest.STATE_DIR));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return writer;
        }
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new NestedSnapshotStorage(options);
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        Requires.requireNonNull(LogStorageOptions.active(), "log storage options");
        return new WatchedLogStorage(uri, raftOptions);
    }

    /** Whether the newest configuration in the log, committed or not, is a single one. */
    public boolean membershipStable() {
        ConfigurationEntry last = configurations.getLastConfiguration();
        return last == null || last.isStable();
    }

    /** Whether a peer votes or learns by the newest configuration in the log, or by the one it replaces; by the seeds if it has none. */
    public boolean isMember(String peer) {
        ConfigurationEntry last = configurations.getLastConfiguration();
        PeerId id = PeerId.parsePeer(peer);
        if (id == null) {
            return false;
        }
        if (last == null || last.isEmpty()) {
            return seeds.contains(id);
        }
        return last.contains(id) || last.containsLearner(id);
    }
}
