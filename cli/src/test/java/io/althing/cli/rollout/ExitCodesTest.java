package io.althing.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ArtifactFile;
import io.althing.client.ExitCode;
import io.althing.client.Tokens;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What scripts rely on: the exit code says what happened, and no token is printed. */
public class ExitCodesTest {
    public static final String ID = "01J00000000000000000000000";

    private final Path dir;
    @AutoClose
    private final FakeRegion us;
    private final StringWriter told = new StringWriter();
    private final PrintWriter out = new PrintWriter(told, true);

    ExitCodesTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        us = new FakeRegion("us-east").answer("GET /v1/models", 200, "{\"items\":[]}");
        FakeRegion.endpoints(us).write(dir.resolve("endpoints.json"));
        new Tokens(Map.of("operator", "secret")).write(dir.resolve("tokens.json"));
    }

    private int run(String... args) {
        return execute(Stream.concat(Stream.of(args), Stream.of("--target", dir.resolve("endpoints.json").toString()))
                .toArray(String[]::new));
    }

    private int execute(String... args) {
        return Cli.run(out, told, args);
    }

    @Test
    void the_end_of_a_line_is_no_part_of_a_token() {
        assertThat(run("model", "list", "--token", "s3cret\r\n")).as(told.toString()).isZero();
        assertThat(us.asked.element().authorization()).isEqualTo("Bearer s3cret");
    }

    @Test
    void a_token_that_cannot_be_sent_or_read_is_refused_without_being_printed() throws IOException {
        assertThat(run("model", "list", "--token", "s3cret\nother")).isEqualTo(ExitCode.USAGE);
        assertThat(run("model", "list", "--token", "s3cret\u2026")).isEqualTo(ExitCode.USAGE);
        Files.writeString(dir.resolve("tokens.json"), "{\"viewer\": s3cret}");
        assertThat(run("model", "list")).isEqualTo(ExitCode.USAGE);
        assertThat(told.toString()).contains("line break", "is no JSON in line 1").doesNotContain("s3cret");
    }

    @Test
    void an_answer_that_does_not_fit_is_named_and_does_not_say_that_a_change_was_refused() {
        us.answer("GET /v1/models/m/aliases", 200, "{\"items\": [{\"revision\": \"many\"}]}")
                .answer("GET /v1/models/m", 200, "{}")
                .answer("POST /v1/models", 201, "{\"owner\": 7}");

        assertThat(run("alias", "list", "m")).isEqualTo(ExitCode.REFUSED);
        assertThat(run("model", "create", "m")).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        assertThat(told.toString()).contains("an answer cannot be read (revision: ", "owner: must be a string");
    }

    @Test
    void a_diff_that_fails_does_not_claim_differences() {
        us.answer("GET /v1/policy-sets/active", 200, "junk");
        assertThat(run("policy", "diff", "../deploy/policies/eu-west.yaml")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void a_command_whose_output_is_lost_has_not_succeeded() {
        out.close();
        assertThat(run("model", "list")).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        assertThat(told.toString()).contains("its output could not be written");
    }

    @Test
    void watching_a_past_rollout_succeeds_only_while_its_version_is_served() {
        us.answer("GET /v1/events?tags=false", 200, "").answer("GET /v1/rollouts/" + ID, 200, """
                {"rollout": {"model": "m", "version": "v1", "state": "succeeded"},
                 "parts": [{"region": "us-east", "phase": "promoted"}]}""");
        String serving = "{\"items\": [{\"region\": \"us-east\", \"stable\": \"%s\", \"confirmed\": true}]}";
        us.answer("GET /v1/models/m/serving", 200, serving.formatted("v1"));
        assertThat(run("rollout", "watch", ID)).as(told.toString()).isZero();
        us.answer("GET /v1/models/m/serving", 200, serving.formatted("v2"));
        assertThat(run("rollout", "watch", ID)).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("m v1 is no longer served in us-east");
    }

    @Test
    void watching_a_past_rollout_fails_once_the_next_version_has_all_users() {
        us.answer("GET /v1/events?tags=false", 200, "").answer("GET /v1/rollouts/" + ID, 200, """
                {"rollout": {"model": "m", "version": "v1", "state": "succeeded"},
                 "parts": [{"region": "us-east", "phase": "promoted"}]}""");
        String serving = """
                {"items": [{"region": "us-east", "stable": "v1", "confirmed": true,
                            "canary": {"version": "v2", "weightBasisPoints": %d}}]}""";
        us.answer("GET /v1/models/m/serving", 200, serving.formatted(500));
        assertThat(run("rollout", "watch", ID)).as(told.toString()).isZero();
        us.answer("GET /v1/models/m/serving", 200, """
                {"items": [{"region": "us-east", "stable": "v2", "canary": {"version": "v1", "rollout": "NEXT"}}]}""");
        assertThat(run("rollout", "watch", ID)).isEqualTo(ExitCode.REFUSED);
        assertThat(WholeAnswers.shortIds(told.toString())).contains("brings it back: althing rollout watch NEXT");
        us.answer("GET /v1/models/m/serving", 200, serving.formatted(10_000));
        assertThat(run("rollout", "watch", ID)).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("m v1 is no longer served in us-east");
    }

    @Test
    void a_monitoring_that_the_next_rollout_ended_is_no_success_until_every_region_has_confirmed() {
        String serving = """
                {"items": [{"region": "us-east", "stable": "v2", "confirmed": false, "actual": {"stable": "%s"}}]}""";
        us.answer("GET /v1/events?tags=false", 200, "").answer("GET /v1/rollouts/" + ID, 200, """
                {"rollout": {"model": "m", "version": "v2", "state": "succeeded"},
                 "parts": [{"region": "us-east", "phase": "promoted"}]}""")
                .answer("GET /v1/models/m/serving", 200, serving.formatted("v1"))
                .answerOnce("GET /v1/regions/us-east", 200, "{}")
                .answer("GET /v1/regions/us-east", 200, "{\"absent\": true}");
        assertThat(run("rollout", "watch", ID)).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("us-east is absent and has not confirmed");
        us.answer("GET /v1/models/m/serving", 200, serving.formatted("v2"));
        assertThat(run("rollout", "watch", ID)).as("only the next rollout's canary is unconfirmed").isZero();
    }

    @Test
    @Timeout(30)
    void a_version_is_not_back_while_a_region_still_reports_the_canary_that_was_rolled_back() {
        us.answer("GET /v1/events?tags=false", FakeRegion.SILENT_STREAM, "").answer("GET /v1/rollouts/" + ID, 200, """
                {"rollout": {"model": "m", "version": "v1", "state": "succeeded"},
                 "parts": [{"region": "us-east", "phase": "promoted"}]}""")
                .answer("GET /v1/models/m/serving", 200, """
                        {"items": [{"region": "us-east", "stable": "v1", "confirmed": false,
                                    "actual": {"stable": "v1", "canary": "v2", "weightBasisPoints": 10000}}]}""")
                .answer("GET /v1/regions/us-east", 200, "{}");
        assertThat(new CommandLine(new QuickWatch()).setOut(out).setErr(out).execute("--target",
                dir.resolve("endpoints.json").toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("for the confirmation of us-east", "is not confirmed by us-east");
    }

    @Test
    void a_file_whose_rollout_was_rejected_starts_nothing_and_fails() throws IOException {
        String file = Files.writeString(dir.resolve("rollout.yaml"), "{apiVersion: althing.io/v1, kind: Rollout,"
                + " metadata: {name: m}, spec: {model: m, version: v1, reason: better}}").toString();
        us.answer("POST /v1/rollouts", 201, "{\"state\": \"awaiting-approval\"}")
                .answer("GET /v1/rollouts?consistency=linearizable&model=m", 200, "{\"items\": []}");
        assertThat(run("rollout", "start", "-f", file)).as(told.toString()).isZero();
        us.answer(us.asked.element().line(), 200, "{\"rollout\": {\"state\": \"aborted\"}}");
        assertThat(run("rollout", "start", "-f", file)).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).containsOnlyOnce("nothing was started");
    }

    @Test
    void files_together_have_one_policy_for_a_region_and_show_objections() {
        assertThat(execute("policy", "validate", "../deploy/policies/global.yaml", "../deploy/policies/eu-west.yaml",
                "../deploy/policies/us-east.yaml", "../deploy/policies/ap-south-rejected.yaml")).as(told.toString())
                .isZero();
        assertThat(told.toString()).contains("objects: ap-south's");
        assertThat(execute("policy", "validate", "../deploy/policies/global.yaml", "../deploy/policies/ap-south.yaml",
                "../deploy/policies/ap-south-rejected.yaml")).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).containsOnlyOnce("ap-south: two files give this region different policies");
    }

    @Test
    void a_global_policy_that_two_patterns_name_is_no_fault() {
        assertThat(execute("policy", "validate", "../deploy/policies/global.yaml", "../deploy/policies/global.yaml"))
                .as(told.toString())
                .isZero();
    }

    @Test
    void a_fetched_file_leaves_a_part_file_of_another_program_alone() throws IOException {
        String digest = ArtifactFile.of(Files.writeString(dir.resolve("wanted"), "{}")).digest();
        us.answer("GET /v1/artifacts/" + digest, 200, "{}").answer("GET /v1/models/m/versions/v1", 200,
                "{\"artifacts\": [{\"name\": \"file\", \"digest\": \"" + digest + "\", \"size\": 2}]}");
        Files.writeString(dir.resolve("file.part"), "a download");
        assertThat(run("artifact", "get", "m", "v1", dir.toString())).as(told.toString()).isZero();
        assertThat(dir.resolve("file.part")).hasContent("a download");
    }

    @Test
    void a_device_and_a_name_that_is_none_are_mistakes_of_the_command_line() {
        assertThat(run("artifact", "put", "/dev/null")).isEqualTo(ExitCode.USAGE);
        assertThat(run("model", "stop", "a b", "--reason", "x")).isEqualTo(ExitCode.USAGE);
        assertThat(us.asked).isEmpty();
    }

    @Test
    void a_region_that_refuses_the_token_is_not_called_down() {
        us.answer("GET /v1/cluster?consistency=local", 401, "{\"title\": \"Bad token\"}");
        assertThat(run("status", "--token", "wrong")).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("refused: Bad token");
    }

    @Test
    void a_file_starts_a_quarantined_version_only_if_it_says_so_and_has_a_new_reason() throws IOException {
        String file = Files.writeString(dir.resolve("rollout.yaml"), "{apiVersion: althing.io/v1, kind: Rollout,"
                + " metadata: {name: m}, spec: {model: m, version: v1, reason: better}}").toString();
        String rollouts = "GET /v1/rollouts?consistency=linearizable&model=m";
        us.answer("POST /v1/rollouts", 201, "{}")
                .answer("GET /v1/regions", 200, "{\"items\": [{\"region\": \"us-east\"}]}")
                .answer("GET /v1/models/m/versions/v1", 200, "{\"quarantine\": \"bad\"}")
                .answer(rollouts, 200,
                        "{\"items\": [{\"version\": \"v1\", \"reason\": \"better\", \"requestedAt\": \"2027-01-04T10:00:00Z\"}]}");
        assertThat(run("rollout", "start", "-f", file)).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("give the file `despiteQuarantine: true` and a new reason");
        us.answer(rollouts, 200, "{\"items\": [{\"version\": \"v1\", \"reason\": \"another\"}]}");
        assertThat(run("rollout", "start", "-f", file)).isEqualTo(ExitCode.REFUSED);
        Files.writeString(Path.of(file),
                Files.readString(Path.of(file)).replace("better", "better, despiteQuarantine: true"));
        assertThat(run("rollout", "start", "-f", file)).isZero();
    }

    @Test
    void a_list_of_commas_only_does_not_mean_every_region() {
        assertThat(run("model", "stop", "m", "--reason", "r", "--regions", ",")).isEqualTo(ExitCode.USAGE);
        assertThat(run("model", "stop", "m", "--reason", "r", "--regions", "")).isEqualTo(ExitCode.USAGE);
        assertThat(run("rollout", "start", "m", "v1", "--regions=,,")).isEqualTo(ExitCode.USAGE);
        assertThat(run("rollback", "m", "--reason", "r", "--regions", ",")).isEqualTo(ExitCode.USAGE);
        assertThat(told.toString()).contains("--regions has an empty name");
        assertThat(us.asked).isEmpty();
    }

    @Test
    void a_watch_shows_the_votes_on_its_own_rollout_only() {
        String event = "data: {\"id\": \"1\", \"type\": \"%s\", \"data\": {%s}}\n\n";
        us.answerOnce("GET /v1/events?tags=false", 200,
                event.formatted("rollback-vote-opened", "\"rollbackVote\": \"A\", \"rollout\": \"" + ID + "\"")
                        + event.formatted("rollback-vote-settled", "\"rollbackVote\": \"B\", \"result\": \"keep\"")
                        + event.formatted("rollback-vote-settled", "\"rollbackVote\": \"A\", \"result\": \"rollback\""))
                .answer("GET /v1/events?tags=false", 200, "")
                .answerOnce("GET /v1/rollouts/" + ID, 200, "{\"rollout\": {\"state\": \"running\"}}")
                .answer("GET /v1/rollouts/" + ID, 200, "{\"rollout\": {\"state\": \"recovered\"}}");
        assertThat(run("rollout", "watch", ID)).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("rollback vote: roll").doesNotContain("keep");
    }

    @Test
    void an_endpoint_without_a_scheme_is_a_fault_of_the_file() throws IOException {
        Path file = dir.resolve("endpoints.json");
        Files.writeString(file, Files.readString(file).replace("http://127.0.0.1", "localhost"));
        assertThat(run("model", "list")).isEqualTo(ExitCode.USAGE);
        assertThat(told.toString()).contains("api of us-east must be an address");
    }

    @Test
    void the_lists_of_a_mistyped_model_are_not_empty_but_refused() {
        us.answer("GET /v1/models/nope/versions", 200, "{\"items\":[]}");
        us.answer("GET /v1/models/nope/aliases", 200, "{\"items\":[]}");
        assertThat(run("version", "list", "nope")).isEqualTo(ExitCode.REFUSED);
        assertThat(run("alias", "list", "nope")).isEqualTo(ExitCode.REFUSED);
        us.answer("GET /v1/rollouts?consistency=linearizable&model=nope", 200, "{\"items\":[]}");
        assertThat(run("rollout", "list", "--model", "nope")).isEqualTo(ExitCode.REFUSED);
    }

    @Test
    void a_watch_with_a_wrong_token_is_refused_and_blames_no_region() {
        us.answer("GET /v1/rollouts/" + ID, 401, "{\"title\":\"this token is not known\",\"status\":401}");
        assertThat(run("rollout", "watch", ID, "--token", "wrong")).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("this token is not known");
    }

    @Test
    void a_list_is_whole_and_has_the_newest_first() {
        us.answer("GET /v1/models/digits", 200, "{}");
        us.answer("GET /v1/rollouts?consistency=linearizable&model=digits", 200,
                "{\"items\":[{\"id\":\"PAST\",\"requestedAt\":\"2026-01-01T00:00:00Z\"}],\"nextPageToken\":\"t\"}");
        us.answer("GET /v1/rollouts?consistency=linearizable&model=digits&pageSize=1000&pageToken=t", 200,
                "{\"items\":[{\"id\":\"NEW\",\"requestedAt\":\"2026-02-01T00:00:00Z\"}]}");
        assertThat(run("rollout", "list", "--model", "digits")).isEqualTo(ExitCode.OK);
        assertThat(told.toString()).containsSubsequence("NEW", "PAST");
    }

    @Test
    void a_full_second_is_older_than_its_fractions() {
        us.answer("GET /v1/rollback-votes", 200,
                """
                        {"items":[{"id":"PAST","openedAt":"2026-01-01T00:00:00Z"},{"id":"NEW","openedAt":"2026-01-01T00:00:00.500Z"}]}""");
        assertThat(run("vote", "list", "-o", "json")).isZero();
        assertThat(told.toString()).containsSubsequence("NEW", "PAST");
    }

    @Test
    void a_context_beside_the_target_of_another_cluster_is_refused() {
        assertThat(run("model", "list", "--context", "nope")).isEqualTo(ExitCode.USAGE);
        assertThat(us.asked).isEmpty();
    }

    @Test
    void a_redirect_or_a_sign_in_page_of_a_proxy_is_no_success() {
        us.answer("POST /v1/models/m/stop", 308, "").answer("PUT /v1/policies/global", 200, "<html>Sign in</html>");
        assertThat(run("model", "stop", "m", "--reason", "harm")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(run("policy", "propose", "../deploy/policies/global.yaml", "--token", "t"))
                .isEqualTo(ExitCode.UNREACHABLE);
        assertThat(told.toString()).contains("a redirect (HTTP 308)", "a web page").doesNotContain("no longer served");
    }

    @Test
    void a_read_that_a_proxy_cannot_pass_on_has_changed_nothing() {
        us.answer("GET /v1/models", 502, "<html>Bad Gateway</html>");
        assertThat(run("model", "list")).isEqualTo(ExitCode.UNREACHABLE);
    }

    @Test
    void the_status_of_a_cluster_that_is_down_has_one_exit_code_in_all_formats() {
        us.close();
        assertThat(run("status")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(run("status", "-o", "json")).isEqualTo(ExitCode.UNREACHABLE);
    }

    @Test
    void an_approval_is_repeated_if_another_came_at_the_same_moment_but_a_promotion_is_not() {
        String path = "/v1/rollouts/" + ID;
        us.answer("GET " + path, 200, "{\"rollout\": {\"revision\": 7}}");
        for (String verb : List.of("/approve", "/promote")) {
            us.answerOnce("POST " + path + verb, 412, "{\"type\": \"x/stale-revision\", \"detail\": \"If-Match\"}")
                    .answer("POST " + path + verb, 200, "{}");
        }
        assertThat(run("rollout", "approve", ID, "--token", "t")).as(told.toString()).isZero();
        assertThat(run("rollout", "promote", ID)).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("althing rollout show " + ID).doesNotContain("If-Match");
    }

    @Test
    void a_faulty_policy_or_an_empty_schema_is_refused_before_anything_is_asked() throws IOException {
        String empty = Files.writeString(dir.resolve("empty.json"), "").toString();
        assertThat(run("policy", "propose", empty, "--token", "t")).isEqualTo(ExitCode.USAGE);
        assertThat(run("version", "register", "m", "v1", empty, "--format", "other", "--io-schema", empty))
                .isEqualTo(ExitCode.USAGE);
        assertThat(us.asked).isEmpty();
    }

    @Test
    void a_host_with_an_underscore_and_missing_authorities_are_faults_of_the_file() throws IOException {
        Path file = dir.resolve("endpoints.json");
        String good = Files.readString(file);
        Files.writeString(file, good.replace("127.0.0.1", "althing_node.localhost"));
        assertThat(run("model", "list")).isEqualTo(ExitCode.USAGE);
        Files.writeString(file,
                good.replace("http:", "https:").replace("\"cluster\"", "\"authorities\": \"ca.pem\", \"cluster\""));
        assertThat(run("model", "list")).isEqualTo(ExitCode.USAGE);
        assertThat(told.toString()).contains("no underscores", "ca.pem, which endpoints.json names");
    }

    @Test
    @Timeout(30)
    void a_watch_goes_on_at_another_region_when_its_own_is_cut_off() throws IOException {
        String read = "GET /v1/rollouts/" + ID;
        try (var eu = new FakeRegion("eu-west")) {
            us.answer("GET /v1/events?tags=false", FakeRegion.SILENT_STREAM, "")
                    .answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}").answer(read, 503, "{}");
            eu.answer("GET /v1/events?tags=false", 200, "").answer(read, 200,
                    "{\"rollout\": {\"state\": \"aborted\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us, eu).write(file);
            assertThat(new CommandLine(new QuickWatch()).setOut(out).setErr(out).execute("--target", file.toString()))
                    .isEqualTo(ExitCode.REFUSED);
            assertThat(told.toString()).contains("watching at eu-west", "was aborted");
        }
    }

    @CommandLine.Command
    public static final class QuickWatch implements Callable<Integer> {
        @CommandLine.Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Override
        public Integer call() {
            return new RolloutWatch(cluster, new RolloutId(ID), Duration.ofMillis(1)).run(cluster.reader(), false);
        }
    }

    @Test
    void a_stop_that_no_region_is_known_to_follow_says_so() {
        us.answer("POST /v1/models/m/stop", 200, "{\"regions\":[\"us-east\"]}");
        assertThat(run("model", "stop", "m", "--reason", "harm")).isEqualTo(ExitCode.UNCONFIRMED);
        assertThat(told.toString()).contains("users may still get m");
    }

    @Test
    void an_endpoints_file_without_named_regions_is_a_wrong_file() throws IOException {
        for (String text : List.of("null", "{\"regions\": []}",
                "{\"regions\": [{\"api\": \"" + us.endpoint().api() + "\"}]}")) {
            Files.writeString(dir.resolve("endpoints.json"), text);
            assertThat(run("status")).as(text).isEqualTo(ExitCode.USAGE);
        }
        assertThat(told.toString()).contains("names no regions", "needs its name");
    }
}
