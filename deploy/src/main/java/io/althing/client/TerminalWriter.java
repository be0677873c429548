package io.althing.client;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.IntSupplier;

/** Output that knows how wide a line may be. */
public final class TerminalWriter extends PrintWriter {
    private static final int ANY = Integer.MAX_VALUE;

    private final IntSupplier columns;

    /** @param columns asked at each use: a window can be resized */
    public TerminalWriter(PrintWriter out, IntSupplier columns) {
        super(out, true);
        this.columns = columns;
    }

    /** How many characters fit into a line of this output; any number unless it is a terminal. */
    public static int columns(PrintWriter out) {
        return out instanceof TerminalWriter terminal ? terminal.columns.getAsInt() : ANY;
    }

    /** The width of the terminal on standard output, or {@code COLUMNS} in its place; any number if there is no terminal. Java has no call for this. */
    public static int ofStandardOutput() {
        try {
            Process stty = new ProcessBuilder("/bin/sh", "-c", "test -t 1 && stty size <&1 >&2")
                    .redirectOutput(Redirect.INHERIT).start();
            String size = new String(stty.getErrorStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            return size.matches("\\d+ \\d+")
                    ? number(System.getenv().getOrDefault("COLUMNS", "")).or(() -> number(size.replaceFirst(".* ", "")))
                            .orElse(ANY)
                    : ANY;
        } catch (IOException noShell) {
            return ANY;
        }
    }

    private static Optional<Integer> number(String text) {
        return Optional.of(text).filter(digits -> digits.matches("[1-9]\\d{0,5}")).map(Integer::valueOf);
    }
}
