package io.althing.node.process;

import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a node and an agent out of each other's data directory: both have {@code artifacts} there, and an agent deletes those that it does not serve. */
public final class DataOwner {
    private DataOwner() {}

    /** Whether a node has started on the directory. */
    public static boolean isNode(Path data) {
        return Files.exists(data.resolve("identity")) && Files.isDirectory(data.resolve("raft"));
    }

    /** Whether an agent has started on the directory. */
    public static boolean isAgent(Path data) {
        return Files.isRegularFile(data.resolve("journal"));
    }

    /** @throws ConfigException if the directory is a node's; nothing was written */
    public static void requireForAgent(Path data) throws ConfigException {
        if (isNode(data)) {
            throw new ConfigException(data
                    + " is the data directory of a node, whose model files an agent would delete;"
                    + " name a directory of its own in the agent's field 'data'" + (isAgent(data)
                            ? ", and move journal, fences, router-fences, analyses and servers there, as far as they exist"
                            : ""));
        }
    }

    /**
     * A directory that both have used stays the node's.
     *
     * @throws ConfigException if the directory is an agent's; nothing was written
     */
    public static void requireForNode(Path data) throws ConfigException {
        if (isAgent(data) && !isNode(data)) {
            throw new ConfigException(
                    data + " is the data directory of an agent, which would delete a node's model files;"
                            + " name a directory of its own in the node's field 'data'");
        }
    }
}
