package io.althing.node.process;

import java.util.Optional;

/** What this build is called, and what the launcher says about it. */
public final class Build {
    public static final String NAME = "althing 0.1.0";

    private Build() {}

    /** As {@code althing --version} prints it: with the commit, unless the build was made without Git. */
    public static String version() {
        return NAME + Optional.ofNullable(System.getProperty("althing.commit")).map(id -> " (commit " + id + ")")
                .orElse("");
    }

    /** What the user types to run Althing, such as {@code ./althing}. */
    public static String command() {
        return System.getProperty("althing.command", "althing");
    }
}
