package io.althing.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

class FreshLogTest {
    @Test
    void the_log_is_renewed_once_each_time_that_the_disk_fills_and_never_without_room(@TempDir Path dir)
            throws Exception {
        var mebibytes = new AtomicLong();
        var fresh = new FreshLog(() -> mebibytes.get() << 20);
        List<Long> renewedAt = new ArrayList<>();
        try (var settings = new RocksSettings(true); RocksDB db = RocksDB.open(settings.options(), dir.toString())) {
            for (long free : List.of(900L, 10L, 200L, 100L, 300L, 201L, 900L, 202L)) {
                mebibytes.set(free);
                db.put(new byte[1], new byte[1]);
                Path before = LogFiles.writeAheadLogs(dir).getLast();
                fresh.renewIfDue(db, List.of(db.getDefaultColumnFamily()));
                if (!LogFiles.writeAheadLogs(dir).getLast().equals(before)) {
                    renewedAt.add(free);
                }
            }
        }
        assertThat(renewedAt).containsExactly(200L, 202L);
    }
}
