package io.althing.cli;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.JsonNodes;
import io.althing.local.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code althing logs}, as docs/reference/commands.md describes it. */
class LogsCommandTest extends AlthingSetUp {
    private Path append(String source, String text) throws IOException {
        Path file = dir.resolve(source + ".log");
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text, CREATE, APPEND);
    }

    private static String line(int second, String level, String message) {
        return "2020-01-31T12:00:%02d.000Z %-5s %-18s %s\n".formatted(second, level, "Part", message);
    }

    private void writeLogs() throws IOException {
        append("us-east/node", line(1, "INFO", "first") + line(3, "ERROR", "third")
                + "java.io.IOException: full\n\tat Disk.write\n" + line(5, "INFO", "fifth \u001b[2J"));
        append("eu-west/agent",
                """
                        {"time":"2020-01-31T12:00:02Z","level":"INFO","logger":"io.althing.Part","message":"second"}
                        {"time":"2020-01-31T12:00:04.000001Z","level":"WARN","logger":"Part","message":"fourth","model":"m","error":"Late\\n\\tat Clock.tick\\n"}
                        """);
    }

    private List<String> logs(String... options) {
        out.getBuffer().setLength(0);
        assertThat(run(Stream.concat(Stream.of("logs"), Stream.of(options)).toArray(String[]::new))).as(err.toString())
                .isZero();
        return out.toString().lines().toList();
    }

    @Test
    void text_and_json_logs_are_merged_by_time_and_traces_stay_with_their_entry() throws IOException {
        writeLogs();

        assertThat(logs()).containsExactly(
                "us-east/node   2020-01-31T12:00:01.000Z INFO  Part               first",
                "eu-west/agent  2020-01-31T12:00:02.000Z INFO  Part               second",
                "us-east/node   2020-01-31T12:00:03.000Z ERROR Part               third",
                "us-east/node   java.io.IOException: full", "us-east/node   \tat Disk.write",
                "eu-west/agent  2020-01-31T12:00:04.000Z WARN  Part               fourth", "eu-west/agent  Late",
                "eu-west/agent  \tat Clock.tick",
                "us-east/node   2020-01-31T12:00:05.000Z INFO  Part               fifth ?[2J");
    }

    @Test
    void options_choose_whole_entries() throws IOException {
        writeLogs();

        assertThat(logs("--level=error")).hasSize(3).last().asString().contains("Disk.write");
        assertThat(logs("--level=warn", "--tail=1")).hasSize(3).first().asString().endsWith("fourth");
        assertThat(logs("--regions=eu-west")).hasSize(4).isEqualTo(logs("--process=agent"));
        assertThat(logs("--since=2020-01-31T12:00:05Z")).singleElement().asString().contains("fifth");
        assertThat(logs("--since=1h")).isEmpty();
    }

    @Test
    void a_program_gets_one_object_for_each_entry() throws IOException {
        writeLogs();
        List<String> lines = logs("--level=warn", "-o", "json");

        assertThat(lines).hasSize(2).last().asString().contains("\"source\":\"eu-west/agent\"", "\"model\":\"m\"");
        JsonNode third = JsonNodes.mapper().readTree(lines.getFirst());
        assertThat(third.path("message").asText()).isEqualTo("third");
        assertThat(third.path("time").asText()).isEqualTo("2020-01-31T12:00:03.000Z");
        assertThat(third.path("error").asText()).isEqualTo("java.io.IOException: full\n\tat Disk.write");
    }

    @Test
    void a_nested_exception_is_an_error_too() throws IOException {
        append("us-east/node", line(1, "WARN", "refused\nio.netty.Channel$ConnectException: no"));

        assertThat(JsonNodes.mapper().readTree(logs("-o", "json").getFirst()).path("error").asText())
                .startsWith("io.netty");
    }

    @Test
    void an_exception_that_was_pasted_into_a_reason_stays_in_the_message() throws IOException {
        append("us-east/node", line(1, "INFO", "paused: tests fail\n  requests.HTTPError: 500\n  \task ann"));
        JsonNode entry = JsonNodes.mapper().readTree(logs("-o", "json").getFirst());

        assertThat(entry.path("message").asText()).isEqualTo("paused: tests fail\nrequests.HTTPError: 500\n\task ann");
        assertThat(entry.has("error")).isFalse();
    }

    @Test
    void the_last_words_of_a_process_are_a_recent_error() throws IOException {
        append("us-east/node", line(1, "INFO", "first") + "Terminating due to java.lang.OutOfMemoryError");

        assertThat(logs("--level=error", "--since=1h")).singleElement().asString().contains("OutOfMemoryError");

        append("eu-west/node", line(1, "INFO", "first") + "#\n# A fatal error has been detected by the Java Runtime");
        append("eu-west/agent", line(1, "INFO", "first") + "#\n# There is insufficient memory for the Java Runtime");
        assertThat(logs("--level=error", "--since=1h", "--regions=eu-west")).hasSize(2);
    }

    @Test
    void a_recent_restart_does_not_hide_the_crash_before_it() throws IOException {
        append("us-east/node", line(1, "INFO", "first") + "Terminating due to java.lang.OutOfMemoryError\n"
                + "althing: port in use\n" + line(9, "INFO", "started"));

        assertThat(logs("--since=2020-01-31T12:00:05Z")).hasSize(3).first().asString().contains("OutOfMemoryError");
    }

    @Test
    void the_cause_of_a_failed_start_is_as_recent_as_its_last_line() throws IOException {
        append("us-east/node", line(1, "INFO", "first")
                + "Unrecognized VM option 'X'\nError: Could not create the Java Virtual Machine.\n");

        assertThat(logs("--since=1h")).hasSize(2).first().asString().contains("Unrecognized VM option");
    }

    @Test
    void lines_before_the_first_time_of_a_file_get_that_time() throws IOException {
        append("us-east/node", "Picked up JAVA_TOOL_OPTIONS\nalthing: port in use\n" + line(2, "INFO", "started"));
        append("eu-west/node", line(1, "INFO", "before") + line(3, "INFO", "after"));

        assertThat(logs("--since=2020-01-31")).hasSize(5);
        assertThat(out.toString()).containsSubsequence("before", "02.000Z WARN", "02.000Z ERROR", "started", "after");
    }

    @Test
    void mistakes_are_named() throws IOException {
        assertThat(run("logs")).isEqualTo(2);
        writeLogs();
        assertThat(Stream.of("--regions=mars", "--since=soon", "--tail=-1").map(option -> run("logs", option)))
                .containsOnly(2);
        assertThat(err.toString()).containsSubsequence("journalctl", "it has us-east, eu-west", "10m", "0 or more");
    }

    @Test
    void following_loses_nothing_to_a_rotation_or_a_late_start() throws Exception {
        Path log = append("us-east/node", line(0, "INFO", "old") + line(1, "INFO", "shown") + "2020-01-31T12:00:02");
        Thread follower = Thread.ofPlatform().start(() -> run("logs", "--follow", "--tail=1"));
        try {
            await("shown");
            Path renamed = Files.move(log, log.resolveSibling("node.log.1"));
            Files.createFile(log);
            append("eu-west/agent", line(2, "INFO", "started late"));
            await("started late");
            Files.writeString(renamed, ".000Z INFO  Part into the renamed file\n", APPEND);
            append("us-east/node", line(3, "INFO", "after the restart"));
            await("after the restart");
            Files.writeString(log, line(4, "INFO", "emptied"));
            await("emptied");
            Files.writeString(log, line(5, "ERROR", "longer than before"), StandardOpenOption.WRITE);
            await("longer than before");
        } finally {
            follower.interrupt();
            follower.join();
        }
        assertThat(out.toString()).hasLineCount(6).contains("02.000Z INFO  Part               into the renamed file");
    }

    private void await(String words) throws InterruptedException {
        Await.fixed().until(words, Duration.ofSeconds(30), () -> out.toString().contains(words));
    }
}
