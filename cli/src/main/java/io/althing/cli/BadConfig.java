package io.althing.cli;

import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.node.process.ConfigException;
import org.slf4j.LoggerFactory;

/** How a node or an agent ends whose configuration cannot be read. */
final class BadConfig {
    private BadConfig() {}

    /**
     * The exit code.
     *
     * @param toLog whether standard error takes only lines of the log
     * @throws UserError if it does not
     */
    static int exit(ConfigException fault, boolean toLog) {
        if (!toLog) {
            throw new UserError(ExitCode.USAGE, String.valueOf(fault.getMessage()), fault);
        }
        LoggerFactory.getLogger(BadConfig.class).error("{}", fault.getMessage());
        return ExitCode.USAGE;
    }
}
