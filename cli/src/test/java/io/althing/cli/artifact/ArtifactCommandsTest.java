package io.althing.cli.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Cli;
import io.althing.client.TransferProgress;
import io.althing.node.EmbeddedNodes;
import io.althing.relay.Relay;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One real node behind a line that can be cut. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArtifactCommandsTest {
    private static final int LIMIT = 64 << 20;

    private final Path dir;
    @AutoClose
    private final EmbeddedNodes nodes;
    @AutoClose
    private final Relay line;
    private final Map<String, Runnable> cues = new ConcurrentHashMap<>();

    ArtifactCommandsTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        int port = FreePorts.consecutive(4);
        Cli.said("cluster init " + dir + "/town --cluster-id town --seed eu-1.eu@127.0.0.1:" + port);
        Path config = dir.resolve("town/machines/eu-1/node.json");
        Files.writeString(config, Files.readString(config).replace("0.0.0.0", "127.0.0.1").replaceFirst("\\{",
                "{\"artifacts\": {\"maxBytes\": " + LIMIT + ", \"pricePerGibMonth\": 0.023},"));
        nodes = new EmbeddedNodes(dir.resolve("town/machines"));
        nodes.start("eu-1");
        line = Relay.start(0, new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 1));
        Path endpoints = dir.resolve("town/endpoints.json");
        Files.writeString(endpoints, Files.readString(endpoints).replace(":" + (port + 1), ":" + line.port()));
        var headway = new TransferProgress();
        while (!Cli.said("artifact list --target " + endpoints).contains("no stored files")) {
            assertThat(headway.triesAgain()).as("the node starts").isTrue();
        }
    }

    private String run(int exitCode, String words) {
        var said = new StringWriter() {
            @Override
            public void flush() {
                cues.keySet().stream().filter(toString()::contains)
                        .forEach(cue -> Objects.requireNonNull(cues.remove(cue)).run());
            }
        };
        int ended = Cli.run(said,
                ("artifact " + words + " --target @/town/endpoints.json").replace("@", dir.toString()).split(" "));
        assertThat(ended).as(said.toString()).isEqualTo(exitCode);
        return said.toString();
    }

    private void cutAt(String progress) {
        cues.put(progress, () -> {
            line.cut();
            line.heal();
        });
    }

    @Test
    void a_folder_is_stored_fetched_and_deleted_only_on_purpose() throws IOException {
        Files.writeString(Files.createDirectories(dir.resolve("in/sub")).resolve("a +%.txt"), "text");
        Files.createFile(dir.resolve("in/empty"));

        run(0, "put @/in --path team/x");
        run(0, "get --path team --to @/out");

        assertThat(dir.resolve("out/x/sub/a +%.txt")).hasContent("text");
        assertThat(dir.resolve("out/x/empty")).isEmptyFile();
        assertThat(run(0, "usage")).containsPattern("stored files.* 0[.]0");
        assertThat(run(0, "prune --dry-run")).contains("eu would free");
        assertThat(run(2, "prune --keep-days 1")).contains("--dry-run");
        assertThat(run(2, "rm team")).contains("--recursive");
        run(0, "rm team/x/empty");
        assertThat(run(0, "list")).contains("team/x/sub/a").doesNotContain("empty");
        run(0, "rm -r team");
        assertThat(run(1, "get --path team")).contains("nothing is stored");
    }

    @Test
    void a_large_file_resumes_both_ways() throws IOException {
        byte[] bytes = new byte[LIMIT];
        new SplittableRandom(1).nextBytes(bytes);
        Path file = Files.write(dir.resolve("large"), bytes);
        cutAt("sent 70 %");
        cutAt("fetched 20 %");

        assertThat(run(0, "put @/large --path big/")).contains("resuming large at").containsOnlyOnce("sent 10 %");
        assertThat(run(0, "get --path big/large --to @/back")).contains("resuming large at")
                .containsOnlyOnce("fetched 10 %");

        assertThat(Files.mismatch(file, dir.resolve("back/large"))).isEqualTo(-1);
        assertThat(dir.resolve("back").toFile().list()).containsExactly("large");
    }

    @Test
    void a_file_above_the_configured_limit_is_not_sent() throws IOException {
        Files.write(dir.resolve("huge"), new byte[LIMIT + 1]);

        assertThat(run(1, "put @/huge")).contains("takes " + LIMIT, "artifacts.maxBytes").doesNotContain("sent");
    }
}
