package io.althing.artifacts;

import io.althing.files.Trees;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The directory of artifacts on their way in. Each file has one writer. Any thread. */
final class Incoming {
    private final Path directory;
    private final Map<Path, Upload> writers = new ConcurrentHashMap<>();

    /** Deletes what cannot be resumed. */
    Incoming(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        for (Path leftover : all()) {
            if (!isResumable(leftover)) {
                Trees.delete(leftover);
            }
        }
    }

    Upload begin(ArtifactStore store, Optional<Sha256> digest) throws IOException {
        return new Upload(store, digest, Files.createTempFile(directory, "upload-", Upload.Kind.AT_ONCE.ending),
                Upload.Kind.AT_ONCE);
    }

    /** Ends an earlier writer, whose connection may have died without a word. */
    Upload resume(ArtifactStore store, Sha256 digest, Upload.Kind kind) throws IOException {
        Path file = directory.resolve(digest + kind.ending);
        while (true) {
            Upload earlier;
            synchronized (this) {
                earlier = writers.get(file);
                if (earlier == null) {
                    var upload = new Upload(store, Optional.of(digest), file, kind);
                    writers.put(file, upload);
                    return upload;
                }
            }
            earlier.close();
        }
    }

    void ended(Path file) {
        writers.remove(file);
    }

    long uploaded(Sha256 digest) {
        return directory.resolve(digest + Upload.Kind.RESUMABLE.ending).toFile().length();
    }

    /** Deletes what nobody has continued since then. */
    synchronized void sweep(Instant since) throws IOException {
        for (Path file : all()) {
            if (isResumable(file) && !writers.containsKey(file)
                    && file.toFile().lastModified() < since.toEpochMilli()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static boolean isResumable(Path file) {
        return Stream.of(Upload.Kind.values())
                .anyMatch(kind -> kind != Upload.Kind.AT_ONCE && file.toString().endsWith(kind.ending));
    }

    private List<Path> all() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
