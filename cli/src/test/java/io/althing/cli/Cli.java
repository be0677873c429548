package io.althing.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs a command in this process. */
public final class Cli {
    private Cli() {}

    /** @param said takes both output and errors */
    public static int run(Writer said, String... words) {
        return run(said, said, words);
    }

    public static int run(Writer out, Writer err, String... words) {
        return Althing.commandLine(List.of(), words).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).execute(words);
    }

    /** Runs a line of words, and returns its output and errors. */
    public static String said(String command) {
        var said = new StringWriter();
        run(said, command.split(" "));
        return said.toString();
    }

    /** Asks the regions of an endpoints file, with the token {@code secret}. */
    public static int ask(Path endpoints, Writer said, String... words) {
        return run(said, Stream.concat(Stream.of(words), Stream.of("--token=secret", "--target=" + endpoints))
                .toArray(String[]::new));
    }
}
