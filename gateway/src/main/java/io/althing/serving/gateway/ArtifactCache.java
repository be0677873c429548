package io.althing.serving.gateway;

import io.althing.files.DurableFiles;
import io.althing.files.Trees;
import io.althing.registry.values.Sha256;
import io.althing.serving.runtime.VersionFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Artifacts of this agent on disk, each file named by its SHA-256 and never changed. A file appears only whole, verified and
 * synced. What is pinned (served, or named by the journal) is never deleted. Safe for use by several threads of one process; a
 * directory belongs to one process.
 */
public final class ArtifactCache {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactCache.class);
    private static final String UNFINISHED = ".part";
    private static final int CHUNK = 1 << 18;
    private static final int CHUNKS_BETWEEN_RESTS = 32;
    private static final long REST_NANOS = 200_000;

    private final Path directory;
    private final ArtifactSource source;
    private final Map<Sha256, Integer> pins = new HashMap<>();
    private final AtomicInteger homes = new AtomicInteger();
    /** By file. What is slow to come holds up nothing else. */
    private final Map<Path, Lock> making = new ConcurrentHashMap<>();

    private ArtifactCache(Path directory, ArtifactSource source) {
        this.directory = directory;
        this.source = source;
    }

    /**
     * Opens the cache in a directory, which is created; unfinished downloads of an earlier run are removed.
     *
     * @throws IOException if the directory cannot be used
     */
    public static ArtifactCache open(Path directory, ArtifactSource source) throws IOException {
        Files.createDirectories(directory);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(path -> path.toString().endsWith(UNFINISHED)).toList()) {
                Files.delete(file);
            }
        }
        Path together = directory.resolve(VersionFiles.TOGETHER);
        if (Files.exists(together) && !Files.isWritable(together)) {
            throw new AccessDeniedException(together.toString());
        }
        clear(together);
        return new ArtifactCache(directory.toRealPath(), source);
    }

    /** Removes what it can of a directory that {@link #together} laid out, and warns of the rest. */
    public static void clear(Path tree) {
        VersionFiles.clear(tree).ifPresent(e -> LOG.warn(
                "some files in {} cannot be deleted ({}); if a model's server wrote them as another user, delete them"
                        + " as that user, and keep it from writing there",
                tree, e.toString()));
    }

    /**
     * The verified file of an artifact, downloaded if it is not here. Reads every byte each time; a damaged copy is replaced.
     *
     * @throws IOException if it is not to be had, or what the source sends is not the artifact; nothing stays behind
     */
    public Path get(Sha256 digest) throws IOException {
        Path file = path(digest);
        Lock lock = making.computeIfAbsent(file, made -> new ReentrantLock());
        lock.lock();
        try {
            return verified(digest, file);
        } finally {
            lock.unlock();
        }
    }

    private Path verified(Sha256 digest, Path file) throws IOException {
        if (Files.exists(file)) {
            if (digestOf(file).equals(digest)) {
                return file;
            }
            LOG.warn("the local copy of artifact {} is damaged; it is fetched again", digest);
        }
        download(digest, file);
        return file;
    }

    /**
     * The verified files of several artifacts under their own names, in a directory that holds nothing else. Each call makes one of its own,
     * which stays until {@link #discard}, or the next start.
     *
     * @param files artifacts by name, such as {@code model.onnx} or {@code weights/part-1}
     * @return the directory
     * @throws IOException if one is not to be had, or its name leads out of the directory; nothing stays behind
     */
    public Path together(SortedMap<String, Sha256> files) throws IOException {
        Path home;
        do {
            home = directory.resolve(VersionFiles.TOGETHER).resolve("" + homes.incrementAndGet());
        } while (Files.exists(home));
        Files.createDirectories(home);
        try {
            for (Map.Entry<String, Sha256> file : files.entrySet()) {
                Path place = home.resolve(file.getKey()).normalize();
                if (place.equals(home) || !place.startsWith(home)) {
                    throw new IOException("an artifact is named '" + file.getKey()
                            + "', which leads out of its version's directory; register it under a plain name");
                }
                VersionFiles.link(place, get(file.getValue()));
            }
            return home;
        } catch (IOException | RuntimeException e) {
            Trees.delete(home);
            throw e;
        }
    }

    /**
     * Removes a directory that {@link #together} laid out, and every artifact that no pin keeps, be it of an earlier run.
     *
     * @param pins the caller's own; closed by this
     * @throws IOException if an artifact cannot be deleted
     */
    public synchronized void discard(Path together, List<Pin> pins) throws IOException {
        clear(together);
        pins.forEach(Pin::close);
        for (Sha256 digest : all()) {
            boolean gone = delete(digest);
            LOG.debug("artifact {} {}", digest, gone ? "is deleted" : "is kept for another version");
        }
    }

    /** The artifact's file if a copy is here, not verified. */
    public synchronized Optional<Path> find(Sha256 digest) {
        return Optional.of(path(digest)).filter(Files::exists);
    }

    /** Everything here, in no particular order. */
    public synchronized List<Sha256> all() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(path -> path.getFileName().toString()).filter(name -> name.matches("[0-9a-f]{64}"))
                    .map(Sha256::new).toList();
        }
    }

    /** Keeps an artifact from being deleted until the pin is closed. Pins of one artifact count; they do not survive the process. */
    public synchronized Pin pin(Sha256 digest) {
        pins.merge(digest, 1, Integer::sum);
        return new Pin(digest);
    }

    /**
     * Deletes an artifact unless it is pinned.
     *
     * @return whether it is gone
     */
    public synchronized boolean delete(Sha256 digest) throws IOException {
        if (pins.containsKey(digest)) {
            return false;
        }
        Files.deleteIfExists(path(digest));
        return true;
    }

    private synchronized void unpin(Sha256 digest) {
        pins.computeIfPresent(digest, (key, count) -> count == 1 ? null : count - 1);
    }

    private void download(Sha256 digest, Path file) throws IOException {
        Path part = directory.resolve(digest + UNFINISHED);
        try {
            MessageDigest sha256 = Sha256.begin();
            try (InputStream in = source.open(digest);
                    FileChannel channel = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                            StandardOpenOption.TRUNCATE_EXISTING);
                    OutputStream out = new DigestOutputStream(Channels.newOutputStream(channel), sha256)) {
                copy(in, out);
                channel.force(true);
            }
            Sha256 received = Sha256.of(sha256);
            if (!received.equals(digest)) {
                throw new IOException("what was received for artifact " + digest + " has SHA-256 " + received
                        + "; it was thrown away. Fetch it from another node or upload it again");
            }
            DurableFiles.publish(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private Path path(Sha256 digest) {
        return directory.resolve(digest.value());
    }

    private static Sha256 digestOf(Path file) throws IOException {
        MessageDigest sha256 = Sha256.begin();
        try (InputStream in = Files.newInputStream(file);
                OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), sha256)) {
            copy(in, out);
        }
        return Sha256.of(sha256);
    }

    /**
     * A virtual thread that never waits keeps its processor, and with it the agent's questions to Prometheus and the router from running. To yield is
     * not enough: the scheduler may pick the same thread again and again.
     */
    private static void copy(InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[CHUNK];
        int chunks = 0;
        for (int read = in.readNBytes(buffer, 0, CHUNK); read > 0; read = in.readNBytes(buffer, 0, CHUNK)) {
            out.write(buffer, 0, read);
            if (++chunks % CHUNKS_BETWEEN_RESTS == 0 && Thread.currentThread().isVirtual()) {
                LockSupport.parkNanos(REST_NANOS);
            }
        }
    }

    /** A promise not to delete an artifact, until closed. Closing twice does nothing. */
    public final class Pin implements AutoCloseable {
        private final Sha256 digest;
        private boolean closed;

        private Pin(Sha256 digest) {
            this.digest = digest;
        }

        @Override
        public void close() {
            synchronized (ArtifactCache.this) {
                if (!closed) {
                    closed = true;
                    unpin(digest);
                }
            }
        }
    }
}
