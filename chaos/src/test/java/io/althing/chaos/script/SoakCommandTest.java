package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SoakCommandTest {
    @Test
    void a_directory_with_somebody_elses_cluster_is_refused_and_kept(@TempDir Path out) throws IOException {
        Path mine = Files.writeString(Files.createDirectory(out.resolve("cluster")).resolve("node.json"), "mine");

        assertThatThrownBy(() -> SoakCommand.clear(out)).hasMessageContaining("a directory of its own");
        assertThat(mine).hasContent("mine");
    }

    @Test
    void the_directory_of_an_interrupted_soak_is_used_again(@TempDir Path parent) throws IOException {
        Path out = parent.resolve("new");
        SoakCommand.clear(out);
        Path cluster = Files.createDirectory(out.resolve("cluster"));

        SoakCommand.clear(out);

        assertThat(cluster).doesNotExist();
    }
}
