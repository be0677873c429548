package io.althing.node.process;

import io.althing.client.FileErrors;
import java.io.IOException;

/** A configuration no process can start with; the message names file, field and remedy. */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    /** @param message what is wrong and what would be right */
    public ConfigException(String message) {
        super(message);
    }

    public ConfigException(String message, Throwable cause) {
        super(message, cause);
    }

    /** A full disk is no fault of the configuration: the same start succeeds once there is room. */
    public ProcessExit exit() {
        return getCause() instanceof IOException failure && FileErrors.isFull(failure)
                ? ProcessExit.CRASHED
                : ProcessExit.BAD_CONFIG;
    }
}
