package io.althing.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.node.config.AgentConfig;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptBackendsTest {
    private static AgentConfig onPort(int port) {
        return ConfigFiles.agent("us-east", URI.create("http://127.0.0.1:7700"), Path.of("key"), Path.of("agent"),
                "127.0.0.1", port, ConfigFiles.operations(Optional.empty(), port + 1));
    }

    @Test
    void a_local_cluster_keeps_what_a_person_wrote_of_the_models(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("agent.json");
        ConfigFiles.writeKeepingModels(file, onPort(7702));
        String edited = Files.readString(file).replaceFirst("\\{",
                """
                        { # mine
                        "modelMemory": 512, "backends": [{"models": ["chat"], "upstream": "http://llm:8000", "credentials": "llm.token"}],""");
        AgentConfig mine = AgentConfig.asWritten(Files.writeString(file, edited));

        ConfigFiles.writeKeepingModels(file, onPort(7702));
        assertThat(file).hasContent(edited);

        ConfigFiles.writeKeepingModels(file, onPort(8802));
        assertThat(AgentConfig.asWritten(file)).isEqualTo(onPort(8802).withModelsOf(mine));
        assertThat(mine.backends()).isPresent();

        Files.writeString(file, edited.replace("models", "modles"));
        assertThatThrownBy(() -> ConfigFiles.writeKeepingModels(file, onPort(7702))).hasMessageContaining("modles");
        assertThat(file).content().contains("modles");
    }
}
