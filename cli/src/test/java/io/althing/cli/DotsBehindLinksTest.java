package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.ArtifactFile;
import io.althing.client.Tokens;
import io.althing.local.ClusterHome;
import io.althing.local.Ports;
import io.althing.node.process.DataLock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code link/..} is the directory above the link's target, as for every other program. */
class DotsBehindLinksTest {
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east");
    private final Path dir;
    private final Path above;

    DotsBehindLinksTest(@TempDir Path dir) throws IOException {
        this.dir = dir.toRealPath();
        above = Files.createSymbolicLink(dir.resolve("link"), Files.createDirectories(dir.resolve("srv/work")))
                .resolve("..");
        FakeRegion.endpoints(us).write(dir.resolve("srv/endpoints.json"));
    }

    private static void run(String... words) {
        var said = new StringWriter();
        int exit = Cli.run(said, words);
        assertThat(exit).as(said.toString()).isZero();
    }

    @Test
    void fetched_files_replace_nothing_beside_the_link() throws IOException {
        Path mine = Files.writeString(dir.resolve("model.onnx"), "mine");
        String digest = ArtifactFile.of(Files.writeString(dir.resolve("original"), "weights")).digest();
        us.answer("GET /v1/models/digits/versions/v1", 200,
                "{\"artifacts\": [{\"name\": \"model.onnx\", \"digest\": \"" + digest + "\"}]}")
                .answer("GET /v1/artifacts/" + digest, 200, "weights");

        run("artifact", "get", "digits", "v1", above.toString(), "--token=secret",
                "--target=" + above.resolve("endpoints.json"));

        assertThat(mine).hasContent("mine");
        assertThat(dir.resolve("srv/model.onnx")).hasContent("weights");
    }

    @Test
    void tokens_and_keys_are_those_beside_the_target() throws IOException {
        new Tokens(Map.of("ada", "right")).write(dir.resolve("srv/tokens.json"));
        new Tokens(Map.of("ada", "of-another-cluster")).write(dir.resolve("tokens.json"));
        us.answer("POST /v1/models", 201, "{}");

        run("model", "create", "digits", "--as=ada", "--target=" + above.resolve("endpoints.json"));

        assertThat(us.asked).extracting(FakeRegion.Asked::authorization).containsOnly("Bearer right");
        assertThat(new ClusterHome(above.resolve("endpoints.json")).path()).isEqualTo(dir.resolve("srv"));
    }

    @Test
    void up_goes_to_the_directory_that_it_has_checked() throws Exception {
        Files.writeString(dir.resolve("cluster"), "mine");
        String[] words = {"up", "--data=" + above.resolve("cluster"),
                "--base-port=" + Ports.free(UpCommand.REGIONS).base()};
        var said = new StringWriter();

        DataLock running = DataLock.take(Files.createDirectory(dir.resolve("srv/cluster")), "");
        try (running) {
            Althing.commandLine(List.of(), words).setErr(new PrintWriter(said)).execute(words);
        }

        assertThat(said.toString()).contains("another process runs");
    }
}
