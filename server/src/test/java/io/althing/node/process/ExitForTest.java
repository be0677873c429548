package io.althing.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.FileErrors;
import io.althing.node.NodeMain;
import io.althing.raft.formation.StartRefused;
import io.althing.store.kv.KeyValueFault;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExitForTest {
    @Test
    void an_api_that_cannot_have_its_port_is_not_worth_a_restart() {
        var taken = new IllegalStateException("8080 is taken", new BindException("in use"));
        assertThat(NodeMain.exitFor(taken)).isEqualTo(ProcessExit.PORT_IN_USE);
        assertThat(NodeMain.exitFor(new IllegalStateException("no start", taken))).isEqualTo(ProcessExit.PORT_IN_USE);
    }

    @Test
    void an_api_that_did_not_start_in_time_is_worth_a_restart() {
        assertThat(NodeMain.exitFor(new IllegalStateException("not within PT30S", new TimeoutException())))
                .isEqualTo(ProcessExit.CRASHED);
    }

    @Test
    void a_start_on_a_full_disk_says_so_and_is_worth_a_restart(@TempDir Path data) {
        var full = new IOException("No space left on device");
        assertThat(FileErrors.withDirectory(data, full)).endsWith("the disk is full; make room");
        assertThat(NodeMain.exitFor(new ConfigException("", full))).isEqualTo(ProcessExit.CRASHED);
    }

    @Test
    void a_file_of_another_user_within_the_data_directory_needs_a_person() {
        assertThat(ServerProcess.run("node us-1", onFatal -> {
            throw new AccessDeniedException("data/artifacts/incoming");
        }, NodeMain::exitFor)).isEqualTo(ProcessExit.BAD_CONFIG);
    }

    @Test
    void a_data_directory_of_another_user_needs_a_person(@TempDir Path data) {
        var denied = new AccessDeniedException(data.toString());
        assertThat(FileErrors.withDirectory(data, denied)).endsWith("change its permissions");
        assertThat(NodeMain.exitFor(new ConfigException("", denied))).isEqualTo(ProcessExit.BAD_CONFIG);
    }

    @Test
    void a_state_that_cannot_be_opened_on_a_full_disk_is_worth_a_restart(@TempDir Path data) {
        var full = new KeyValueFault.DiskFull(data, "While appending to file", new IOException());
        assertThat(NodeMain.exitFor(full)).isEqualTo(ProcessExit.CRASHED);
    }

    @Test
    void an_exhausted_quota_is_a_full_disk() {
        assertThat(NodeMain.exitFor(new ConfigException("", new IOException("Disk quota exceeded"))))
                .isEqualTo(ProcessExit.CRASHED);
    }

    @Test
    void a_raft_log_that_cannot_be_opened_counts_as_damaged_only_while_there_is_room(@TempDir Path data) {
        var refused = new StartRefused(StartRefused.Kind.DAMAGED, "Raft cannot start; remove the node");
        assertThat(NodeMain.explained(refused, data, 1L << 20, path -> true)).isInstanceOf(KeyValueFault.DiskFull.class)
                .hasMessageNotContaining("remove");
        assertThat(NodeMain.explained(refused, data, 1L << 30, path -> true)).isSameAs(refused);
    }

    @Test
    void a_raft_log_of_another_user_is_not_damaged(@TempDir Path data) throws IOException {
        var refused = new StartRefused(StartRefused.Kind.DAMAGED, "Raft cannot start; remove the node");
        Path lock = Files.createFile(Files.createDirectories(data.resolve("raft/log")).resolve("LOCK"));
        Path foreign = Files.createDirectory(data.resolve("lost+found"));

        Exception why = NodeMain.explained(refused, data, 1L << 30, path -> !path.equals(lock));

        assertThat(why).hasMessageContaining(lock.toString()).hasMessageNotContaining("remove");
        assertThat(NodeMain.exitFor(why)).isEqualTo(ProcessExit.BAD_CONFIG);
        assertThat(NodeMain.explained(refused, data, 1L << 30, path -> !path.equals(foreign))).isSameAs(refused);
    }
}
