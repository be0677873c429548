package io.althing.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.local.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class RolloutWatchTest {
    private static final String ID = "01K0000000000000000000000A";
    private static final String EVENTS = "GET /v1/events?tags=false";

    @Test
    void streams_that_end_at_once_are_not_opened_again_and_again_without_a_pause(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            us.answer(EVENTS, 200, "").answer("GET /v1/rollouts/" + ID, 200, "{\"rollout\": {\"state\": \"running\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new PrintWriter(new StringWriter());
            Thread watch = Thread.ofPlatform()
                    .start(() -> Cli.run(said, "rollout", "watch", ID, "--target", file.toString()));
            LongSupplier streams = () -> us.asked.stream().filter(asked -> asked.line().equals(EVENTS)).count();
            try {
                Await.fixed().until("a pause", Duration.ofSeconds(30), () -> streams.getAsLong() > 10
                        || Stream.of(watch.getStackTrace()).anyMatch(call -> call.getMethodName().equals("sleep")));
                assertThat(streams.getAsLong()).isBetween(1L, 10L);
            } finally {
                watch.interrupt();
                watch.join();
            }
        }
    }

    @Test
    void a_watch_says_once_that_no_region_has_a_quorum_and_stays(@TempDir Path dir) throws Exception {
        String read = "GET /v1/rollouts/" + ExitCodesTest.ID;
        var said = new StringWriter();
        Path file = dir.resolve("endpoints.json");
        Thread watch = Thread.ofPlatform().unstarted(() -> new CommandLine(new ExitCodesTest.QuickWatch())
                .setOut(new PrintWriter(said)).setErr(new PrintWriter(said)).execute("--target", file.toString()));
        try (var us = new FakeRegion("us-east")) {
            us.answer(EVENTS, FakeRegion.SILENT_STREAM, "")
                    .answer(read, 503, "{\"type\": \"https://althing.io/problems/no-quorum\"}").answerOnce(read, 200,
                            "{\"rollout\": {\"state\": \"running\"}}");
            FakeRegion.endpoints(us).write(file);
            watch.start();

            Await.fixed().until("several reads", Duration.ofSeconds(30),
                    () -> us.asked.stream().filter(asked -> asked.line().equals(read)).count() > 4);
            assertThat(said.toString()).containsOnlyOnce("cannot be read now for want of a quorum");
        } finally {
            watch.join();
        }
    }

    @Test
    void a_watch_whose_stream_is_closed_outlasts_a_long_loss_of_the_quorum(@TempDir Path dir) throws Exception {
        String read = "GET /v1/rollouts/" + ExitCodesTest.ID;
        try (var us = new FakeRegion("us-east")) {
            us.answer(EVENTS, 200, "").answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}")
                    .answer(read, 503, "{\"type\": \"https://althing.io/problems/no-quorum\"}");
            // more tries than fit into the time for which a watch outlasts silence
            us.beforeAnswer = () -> {
                if (us.asked.stream().filter(asked -> asked.line().equals(read)).count() > 130) {
                    us.answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
                }
            };
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            new CommandLine(new ExitCodesTest.QuickWatch()).setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
                    .execute("--target", file.toString());

            assertThat(said.toString()).containsOnlyOnce("no region has a quorum now")
                    .containsOnlyOnce("answers again")
                    .containsSubsequence("quorum now", "us-east answers again", "was aborted");
        }
    }

    @Test
    void a_watch_without_a_stream_reads_the_rollout_until_it_ends(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ExitCodesTest.ID;
            us.answer(EVENTS, 403, "{}").answer(read, 200, "{\"rollout\": {\"state\": \"running\"}}");
            us.beforeAnswer = () -> {
                if (us.asked.stream().filter(asked -> asked.line().equals(read)).count() > 30) {
                    us.answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
                }
            };
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            new CommandLine(new ExitCodesTest.QuickWatch()).setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
                    .execute("--target", file.toString());

            assertThat(said.toString()).containsOnlyOnce("from time to time").contains("are missing", "was aborted");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"rollout\": {\"state\": \"paused\", \"why\": \"eu-west asks\"}}",
            "{\"rollout\": {\"state\": \"paused\"}, \"parts\": [{\"region\": \"eu-west\", \"phase\": \"rolled-back\"}]}"})
    void a_watch_without_a_stream_shows_another_question_and_a_regions_rollback(String later, @TempDir Path dir)
            throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ExitCodesTest.ID;
            us.answer(EVENTS, 403, "{}").answer(read, 200,
                    later.replace("eu-west asks", "first").replace("rolled-back", "canary"));
            var said = new StringWriter();
            us.beforeAnswer = () -> {
                long reads = us.asked.stream().filter(asked -> asked.line().equals(read)).count();
                if (reads > 5) {
                    us.answer(read, 200, reads > 15 ? "{\"rollout\": {\"state\": \"aborted\"}}" : later);
                }
            };
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);

            new CommandLine(new ExitCodesTest.QuickWatch()).setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
                    .execute("--target", file.toString());

            assertThat(said.toString()).containsAnyOf("eu-west asks", "rolled-back");
        }
    }

    @Test
    void a_watch_outlasts_a_moment_in_which_its_only_region_gives_no_answer(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            us.answer(EVENTS, 200, "").answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            us.beforeAnswer = () -> {
                long reads = us.asked.stream().filter(asked -> asked.line().equals(read)).count();
                if (reads < 3 && List.copyOf(us.asked).getLast().line().equals(read)) {
                    us.answerOnce(read, reads == 1 ? 200 : 503, "{\"rollout\": {\"state\": \"running\"}}");
                }
            };
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            Cli.run(said, "rollout", "watch", ID, "--target", file.toString());

            assertThat(said.toString()).containsSubsequence("is running", "trying again", "was aborted");
        }
    }

    @Test
    void a_watch_that_prints_json_tells_a_freeze_that_began_before_it(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            us.answer(EVENTS, 200, "").answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}").answerOnce(read,
                    200,
                    """
                            {"rollout": {"state": "running"}, "waits": {"us-east": {"rule": "frozen", "detail": "until Monday"}}}""");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            Cli.run(said, "rollout", "watch", ID, "-o", "json", "--target", file.toString());

            assertThat(said.toString().lines()).contains("until Monday");
        }
    }

    @Test
    void a_first_stream_that_fails_while_reads_work_does_not_end_the_watch(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            us.answerOnce(EVENTS, 503, "{}").answer(EVENTS, 200, "").answer("GET /v1/rollouts/" + ID, 200,
                    "{\"rollout\": {\"state\": \"aborted\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            Cli.run(said, "rollout", "watch", ID, "--target", file.toString());

            assertThat(said.toString()).contains("was aborted");
        }
    }

    @Test
    void events_are_shown_although_the_rollout_has_ended_while_the_stream_was_lost(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            us.answerOnce(EVENTS, 200, "id: 7.0\n\n")
                    .answer(EVENTS, 200, moved("8.0", "paused") + moved("9.0", "aborted") + moved("10.0", "later"))
                    .answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}")
                    .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            Cli.run(said, "rollout", "watch", ID, "-o", "json", "--target", file.toString());

            assertThat(said.toString()).containsSubsequence("running", "8.0", "9.0", "aborted", "aborted")
                    .hasLineCount(5).contains("\"exitCode\":1");
        }
    }

    @ParameterizedTest
    @CsvSource({"aborted, 9.0", "paused, the last events"})
    void a_stream_that_ends_before_the_last_events_is_replaced_or_the_gap_is_named(String state, String words,
            @TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            us.answerOnce(EVENTS, 200, "id: 7.0\n\n").answer(EVENTS, 200, "")
                    .answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}")
                    .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            us.beforeAnswer = () -> {
                if (us.asked.stream().filter(asked -> asked.line().equals(EVENTS)).count() == 3) {
                    us.answerOnce(EVENTS, 200, moved("9.0", state));
                }
            };
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            Cli.run(said, "rollout", "watch", ID, "-o", "json", "--target", file.toString());

            assertThat(said.toString()).contains(words);
        }
    }

    @Test
    void the_result_of_a_vote_in_the_monitoring_makes_the_watch_look_again(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            String settled = "id: 8.0\ndata: {\"id\": \"8.0\", \"type\": \"io.althing.rollback-vote-settled.v1\", \"data\": {\"rollbackVote\": \"B\"}}\n\n";
            us.answerOnce(EVENTS, 200, settled + moved("9.0", "much-later")).answer(EVENTS, 200, "")
                    .answerOnce(read, 200,
                            "{\"rollout\": {\"state\": \"monitoring\", \"rollbackVote\": \"B\"}, \"waits\": {\"us-east\": {\"rule\": \"open-rollback-vote\"}}}")
                    .answer("GET /v1/regions/us-east", 200, "{\"absent\": true}")
                    .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();
            Cli.run(said, "rollout", "watch", ID, "-o", "json", "--target", file.toString());
            assertThat(said.toString()).containsSubsequence("8.0", "aborted").doesNotContain("much-later");
        }
    }

    private static String moved(String id, String state) {
        return """
                id: %s
                data: {"id": "%s", "type": "io.althing.rollout-moved.v1", "data": {"rollout": "%s", "state": "%s"}}

                """.formatted(id, id, ID, state);
    }

    @Test
    void a_stream_that_ends_before_its_first_event_is_resumed_where_it_began(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            us.answer(EVENTS, 200, "retry: 1000\nid: 7.0\n\nid: 8.0\ndata: {")
                    .answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}")
                    .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new PrintWriter(new StringWriter());

            Cli.run(said, "rollout", "watch", ID,
                    "--target", file.toString());

            assertThat(us.asked).filteredOn(asked -> asked.line().equals(EVENTS))
                    .extracting(FakeRegion.Asked::lastEvent).startsWith("", "7.0").containsOnly("", "7.0");
        }
    }

    @ParameterizedTest
    @CsvSource({"running, frozen", "running, window", "running, person", "monitoring, failing"})
    void a_long_wait_is_told_once_and_waited_out(String state, String rule, @TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            String waiting = """
                    {"rollout": {"state": "%s"}, "waits": {"us-east": {"rule": "%s", "detail": "until Monday"}}}"""
                    .formatted(state, rule);
            us.answer(EVENTS, 200, "id: 7.0\n\n").answer("GET /v1/regions/us-east", 200, "{}")
                    .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            us.beforeAnswer = () -> {
                long reads = us.asked.stream().filter(asked -> asked.line().equals(read)).count();
                if (reads < 4 && List.copyOf(us.asked).getLast().line().equals(read)) {
                    us.answerOnce(read, 200, reads == 1 ? "{\"rollout\": {\"state\": \"running\"}}" : waiting);
                    us.answerOnce(EVENTS, 200,
                            "id: 8.0\ndata: {\"id\": \"8.0\", \"type\": \"io.althing.other.v1\", \"data\": {}}\n\n");
                }
            };
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            Cli.run(said, "rollout", "watch", ID, "--target", file.toString());

            assertThat(said.toString()).containsOnlyOnce("until Monday").contains("was aborted");
        }
    }

    @Test
    void a_watch_ends_when_nobody_takes_its_output(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            us.answer(EVENTS, 200, "").answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}")
                    .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var closed = new PrintWriter(new StringWriter());
            closed.close();

            assertThat(Cli.run(closed, "rollout", "watch", ID, "--target", file.toString())).isEqualTo(4);
        }
    }

    @Test
    @Timeout(60)
    void a_watch_ends_although_a_load_balancer_keeps_its_stream_at_a_silent_node(@TempDir Path dir) throws Exception {
        String read = "GET /v1/rollouts/" + ExitCodesTest.ID;
        var said = new StringWriter();
        Path file = dir.resolve("endpoints.json");
        try (var us = new FakeRegion("us-east")) {
            us.answer(EVENTS, FakeRegion.SILENT_STREAM, "").answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}")
                    .answerOnce(read, 200, "{\"rollout\": {\"state\": \"running\"}}");
            FakeRegion.endpoints(us).write(file);

            new CommandLine(new ExitCodesTest.QuickWatch()).setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
                    .execute("--target", file.toString());
        }

        assertThat(said.toString()).contains("was aborted").doesNotContain("broke");
    }

    @Test
    void a_region_that_never_began_is_not_said_to_have_rolled_back(@TempDir Path dir) throws Exception {
        try (var us = new FakeRegion("us-east")) {
            String read = "GET /v1/rollouts/" + ID;
            String event = """
                    id: 8.0
                    data: {"type": "io.althing.region-%s.v1", "data": {"rollout": "%s", "region": "%s", "why": "a slip"}}

                    """;
            us.answer(EVENTS, 200,
                    event.formatted("advanced", ID, "us-east") + event.formatted("rolled-back", ID, "us-east")
                            + event.formatted("rolled-back", ID, "eu-west") + moved("9.0", "aborted"))
                    .answerOnce(read, 200,
                            """
                                    {"rollout": {"state": "running"}, "parts": [{"region": "us-east", "step": -1}, {"region": "eu-west", "step": -1}]}""")
                    .answer(read, 200, "{\"rollout\": {\"state\": \"aborted\"}}");
            Path file = dir.resolve("endpoints.json");
            FakeRegion.endpoints(us).write(file);
            var said = new StringWriter();

            Cli.run(said, "rollout", "watch", ID, "--target", file.toString());

            assertThat(said.toString()).contains("eu-west left before its first step: a slip")
                    .doesNotContain("us-east left");
        }
    }
}
