package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import io.althing.client.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatedRunsTest {

    @TempDir
    private Path out;
    private final List<String> printed = new ArrayList<>();

    private boolean thrice(DatedRuns.Run run) throws InterruptedException {
        return new DatedRuns(out, "d", InstantSource.fixed(Instant.EPOCH), printed::add).repeat(Duration.ZERO, 3, run);
    }

    private static DrillReport report(boolean passed) {
        var history = new History(List.of(new Line.Header("d", 1, "none", List.of("a"), 1000)));
        return new DrillReport("d", "?", passed, DrillFigures.of(history), List.of());
    }

    @Test
    void each_run_has_a_directory_and_a_line_of_its_own() throws Exception {
        assertThat(thrice((directory, number) -> report(true))).isTrue();
        assertThat(thrice((directory, number) -> report(number != 1))).isFalse();
        assertThat(printed).hasSize(6).doesNotHaveDuplicates().isEqualTo(Files.readAllLines(out.resolve("runs.log")));
        assertThat(printed.getFirst())
                .isEqualTo("1970-01-01T00:00:00Z HELD    d " + out.resolve("d-19700101T000000Z/report.html"));
    }

    @Test
    void only_a_refusal_of_the_first_run_ends_the_schedule() throws Exception {
        assertThat(thrice(refusing(1))).isFalse();
        assertThat(printed).hasSize(3);
        assertThat(out.resolve("d-19700101T000000Z-1/error.txt")).hasContent("no room");
        assertThatThrownBy(() -> thrice(refusing(0))).hasMessage("no room");
    }

    @Test
    void a_failure_that_nobody_foresaw_does_not_end_the_schedule() throws Exception {
        assertThat(thrice((directory, number) -> {
            throw new IllegalStateException("odd");
        })).isFalse();
        assertThat(printed).hasSize(3);
    }

    @Test
    void a_run_that_can_write_nothing_still_prints_its_line() throws Exception {
        Path reports = out.resolve("reports");
        var dated = new DatedRuns(reports, "d", InstantSource.fixed(Instant.EPOCH), printed::add);

        assertThat(dated.repeat(Duration.ZERO, 2, (directory, number) -> {
            Files.move(reports, out.resolve("unmounted"));
            Files.createFile(reports);
            throw new IllegalStateException("no room");
        })).isFalse();

        assertThat(printed).hasSize(2).allMatch(line -> line.contains("FAILED"));
        assertThat(printed.getFirst()).contains("no room");
        assertThat(printed.getLast()).contains("no report can be written");
    }

    @Test
    void a_log_that_cannot_be_written_changes_no_outcome() throws Exception {
        Files.createDirectory(out.resolve("runs.log"));

        boolean held = thrice((directory, number) -> report(true));

        assertThat(printed).hasSize(3).allMatch(line -> line.matches(".* HELD .*runs.log cannot be written.*"));
        assertThat(held).isTrue();
    }

    @Test
    void a_log_that_cannot_be_written_hides_no_refusal() throws Exception {
        Files.createDirectory(out.resolve("runs.log"));

        assertThatThrownBy(() -> thrice(refusing(0))).hasMessage("no room");
    }

    private static DatedRuns.Run refusing(long refused) {
        return (directory, number) -> {
            if (number == refused) {
                throw UserError.usage("no room");
            }
            return report(true);
        };
    }
}
