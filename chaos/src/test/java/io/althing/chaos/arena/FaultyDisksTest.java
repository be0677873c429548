package io.althing.chaos.arena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.althing.chaos.arena.FaultyDisks.Trouble;
import io.althing.chaos.cluster.NodeFiles.Place;
import io.althing.local.Processes;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultyDisksTest {
    private static final String NODE = "eu-west-1";

    @TempDir
    Path home;

    private final FaultyDisks disks = new FaultyDisks();

    @BeforeEach
    void a_node_with_a_disk() throws Exception {
        assumeThat(FaultyDisks.missing()).isEmpty();
        Files.createDirectories(home.resolve(NODE));
        disks.prepare(List.of(new Place(NODE, "eu-west", home.resolve(NODE), "127.0.0.1:1",
                URI.create("http://127.0.0.1:1"), Map.of())));
    }

    /** What another process says that writes six bytes once and syncs them. */
    private String written(Trouble trouble) throws Exception {
        disks.set(NODE, trouble);
        try (Processes processes = new Processes()) {
            var writer = processes.start("writer", home.resolve("writer.log"),
                    Processes.java(List.of("-Xmx64m"), Writer.class.getName(), home.resolve("file").toString()),
                    disks.environment(NODE));
            assertThat(writer.exitCode(Duration.ofMinutes(2)).orElseThrow()).as(writer.output()).isZero();
            return writer.output().strip();
        }
    }

    @Test
    void a_disk_in_order_takes_what_it_is_given() throws Exception {
        assertThat(written(Trouble.NONE)).isEqualTo("wrote 6, synced");
    }

    @Test
    void a_disk_may_take_half_of_a_write() throws Exception {
        assertThat(written(Trouble.HALF)).isEqualTo("wrote 3, synced");
    }

    @Test
    void a_disk_may_fail_to_sync() throws Exception {
        assertThat(written(Trouble.FAILING)).isEqualTo("wrote 6, Input/output error");
    }

    /** A process that writes once. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] file) throws IOException {
            try (FileChannel channel = FileChannel.open(Path.of(file[0]), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE)) {
                int count = channel.write(ByteBuffer.wrap(new byte[6]));
                System.out.println("wrote " + count + ", " + sync(channel));
            }
        }

        private static String sync(FileChannel channel) {
            try {
                channel.force(true);
                return "synced";
            } catch (IOException failed) {
                return String.valueOf(failed.getMessage());
            }
        }
    }
}
