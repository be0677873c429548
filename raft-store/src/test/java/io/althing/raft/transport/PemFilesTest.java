package io.althing.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class PemFilesTest {
    @Test
    void a_directory_in_place_of_a_key_is_named_with_the_remedy(@TempDir Path directory) {
        assertThatIOException().isThrownBy(() -> PemFiles.key(directory, "EC"))
                .withMessageStartingWith(directory + " cannot be read").withMessageEndingWith("name a PEM file");
    }

    /** Root reads every file, so the refusal is given here. */
    @Test
    void a_key_of_another_user_is_named_with_the_remedy() {
        assertThat(PemFiles.unreadable(Path.of("node.key"), new AccessDeniedException("node.key")))
                .startsWith("node.key may not be read by the user").contains("make that user the owner");
    }
}
