package io.althing.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files of the checkout in which the tests run. */
final class Repository {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private Repository() {}

    /** The files under {@code src/PART} of every module; {@code part} is such as {@code main} or {@code test/java}. */
    static List<Path> sources(String part) {
        return walk(ROOT, 1).stream().map(module -> module.resolve("src").resolve(part)).filter(Files::isDirectory)
                .flatMap(directory -> filesUnder(directory).stream()).toList();
    }

    /** The pages at the top and under {@code docs/}. */
    static List<MarkdownPage> manual() {
        return Stream.concat(walk(ROOT, 1).stream(), filesUnder(ROOT.resolve("docs")).stream())
                .filter(file -> file.toString().endsWith(".md")).map(MarkdownPage::read).toList();
    }

    /** Bytes that are no UTF-8 are replaced, so any file can be searched. */
    static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Path> filesUnder(Path directory) {
        return walk(directory, Integer.MAX_VALUE).stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> walk(Path directory, int depth) {
        try (Stream<Path> all = Files.walk(directory, depth)) {
            return all.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
