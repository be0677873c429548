package io.althing.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.AgentFiles;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptTracesTest {
    @Test
    void the_last_rollouts_are_kept_whatever_their_ids(@TempDir Path directory) throws IOException {
        AgentFiles files = AgentFiles.onDisk(directory.resolve("policy.yaml"), directory);
        int rollouts = AgentFiles.TRACES + 2;
        for (int day = 0; day < rollouts; day++) {
            var id = new RolloutId(String.valueOf(9_999 - day) + "0".repeat(22));
            files.keepTrace(id, String.valueOf(day).getBytes(UTF_8));
            Files.setLastModifiedTime(directory.resolve("trace-" + id + ".json"), FileTime.from(day, TimeUnit.DAYS));
        }

        assertThat(files.traces()).map(trace -> Integer.valueOf(new String(trace, UTF_8)))
                .isEqualTo(IntStream.range(2, rollouts).boxed().toList());
        assertThat(directory.toFile().list()).hasSize(AgentFiles.TRACES);
    }
}
