package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.RolloutStatus;
import io.althing.cli.rollout.RolloutResult;
import io.althing.client.ExitCode;
import io.althing.local.Processes;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class AlthingTest extends AlthingSetUp {
    private static final String ID = "01J00000000000000000000000";

    @Test
    void a_missing_cluster_is_one_line_that_says_what_to_do() {
        assertThat(execute("status", "--target", dir.resolve("none.json").toString())).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString().lines()).singleElement().asString().contains("althing up");
    }

    @Test
    void a_named_cluster_is_meant_until_another_is_chosen() {
        String home = System.getProperty("user.home");
        System.setProperty("user.home", dir.toString());
        try {
            assertThat(execute("context", "set", "test", target().toString())).isEqualTo(ExitCode.OK);
            us.answer("GET /v1/rollback-votes", 200, "{\"items\":[]}");
            assertThat(execute("vote", "list")).as(err.toString()).isEqualTo(ExitCode.OK);
            assertThat(us.asked).extracting(FakeRegion.Asked::line).contains("GET /v1/rollback-votes");
            assertThat(execute("context", "use", "prod")).isEqualTo(ExitCode.USAGE);
            assertThat(err.toString()).contains("there is no context 'prod'; there are test");
            assertThat(execute("context", "delete", "test")).isEqualTo(ExitCode.OK);
            assertThat(execute("context", "list", "-o", "json")).isEqualTo(ExitCode.OK);
            assertThat(out.toString()).contains("\"contexts\" : { }");
        } finally {
            System.setProperty("user.home", home);
        }
    }

    @Test
    void a_version_cannot_write_outside_the_directory_that_was_named() {
        us.answer("GET /v1/models/digits/versions/v1", 200, "{\"artifacts\":[{\"name\":\"../evil\",\"digest\":\""
                + "ab".repeat(32) + "\",\"size\":2}]}").answer("GET /v1/artifacts/" + "ab".repeat(32), 200, "{}");
        assertThat(execute("artifact", "get", "digits", "v1", dir.resolve("files").toString(), "--target",
                target().toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("'../evil', which leads out of");
        assertThat(dir.resolve("evil")).doesNotExist();
    }

    @Test
    void recorded_requests_are_stored_under_the_digest_that_a_policy_names() throws IOException {
        Path file = Files.writeString(dir.resolve("recorded.jsonl"), "test");
        String digest = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
        us.answer("PUT /v1/artifacts/" + digest, 201, "{}");

        assertThat(run("artifact", "put", file.toString())).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString().strip()).isEqualTo("sha256:" + digest);
        assertThat(us.asked).last().satisfies(asked -> {
            assertThat(asked.authorization()).isEqualTo("Bearer op-secret");
            assertThat(asked.body()).isEqualTo("test");
        });
    }

    @Test
    void a_file_is_sent_again_though_the_region_has_one_since_that_may_be_damaged() throws IOException {
        Path file = Files.writeString(dir.resolve("recorded.jsonl"), "test");
        String path = "/v1/artifacts/9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
        us.answer("HEAD " + path, 200, "").answer("PUT " + path, 201, "{}");
        assertThat(run("artifact", "put", file.toString())).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(us.asked).last().satisfies(asked -> assertThat(asked.body()).isEqualTo("test"));
    }

    @Test
    void the_reason_of_a_freeze_is_shown_whole() {
        us.answer("GET /v1/rollouts/" + ID, 200, """
                {"rollout": {"state": "running", "why": "requested"}, "parts": [{"region": "us-east"}],
                 "waits": {"us-east": {"rule": "frozen", "detail": "frozen (sale: requested by marketing)"}}}""");
        run("rollout", "show", ID);
        assertThat(out.toString()).contains("sale: requested by marketing");
    }

    @Test
    void a_rollout_that_waits_for_evidence_is_shown_with_what_the_regions_analysis_lacks() {
        us.answer("GET /v1/rollouts/" + ID, 200, """
                {"rollout": {"id": "%s"}, "parts": [{"region": "us-east", "phase": "canary"}, {"region": "eu-west"}],
                 "waits": {"us-east": {"rule": "evidence", "detail": "waits for enough samples"},
                           "eu-west": {"rule": "evidence", "detail": "waits for enough samples"}}}
                """.formatted(ID)).answer("GET /v1/agents", 200, """
                {"items": [{"serving": [{"canary": {"rollout": "%1$s"}}], "analyses": [{"rollout": "%1$s",
                  "reason": "requests were counted, but no latencies"}]}]}""".formatted(ID));
        assertThat(run("rollout", "show", ID)).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(out.toString().lines()).last()
                .isEqualTo("us-east's analysis: requests were counted, but no latencies");

        us.answer("GET /v1/agents", 200, """
                {"items": [{"name": "backup", "role": "standby", "analyses": [{"rollout": "%1$s", "reason": "idle"}]},
                  {"name": "main", "role": "leader", "analyses": [{"rollout": "%1$s", "reason": "overloaded",
                    "figures": "accuracy -13.39 points"}]}]}"""
                .formatted(ID));
        run("rollout", "show", ID);
        assertThat(out.toString().lines()).endsWith(
                "us-east's analysis by main (leader): overloaded; accuracy -13.39 points",
                "us-east's analysis by backup (standby): idle");
    }

    @Test
    void a_region_gets_two_seconds_to_tell_what_its_analysis_lacks() {
        us.answer("GET /v1/rollouts/" + ID, 200, """
                {"rollout": {"id": "%s"}, "parts": [{"region": "eu-west", "phase": "canary"}]}""".formatted(ID));
        assertThat(run("rollout", "show", ID)).as(err.toString()).isEqualTo(ExitCode.OK);
        assertThat(eu.asked).extracting(FakeRegion.Asked::deadline).containsExactly("2000");
    }

    @ParameterizedTest
    @CsvSource({"409, already-exists, 6, already-exists", "404, not-found, 7, not-found", "409, not-now, 8, not-now",
            "429, overloaded, 8, not-now", "404, no-such-path, 1, refused", "403, not-permitted, 1, refused",
            "503, no-quorum, 3, unavailable"})
    void a_refusal_has_its_own_exit_code_only_on_request(int status, String type, int code, String kind) {
        List.of(us, eu).forEach(region -> region.answer("POST /v1/models", status,
                "{\"type\":\"https://althing.io/problems/" + type + "\",\"detail\":\"exists, not found, not now\"}"));

        assertThat(run("model", "create", "m", "-o", "json")).isEqualTo(code > 5 ? 1 : code);
        assertThat(err.toString()).contains("\"kind\":\"" + kind + "\"");
        assertThat(run("--detailed-exit-codes", "model", "create", "m")).isEqualTo(code);
        assertThat(run("model", "create", "m", "--detailed-exit-codes", "-o", "json")).isEqualTo(code);
        assertThat(err.toString().lines().toList().getLast()).startsWith("{\"exitCode\":" + code);
    }

    @Test
    void programs_read_errors_too() {
        us.answer("GET /v1/rollback-votes/" + ID, 404,
                "{\"type\":\"https://althing.io/problems/not-found\",\"title\":\"Not found\",\"detail\":\"there is no such vote\"}");
        assertThat(execute("vote", "show", ID, "--target", target().toString(), "-o", "json"))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(execute("vote", "show", "--output=json")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString().lines()).hasSize(2).allMatch(line -> line.startsWith("{\"exitCode\":"))
                .first().asString().contains("\"there is no such vote\",\"status\":404,\"type\":\"not-found\"");
    }

    @Test
    void contexts_lie_in_the_home_that_the_environment_names_and_say_that_its_target_outweighs_them() throws Exception {
        var process = new ProcessBuilder(Processes.java(List.of("-XX:TieredStopAtLevel=1"), Althing.class.getName(),
                "context", "set", "test", target().toString())).redirectErrorStream(true);
        process.environment().remove("XDG_CONFIG_HOME");
        process.environment().put("HOME", dir.toString());
        process.environment().put("ALTHING_TARGET", "production.json");
        Process running = process.start();
        assertThat(new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("commands mean production.json while ALTHING_TARGET is set");
        assertThat(running.waitFor()).isZero();
        assertThat(dir.resolve(".config/althing/contexts.json")).exists();
    }

    @Test
    void a_watch_ends_by_the_outcome_once_nothing_is_awaited() {
        Function<String, Optional<Integer>> ended = fields -> RolloutResult
                .ended(WholeAnswers.of(RolloutStatus.class, "{" + fields + "}"));
        assertThat(ended.apply("\"outcome\": \"succeeded\"")).contains(ExitCode.OK);
        assertThat(ended.apply("\"outcome\": \"failed\"")).contains(ExitCode.REFUSED);
        assertThat(ended.apply("\"outcome\": \"failed\", \"awaiting\": {\"kind\": \"recovery\"}")).isEmpty();
    }

    @Test
    void programs_read_yaml_too() {
        us.answer("GET /v1/rollback-votes/" + ID, 200,
                "{\"rollbackVote\":{\"model\":\"digits\",\"version\":\"1.0\"},\"votes\":[]}");
        assertThat(execute("vote", "show", ID, "--target", target().toString(), "-o", "yaml")).as(err.toString())
                .isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("rollbackVote:\n  model: digits\n  version: '1.0'\n", "\nvotes: []");
    }

    @Test
    void an_unknown_command_names_the_known_ones() {
        assertThat(execute("rolout")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("'rolout'").contains("rollout").doesNotContain("Exception");
    }

    @Test
    void starting_a_rollout_sends_the_operators_token_and_a_key() {
        us.answer("POST /v1/rollouts", 201,
                "{\"id\":\"" + ID
                        + "\",\"model\":\"digits\",\"version\":\"v2\",\"state\":\"awaiting-approval\",\"why\":\"\"}");
        assertThat(run("rollout", "start", "digits", "v2", "--reason", "better")).isEqualTo(ExitCode.OK);
        assertThat(us.asked).filteredOn(asked -> asked.line().startsWith("POST")).singleElement().satisfies(asked -> {
            assertThat(asked.authorization()).isEqualTo("Bearer op-secret");
            assertThat(asked.key()).isNotBlank();
            assertThat(asked.body()).contains("\"version\":\"v2\"").contains("\"reason\":\"better\"");
        });
        assertThat(out.toString()).contains("rollout " + ID + ": digits v2 waits for approval");
    }

    @Test
    void approving_sends_the_revision_it_saw() {
        us.answer("GET /v1/rollouts/" + ID + "", 200,
                "{\"rollout\":{\"id\":\"" + ID + "\",\"revision\":41},\"parts\":[]}");
        us.answer("POST /v1/rollouts/" + ID + "/approve", 200, "{\"id\":\"" + ID + "\",\"state\":\"running\"}");
        assertThat(run("rollout", "approve", ID)).isEqualTo(ExitCode.OK);
        assertThat(us.asked).filteredOn(asked -> asked.line().startsWith("POST")).singleElement().satisfies(asked -> {
            assertThat(asked.ifMatch()).isEqualTo("\"41\"");
            assertThat(asked.authorization()).isEqualTo("Bearer ap-secret");
        });
    }

    @Test
    void an_alias_moves_from_the_revision_that_was_seen_and_a_new_one_from_none() {
        us.answer("GET /v1/models/digits/aliases/champion", 200, "{\"revision\":7}");
        us.answer("PUT /v1/models/digits/aliases/champion", 200, "{}");
        us.answer("GET /v1/models/digits/aliases/new", 404, "{\"title\":\"Not found\"}");
        us.answer("PUT /v1/models/digits/aliases/new", 200, "{}");
        assertThat(run("alias", "set", "digits", "champion", "v2")).isEqualTo(ExitCode.OK);
        assertThat(us.asked).last().satisfies(asked -> assertThat(asked.ifMatch()).isEqualTo("\"7\""));
        assertThat(run("alias", "set", "digits", "new", "v2")).isEqualTo(ExitCode.OK);
        assertThat(us.asked).last().satisfies(asked -> assertThat(asked.ifMatch()).isEqualTo("\"0\""));
        assertThat(out.toString()).contains("digits champion is v2");
    }

    @Test
    void the_completion_script_knows_every_command() {
        assertThat(execute("completion")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("complete -F", "rollout", "alias", "--reason");
    }

    @Test
    void a_problem_is_shown_with_its_field_and_remedy() {
        us.answer("GET /v1/models", 422,
                "{\"title\":\"Invalid field\",\"detail\":\"use a lower-case name\",\"field\":\"model\"}");
        assertThat(run("model", "list")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).isEqualTo("althing: Invalid field (field model): use a lower-case name\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            model show 'fraud detection'          | 'fraud detection' is not a model name: a letter or digit, then up to
            model create ../etc                   | '../etc' is not a model name
            version list a?b                      | 'a?b' is not a model name
            version show digits 'v 1'             | 'v 1' is not a version name
            rollout show 17                       | '17' is not a rollout id
            rollout list --model 'ä'              | 'ä' is not a model name
            rollback 'a/b' --reason x             | 'a/b' is not a model name
            policy show 'EU West'                 | 'EU West' is not a region name
            region cut eu/west                    | 'eu/west' is not a region name
            cluster remove 'node 1'               | 'node 1' is not a node name
            """)
    void a_name_that_cannot_be_one_is_refused_with_its_rule_and_nothing_is_asked(String command, String sentence) {
        String[] words = command.replaceAll("'(.*?) (.*?)'", "$1\u00a0$2").replace("'", "").split(" ");
        assertThat(run(List.of(words).stream().map(w -> w.replace('\u00a0', ' ')).toArray(String[]::new)))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains(sentence).doesNotContain("should not happen", "Exception");
        assertThat(us.asked).isEmpty();
    }

    @Test
    void names_that_read_like_numbers_are_sent_as_they_are() {
        us.answer("GET /v1/models/1e3/versions/1.0", 200, "{\"model\":\"1e3\",\"version\":\"1.0\"}")
                .answer("GET /v1/models/1e3/versions/1.0/children?pageSize=1000", 200, "{\"items\": []}");
        assertThat(run("version", "show", "1e3", "1.0")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("1e3 1.0 is pending");
    }

    @Test
    void history_is_asked_for_at_an_instant_and_an_empty_one_says_where_to_look() {
        us.answer("GET /v1/models/digits/history?at=2026-01-31T12%3A00%3A00Z", 200, "{\"items\":[]}");
        assertThat(run("model", "history", "digits", "--at", "2026-01-31T12:00:00Z")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("no region served digits then; `althing model history digits`");
        assertThat(run("model", "history", "digits", "--at", "yesterday")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void a_read_goes_on_to_the_next_region_when_the_first_is_down() {
        us.close();
        eu.answer("GET /v1/models", 200, "{\"items\":[{\"name\":\"digits\",\"owner\":\"ml\",\"description\":\"\"}]}");
        assertThat(run("model", "list")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("digits");
    }

    @Test
    void a_write_is_asked_of_the_next_region_under_the_same_key_when_the_first_has_no_quorum() {
        us.answer("POST /v1/models/digits/rollback", 503, "{\"title\":\"No quorum\",\"type\":\"x/no-quorum\"}");
        eu.answer("POST /v1/models/digits/rollback", 200, "{\"regions\":[\"us-east\"],\"auditIndex\":7}");
        // else the second region would come first whenever it shows its quorum sooner
        eu.answer("GET /v1/models", 503, "{\"title\":\"No quorum\",\"type\":\"x/no-quorum\"}");
        assertThat(run("rollback", "digits", "--reason", "wrong")).isEqualTo(ExitCode.UNCONFIRMED);
        var keys = Stream.concat(us.asked.stream(), eu.asked.stream()).filter(asked -> asked.line().startsWith("POST"))
                .map(FakeRegion.Asked::key).toList();
        assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
        assertThat(keys.getFirst()).isNotBlank();
    }

    @Test
    void no_quorum_anywhere_has_its_own_exit_code() {
        us.answer("GET /v1/models", 503, "{\"title\":\"No quorum\",\"type\":\"x/no-quorum\"}");
        assertThat(run("model", "list", "--via", "us-east")).isEqualTo(ExitCode.UNREACHABLE);
    }

    @Test
    void json_output_is_the_answer_as_it_came() {
        us.answer("GET /v1/models", 200, "{\"items\":[]}");
        assertThat(run("model", "list", "-o", "json")).isEqualTo(ExitCode.OK);
        assertThat(out.toString().replaceAll("\\s", "")).isEqualTo("{\"items\":[]}");
    }

    @Test
    void a_missing_token_names_file_and_remedy() {
        assertThat(run("model", "create", "m", "--as", "nobody")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("tokens.json").contains("nobody").contains("--token");
    }

    @Test
    void a_higher_module_adds_commands_under_a_new_or_a_known_parent() {
        assertThat(execute("bench", "nothing")).isEqualTo(7);
    }

    @Test
    void a_byte_changed_in_a_fetched_log_is_not_verified() throws IOException {
        Files.createDirectories(dir.resolve("log"));
        Files.writeString(dir.resolve("log/checkpoint"), "althing.io/test\n0\nAAAA\n");
        assertThat(run("audit", "verify", "--unsigned", "--dir", dir.resolve("log").toString()))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(out.toString()).contains("checkpoint");
    }

    @Test
    void a_command_starts_without_constructing_the_others() {
        CommandLine line = Althing.commandLine(List.of(new Unwanted()), "status", "--help");

        assertThat(line.getSubcommands()).containsOnlyKeys("status");
    }

    @Command(name = "bench", subcommands = Failing.class)
    private static final class Unwanted implements CommandGroup {}

    @Command(name = "failing")
    private static final class Failing {
        Failing() {
            throw new AssertionError("constructed for another command");
        }
    }

    @Test
    void an_unknown_option_is_named_although_its_value_is_no_valid_argument() {
        var said = new StringWriter();

        assertThat(Cli.run(said, "unfreeze", "--regions", "eu-west")).isEqualTo(2);
        assertThat(said.toString()).contains("--regions").doesNotContain("freeze id");
    }
}
