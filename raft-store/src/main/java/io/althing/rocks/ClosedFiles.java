package io.althing.rocks;

import io.althing.files.Trees;
import io.althing.store.kv.KeyValue.Entry;
import io.althing.store.kv.KeyValueFault.StateDamaged;
import io.althing.store.kv.KeyValueView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The files of a closed RocksDB, read without changing any. */
public final class ClosedFiles {
    private ClosedFiles() {}

    /**
     * Reads every file that holds data, for those who would take some damage for the end of what was written. A last record that was cut off
     * while it was written is no damage; an absent or empty directory has none either.
     *
     * @throws StateDamaged naming the first damaged file
     */
    public static void check(Path dir) throws IOException {
        if (!LogFiles.isUnborn(dir)) {
            LogFiles.check(dir);
            TableFiles.check(dir);
        }
    }

    /**
     * What the use makes of the stored keys; it must not keep the view.
     *
     * @return empty if the directory is absent or empty
     */
    public static <T> Optional<T> read(Path dir, Function<KeyValueView, T> use) throws IOException {
        if (LogFiles.isUnborn(dir)) {
            return Optional.empty();
        }
        // RocksDB keeps a log of its own doings even when it only reads
        Path doings = Files.createTempDirectory("althing-read");
        try (RocksSettings settings = new RocksSettings(false)) {
            settings.options().setDbLogDir(doings.toString());
            try (RocksDB db = RocksDB.openReadOnly(settings.options(), dir.toString());
                    RocksReads reads = new RocksReads(db)) {
                return Optional.of(use.apply(new View(dir, reads)));
            } catch (RocksDBException e) {
                throw RocksFaults.of(dir, e);
            }
        } finally {
            Trees.delete(doings);
        }
    }

    private record View(Path dir, RocksReads reads) implements KeyValueView {
        private interface Read<T> {
            T run() throws RocksDBException;
        }

        private <T> T reading(Read<T> read) {
            try {
                return read.run();
            } catch (RocksDBException e) {
                throw RocksFaults.of(dir, e);
            }
        }

        @Override
        public Optional<byte[]> get(byte[] key) {
            return reading(() -> reads.get(key));
        }

        @Override
        public List<Entry> range(byte[] fromInclusive, byte[] toExclusive, int limit) {
            return reading(() -> reads.range(fromInclusive, toExclusive, limit));
        }
    }
}
