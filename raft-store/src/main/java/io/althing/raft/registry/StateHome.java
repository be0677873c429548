package io.althing.raft.registry;

import io.althing.files.DurableFiles;
import io.althing.files.Trees;
import io.althing.store.kv.KeyValueFault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory in which a replica's state lives. Each installed snapshot gets a directory of its own; the file {@code CURRENT} names the
 * one in use and is replaced atomically, so a crash leaves the old state or the new one, never a mixture.
 */
final class StateHome {
    private static final String POINTER = "CURRENT";

    private final Path root;

    StateHome(Path root) throws IOException {
        this.root = root;
        Files.createDirectories(root);
        removeStrangers();
    }

    /** The directory in use below a root that may not exist; makes and changes nothing. */
    static Optional<Path> found(Path root) throws IOException {
        Path pointer = root.resolve(POINTER);
        if (!Files.exists(pointer)) {
            return Optional.empty();
        }
        String name = Files.readString(pointer, StandardCharsets.ISO_8859_1).strip();
        if (!name.matches("state-\\d{1,18}")) {
            throw new KeyValueFault.StateDamaged(pointer, "it names no state", new IOException(pointer.toString()));
        }
        return Optional.of(root.resolve(name));
    }

    /** The directory in use. */
    Path current() throws IOException {
        Optional<Path> found = found(root);
        if (found.isPresent()) {
            return found.get();
        }
        point("state-0");
        return root.resolve("state-0");
    }

    /** A directory for a state that is not in use yet; its parent exists, it does not. */
    Path next() throws IOException {
        String name = current().getFileName().toString();
        Path next = root.resolve("state-" + (Long.parseLong(name.substring("state-".length())) + 1));
        Trees.delete(next);
        return next;
    }

    /** Makes the directory the one in use, for good when this returns. */
    void use(Path directory) throws IOException {
        point(directory.getFileName().toString());
    }

    private void point(String name) throws IOException {
        DurableFiles.replace(root.resolve(POINTER), (name + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Deletes states that are not in use: what a crash in the middle of an installation left. */
    void removeStrangers() throws IOException {
        Path used = current();
        try (Stream<Path> found = Files.list(root)) {
            for (Path path : found.filter(p -> p.getFileName().toString().startsWith("state-") && !p.equals(used))
                    .toList()) {
                Trees.delete(path);
            }
        }
    }
}
