package io.althing.raft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.MetaFiles;
import io.althing.raft.formation.StartRefused;
import io.althing.store.Applier;
import io.althing.store.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The snapshot with which the seeds of a restored cluster begin in place of an empty log. */
public final class FirstSnapshot {
    private static final Pattern NAME = Pattern.compile(Snapshot.JRAFT_SNAPSHOT_PREFIX + "(\\d{1,18})");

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

    /**
     * Checks the snapshot of a node that has no log yet. JRaft would start empty beside one whose list of files it cannot read.
     *
     * @return its index; 0 if the node has a log or no snapshot
     * @throws StartRefused if a file is missing or altered
     */
    static long requireWhole(Path raftDir) throws IOException, StartRefused {
        Path snapshots = raftDir.resolve("snapshot");
        if (Files.exists(raftDir.resolve("log")) || !Files.isDirectory(snapshots)) {
            return 0;
        }
        OptionalLong index = newest(snapshots);
        if (index.isEmpty()) {
            return 0;
        }
        Path dir = snapshots.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index.getAsLong());
        try {
            verify(dir);
        } catch (IOException | RuntimeException e) {
            throw new StartRefused(StartRefused.Kind.DAMAGED, "the restored snapshot " + dir
                    + " is incomplete or damaged (" + e.getMessage()
                    + "). Copy the content of data/node of the restored machine's directory again", e);
        }
        return index.getAsLong();
    }

    /** JRaft loads that one and deletes the others. */
    private static OptionalLong newest(Path snapshots) throws IOException {
        try (Stream<Path> all = Files.list(snapshots)) {
            return all.map(dir -> NAME.matcher(dir.getFileName().toString())).filter(Matcher::matches)
                    .mapToLong(name -> Long.parseLong(name.group(1))).max();
        }
    }

    private static void verify(Path dir) throws IOException {
        var table = new LocalSnapshotMetaTable(new RaftOptions());
        Path list = dir.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        if (MetaFiles.overstates(list) || !table.loadFromFile(list.toString()) || !table.hasMeta()) {
            throw new IOException("its list of files cannot be read");
        }
        SnapshotManifest.removeStrangers(dir);
        SnapshotManifest.verify(dir);
    }
}
