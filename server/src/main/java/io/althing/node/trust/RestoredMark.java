package io.althing.node.trust;

import io.althing.node.process.ConfigException;
import io.althing.raft.handover.Staging;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A file beside the genesis of a restored node. On empty data such nodes would form a new cluster and sign its log with the old one's keys. */
public final class RestoredMark {
    private static final String FILE = "restored";

    private RestoredMark() {}

    public static void write(Path machine) throws IOException {
        Files.writeString(machine.resolve(FILE),
                "This node starts only with the data that `althing restore` wrote for it.\n");
    }

    /**
     * Only seeds form a cluster. Any other node may find the file of its predecessor on the machine.
     *
     * @throws ConfigException if the node was restored and its data directory has no snapshot
     */
    public static void requireData(String node, Path genesis, Path data) throws ConfigException {
        Path mark = genesis.resolveSibling(FILE);
        if (Files.exists(mark) && lacksSnapshot(data) && !Staging.isPending(data.resolve("raft"))
                && GenesisFiles.read(genesis).seeds().stream().anyMatch(seed -> seed.node().value().equals(node))) {
            throw new ConfigException("this node was restored from a backup, but " + data
                    + " lacks its data, or part of them. Copy the content of data/node of the restored machine's directory there."
                    + " If the node has run before and lost its disk: althing cluster replace."
                    + " If it is a node of a newer `althing cluster init`, delete " + mark);
        }
    }

    /** A restored log begins after a snapshot. JRaft starts empty beside one whose list of files is not copied yet; the other files have digests. */
    private static boolean lacksSnapshot(Path data) {
        File[] snapshots = data.resolve("raft/snapshot").toFile().listFiles();
        return snapshots == null
                || Stream.of(snapshots).allMatch(snapshot -> new File(snapshot, "__raft_snapshot_meta").length() == 0);
    }
}
