package io.althing.serving.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The directory in which the {@code ArtifactCache} has laid out a version's files. They may lie in folders, the model's own too. */
public final class VersionFiles {
    /** Holds these directories, which are named by numbers. */
    public static final String TOGETHER = "together";

    private VersionFiles() {}

    /** The directory of the version to which a file belongs; that of the file itself if no cache has laid it out. */
    public static Path home(Path file) {
        for (Path above = file.getParent(); above != null; above = above.getParent()) {
            if (above.resolveSibling("").endsWith(TOGETHER) && String.valueOf(above.getFileName()).matches("\\d+")) {
                return above;
            }
        }
        return file.resolveSibling("");
    }

    /** The innermost folder that holds all files of that version, its examples aside. */
    public static Path common(Path file) throws IOException {
        Path folder = home(file);
        for (Path name : folder.relativize(file)) {
            Path next = folder.resolve(name);
            if (next.equals(file) || !alone(next)) {
                break;
            }
            folder = next;
        }
        return folder;
    }

    private static boolean alone(Path folder) throws IOException {
        try (Stream<Path> beside = Files.list(folder.resolveSibling(""))) {
            return beside.allMatch(other -> other.equals(folder) || other.endsWith(Examples.NAME));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The bytes of all files of that version, its examples aside. */
    public static long size(Path file) throws IOException {
        long bytes = 0;
        for (Path each : all(file)) {
            bytes += each.endsWith(Examples.NAME) ? 0 : Files.size(each);
        }
        return bytes;
    }

    /**
     * Lays out all files of that version once more.
     *
     * @param otherHome is made
     * @return the file in it
     */
    public static Path linkAll(Path file, Path otherHome) throws IOException {
        Path home = home(file);
        for (Path each : all(file)) {
            link(otherHome.resolve(home.relativize(each)), each.toRealPath());
        }
        return otherHome.resolve(home.relativize(file));
    }

    private static List<Path> all(Path file) throws IOException {
        try (Stream<Path> tree = Files.walk(home(file), FileVisitOption.FOLLOW_LINKS)) {
            return tree.filter(Files::isRegularFile).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Makes a hard link, or a copy where there are none, and the folders above it. */
    public static void link(Path place, Path file) throws IOException {
        Files.createDirectories(place.resolveSibling(""));
        try {
            Files.createLink(place, file);
        } catch (UnsupportedOperationException | FileSystemException _) {
            Files.copy(file, place);
        }
    }

    /**
     * Deletes as much of a tree as it can: a server that runs as another user may have written into it.
     *
     * @return why something is left; empty if nothing is
     */
    public static Optional<IOException> clear(Path tree) {
        Optional<IOException> first = Optional.empty();
        try {
            if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
                try (DirectoryStream<Path> inside = Files.newDirectoryStream(tree)) {
                    for (Path each : inside) {
                        Optional<IOException> left = clear(each);
                        first = first.or(() -> left);
                    }
                }
            }
            Files.deleteIfExists(tree);
            return Optional.empty();
        } catch (IOException e) {
            return first.or(() -> Optional.of(e));
        } catch (DirectoryIteratorException e) {
            return Optional.of(new IOException(e));
        }
    }
}
