package io.althing.cli.catalog;

import io.althing.client.ExitCode;

/** How far a rollback, an abort or a stop has taken a version from its users; the best first. */
public enum Withdrawal {
    DONE(ExitCode.OK),
    /** A region has not confirmed it, or that could not be read. */
    UNCONFIRMED(ExitCode.UNCONFIRMED),
    /** A region is meant to serve the version on. */
    KEPT(ExitCode.REFUSED);

    /** What a command's help ends with. */
    public static final String CODES = " Exit code 1 if a region keeps the version, 9 if one has not confirmed.";

    private final int exitCode;

    Withdrawal(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }

    /** The worse of the two. */
    Withdrawal and(Withdrawal other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
