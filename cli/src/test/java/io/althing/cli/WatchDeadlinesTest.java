package io.althing.cli;

import static io.althing.cli.rollout.ExitCodesTest.ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.rollout.ExitCodesTest;
import io.althing.client.ApiProblemException;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The time limits of a watch hold behind a rate limit, also while its stream stays open. */
@Timeout(30)
class WatchDeadlinesTest {
    private static final String READ = "GET /v1/rollouts/" + ID;

    private final Path endpoints;
    private final StringWriter said = new StringWriter();
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east");

    WatchDeadlinesTest(@TempDir Path dir) throws IOException {
        endpoints = dir.resolve("endpoints.json");
        FakeRegion.endpoints(us).write(endpoints);
        us.answer("GET /v1/events?tags=false", FakeRegion.SILENT_STREAM, "");
    }

    private int watch() {
        return new CommandLine(new ExitCodesTest.QuickWatch()).setOut(new PrintWriter(said))
                .setErr(new PrintWriter(said)).setExecutionExceptionHandler((error, command, parsed) -> {
                    said.append(error.getMessage());
                    return (error instanceof ApiProblemException refused
                            ? refused.unreachableIfUnanswered()
                            : (UserError) error).exitCode();
                }).execute("--target", endpoints.toString());
    }

    @Test
    void a_rate_limit_gives_regions_no_new_time_to_confirm() {
        us.answer("GET /v1/regions/us-east", 200, "{}").answer(READ, 200, """
                {"rollout": {"model": "m", "version": "v2", "state": "succeeded"},
                 "parts": [{"region": "us-east", "phase": "promoted"}]}""")
                .answer("GET /v1/models/m/serving", 200,
                        """
                                {"items": [{"region": "us-east", "stable": "v2", "confirmed": false, "actual": {"stable": "v1"}}]}""");
        var refused = new AtomicBoolean();
        us.beforeAnswer = () -> {
            if (said.toString().contains("waiting up to") && !refused.getAndSet(true)) {
                us.answerOnce(READ, 429, "{}");
            }
        };

        assertThat(watch()).isEqualTo(ExitCode.REFUSED);
        assertThat(refused).isTrue();
        assertThat(said.toString()).containsOnlyOnce("waiting up to").contains("is not confirmed by us-east");
    }

    @Test
    void a_rate_limit_that_lasts_ends_the_watch() {
        us.answer(READ, 429, "{}").answerOnce(READ, 200, "{\"rollout\": {\"state\": \"running\"}}");

        assertThat(watch()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(said.toString()).contains("is running", "cannot be read now because of a rate limit");
    }

    @Test
    void a_balancer_without_ready_nodes_does_not_end_a_watch_whose_stream_is_open() {
        us.answer(READ, 502, "{}").answerOnce(READ, 200, "{\"rollout\": {\"state\": \"running\"}}");
        us.beforeAnswer = () -> {
            // more reads than fit into the time for which a watch outlasts refusals
            if (us.asked.stream().filter(asked -> asked.line().equals(READ)).count() > 30) {
                us.answer(READ, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            }
        };

        assertThat(watch()).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("the cause: ", "502", "was aborted");
    }
}
