package io.althing.raft.log;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import io.althing.rocks.FreshLog;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the log's RocksDB opens. Damage in the middle of its write-ahead log would, by RocksDB's default, silently drop every later,
 * already acknowledged entry; here such a log does not open, and the node is re-seeded. Only a torn last record is forgiven.
 *
 * @see <a href="https://github.com/facebook/rocksdb/wiki/WAL-Recovery-Modes">WAL recovery modes</a>
 */
public final class LogStorageOptions {
    private static final Logger LOG = LoggerFactory.getLogger(LogStorageOptions.class);
    private static final VarHandle DATABASE = hidden("db", RocksDB.class);
    private static final VarHandle ENTRIES = hidden("defaultHandle", ColumnFamilyHandle.class);
    private static final VarHandle MEMBERS = hidden("confHandle", ColumnFamilyHandle.class);

    /** JRaft keeps one set of options for the process; initialising this class registers it once. */
    private static final DBOptions OPTIONS = register();

    private LogStorageOptions() {}

    public static DBOptions active() {
        return OPTIONS;
    }

    /** Lets the log allocate room ahead while the disk has some. The log must not be closed meanwhile. */
    static void renewIfDue(RocksDBLogStorage log, FreshLog fresh) {
        try {
            if (DATABASE.get(log) instanceof RocksDB db) {
                fresh.renewIfDue(db,
                        List.of((ColumnFamilyHandle) ENTRIES.get(log), (ColumnFamilyHandle) MEMBERS.get(log)));
            }
        } catch (RocksDBException e) {
            LOG.warn("the Raft log could not allocate room ahead; check the disk", e);
        }
    }

    /** JRaft has no call that flushes its log. */
    private static VarHandle hidden(String field, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(RocksDBLogStorage.class, MethodHandles.lookup())
                    .findVarHandle(RocksDBLogStorage.class, field, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this release of JRaft keeps its log otherwise", e);
        }
    }

    private static DBOptions register() {
        DBOptions options = StorageOptionsFactory.getDefaultRocksDBOptions();
        options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
        options.setParanoidChecks(true);
        options.setMaxTotalWalSize(256L << 20);
        options.setKeepLogFileNum(4);
        options.setMaxBackgroundJobs(2);
        StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, options);
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(RocksDBLogStorage.class, smallMemtables());
        return options;
    }

    /** JRaft's default is up to six memtables of 128 MiB for each of two column families, and a filter of 16 MiB in each. */
    private static ColumnFamilyOptions smallMemtables() {
        return StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions().setWriteBufferSize(8L << 20)
                .setMaxWriteBufferNumber(3).setMinWriteBufferNumberToMerge(1).setLevel0FileNumCompactionTrigger(8)
                .setMemtablePrefixBloomSizeRatio(0);
    }
}
