package io.althing.raft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.althing.raft.formation.Member;
import io.althing.store.Applier;
import io.althing.store.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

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
        Path dir = Files.createDirectories(dataDir.resolve("raft/snapshot/" + Snapshot.JRAFT_SNAPSHOT_PREFIX + index));
        state.checkpoint(dir.resolve(SnapshotManifest.STATE_DIR));
        var options = new RaftOptions();
        options.setSyncMeta(true);
        var table = new LocalSnapshotMetaTable(options);
        table.setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(1)
                .addAllPeers(voters.stream().map(voter -> PeerNames.peer(voter).toString()).toList()).build());
        SnapshotManifest.write(dir).digests()
                .forEach((name, digest) -> table.addFile(name, LocalFileMeta.newBuilder().setChecksum(digest).build()));
        table.addFile(SnapshotManifest.FILE, LocalFileMeta.newBuilder().build());
        if (!table.saveToFile(dir.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString())) {
            throw new IOException("the list of the files in " + dir + " cannot be written");
        }
    }
}
