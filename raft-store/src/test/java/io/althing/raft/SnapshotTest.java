package io.althing.raft;

import static io.althing.raft.RaftTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.raft.machine.FatalError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTest {
    private final Path dir;

    SnapshotTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void a_node_that_missed_what_the_log_no_longer_has_installs_a_snapshot_and_serves() throws IOException {
        installsAfter(raftDirectory -> {});
    }

    @Test
    void a_snapshot_that_a_node_was_taking_when_it_died_does_not_spoil_the_one_it_installs() throws IOException {
        installsAfter(raftDirectory -> Files.writeString(
                Files.createDirectories(raftDirectory.resolve("snapshot/temp/state")).resolve("000008.log"), "half"));
    }

    @Test
    void files_that_a_node_has_in_an_older_snapshot_are_not_fetched_again() throws IOException {
        Path bulk = Files.createDirectory(dir.resolve("bulk"));
        Path unchanged = Files.writeString(bulk.resolve("part-1"), "the same in every snapshot");
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).carrying(bulk).startAll()) {
            String leader = cluster.awaitLeader();
            String lagging = cluster.awaitFollower();
            long first = cluster.put(leader, "r0", "k0", "v").index();
            await("the first entry", () -> cluster.machine(lagging).appliedIndex() >= first);
            RaftTestCluster.get(cluster.node(lagging).snapshotNow());
            cluster.stop(lagging);
            cluster.cutLogs();
            cluster.start(lagging);
            await("a snapshot to be installed", () -> cluster.machine(lagging).snapshotsLoaded() > 0);
            try (Stream<Path> all = Files.walk(cluster.dir(lagging).resolve("raft/snapshot"))) {
                Path installed = all.filter(file -> file.endsWith("state/part-1")).findFirst().orElseThrow();
                assertThat(Files.isSameFile(installed, unchanged)).as("a link to the file it had, no copy").isTrue();
            }
        }
    }

    /** What a node's end left in its directory. */
    private interface Remains {
        void in(Path raftDirectory) throws IOException;
    }

    private void installsAfter(Remains remains) throws IOException {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startAll()) {
            String leader = cluster.awaitLeader();
            String lagging = cluster.awaitFollower();
            cluster.put(leader, "r0", "k0", "v");
            cluster.stop(lagging);
            cluster.forgetState(lagging);
            remains.in(cluster.dir(lagging).resolve("raft"));
            cluster.cutLogs();
            cluster.start(lagging);
            long target = cluster.put(leader, "last", "z", "1").index();
            await("the lagging node to catch up", () -> cluster.machine(lagging).appliedIndex() >= target);
            assertThat(cluster.machine(lagging).snapshotsLoaded()).isPositive();
            assertThat(cluster.machine(lagging).digest()).isEqualTo(cluster.machine(leader).digest());
        }
    }

    @Test
    void a_restart_loads_the_snapshot_if_the_state_is_behind_it_and_keeps_the_state_if_it_is_ahead() {
        try (RaftTestCluster cluster = RaftTestCluster.of(1, dir).startAll()) {
            cluster.awaitLeader();
            cluster.put("n1", "r1", "a", "1");
            RaftTestCluster.get(cluster.node("n1").snapshotNow());
            cluster.put("n1", "r2", "b", "2");
            cluster.stop("n1");
            cluster.start("n1");
            cluster.awaitLeader();
            assertThat(cluster.machine("n1").snapshotsLoaded()).isZero();
            cluster.stop("n1");
            String digest = cluster.machine("n1").digest();
            cluster.forgetState("n1");
            cluster.start("n1");
            await("replay", () -> cluster.machine("n1").digest().equals(digest));
            assertThat(cluster.machine("n1").snapshotsLoaded()).isOne();
        }
    }

    @Test
    void a_snapshot_with_an_altered_file_is_refused_and_named() throws IOException {
        try (RaftTestCluster cluster = RaftTestCluster.of(1, dir).startAll()) {
            cluster.awaitLeader();
            cluster.put("n1", "r1", "a", "1");
            RaftTestCluster.get(cluster.node("n1").snapshotNow());
            cluster.stop("n1");
            cluster.forgetState("n1");
            Path values = find("values");
            Files.writeString(values, "a 2\n");
            assertThatThrownBy(() -> cluster.start("n1")).hasMessageContaining("state/values")
                    .hasMessageContaining("does not match its digest").hasMessageContaining("new node id");
            await("the fatal error", () -> cluster.fatal("n1").isPresent());
            assertThat(cluster.fatal("n1").orElseThrow().kind()).isEqualTo(FatalError.Kind.SNAPSHOT);
            assertThat(cluster.machine("n1").appliedIndex()).isZero();
        }
    }

    @Test
    void a_changed_length_in_the_list_of_a_snapshots_files_does_not_exhaust_the_heap() throws IOException {
        try (RaftTestCluster cluster = RaftTestCluster.of(1, dir).startAll()) {
            cluster.awaitLeader();
            cluster.put("n1", "r1", "a", "1");
            RaftTestCluster.get(cluster.node("n1").snapshotNow());
            cluster.stop("n1");
            Path list = find("values").resolveSibling("../__raft_snapshot_meta").normalize();
            byte[] bytes = Files.readAllBytes(list);
            bytes[0] = 0x7f;
            Files.write(list, bytes);

            assertThatThrownBy(() -> cluster.start("n1")).hasMessageContaining(list.toString())
                    .hasMessageContaining("new node id");
        }
    }

    private Path find(String name) throws IOException {
        try (Stream<Path> all = Files.walk(dir)) {
            return all.filter(p -> p.endsWith(Path.of("state", name))).findFirst().orElseThrow();
        }
    }
}
