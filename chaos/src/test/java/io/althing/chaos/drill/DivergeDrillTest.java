package io.althing.chaos.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.files.Trees;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class DivergeDrillTest {
    @Test
    void a_replica_that_diverged_fences_itself_and_without_a_majority_nobody_promotes(
            @TempDir(cleanup = CleanupMode.NEVER) Path home) throws IOException, InterruptedException {
        try (LoopbackCluster cluster = LoopbackCluster.started(home, LoopbackCluster.QUICK_TO_START)) {
            Outcome outcome = DivergeDrill.on(cluster);
            assertThat(outcome.held()).as(String.join("; ", outcome.findings())).isTrue();
            assertThat(outcome.findings()).hasSize(3);
        }
        Trees.delete(home);
    }
}
