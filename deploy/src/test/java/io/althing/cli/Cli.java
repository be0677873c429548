package io.althing.cli;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs a command in this process and returns its exit code. */
final class Cli {
    private Cli() {}

    /** @param said takes both output and errors */
    static int run(Writer said, String... words) {
        return run(said, said, words);
    }

    static int run(Writer out, Writer err, String... words) {
        return Althing.commandLine(List.of(), words).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).execute(words);
    }

    /** Asks the regions of an endpoints file, with the token {@code secret}. */
    static int ask(Path endpoints, Writer said, String... words) {
        return run(said, Stream.concat(Stream.of(words), Stream.of("--token=secret", "--target=" + endpoints))
                .toArray(String[]::new));
    }
}
