package io.althing.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.local.Processes.Running;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code up} in a shell whose variables are meant for something else. */
@Tag("long")
class UpEnvironmentTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @Test
    void another_collector_stops_no_child_and_no_suggested_command_goes_to_another_cluster(@TempDir Path dir)
            throws Exception {
        Ports ports = Ports.free(List.of(new Region("us-east"), new Region("eu-west"), new Region("ap-south")));
        var command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", dir.toString()));
        command.addAll(
                Processes.java(List.of("-XX:TieredStopAtLevel=1", "-Dalthing.home=" + Path.of("..").toAbsolutePath()),
                        "io.althing.cli.Althing", "up", "--base-port", Integer.toString(ports.base())));
        try (var processes = new Processes()) {
            Running up = processes.start("up", dir.resolve("log"), command,
                    Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Dkept=1",
                            "ALTHING_TARGET", "/town/endpoints.json", "XDG_CONFIG_HOME", dir.toString()));
            try {
                Await.fixed().until("up to greet", PATIENCE, () -> !up.alive() || greets(up));
            } finally {
                up.stop(PATIENCE);
            }

            assertThat(up.output()).contains("model create iris --owner me --target althing-data/endpoints.json");
            assertThat(dir.resolve("althing-data/us-east/node.log")).content().contains("-Dkept=1");
        }
    }

    private static boolean greets(Running up) {
        try {
            return up.output().contains("Ctrl-C stops all");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
