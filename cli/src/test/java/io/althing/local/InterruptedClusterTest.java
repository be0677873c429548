package io.althing.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.local.Processes.Running;
import io.althing.node.config.KeyFiles;
import io.althing.node.trust.GenesisFiles;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster on one machine whose start is cut short. */
class InterruptedClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Region US = new Region("us-east");
    private static final Path POLICIES = Path.of("../deploy/policies");

    private final Path log;
    private final ClusterFiles files;

    InterruptedClusterTest(@TempDir Path dir) {
        this.log = dir.resolve("log");
        this.files = new ClusterFiles(dir.resolve("cluster"),
                Ports.free(List.of(US, new Region("eu-west"), new Region("ap-south"))));
    }

    @Test
    void a_first_start_that_broke_off_after_the_keys_can_be_repeated() throws Exception {
        Path obstacle = Files.createFile(Files.createDirectories(files.home()).resolve("trust"));
        assertThatThrownBy(() -> files.prepare("test", POLICIES)).isInstanceOf(IOException.class);
        Files.delete(obstacle);

        files.prepare("test", POLICIES);

        assertThat(GenesisFiles.read(files.home().resolve("genesis.json")).logKey())
                .isEqualTo(KeyFiles.publicKey(files.home().resolve("keys/log.key")));
    }

    @Test
    @Tag("long")
    void a_node_whose_launcher_was_killed_before_it_began_does_not_wait_for_the_others() throws Exception {
        files.prepare("test", POLICIES);
        try (var processes = new Processes()) {
            Running launcher = processes.start("launcher", log, List.of("sleep", "600"));
            launcher.kill();

            Running node = processes.start("node", log, althing("-Dalthing.launcher=" + launcher.pid(), "node",
                    "--config", files.nodeConfig(US).toString()));

            assertThat(node.exitCode(PATIENCE)).hasValue(0);
        }
    }

    @Test
    @Tag("long")
    void up_lets_its_nodes_stop_by_themselves_and_blames_none_of_them() throws Exception {
        Path nodeLog = files.region(US).resolve("node.log");
        try (var processes = new Processes()) {
            Running up = processes.start("up", log, althing("-Dalthing.home=..", "up", "--data",
                    files.home().toString(), "--base-port", Integer.toString(files.ports().base())));
            Await.fixed().until("a node to be up", PATIENCE, () -> textOf(nodeLog).contains("is up"));

            up.stop(PATIENCE);

            assertThat(textOf(nodeLog)).contains("node us-east-1 stops");
            assertThat(up.output()).doesNotContain("althing:");
        }
    }

    private static List<String> althing(String property, String... arguments) {
        var flags = new ArrayList<>(LocalCluster.FLAGS);
        flags.add(property);
        return Processes.java(flags, "io.althing.cli.Althing", arguments);
    }

    private static String textOf(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException notYet) {
            return "";
        }
    }
}
