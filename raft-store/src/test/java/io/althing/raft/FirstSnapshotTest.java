package io.althing.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.raft.formation.Member;
import io.althing.raft.formation.StartRefused;
import io.althing.rocks.RocksKeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstSnapshotTest {
    @Test
    void a_restored_node_refuses_a_copy_in_which_any_file_is_missing_or_cut_short(@TempDir Path dir)
            throws IOException {
        try (RocksKeyValue state = RocksKeyValue.open(dir.resolve("state"))) {
            FirstSnapshot.write(dir, state, List.of(Member.parse("eu-2.eu-west@127.0.0.1:7700")));
        }
        Path raft = dir.resolve("raft");
        assertThatCode(() -> FirstSnapshot.requireWhole(raft)).doesNotThrowAnyException();

        try (Stream<Path> all = Files.walk(raft)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                byte[] whole = Files.readAllBytes(file);
                if (whole.length > 0) {
                    Files.write(file, Arrays.copyOf(whole, whole.length / 2));
                    assertRefused(raft, file);
                    Files.writeString(file, "x".repeat(whole.length));
                    assertRefused(raft, file);
                }
                Files.delete(file);
                assertRefused(raft, file);
                Files.write(file, whole);
            }
        }
    }

    @Test
    void what_an_interrupted_copy_left_does_not_keep_a_whole_copy_from_starting(@TempDir Path dir) throws Exception {
        try (RocksKeyValue state = RocksKeyValue.open(dir.resolve("state"))) {
            FirstSnapshot.write(dir, state, List.of(Member.parse("eu-2.eu-west@127.0.0.1:7700")));
        }
        Path snapshots = dir.resolve("raft/snapshot");
        Path whole = Files.move(snapshots.resolve("snapshot_0"), snapshots.resolve("snapshot_10"));
        Files.writeString(whole.resolve("state/.000009.sst.Xy12ab"), "half a file");
        Files.createDirectories(snapshots.resolve("snapshot_9/state"));

        assertThat(FirstSnapshot.requireWhole(dir.resolve("raft"))).isEqualTo(10);
    }

    private static void assertRefused(Path raft, Path damaged) {
        assertThatThrownBy(() -> FirstSnapshot.requireWhole(raft), "%s", damaged).isInstanceOf(StartRefused.class)
                .hasMessageContaining("again");
    }
}
