package io.althing.raft;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.WALRecoveryMode;

/**
 * How the log's RocksDB opens. Damage in the middle of its write-ahead log would, by RocksDB's default, silently drop every later,
 * already acknowledged entry; here such a log does not open, and the node is re-seeded. Only a torn last record is forgiven.
 *
 * @see <a href="https://github.com/facebook/rocksdb/wiki/WAL-Recovery-Modes">WAL recovery modes</a>
 */
public final class LogStorageOptions {
    /** JRaft keeps one set of options for the process; initialising this class registers it once. */
    private static final DBOptions OPTIONS = register();

    private LogStorageOptions() {}

    public static DBOptions active() {
        return OPTIONS;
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
