package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Contexts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
@DisabledIfEnvironmentVariable(named = "XDG_CONFIG_HOME", matches = ".+", disabledReason = "it would change the real contexts")
class ContextCommandsTest {
    private final String home = System.getProperty("user.home");
    private final StringWriter told = new StringWriter();
    private final Path dir;
    private final Path token;

    ContextCommandsTest(@TempDir Path dir) {
        this.dir = dir;
        token = dir.resolve("ada.token");
        System.setProperty("user.home", dir.toString());
    }

    @AfterEach
    void goHome() {
        System.setProperty("user.home", home);
    }

    /** The token that the context has afterwards. */
    private Optional<Path> set(String endpoints, String... options) throws IOException {
        Path file = Files.writeString(dir.resolve(endpoints), """
                {"cluster": "town", "regions": [{"region": "us-east", "api": "https://127.0.0.1:7701"}]}""");
        String[] args = Stream.concat(Stream.of("context", "set", "town", file.toString()), Stream.of(options))
                .toArray(String[]::new);
        var out = new PrintWriter(told, true);
        assertThat(Althing.commandLine(List.of(), args).setOut(out).setErr(out).execute(args)).isZero();
        return Contexts.read().chosen(Optional.empty()).orElseThrow().tokenFile();
    }

    @Test
    void a_context_that_is_set_again_keeps_its_token() throws IOException {
        set("town.json", "--token-file", token.toString());
        assertThat(set("town.json")).contains(token);
    }

    @Test
    void a_token_does_not_follow_its_context_to_another_cluster_and_the_command_says_so() throws IOException {
        set("town.json", "--token-file", token.toString());
        assertThat(set("village.json")).isEmpty();
        assertThat(told.toString()).contains("no longer acts with " + token);
    }
}
