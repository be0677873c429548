package io.althing.rocks;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Begins a new write-ahead log shortly before the disk is full. RocksDB allocates a log's room ahead, as much as a memtable holds, so it goes on
 * writing to a disk that another program keeps full, until that log is used up. For one thread at a time.
 */
public final class FreshLog {
    /** What is left when the log is renewed. With less than {@link #TOO_LATE}, the flush could fail, and that would stop the database. */
    private static final long SOON_FULL = 256L << 20;
    private static final long TOO_LATE = 64L << 20;

    private final LongSupplier usable;
    private boolean renewed;

    /** For the database in this directory. */
    public FreshLog(Path directory) {
        this(directory.toFile()::getUsableSpace);
    }

    FreshLog(LongSupplier usable) {
        this.usable = usable;
    }

    /** Once each time that the disk fills; does not wait for the flush. */
    public void renewIfDue(RocksDB db, List<ColumnFamilyHandle> families) throws RocksDBException {
        long room = usable.getAsLong();
        renewed &= room < 2 * SOON_FULL;
        if (!renewed && room < SOON_FULL && room >= TOO_LATE) {
            renewed = true;
            try (FlushOptions beside = new FlushOptions().setWaitForFlush(false)) {
                db.flush(beside, families);
            }
        }
    }
}
