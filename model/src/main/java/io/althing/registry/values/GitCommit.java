package io.althing.registry.values;

import java.util.regex.Pattern;

/** The commit that a file was taken from, by its whole id. */
public record GitCommit(String value) {
    private static final Pattern SHAPE = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");
    private static final int BRIEF = 12;

    /** @throws IllegalArgumentException if the text is not the whole id of a commit: 40 or 64 lower-case hexadecimal digits */
    public GitCommit {
        if (!SHAPE.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "'" + value + "' is not the whole id of a Git commit: 40 or 64 lower-case hexadecimal digits");
        }
    }

    /** Its first twelve digits, which suffice to find it. */
    public String brief() {
        return value.substring(0, BRIEF);
    }

    @Override
    public String toString() {
        return value;
    }
}
