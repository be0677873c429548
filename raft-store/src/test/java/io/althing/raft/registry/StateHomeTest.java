package io.althing.raft.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.store.kv.KeyValueFault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateHomeTest {
    @ParameterizedTest
    @ValueSource(strings = {"stat\u00e5-0\n", "\0\0\0\0\0\0\0\0", "", "state-p\n"})
    void a_damaged_pointer_is_named_and_the_state_is_kept(String pointer, @TempDir Path root) throws IOException {
        Path state = Files.createDirectory(new StateHome(root).current());
        Files.writeString(root.resolve("CURRENT"), pointer, StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> new StateHome(root)).isInstanceOf(KeyValueFault.StateDamaged.class)
                .hasMessageContaining(root.resolve("CURRENT") + " is damaged");
        assertThat(state).exists();
    }
}
