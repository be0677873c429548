package io.althing.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.registry.values.RolloutId;
import io.althing.serving.oip.Datatype;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Commands that run unattended, beside other jobs and behind proxies. */
class PipelineTest {
    private static final String READ = "GET /v1/rollouts/" + ExitCodesTest.ID;
    private static final String EVENTS = "GET /v1/events?tags=false";
    private static final String START = "POST /v1/rollouts";
    private static final String ROLLOUTS = "GET /v1/rollouts?consistency=linearizable&model=m";
    private static final String OF_PROXY = "{\"message\": \"Forbidden\"}";

    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east");
    @AutoClose
    private final FakeRegion eu = new FakeRegion("eu-west");
    private final StringWriter told = new StringWriter();
    private final Path target;
    private final String file;

    PipelineTest(@TempDir Path dir) throws IOException {
        target = dir.resolve("endpoints.json");
        FakeRegion.endpoints(us).write(target);
        file = Files.writeString(dir.resolve("m.yaml"), """
                {apiVersion: althing.io/v1, kind: Rollout, metadata: {name: m},
                 spec: {model: m, version: v2, reason: nightly, regions: [us-east, eu-west]}}""").toString();
    }

    private int run(String... words) {
        return Cli.run(told,
                Stream.concat(Stream.of(words), Stream.of("--target", target.toString(), "--token", "secret"))
                        .toArray(String[]::new));
    }

    private void watch() {
        new CommandLine(new ExitCodesTest.QuickWatch()).setOut(new PrintWriter(told)).setErr(new PrintWriter(told))
                .execute("--target", target.toString());
    }

    private static long times(FakeRegion region, String line) {
        return region.asked.stream().filter(asked -> asked.line().equals(line)).count();
    }

    private void endsAfterReads(int reads) {
        us.beforeAnswer = () -> {
            if (times(us, READ) > reads) {
                us.answer(READ, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            }
        };
    }

    @Test
    void a_watch_without_streams_does_not_ask_every_region_before_each_read() throws IOException {
        FakeRegion.endpoints(us, eu).write(target);
        us.answer(EVENTS, 403, "{}").answer(READ, 200, "{\"rollout\": {\"state\": \"running\"}}");
        eu.answer(EVENTS, 403, "{}");
        us.beforeAnswer = () -> us.answer(READ, 200, "{\"rollout\": {\"state\": \"%s\", \"why\": \"%d\"}}"
                .formatted(times(us, EVENTS) > 5 ? "aborted" : "running", times(us, READ)));

        watch();

        assertThat(told.toString()).containsOnlyOnce("from time to time").contains("was aborted");
        assertThat(times(eu, EVENTS)).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 502})
    @Timeout(60)
    void a_watch_without_a_stream_ends_when_its_reads_fail_for_good(int status) {
        us.answer(EVENTS, 403, "{}").answer(READ, 200, "{\"rollout\": {\"state\": \"running\"}}");
        us.beforeAnswer = () -> us.answer(READ, times(us, READ) > 3 ? status : 200,
                "{\"rollout\": {\"state\": \"running\"}}");

        watch();

        assertThat(told.toString()).contains("HTTP " + status);
    }

    @Test
    void a_watch_outlasts_a_refusal_by_a_proxy() {
        us.answer(EVENTS, 200, "").answerOnce(READ, 200, "{\"rollout\": {\"state\": \"running\"}}").answer(READ, 403,
                OF_PROXY);
        endsAfterReads(2);

        watch();

        assertThat(told.toString()).contains("was aborted");
    }

    @ParameterizedTest
    @CsvSource({"'{\"message\": \"Forbidden\"}', 3", "'{\"type\": \"https://althing.io/problems/forbidden\"}', 1"})
    void a_refusal_by_a_proxy_is_not_the_code_of_a_failed_rollout(String refusal, int exit) {
        us.answer(READ, 403, refusal);

        assertThat(run("rollout", "watch", ExitCodesTest.ID)).isEqualTo(exit);
    }

    @Test
    void a_watch_outlasts_an_outage_that_follows_its_request() {
        us.answer(START, 201, "{\"id\": \"" + ExitCodesTest.ID + "\"}").answer(EVENTS, 200, "").answer(READ, 502,
                FakeRegion.UNTYPED);
        us.beforeAnswer = () -> us.answer(READ, times(us, EVENTS) > 1 ? 200 : 502,
                "{\"rollout\": {\"state\": \"aborted\"}}");

        assertThat(run("rollout", "start", "m", "v2", "--watch")).as(told.toString()).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).containsOnlyOnce("to follow it later: althing rollout watch " + ExitCodesTest.ID)
                .contains("was aborted");
    }

    @Test
    void a_watch_asks_less_often_while_it_meets_a_rate_limit() {
        us.answer(EVENTS, 200, "").answerOnce(READ, 200, "{\"rollout\": {\"state\": \"running\"}}").answer(READ, 429,
                OF_PROXY);

        watch();

        assertThat(times(us, READ)).isLessThanOrEqualTo(12);
    }

    @Test
    void a_large_file_is_not_sent_for_a_version_that_exists() throws IOException {
        Path schema = Files.writeString(target.resolveSibling("io.json"), "{}");
        Path large = Files.write(target.resolveSibling("m.pt"), new byte[32 << 20]);
        us.answer("GET /v1/models/m", 200, "{}").answer("GET /v1/models/m/versions/v1", 200, "{}")
                .answer("POST /v1/models/m/versions", 409,
                        "{\"type\": \"https://althing.io/problems/already-exists\"}");

        assertThat(run("version", "register", "m", "v1", large.toString(), "--untried", "--io-schema",
                schema.toString(), "--detailed-exit-codes")).isEqualTo(6);
        assertThat(us.asked).noneMatch(asked -> asked.line().contains("/v1/artifacts"));
    }

    @CommandLine.Command
    static final class QuickStart implements Callable<UserError> {
        @CommandLine.Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Override
        public UserError call() {
            return catchThrowableOfType(UserError.class,
                    () -> new RolloutWatch(cluster, new RolloutId(ExitCodesTest.ID), Duration.ofMillis(1))
                            .runAfterRequest(cluster.reader(), region -> false));
        }
    }

    @Test
    void a_start_that_loses_the_quorum_while_it_watches_does_not_say_that_nothing_was_changed() {
        us.answer(READ, 503, "{\"title\": \"No quorum\", \"detail\": \"nothing was changed\"}");
        var start = new CommandLine(new QuickStart()).setErr(new PrintWriter(told));

        start.execute("--target", target.toString());

        UserError error = start.getExecutionResult();
        assertThat(error.exitCode()).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        assertThat(error.text()).contains("althing rollout watch " + ExitCodesTest.ID)
                .doesNotContain("nothing was changed");
    }

    @Test
    void a_watch_of_a_rollout_that_has_succeeded_reads_the_targets_once() {
        us.answer(EVENTS, 200, "").answer(READ, 200, """
                {"rollout": {"model": "m", "version": "v2", "state": "succeeded"}, "parts": [{"region": "us-east"}]}""")
                .answer("GET /v1/models/m/serving", 200, """
                        {"items": [{"region": "us-east", "stable": "v2", "confirmed": true}]}""");

        assertThat(run("rollout", "watch", ExitCodesTest.ID)).isZero();
        assertThat(times(us, "GET /v1/models/m/serving")).isOne();
    }

    @Test
    void a_reason_that_looks_like_an_option_gets_a_remedy() {
        assertThat(run("freeze", "--until", "1h", "--reason", "-hotfix window")).isEqualTo(ExitCode.USAGE);
        assertThat(told.toString()).contains("a value that begins with -h is taken for that option");
    }

    @Test
    void a_file_whose_version_is_gone_says_so() {
        us.answer(ROLLOUTS, 200,
                """
                        {"items": [{"version": "v2", "reason": "nightly", "state": "succeeded", "scope": ["us-east", "eu-west"]}]}""");

        run("rollout", "start", "-f", file);

        assertThat(told.toString()).contains("m v2 was deleted or renamed since");
    }

    @Test
    void a_change_that_meets_a_rate_limit_may_be_tried_later() {
        us.answer("POST /v1/models", 429, OF_PROXY);

        assertThat(run("model", "create", "m", "--detailed-exit-codes")).isEqualTo(ExitCode.NOT_NOW);
    }

    @Test
    void a_model_that_exists_and_cannot_be_read_is_no_refusal() {
        us.answer("POST /v1/models", 409, "{\"type\": \"https://althing.io/problems/already-exists\"}")
                .answer("GET /v1/models/m", 429, OF_PROXY);

        assertThat(run("model", "create", "m", "--if-missing")).isEqualTo(ExitCode.UNREACHABLE);
    }

    @ParameterizedTest
    @EnumSource(Datatype.class)
    void a_datatype_that_no_gateway_serves_gets_a_warning(Datatype served) throws IOException {
        for (String datatype : List.of(served.name(), "float32")) {
            Path schema = Files.writeString(target.resolveSibling("io.json"), """
                    {"inputs": [{"name": "x", "datatype": "%s", "shape": [-1]}], "outputs": []}""".formatted(datatype));
            run("version", "register", "m", "v1", file, "--untried", "--io-schema", schema.toString());
        }

        assertThat(told.toString()).containsOnlyOnce("warning: --io-schema").contains("'float32'");
    }

    @Test
    void of_two_jobs_that_send_a_file_at_once_neither_fails() {
        us.answer(ROLLOUTS, 200, "{\"items\": []}").answer(START, 409, "{\"rule\": \"rollout-in-flight\"}");
        us.beforeAnswer = () -> us.asked.stream().filter(asked -> asked.line().equals(START))
                .forEach(asked -> us.answer(us.asked.stream().map(FakeRegion.Asked::line)
                        .filter(line -> line.startsWith("GET /v1/rollouts/")).findFirst().orElseThrow(), 200,
                        "{\"rollout\": {\"state\": \"running\"}}"));

        assertThat(run("rollout", "start", "-f", file)).as(told.toString()).isZero();
        assertThat(told.toString()).contains("nothing was started");
    }

    @ParameterizedTest
    @CsvSource({"'us-east\", \"eu-west', succeeded, v1, 0", "'us-east\", \"eu-west', aborted, v1, 1",
            "eu-west, succeeded, v1, 1", "eu-west, succeeded, v2, 0"})
    void a_later_rollout_by_hand_makes_up_for_the_file_s_failed_one(String regions, String state, String inAmerica,
            int exit) {
        us.answer(ROLLOUTS, 200, """
                {"items": [{"id": "SENT", "version": "v2", "reason": "nightly", "state": "aborted",
                            "scope": ["us-east", "eu-west"], "requestedAt": "2027-01-04T10:00:00Z"},
                           {"id": "HAND", "version": "v2", "reason": "", "state": "%s",
                            "scope": ["%s"], "requestedAt": "2027-01-04T11:00:00Z"}]}""".formatted(state, regions))
                .answer("GET /v1/models/m/serving?consistency=linearizable&pageSize=1000", 200, """
                        {"items": [{"region": "us-east", "stable": "%s"}, {"region": "eu-west", "stable": "v2"}]}"""
                        .formatted(inAmerica));

        assertThat(run("rollout", "start", "-f", file)).as(told.toString()).isEqualTo(exit);
        assertThat(times(us, START)).isZero();
    }
}
