package io.althing.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import io.althing.client.ExitCode;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenCommandsTest {
    private final Path target;
    private final StringWriter said = new StringWriter();
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east");

    TokenCommandsTest(@TempDir Path dir) throws IOException {
        target = dir.resolve("endpoints.json");
        FakeRegion.endpoints(us).write(target);
        us.answer("GET /v1/tokens", 200,
                """
                        {"items": [{"holder": "ada", "sha256": "aaa", "ofThisRequest": true}, {"holder": "ada", "sha256": "bbb"}]}""")
                .answer("DELETE /v1/tokens/bbb", 200, "{}");
    }

    private int run(String... words) {
        return Cli.ask(target, said, words);
    }

    @Test
    void an_admin_who_revokes_their_own_tokens_loses_the_one_in_use_last() {
        us.answer("DELETE /v1/tokens/aaa", 200, "{}");
        assertThat(run("token", "revoke", "ada")).isZero();
        assertThat(us.asked).extracting(FakeRegion.Asked::line).endsWith("DELETE /v1/tokens/bbb",
                "DELETE /v1/tokens/aaa");
    }

    @Test
    void an_initial_token_and_a_gateways_are_revoked_by_their_names() throws IOException {
        Files.writeString(target.resolveSibling("tokens.json"), "{\"admin\": \"a\", \"proxy-us-east\": \"p\"}");
        us.answer("GET /v1/file-tokens?consistency=local", 200,
                """
                        {"items": [{"holder": "viewer", "sha256": "ccc"}, {"holder": "viewer", "sha256": "ddd", "revokedAt": "2026-01-01T00:00:00Z"}]}""")
                .answer("GET /v1/revoked-tokens", 200, "{\"items\": []}").answer("DELETE /v1/tokens/ccc", 200, "{}")
                .answer("DELETE /v1/tokens/" + Sha256.of("p") + "?holder=proxy-us-east", 200, "{}");

        assertThat(List.of(run("token", "revoke", "viewer"), run("token", "revoke", "proxy-us-east"))).containsOnly(0);

        assertThat(WholeAnswers.shortIds(said.toString())).contains("revoked 1 of viewer",
                "revoked 1 of proxy-us-east");
    }

    @Test
    void a_digest_that_nobody_knows_is_revoked_only_by_force() {
        String digest = Sha256.of("x").value();
        us.answer("GET /v1/revoked-tokens", 200, "{\"items\": []}")
                .answer("DELETE /v1/tokens/" + digest + "?holder=unknown&force=true", 200, "{}");

        assertThat(run("token", "revoke", digest)).isEqualTo(ExitCode.USAGE);
        assertThat(run("token", "revoke", digest, "--force")).isZero();
    }

    @Test
    void a_revocation_that_fails_halfway_names_the_tokens_that_remain() {
        us.answer("DELETE /v1/tokens/aaa", 403, "{}");
        assertThat(run("token", "revoke", "ada")).isNotZero();
        assertThat(WholeAnswers.shortIds(said.toString())).contains("revoke them again: aaa").doesNotContain("bbb");
    }

    @Test
    void limits_from_empty_variables_give_no_token_without_limits() {
        for (String limit : List.of("--models=,", "--regions=,", "--models=")) {
            assertThat(run("token", "issue", "emp", "--role=operator", limit)).isEqualTo(ExitCode.USAGE);
        }
        assertThat(us.asked).isEmpty();
    }

    @Test
    void somebody_loses_all_tokens_however_the_name_was_capitalized() {
        us.answer("DELETE /v1/tokens/aaa", 200, "{}").answer("GET /v1/tokens", 200, """
                {"items": [{"holder": "Ada", "sha256": "aaa"}, {"holder": "ada", "sha256": "bbb"}]}""");

        assertThat(run("token", "revoke", "ada")).isZero();

        assertThat(WholeAnswers.shortIds(said.toString())).contains("revoked 2 of Ada, ada");
    }

    @Test
    void one_of_two_tokens_is_revoked_by_the_digest_that_the_list_shows() {
        String old = "0123456789ab" + "c".repeat(52);
        us.answer("DELETE /v1/tokens/" + old, 200, "{}").answer("GET /v1/tokens", 200, """
                {"items": [{"holder": "ada", "sha256": "%s"}, {"holder": "ada", "sha256": "bbb"}]}""".formatted(old));
        assertThat(run("token", "list")).isZero();
        assertThat(WholeAnswers.shortIds(said.toString())).contains("0123456789ab…");

        assertThat(run("token", "revoke", "0123456789ab…")).isZero();
        assertThat(run("token", "revoke", "0123456789ab")).isZero();
        assertThat(run("token", "revoke", "0123")).isEqualTo(ExitCode.USAGE);
        assertThat(us.asked).extracting(FakeRegion.Asked::line).doesNotContain("DELETE /v1/tokens/bbb");
    }

    @Test
    void somebody_without_a_token_is_not_found() {
        assertThat(run("token", "revoke", "nobody")).isEqualTo(ExitCode.USAGE);
        assertThat(run("token", "revoke", "nobody", "--detailed-exit-codes")).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void a_blank_after_a_comma_is_no_part_of_a_models_name() {
        run("token", "issue", "ben", "--role=operator", "--models=digits, fraud-*");

        assertThat(us.asked).singleElement().extracting(FakeRegion.Asked::body).asString()
                .contains("\"models\":[\"digits\",\"fraud-*\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"ada has this token until tomorrow|true", "\"0a1b\"|true", "{|true",
            "0a1b\u00a0|true", "0a1b|false"})
    void a_token_file_with_more_than_the_token_is_warned_of_and_not_quoted(String first, boolean warned)
            throws IOException {
        Path file = Files.writeString(target.resolveSibling("ada.token"), first + "\n\n  0a1b\n");
        run("token", "list", "--token-file=" + file);
        assertThat(WholeAnswers.shortIds(said.toString()).contains("warning: the first line of " + file))
                .isEqualTo(warned);
        assertThat(WholeAnswers.shortIds(said.toString())).doesNotContain("0a1b");
    }
}
