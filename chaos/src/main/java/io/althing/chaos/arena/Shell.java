package io.althing.chaos.arena;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs short commands of the machine. */
public final class Shell {
    private Shell() {}

    /** What it printed, both streams, and its exit code. */
    public record Said(int exit, String output) {}

    /**
     * Runs it to its end.
     *
     * @throws IOException with what it printed if it fails
     */
    public static String run(String... command) throws IOException {
        return fed("", command);
    }

    /** The same, given something to read. */
    public static String fed(String input, String... command) throws IOException {
        Said said = attempt(input, List.of(command));
        if (said.exit() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' failed: " + said.output().strip());
        }
        return said.output();
    }

    /**
     * Runs a line of somebody else's by {@code sh}. Its output goes to a file, since a process that it leaves running would keep a pipe open.
     * It ignores Ctrl-C and a hang-up, which a terminal sends to it as well: what a broken-off {@code ssh} began goes on at the other end.
     *
     * @throws IOException with what it printed if it fails, or if it had to be ended
     */
    public static void within(Duration patience, String line) throws IOException {
        Path output = Files.createTempFile("althing-drill-", ".out");
        try {
            Process process = new ProcessBuilder("sh", "-c", "trap '' INT HUP; " + line).redirectErrorStream(true)
                    .redirectOutput(output.toFile()).start();
            process.getOutputStream().close();
            boolean ended = ends(process, patience);
            if (!ended || process.exitValue() != 0) {
                throw new IOException("'sh -c " + line + "' "
                        + (ended ? "failed" : "did not end within " + patience.toSeconds() + " s") + ": "
                        + new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip());
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static boolean ends(Process process, Duration patience) {
        try {
            if (process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<ProcessHandle> started = process.descendants().toList();
        process.destroyForcibly();
        started.forEach(ProcessHandle::destroyForcibly);
        return false;
    }

    /** Whether it can be run and succeeds. */
    public static boolean succeeds(String... command) {
        try {
            return attempt("", List.of(command)).exit() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }

    /** Runs it to its end, however that is. */
    public static Said attempt(String input, List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Said(process.waitFor(), output);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while '" + String.join(" ", command) + "' ran", e);
        }
    }
}
