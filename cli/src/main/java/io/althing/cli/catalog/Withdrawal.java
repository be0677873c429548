package io.althing.cli.catalog;

import io.althing.client.ExitCode;

/** How far a rollback, an abort or a stop has taken a version from its users; the best first. */
public enum Withdrawal {
    DONE(ExitCode.OK),
    /** A region has not confirmed it, or that could not be read. */
    UNCONFIRMED(ExitCode.UNCONFIRMED),
    /** A region is meant to serve the version on. */
    KEPT(ExitCode.REFUSED);

    /** Exit codes for the help of a command. */
    public static final String EXIT_KEPT = "1:refused, or a region keeps the version because it has no other; the message names the next command";
    public static final String EXIT_UNCONFIRMED = "9:a region has not confirmed within five seconds. It follows once it hears of the change; check with `althing model show`";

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
