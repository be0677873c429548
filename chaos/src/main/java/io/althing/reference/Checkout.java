package io.althing.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The files of the repository. */
final class Checkout {
    private final Path root;
    private final List<Path> java;

    Checkout(Path root) {
        this.root = root;
        this.java = under(root, 1).stream().filter(module -> !module.endsWith("chaos"))
                .map(module -> module.resolve("src/main/java"))
                .filter(Files::isDirectory).flatMap(sources -> under(sources, Integer.MAX_VALUE).stream())
                .filter(Files::isRegularFile).map(root::relativize).toList();
    }

    /** The product's sources, relative to the root. */
    List<Path> java() {
        return java;
    }

    List<Path> list(String directory) {
        return under(root.resolve(directory), 1).stream().filter(Files::isRegularFile).map(root::relativize).toList();
    }

    String text(Path file) {
        try {
            return Files.readString(root.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonNode yaml(String file) {
        return new ObjectMapper()
                .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text(Path.of(file))));
    }

    private static List<Path> under(Path directory, int depth) {
        try (Stream<Path> all = Files.walk(directory, depth)) {
            return all.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
