package io.althing.chaos.script;

import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs of one drill, each with a dated directory of its own and a line in {@code runs.log}.
 *
 * @param print is given each run's line too
 */
record DatedRuns(Path out, String drill, InstantSource clock, Consumer<String> print) {

    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** One run, numbered from 0, which leaves its report in the directory. */
    interface Run {
        DrillReport in(Path directory, long number) throws IOException, InterruptedException;
    }

    /**
     * Starts a run each period, or when the one before has ended if that is later. A run that fails does not end the schedule.
     *
     * @return whether every run held
     * @throws UserError if the first run is refused, since whoever starts the schedule can mend that at once
     */
    boolean repeat(Duration period, long runs, Run run) throws InterruptedException {
        boolean held = true;
        Instant due = clock.instant();
        for (long number = 0; number < runs; number++) {
            Thread.sleep(Duration.between(clock.instant(), due));
            due = clock.instant().plus(period);
            try {
                held &= once(run, number).passed();
            } catch (IOException | RuntimeException e) {
                if (number == 0 && e instanceof UserError refused && refused.exitCode() == ExitCode.USAGE) {
                    throw refused;
                }
                held = false;
            }
        }
        return held;
    }

    DrillReport once(Run run, long number) throws IOException, InterruptedException {
        Instant start = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Path directory;
        try {
            directory = directory(start);
        } catch (UserError e) {
            if (number > 0) {
                line(start, "FAILED", e.text());
            }
            throw e;
        }
        try {
            DrillReport report = run.in(directory, number);
            line(start, report.standing().name(), directory.resolve("report.html") + report.verdicts().stream()
                    .filter(v -> !v.passes()).map(v -> " " + v.check()).collect(Collectors.joining()));
            return report;
        } catch (IOException | RuntimeException e) {
            line(start, "FAILED", kept(directory, String.valueOf(e.getMessage())));
            throw e;
        }
    }

    /** The file with the reason; the reason itself if no file can be written. */
    private static String kept(Path directory, String reason) {
        try {
            return Files.writeString(directory.resolve("error.txt"), reason + "\n").toString();
        } catch (IOException e) {
            return reason.replace('\n', ' ') + "; error.txt cannot be written: " + e;
        }
    }

    private Path directory(Instant start) {
        for (int taken = 0;; taken++) {
            try {
                Path directory = Files.createDirectories(out)
                        .resolve(drill + "-" + STAMP.format(start) + (taken == 0 ? "" : "-" + taken));
                if (!Files.exists(directory)) {
                    return Files.createDirectory(directory);
                }
            } catch (IOException e) {
                throw new UserError(ExitCode.USAGE,
                        "no report can be written to " + out + "; choose another --out: " + e, e);
            }
        }
    }

    private void line(Instant start, String outcome, String rest) {
        String line = String.format(Locale.ROOT, "%s %-7s %s %s", start, outcome, drill, rest);
        try {
            Files.writeString(out.resolve("runs.log"), line + "\n", StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            line += " (runs.log cannot be written: " + e + ")";
        }
        print.accept(line);
    }
}
