package io.althing.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDB;

class RocksVersionTest {
    @Test
    void rocksdb_is_the_version_whose_files_the_damage_checks_know() {
        RocksDB.loadLibrary();

        assertThat(RocksDB.rocksdbVersion())
                .as("LogScan, LogFiles and TableFiles rely on RocksDB's private file names and formats. Compare them "
                        + "with the new version's db/log_format.h and file/filename.cc, run DamageTest, then change "
                        + "the version here")
                .hasToString("11.14.0");
    }
}
