package io.althing.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Althing;
import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiRequest;
import io.althing.client.Contexts;
import io.althing.client.Endpoints;
import io.althing.client.Tokens;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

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
        assertThat(Cli.run(told, args)).isZero();
        return Contexts.read().chosen(Optional.empty()).orElseThrow().tokenFile();
    }

    @Test
    void a_context_that_is_set_again_keeps_its_token() throws IOException {
        set("town.json", "--token-file", token.toString());
        assertThat(set("town.json")).contains(token);
    }

    @Test
    void a_context_that_is_set_again_by_a_link_to_its_file_keeps_its_token() throws IOException {
        set("town.json", "--token-file", token.toString());
        Files.createSymbolicLink(dir.resolve("link.json"), dir.resolve("town.json"));
        assertThat(set("link.json")).contains(token);
    }

    @Test
    void a_context_keeps_the_files_that_were_meant_by_dots_behind_a_link() throws IOException {
        Path link = Files.createSymbolicLink(dir.resolve("here"), Files.createDirectories(dir.resolve("srv/work")));
        assertThat(set("here/../town.json", "--token-file", link + "/../ada.token"))
                .contains(dir.toRealPath().resolve("srv/ada.token"));
        assertThat(Contexts.read().chosen(Optional.empty()).orElseThrow().target()).exists();
    }

    @Test
    void a_token_does_not_follow_its_context_to_another_cluster_and_the_command_says_so() throws IOException {
        set("town.json", "--token-file", token.toString());
        assertThat(set("village.json")).isEmpty();
        assertThat(told.toString()).contains("no longer acts with " + token);
    }

    @Test
    void a_rollback_after_the_cluster_directory_has_moved_names_the_missing_file_and_not_a_token() throws IOException {
        set("town.json");
        Files.delete(dir.resolve("town.json"));
        assertThat(Cli.run(told, "rollback", "digits", "--reason", "wrong answers")).isEqualTo(2);
        assertThat(told.toString()).contains("there is no ", "town.json").doesNotContain("has no token");
    }

    private static ClusterOptions options(String... words) {
        return CommandLine.populateCommand(new ClusterOptions(), words);
    }

    /** The endpoints.json of the current context, which has Ada's token; the first tokens lie beside it. */
    private Path adasTown(FakeRegion region) throws IOException {
        set("town.json", "--token-file", Files.writeString(token, "ada\n").toString());
        new Tokens(Map.of("approver-1", "first")).write(dir.resolve("tokens.json"));
        Path town = dir.resolve("town.json");
        new Endpoints("town", List.of(region.endpoint()), Optional.empty(), Optional.empty()).write(town);
        return town;
    }

    private static String approver(FakeRegion region, ClusterOptions options) {
        options.client("approver-1").send(ApiRequest.get("/v1/rollouts"));
        return region.asked.remove().authorization();
    }

    @Test
    void who_names_the_file_of_the_current_context_still_acts_with_its_token() throws IOException {
        try (var us = new FakeRegion("us-east")) {
            Path town = adasTown(us);
            Path link = Files.createSymbolicLink(dir.resolve("link.json"), town);
            Path other = Files.copy(town, dir.resolve("village.json"));
            assertThat(approver(us, options("--target=" + town))).isEqualTo("Bearer ada");
            assertThat(approver(us, options("--target=" + link))).isEqualTo("Bearer ada");
            assertThat(approver(us, options("--target=" + other))).isEqualTo("Bearer first");
            assertThat(approver(us, options("--target=" + town, "--as=approver-1"))).isEqualTo("Bearer first");
        }
    }

    @Test
    void damaged_contexts_do_not_stop_a_command_that_names_its_cluster() throws IOException {
        try (var us = new FakeRegion("us-east")) {
            Path town = adasTown(us);
            Files.writeString(dir.resolve(".config/althing/contexts.json"), "{");
            assertThat(approver(us, options("--target=" + town))).isEqualTo("Bearer first");
        }
    }

    @Test
    void a_token_that_can_be_read_only_once_serves_the_whole_command() throws IOException {
        try (var us = new FakeRegion("us-east")) {
            ClusterOptions command = options("--target=" + adasTown(us), "--token-file=" + token);
            assertThat(approver(us, command)).isEqualTo("Bearer ada");
            Files.writeString(token, "");
            assertThat(approver(us, command)).isEqualTo("Bearer ada");
        }
    }

    @Test
    void a_command_stays_with_its_cluster_when_another_is_chosen_meanwhile() throws IOException {
        set("town.json");
        ClusterOptions command = options();
        Endpoints before = command.endpoints();
        set("village.json");
        Files.delete(dir.resolve("village.json"));
        assertThat(command.endpoints()).isEqualTo(before);
    }

    @Test
    void a_token_file_that_later_commands_will_not_find_is_named() throws IOException {
        set("town.json", "--token-file", token.toString());
        assertThat(told.toString()).contains(token + " is missing or a pipe");
    }

    private static int context(String... words) {
        String[] args = Stream.concat(Stream.of("context"), Stream.of(words)).toArray(String[]::new);
        return Althing.commandLine(List.of(), args).setOut(new PrintWriter(new StringWriter())).execute(args);
    }

    @Test
    void who_names_the_file_of_another_context_acts_with_its_token_unless_contexts_disagree() throws IOException {
        try (var us = new FakeRegion("us-east")) {
            Path town = adasTown(us);
            context("set", "village", Files.copy(town, dir.resolve("village.json")).toString());
            assertThat(approver(us, options("--target=" + town))).isEqualTo("Bearer ada");

            context("set", "first-day", town.toString());
            context("use", "village");
            assertThat(approver(us, options("--target=" + town))).isEqualTo("Bearer first");
        }
    }

    @Test
    void contexts_that_are_set_at_once_are_all_kept() throws IOException {
        set("town.json");
        List<CompletableFuture<Integer>> commands = Stream.of("a", "b", "c", "d", "e", "f")
                .map(name -> CompletableFuture.supplyAsync(
                        () -> context("set", name, dir.resolve("town.json").toString()), Thread::startVirtualThread))
                .toList();
        assertThat(commands).allMatch(command -> command.join() == 0);
        assertThat(Contexts.read().contexts()).hasSize(7);
    }
}
