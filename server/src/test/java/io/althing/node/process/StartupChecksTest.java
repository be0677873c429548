package io.althing.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.client.GitIgnore;
import io.althing.client.JsonNodes;
import io.althing.files.Trees;
import io.althing.local.ClusterFiles;
import io.althing.local.LocalCluster;
import io.althing.local.Ports;
import io.althing.node.config.KeyFiles;
import io.althing.node.trust.GenesisFiles;
import io.althing.node.trust.RestoredMark;
import io.althing.raft.FirstSnapshot;
import io.althing.raft.formation.Member;
import io.althing.registry.values.Region;
import io.althing.rocks.RocksKeyValue;
import io.althing.store.kv.KeyValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupChecksTest {
    @Test
    void a_data_directory_is_closed_to_other_accounts_whether_it_is_new_or_not(@TempDir Path parent) throws Exception {
        Path old = Files.setPosixFilePermissions(Files.createDirectory(parent.resolve("old")),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        for (Path data : List.of(old, parent.resolve("data/new"))) {
            StartupChecks.requireWritable(data);
            assertThat(Files.getPosixFilePermissions(data)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }

    private final Path dir;

    StartupChecksTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void a_folder_of_another_user_is_named_unless_it_is_the_file_systems_own() throws IOException {
        Path snapshots = Files.createDirectories(dir.resolve("raft/snapshot"));
        Path found = Files.createDirectories(dir.resolve("lost+found"));
        assertThat(StartupChecks.closedFolder(dir, folder -> !folder.equals(found))).isEmpty();
        assertThat(StartupChecks.closedFolder(dir, folder -> !folder.equals(snapshots)).orElseThrow())
                .contains(snapshots.toString(), "chown -R");
    }

    @Test
    void the_snapshots_of_a_file_server_are_not_taken_for_a_closed_folder() throws IOException {
        Files.createDirectories(dir.resolve(".snapshot/hourly"));
        Files.createDirectories(dir.resolve("raft/.snapshot"));
        assertThat(StartupChecks.closedFolder(dir, folder -> folder.endsWith("raft"))).isEmpty();
    }

    @Test
    void a_restored_node_does_not_start_without_its_data() throws Exception {
        Path genesis = genesisOfEu2();
        RestoredMark.requireData("eu-2", genesis, dir.resolve("volume"));
        RestoredMark.write(dir);
        assertThatThrownBy(() -> RestoredMark.requireData("eu-2", genesis, dir.resolve("volume")))
                .hasMessageContaining("data/node");
        Files.createDirectories(dir.resolve("volume/raft/snapshot"));
        assertThatThrownBy(() -> RestoredMark.requireData("eu-2", genesis, dir.resolve("volume")))
                .hasMessageContaining("data/node");
    }

    @Test
    void a_restored_node_does_not_start_while_the_copy_of_its_snapshot_is_unfinished() throws Exception {
        Path genesis = genesisOfEu2();
        Path volume = dir.resolve("volume");
        RestoredMark.write(dir);
        try (KeyValue state = RocksKeyValue.open(dir.resolve("state"))) {
            FirstSnapshot.write(volume, state, List.of(Member.parse("eu-2.eu-west@127.0.0.1:7700")));
        }
        ThrowingCallable start = () -> RestoredMark.requireData("eu-2", genesis, volume);
        assertThatCode(start).doesNotThrowAnyException();

        Path meta = volume.resolve("raft/snapshot/snapshot_0/__raft_snapshot_meta");
        Files.write(meta, new byte[0]);
        assertThatThrownBy(start).hasMessageContaining("data/node");
        Files.delete(meta);
        assertThatThrownBy(start).hasMessageContaining("data/node");
        Files.createDirectories(volume.resolve("raft/log"));
        assertThatThrownBy(start).hasMessageContaining("data/node");
    }

    @Test
    void the_successor_of_a_restored_node_starts_empty_on_the_same_machine() throws Exception {
        Path genesis = genesisOfEu2();
        RestoredMark.write(dir);
        assertThatCode(() -> RestoredMark.requireData("eu-3", genesis, dir.resolve("volume")))
                .doesNotThrowAnyException();
    }

    private Path genesisOfEu2() throws IOException {
        GenesisFiles.create("town", "althing.io/town", List.of("eu-2.eu-west@127.0.0.1:7700")).write(dir);
        return dir.resolve("genesis.json");
    }

    @Test
    void a_temporary_directory_that_is_gone_is_named_with_the_remedy() {
        assertThatThrownBy(() -> StartupChecks.requireLibraries(dir.resolve("gone")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("does not exist").hasMessageContaining("-Djava.io.tmpdir=DIR");
    }

    /** Of the directories that this machine has mounted without exec; most have one. */
    @Test
    void a_temporary_directory_without_the_right_to_execute_is_refused_at_once() throws Exception {
        Optional<Path> mounted = Files.readString(Path.of("/proc/self/mounts")).lines().map(line -> line.split(" ", -1))
                .filter(mount -> mount[3].contains("noexec") && mount[2].equals("tmpfs"))
                .map(mount -> Path.of(mount[1]))
                .filter(Files::isWritable).findFirst();
        assumeTrue(mounted.isPresent());
        assertThatThrownBy(() -> StartupChecks.requireLibraries(mounted.get())).isInstanceOf(ConfigException.class)
                .hasMessageContaining("noexec").hasMessageContaining("-Djava.io.tmpdir=DIR");
        assertThatCode(() -> StartupChecks.requireLibraries(dir)).doesNotThrowAnyException();

        Path home = Files.createTempDirectory(mounted.get(), "althing");
        var files = new ClusterFiles(home, Ports.free(List.of(new Region("us-east"))));
        try {
            assertThatThrownBy(
                    () -> LocalCluster.prepare("test", files, Path.of("../deploy/policies"), line -> {}).close())
                    .hasMessageContaining("noexec").hasMessageContaining("--data");
        } finally {
            Trees.delete(home);
        }
    }

    @Test
    void what_a_killed_process_left_in_its_own_temporary_directory_is_removed_and_nobody_elses() throws Exception {
        Path own = Files.createDirectories(dir.resolve("data/tmp/onnxruntime-java2660984067873119222"));
        Files.writeString(own.resolve("libonnxruntime.so"), "left");
        for (String name : "librocksdbjni7249181079131940921.so models3440379583517681205 vertx-cache-a8b948f9-d0f2-41a0-868e-21d8fccd1762"
                .split(" ", -1)) {
            Files.createFile(own.resolveSibling(name));
        }
        Path shared = Files.createDirectories(dir.resolve("shared"));
        Files.writeString(shared.resolve("of somebody else"), "kept");

        StartupChecks.emptyTemporary(dir.resolve("data/tmp"), dir.resolve("data"));
        StartupChecks.emptyTemporary(shared, dir.resolve("data"));

        assertThat(dir.resolve("data/tmp")).isEmptyDirectory();
        assertThat(shared).isNotEmptyDirectory();
    }

    @Test
    void a_data_directory_may_lie_beside_the_target_of_a_linked_configuration() throws Exception {
        Path link = Files.createSymbolicLink(dir.resolve("althing"), Files.createDirectories(dir.resolve("srv/conf")));
        Path left = Files.createDirectories(dir.resolve("srv/data/tmp/models3440379583517681205"));

        StartupChecks.emptyTemporary(link.resolve("../data/tmp"), link.resolve("../data"));

        assertThat(left).doesNotExist();
        assertThat(dir.resolve("data")).doesNotExist();
    }

    @Test
    void a_data_directory_in_which_nothing_can_be_written_is_named() throws Exception {
        Path file = Files.writeString(dir.resolve("file"), "");
        assertThatThrownBy(() -> StartupChecks.requireWritable(file.resolve("data")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("the data directory cannot be used");
    }

    @Test
    void a_port_that_somebody_has_is_named_before_anything_starts() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(
                    () -> StartupChecks.requirePort("the API", "127.0.0.1", taken.getLocalPort()))
                    .isInstanceOf(PortException.class)
                    .hasMessageContaining("the API cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
        assertThatThrownBy(() -> StartupChecks.requirePort("the API", "192.0.2.1", 7700))
                .hasMessageContaining("an address of this machine");
        StartupChecks.requirePort("the API", "127.0.0.1", 0);
    }

    @Test
    void too_few_open_files_and_a_clock_in_the_past_are_refused_with_the_remedy() throws Exception {
        assertThatThrownBy(() -> StartupChecks.requireOpenFiles(256)).hasMessageContaining("ulimit -n 1024");
        Path genesis = Files.writeString(dir.resolve("genesis.json"), "{}");
        Files.setLastModifiedTime(genesis, FileTime.from(Instant.parse("2026-01-03T00:00:00Z")));
        assertThatThrownBy(() -> StartupChecks.requireClock(Instant.parse("1970-01-01T00:00:09Z"), genesis))
                .hasMessageContaining("set the clock");
        StartupChecks.requireClock(Instant.parse("2026-01-02T12:00:00Z"), genesis);
    }

    @Test
    void cipher_suites_that_the_jdk_does_not_have_are_refused_at_once() throws Exception {
        String property = "jdk.tls.server.cipherSuites";
        StartupChecks.requireCipherSuites();
        System.setProperty(property, "TLS_ROT_13");
        try {
            assertThatThrownBy(StartupChecks::requireCipherSuites).isInstanceOf(ConfigException.class)
                    .hasMessageContainingAll(property, "TLS_ROT_13");
        } finally {
            System.clearProperty(property);
        }
    }

    @Test
    void git_adds_no_secret_of_a_cluster_to_the_repository_it_lies_in() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/git")));
        git("init", "-q");
        Files.createDirectories(dir.resolve("althing-data"));
        GitIgnore.all(dir.resolve("althing-data"));
        Files.writeString(dir.resolve("althing-data/anything"), "secret");
        KeyFiles.write(dir.resolve("log.key"), KeyFiles.generate());
        JsonNodes.writeAtomically(dir.resolve("tokens.json"), "{}", true);
        JsonNodes.writeAtomically(dir.resolve("genesis.json"), "{}", false);
        git("add", "-A");
        assertThat(git("ls-files").lines()).containsExactly(".gitignore", "genesis.json");
    }

    private String git(String... arguments) throws Exception {
        var command = new java.util.ArrayList<>(java.util.List.of("/usr/bin/git", "-C", dir.toString()));
        command.addAll(java.util.List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    @Test
    void a_data_directory_that_is_also_the_temporary_one_keeps_its_data() throws Exception {
        Path log = Files.writeString(Files.createDirectories(dir.resolve("raft")).resolve("000001.log"), "entries");
        StartupChecks.emptyTemporary(dir, dir);
        assertThat(log).hasContent("entries");
    }

    @Test
    void files_of_people_in_a_directory_named_tmp_below_the_data_stay() throws Exception {
        Path own = Files.createDirectories(dir.resolve("tmp/models2026"));
        StartupChecks.emptyTemporary(dir.resolve("tmp"), dir);
        assertThat(own).exists();
    }
}
