package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.security.Authenticator.Judgement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenFileTest {
    private static final TokenEntry OLGA = new TokenEntry(TokenEntry.digest("secret of olga"), "olga",
            Actor.Kind.PERSON,
            Optional.empty(), List.of(Actor.Role.OPERATOR));
    private static final TokenEntry AGENT = new TokenEntry(TokenEntry.digest("secret of the agent"), "agent-eu",
            Actor.Kind.AGENT, Optional.of(new Region("eu-west")), List.of(Actor.Role.AGENT));

    private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
    private static final InstantSource CLOCK = InstantSource.fixed(NOW);

    @TempDir
    private Path directory;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = directory.resolve("tokens.json");
        write(TokenFileFormat.write(List.of(OLGA, AGENT)));
    }

    private void write(String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void a_token_says_who_asks() {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        Judgement olga = tokens.authenticate(Optional.of("Bearer secret of olga"));
        assertThat(olga).isEqualTo(new Judgement.Known(new Actor("olga", Actor.Kind.PERSON, Optional.empty(),
                List.of(Actor.Role.OPERATOR), "token", Optional.empty())));
        assertThat(tokens.authenticate(Optional.of("bearer secret of the agent"))).isInstanceOfSatisfying(
                Judgement.Known.class,
                known -> assertThat(known.actor().isAgentOf(new Region("eu-west"))).isTrue());
    }

    @Test
    void nobody_is_anonymous_and_a_false_token_is_refused() {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        assertThat(tokens.authenticate(Optional.empty())).isEqualTo(new Judgement.Known(Actor.anonymous()));
        assertThat(tokens.authenticate(Optional.of("Bearer guess"))).isInstanceOf(Judgement.Refused.class);
        assertThat(tokens.authenticate(Optional.of("Digest b2xnYTp4"))).isInstanceOfSatisfying(Judgement.Refused.class,
                refused -> assertThat(refused.detail()).contains("Bearer <token>"));
    }

    @Test
    void a_token_is_a_password_too_whatever_the_user_is_called() {
        String pair = Base64.getEncoder().encodeToString("anybody:secret of olga".getBytes(StandardCharsets.UTF_8));
        assertThat(new TokenFile(file, new Region("eu-west"), CLOCK).authenticate(Optional.of("Basic " + pair)))
                .isInstanceOfSatisfying(
                        Judgement.Known.class, known -> assertThat(known.actor().id()).isEqualTo("olga"));
        assertThat(new TokenFile(file, new Region("eu-west"), CLOCK).authenticate(Optional.of("Basic !")))
                .isInstanceOf(Judgement.Refused.class);
    }

    @Test
    void who_is_taken_out_of_the_file_is_out_even_if_the_rest_is_mistyped() throws IOException {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        write(TokenFileFormat.write(List.of(AGENT)) + "}");
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Refused.class);
        assertThat(tokens.authenticate(Optional.of("Bearer secret of the agent"))).isInstanceOf(Judgement.Known.class);
        write(TokenFileFormat.write(List.of(OLGA, AGENT)));
        tokens.refresh();
        tokens.refresh();
        write(TokenFileFormat.write(List.of(OLGA)) + "}");
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of the agent")))
                .isInstanceOf(Judgement.Refused.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"// %s", "  # %s", "/*\n%s\n*/"})
    void who_is_commented_out_is_out_and_the_others_stay(String comment) throws IOException {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        write("{\"tokens\": [\n" + comment.formatted("{\"sha256\": \"" + OLGA.sha256().value() + "\"},")
                + "\n{\"id\": \"a\\\"#1//\", \"sha256\": \"" + AGENT.sha256().value() + "\"} /* stays */ ]}");
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Refused.class);
        assertThat(tokens.authenticate(Optional.of("Bearer secret of the agent"))).isInstanceOf(Judgement.Known.class);
    }

    @Test
    void the_last_token_of_a_file_is_out_once_it_is_commented_out() throws IOException {
        write(TokenFileFormat.write(List.of(OLGA)));
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        write(TokenFileFormat.write(List.of(OLGA)).replaceAll("(?m)^", "# "));
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Refused.class);
    }

    @Test
    void who_is_taken_out_is_out_even_if_the_file_is_saved_in_another_encoding() throws IOException {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        Files.writeString(file, TokenFileFormat.write(List.of(AGENT)).replace("agent-eu", "josé"),
                StandardCharsets.ISO_8859_1);
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Refused.class);
        assertThat(tokens.authenticate(Optional.of("Bearer secret of the agent"))).isInstanceOf(Judgement.Known.class);
    }

    @Test
    void a_backup_that_is_moved_back_lets_those_in_whom_the_faulty_file_shut_out() throws IOException {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        Path backup = Files.move(file, directory.resolve("tokens.json.bak"));
        write(TokenFileFormat.write(List.of(OLGA)) + "}");
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of the agent")))
                .isInstanceOf(Judgement.Refused.class);
        Files.move(backup, file, StandardCopyOption.REPLACE_EXISTING);
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of the agent"))).isInstanceOf(Judgement.Known.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"tokens\": [],}", "{\"tokens\": [{\"sha256\": \"%064x\", \"kind\": \"persn\"}]"})
    void the_last_token_of_a_file_is_out_once_it_is_taken_out_even_if_the_rest_is_mistyped(String after)
            throws IOException {
        write(TokenFileFormat.write(List.of(OLGA)));
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        write(after.formatted(1));
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Refused.class);
    }

    @Test
    void a_file_that_others_may_read_is_refused_with_the_remedy() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThatThrownBy(() -> new TokenFile(file, new Region("eu-west"), CLOCK))
                .isInstanceOf(TokenFileException.class)
                .hasMessageContaining("chmod 600 " + file);
    }

    @Test
    void an_agent_of_another_region_is_not_known_here() {
        assertThat(new TokenFile(file, new Region("ap-south"), CLOCK)
                .authenticate(Optional.of("Bearer secret of the agent")))
                .isInstanceOf(Judgement.Refused.class);
    }

    @Test
    void nobody_gets_a_token_to_speak_as_a_node() throws IOException {
        write(TokenFileFormat.write(List.of(OLGA)).replace("person", "node"));
        assertThatThrownBy(() -> new TokenFile(file, new Region("eu-west"), CLOCK)).hasMessageContaining("tokens[0]",
                "person, service or agent");
    }

    @Test
    void a_token_is_good_until_it_expires() throws IOException {
        write(TokenFileFormat.write(List.of(
                new TokenEntry(OLGA.sha256(), "olga", OLGA.kind(), Optional.empty(), OLGA.roles(), Optional.of(NOW)),
                new TokenEntry(TokenEntry.digest("next"), "olga", OLGA.kind(), Optional.empty(), OLGA.roles(),
                        Optional.of(NOW.plusSeconds(1))))));
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOfSatisfying(
                Judgement.Refused.class,
                refused -> assertThat(refused.detail()).contains("token of '", "expired at 2026-06-01"));
        assertThat(tokens.authenticate(Optional.of("Bearer next"))).isInstanceOf(Judgement.Known.class);
    }

    @Test
    void a_missing_file_is_named() {
        assertThatThrownBy(() -> new TokenFile(directory.resolve("none.json"), new Region("eu-west"), CLOCK))
                .isInstanceOf(TokenFileException.class)
                .hasMessageContaining("none.json");
    }

    @Test
    void a_change_takes_effect_once_the_file_was_the_same_twice() throws IOException {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        write(TokenFileFormat.write(List.of(AGENT)));
        Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2026-01-01T00:00:00Z")));
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Known.class);
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Refused.class);
    }

    @Test
    void a_change_to_something_bad_leaves_the_former_tokens_in_force() throws IOException {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        write("{}");
        tokens.refresh();
        tokens.refresh();
        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Known.class);
    }

    @Test
    void what_is_wrong_in_a_file_is_named() throws IOException {
        String good = TokenFileFormat.write(List.of(OLGA));
        refused(good.replace("\"olga\"", "7"), "tokens[0].id: must be a string, is the number 7");
        refused(good.replace("\"person\"", "\"robot\""), "tokens[0]");
        refused(good.replace("\"kind\"", "\"sort\""), "tokens[0].sort");
        refused(good.replace("operator", "emperor"), "tokens[0]");
        refused("[]", "must be an object");
        refused("{}", "'tokens'");
        refused("{\"tokens\": [", "JSON, character 12: unexpected end");
        refused(TokenFileFormat.write(List.of(OLGA, OLGA)), "listed twice");
    }

    private void refused(String text, String says) throws IOException {
        write(text);
        assertThatThrownBy(() -> new TokenFile(file, new Region("eu-west"), CLOCK))
                .isInstanceOf(TokenFileException.class)
                .hasMessageContaining(says)
                .hasMessageContaining(file.toString());
    }

    @Test
    void a_token_is_replaced_by_a_copy_that_keeps_the_time_of_the_file() throws IOException {
        var tokens = new TokenFile(file, new Region("eu-west"), CLOCK);
        FileTime time = Files.getLastModifiedTime(file);
        write(Files.readString(file).replace(OLGA.sha256().value(), TokenEntry.digest("new secret").value()));
        Files.setLastModifiedTime(file, time);
        tokens.refresh();
        tokens.refresh();

        assertThat(tokens.authenticate(Optional.of("Bearer secret of olga"))).isInstanceOf(Judgement.Refused.class);
        assertThat(tokens.authenticate(Optional.of("Bearer new secret"))).isInstanceOf(Judgement.Known.class);
    }
}
