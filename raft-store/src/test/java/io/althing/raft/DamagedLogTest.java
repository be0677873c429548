package io.althing.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.raft.registry.JraftStore;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Raft log with a changed bit is never taken for a shorter one. */
class DamagedLogTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @AutoClose
    private StoreCluster cluster;
    private Path log;

    @BeforeEach
    void stopAfterSomeWrites(@TempDir Path dir) throws Exception {
        cluster = StoreCluster.formed(dir, List.of(Town.AP));
        log = dir.resolve("node-" + Town.AP).resolve("raft").resolve("log");
        for (int i = 0; i < 8; i++) {
            write("before-" + i);
        }
        cluster.stop(Town.AP);
    }

    @Test
    void a_changed_length_is_not_taken_for_the_end_of_the_log() throws IOException {
        Path file = newest(".log");
        byte[] bytes = Files.readAllBytes(file);
        bytes[headers(bytes).reversed().get(4) + 5] ^= 0x40;
        Files.write(file, bytes);

        refuses(file);
    }

    @Test
    void a_changed_bit_in_a_table_is_not_taken_for_an_empty_log() throws IOException {
        // at its start RocksDB moves the entries of the former log into tables
        cluster.startAll();
        cluster.stop(Town.AP);
        Path file = newest(".sst");
        byte[] bytes = Files.readAllBytes(file);
        bytes[40] ^= 1;
        Files.write(file, bytes);

        refuses(file);
    }

    @Test
    void a_last_record_that_was_cut_off_by_a_loss_of_power_is_no_damage() throws Exception {
        Path file = newest(".log");
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 5));

        cluster.startAll();
        write("after");
    }

    @Test
    void a_last_record_whose_sectors_a_loss_of_power_left_empty_is_no_damage() throws Exception {
        Path file = newest(".log");
        byte[] bytes = Files.readAllBytes(file);
        int block = 32_768;
        byte[] torn = Arrays.copyOf(bytes, bytes.length + 2_007);
        assertThat(torn.length).isLessThan(block);
        ByteBuffer.wrap(torn).order(ByteOrder.LITTLE_ENDIAN).position(bytes.length).putInt(1).putShort((short) 2_000)
                .put((byte) 1);
        Files.write(file, torn);

        cluster.startAll();
        write("after");
    }

    @Test
    void an_empty_sector_before_acknowledged_entries_is_damage() throws IOException {
        Path file = newest(".log");
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 512, 1_024, (byte) 0);
        Files.write(file, bytes);

        refuses(file);
    }

    @Test
    void a_table_that_was_never_finished_is_no_damage() throws Exception {
        cluster.startAll();
        cluster.stop(Town.AP);
        byte[] bytes = Files.readAllBytes(newest(".sst"));
        Files.write(log.resolve("900000.sst"), Arrays.copyOf(bytes, bytes.length / 2));

        cluster.startAll();
        write("after");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_changed_length_in_the_file_of_votes_does_not_exhaust_the_heap(boolean first) throws IOException {
        Path file = log.resolveSibling("meta/raft_meta");
        byte[] bytes = Files.readAllBytes(file);
        bytes[first ? 0 : Integer.BYTES + ByteBuffer.wrap(bytes).getInt()] = 0x7f;
        Files.write(file, bytes);

        refuses(file);
    }

    private void refuses(Path file) {
        assertThatThrownBy(() -> cluster.startAll()).hasMessageContaining(file.toString())
                .hasMessageContaining("start it on an empty directory under a new node id");
    }

    private void write(String name) throws Exception {
        JraftStore store = cluster.store(Town.AP);
        var proposal = new Proposal(name, Town.OPERATOR, store.status().node(), Optional.empty(),
                new Command.CreateModel(Town.DIGITS, "", "olga"));
        assertThat(store.propose(proposal, PATIENCE).get(20, TimeUnit.SECONDS).index()).isPositive();
    }

    private Path newest(String ending) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.filter(file -> file.toString().endsWith(ending)).max(Path::compareTo).orElseThrow();
        }
    }

    private static List<Integer> headers(byte[] log) {
        ByteBuffer bytes = ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> headers = new ArrayList<>();
        for (int at = 0; at + 7 <= log.length; at += 7 + Short.toUnsignedInt(bytes.getShort(at + 4))) {
            headers.add(at);
        }
        return headers;
    }
}
