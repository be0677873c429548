package io.althing.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.PeerNames;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.snapshot.SnapshotFiles;
import io.althing.raft.snapshot.SnapshotManifest;
import io.althing.store.Applier;
import io.althing.store.kv.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** The snapshot with which the seeds of a restored cluster begin in place of an empty log. */
public final class FirstSnapshot {
    private FirstSnapshot() {}

    /**
     * Writes it into a new data directory. The node draws its identity at its first start, like any seed.
     *
     * @param state the same for every voter; the log goes on after its applied index
     */
    public static void write(Path dataDir, KeyValue state, List<Member> voters) throws IOException {
        JraftOptions.boundPools();
        long index = Applier.appliedIndex(state);
        Path dir = Files.createDirectories(SnapshotFiles.directory(dataDir.resolve("raft"), index));
        state.checkpoint(dir.resolve(SnapshotManifest.STATE_DIR));
        SnapshotFiles.describe(dir, SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(1)
                .addAllPeers(voters.stream().map(voter -> PeerNames.peer(voter).toString()).toList()).build());
    }

    /**
     * Checks the snapshot of a node that has no log yet. JRaft would start empty beside one whose list of files it cannot read.
     *
     * @return its index; 0 if the node has a log or no snapshot
     * @throws StartRefused if a file is missing or altered
     */
    static long requireWhole(Path raftDir) throws IOException, StartRefused {
        OptionalLong index = SnapshotFiles.newest(raftDir);
        if (Files.exists(raftDir.resolve("log")) || index.isEmpty()) {
            return 0;
        }
        Path dir = SnapshotFiles.directory(raftDir, index.getAsLong());
        try {
            SnapshotFiles.meta(dir);
            SnapshotFiles.verified(dir);
        } catch (IOException | RuntimeException e) {
            throw new StartRefused(StartRefused.Kind.DAMAGED, "the restored snapshot " + dir
                    + " is incomplete or damaged (" + e.getMessage()
                    + "). Copy the content of data/node of the restored machine's directory again", e);
        }
        return index.getAsLong();
    }
}
