package io.althing.chaos.mixed;

import static io.althing.raft.handover.ReleasedCluster.EU;
import static io.althing.raft.handover.ReleasedCluster.US;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.althing.chaos.arena.LostPower;
import io.althing.files.Trees;
import io.althing.raft.formation.Member;
import io.althing.raft.handover.LoneNode;
import io.althing.raft.handover.ReleasedCluster;
import io.althing.registry.FeatureLevel;
import io.althing.registry.values.Sha256;
import io.althing.store.StoreStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node's process goes through the hand-over once, and leaves what {@code kill -9} and a loss of power would have left after each of its syncs, renames
 * and removals. The node is then started on each of these. It lacks its state, so its log has a tail that must survive.
 */
@Tag("long")
class InterruptedHandoverTest {
    private final Path dir;

    InterruptedHandoverTest(@TempDir Path dir) throws IOException {
        this.dir = dir.toRealPath();
    }

    @BeforeEach
    void needsACompiler() {
        assumeThat(LostPower.missing()).isEmpty();
    }

    @Test
    void the_node_that_converts_ends_the_same_wherever_it_was_stopped() throws Exception {
        interrupt(US, 1732, Optional.empty(), undisturbed());
    }

    @Test
    void a_node_that_fetches_ends_the_same_wherever_it_was_stopped() throws Exception {
        interrupt(EU, 1729, Optional.of(ReleasedCluster.data(dir.resolve("undisturbed"), US)), undisturbed());
    }

    private Path unpack(String name, Member node) throws IOException {
        Path root = ReleasedCluster.unpack(dir.resolve(name));
        Trees.delete(ReleasedCluster.data(root, node).resolve("state"));
        return root;
    }

    private StoreStatus undisturbed() throws IOException {
        try (var node = new LoneNode(unpack("undisturbed", US), US, Optional.empty())) {
            StoreStatus status = node.startAndStop();
            assertThat(status.levels().agreed()).isEqualTo(FeatureLevel.ofBuild());
            assertThat(status.appliedIndex()).isLessThan(status.lastIndex());
            return status;
        }
    }

    /** @param last the last index in the member's log */
    private void interrupt(Member member, long last, Optional<Path> converted, StoreStatus expected) throws Exception {
        Path root = unpack("interrupted", member);
        Path data = ReleasedCluster.data(root, member);
        List<Path> images = images(root, member, converted);
        assertThat(images).hasSizeGreaterThan(50).anyMatch(image -> Files.exists(image.resolve("raft/handover")));
        try (var node = new LoneNode(root, member, converted)) {
            for (Path image : images) {
                Trees.delete(data);
                Files.move(image, data);
                if (!node.isSealed()) {
                    assertThat(data.resolve("raft/handover.new")).as("%s is the old build's", image).doesNotExist();
                }
                assertThat(assertDoesNotThrow(node::startAndStop, image.toString())).as("after %s", image)
                        .returns(expected.chainDigest(), StoreStatus::chainDigest)
                        .returns(expected.appliedIndex(), StoreStatus::appliedIndex)
                        .returns(expected.auditSize(), StoreStatus::auditSize)
                        .returns(last, StoreStatus::lastIndex);
                assertThat(node.isSealed()).as("sealed after %s", image).isTrue();
            }
        }
        System.out.println(member.node() + " was started on " + images.size() + " different images");
    }

    private List<Path> images(Path root, Member member, Optional<Path> converted) throws Exception {
        Path images = Files.createDirectory(dir.resolve("images"));
        Path output = dir.resolve("output");
        List<String> command = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + dir, "-cp", System.getProperty("java.class.path"),
                LoneNode.class.getName(), root.toString(), member.toString()));
        converted.ifPresent(data -> command.add(data.toString()));
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(LostPower.imaging(ReleasedCluster.data(root, member), images,
                Files.createDirectory(dir.resolve("scratch"))));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES) && process.exitValue() == 0).as(Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return different(images);
    }

    /** The process ends while it writes the last ones. */
    private static List<Path> different(Path images) throws IOException {
        Set<String> seen = new HashSet<>();
        List<Path> different = new ArrayList<>();
        try (Stream<Path> found = Files.list(images)) {
            List<Path> all = found.sorted().toList();
            for (Path image : all.subList(0, all.size() - 2)) {
                if (seen.add(contents(image))) {
                    different.add(image);
                }
            }
        }
        return different;
    }

    /** Without RocksDB's diagnostic logs. */
    private static String contents(Path image) throws IOException {
        var contents = new StringBuilder();
        try (Stream<Path> all = Files.walk(image)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                if (!file.getFileName().toString().startsWith("LOG")) {
                    contents.append(image.relativize(file)).append(Sha256.of(Files.readAllBytes(file)));
                }
            }
        }
        return contents.toString();
    }
}
