package io.althing.raft.formation;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * JRaft's files of votes and of a snapshot's contents: a type's name and a message, each behind its length. JRaft allocates a length unchecked,
 * so a damaged one would end the process for lack of memory. It reports other damage itself.
 */
public final class MetaFiles {
    private static final int PARTS = 2;

    private MetaFiles() {}

    /** Whether the file states a length beyond its end; false if it is missing. */
    public static boolean overstates(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        for (int part = 0; part < PARTS && bytes.remaining() >= Integer.BYTES; part++) {
            long length = Integer.toUnsignedLong(bytes.getInt());
            if (length > bytes.remaining()) {
                return true;
            }
            bytes.position(bytes.position() + (int) length);
        }
        return false;
    }

    /** The first such file of a node that {@link #overstates}. */
    static Optional<Path> damagedIn(Path raftDir) throws IOException {
        List<Path> files = new ArrayList<>(List.of(raftDir.resolve("meta/raft_meta")));
        if (Files.isDirectory(raftDir.resolve("snapshot"))) {
            try (Stream<Path> all = Files.list(raftDir.resolve("snapshot"))) {
                all.filter(dir -> dir.getFileName().toString().startsWith(Snapshot.JRAFT_SNAPSHOT_PREFIX))
                        .forEach(dir -> files.add(dir.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE)));
            }
        }
        for (Path file : files) {
            if (overstates(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }
}
