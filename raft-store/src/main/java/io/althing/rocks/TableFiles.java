package io.althing.rocks;

import io.althing.store.kv.KeyValueFault.StateDamaged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Finds the damaged table where RocksDB refused to open but blamed the MANIFEST that lists it, or nothing at all. */
final class TableFiles {
    static {
        RocksDB.loadLibrary();
    }

    private TableFiles() {}

    /** The damage, with a table as its file if one is found to be damaged; MANIFEST and logs are known to be sound. */
    static StateDamaged blame(Path dir, StateDamaged damage) throws IOException {
        if (damage.file().toString().endsWith(".sst")) {
            return damage;
        }
        return firstDamaged(dir).orElse(damage);
    }

    /** @throws StateDamaged naming a damaged table, unless it is one that a process left half-written when it died */
    static void check(Path dir) throws IOException {
        Optional<StateDamaged> damaged = firstDamaged(dir);
        if (damaged.isPresent() && !listedAreSound(dir)) {
            throw damaged.get();
        }
    }

    private static Optional<StateDamaged> firstDamaged(Path dir) throws IOException {
        for (Path table : tables(dir)) {
            try (Options options = new Options(); SstFileReader reader = new SstFileReader(options)) {
                reader.open(table.toString());
                reader.verifyChecksum();
            } catch (RocksDBException e) {
                return Optional.of(new StateDamaged(table, String.valueOf(e.getMessage()), e));
            }
        }
        return Optional.empty();
    }

    /** Whether the tables that the MANIFEST lists are sound, those of every column family. */
    private static boolean listedAreSound(Path dir) {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (Options each = new Options();
                ColumnFamilyOptions plain = new ColumnFamilyOptions();
                DBOptions options = new DBOptions()) {
            List<ColumnFamilyDescriptor> families = RocksDB.listColumnFamilies(each, dir.toString()).stream()
                    .map(name -> new ColumnFamilyDescriptor(name, plain)).toList();
            try (RocksDB db = RocksDB.openReadOnly(options, dir.toString(), families, handles)) {
                db.verifyChecksum();
                handles.forEach(ColumnFamilyHandle::close);
                return true;
            }
        } catch (RocksDBException e) {
            return false;
        }
    }

    private static List<Path> tables(Path dir) throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            return files.filter(file -> file.toString().endsWith(".sst")).sorted().toList();
        }
    }
}
