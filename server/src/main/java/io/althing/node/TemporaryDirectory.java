package io.althing.node;

import io.althing.node.config.ConfigFile;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** A node's or an agent's temporary directory. A JVM takes it only at its start, so the launcher asks this program first. */
public final class TemporaryDirectory {
    private TemporaryDirectory() {}

    /** Prints it for the configuration file in the one argument. */
    public static void main(String[] args) {
        made(Path.of(args[0])).ifPresent(System.out::print);
    }

    /** {@code tmp} in the data directory; empty after a fault, which the process itself then reports. */
    static Optional<Path> made(Path config) {
        try {
            return Optional.of(Files.createDirectories(ConfigFile.data(config).resolve("tmp")));
        } catch (ConfigException | IOException | InvalidPathException _) {
            return Optional.empty();
        }
    }
}
