package io.althing.node.process;

/** The data directory is for another build; nothing was changed. The message says which, and what to do. */
public final class OtherBuildException extends Exception {
    private static final long serialVersionUID = 1L;

    OtherBuildException(String message) {
        super(message);
    }
}
