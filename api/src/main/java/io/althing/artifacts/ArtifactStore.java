package io.althing.artifacts;

import io.althing.files.DurableFiles;
import io.althing.files.Trees;
import io.althing.registry.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Artifacts of this node, one file each, named by the SHA-256 of its bytes: {@code DIR/<sha256>}. A file under its name is whole,
 * verified and on disk; what is still coming in lies under {@code DIR/incoming} and is swept away at the next start.
 *
 * <p>Any thread; every method does file I/O and may block.
 */
public final class ArtifactStore {
    public static final String INCOMING = "incoming";

    private static final Logger LOG = LoggerFactory.getLogger(ArtifactStore.class);
    private static final String DAMAGED = ".damaged";

    private final Path directory;
    private final Limits limits;
    private final LongSupplier freeBytes;
    private final List<Consumer<Sha256>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Sha256>> fetchers = new CopyOnWriteArrayList<>();

    /**
     * How much is taken in.
     *
     * @param maxBytes the largest artifact
     * @param reserveBytes free space that artifacts leave alone
     */
    public record Limits(long maxBytes, long reserveBytes) {
        /** Artifacts up to 4 GiB. */
        public static Limits leaving(long reserveBytes) {
            return new Limits(4L << 30, reserveBytes);
        }
    }

    /**
     * Opens or makes the directory and sweeps away what never finished.
     *
     * @throws IOException if the directory cannot be made or written to
     */
    public ArtifactStore(Path directory, Limits limits) throws IOException {
        this(directory, limits, () -> directory.toFile().getUsableSpace());
    }

    ArtifactStore(Path directory, Limits limits, LongSupplier freeBytes) throws IOException {
        this.directory = directory;
        this.limits = limits;
        this.freeBytes = freeBytes;
        Files.createDirectories(incoming());
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(incoming())) {
            for (Path leftover : leftovers) {
                Trees.delete(leftover);
            }
        }
    }

    /** The active limits. */
    public Limits limits() {
        return limits;
    }

    /** The file with these bytes, if this node holds them. */
    public Optional<Path> find(Sha256 digest) {
        return Optional.of(file(digest)).filter(Files::isRegularFile);
    }

    /** The artifact's size in bytes, if this node holds it. */
    public Optional<Long> size(Sha256 digest) {
        return find(digest).map(file -> file.toFile().length());
    }

    /** Whether this node holds the artifact undamaged: reads the whole file. */
    public boolean holdsWhole(Sha256 digest) throws IOException {
        Optional<Path> found = findToName(digest);
        return found.isPresent() && isWhole(found.get(), digest);
    }

    /**
     * False also if the file opens and then gives a read error, as a bad sector does.
     *
     * @throws IOException if it does not open, which says nothing about its bytes
     */
    static boolean isWhole(Path file, Sha256 digest) throws IOException {
        try (var in = new DigestInputStream(Files.newInputStream(file), Sha256.begin())) {
            try {
                in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                LOG.warn("{} cannot be read: {}", file, e.getMessage());
                return false;
            }
            return Sha256.of(in.getMessageDigest()).equals(digest);
        }
    }

    Path file(Sha256 digest) {
        return directory.resolve(digest.value());
    }

    /** Keeps a damaged file under another name until a whole one comes; false if it has changed since it was read. */
    synchronized boolean setAside(Sha256 digest, FileTime read) throws IOException {
        boolean same = Files.getLastModifiedTime(file(digest)).equals(read);
        if (same) {
            Files.move(file(digest), damaged(digest), StandardCopyOption.REPLACE_EXISTING);
        }
        return same;
    }

    Path damaged(Sha256 digest) {
        return directory.resolve(digest + DAMAGED);
    }

    Set<Sha256> damaged() throws IOException {
        return withEnding(DAMAGED);
    }

    /** Every artifact that this node holds; people's tools leave other files there. */
    public Set<Sha256> held() throws IOException {
        Files.createDirectories(incoming());
        return withEnding("");
    }

    private Set<Sha256> withEnding(String ending) throws IOException {
        var found = new HashSet<Sha256>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + ending)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                String digest = name.substring(0, name.length() - ending.length());
                if (Sha256.isDigest(digest) && Files.isRegularFile(file)) {
                    found.add(new Sha256(digest));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return found;
    }

    /** Finds an artifact that the caller is about to name, and keeps it from being swept away for a while. */
    public synchronized Optional<Path> findToName(Sha256 digest) throws IOException {
        Optional<Path> found = find(digest);
        if (found.isPresent()) {
            Files.setLastModifiedTime(found.get(), FileTime.from(InstantSource.system().instant()));
        }
        return found;
    }

    /**
     * Deletes what nobody names and nobody stored or asked about since then, damaged or not.
     *
     * @return how many bytes that freed
     * @throws IOException if a file cannot be deleted; the others are
     */
    public long sweep(Set<Sha256> named, Instant since) throws IOException {
        long freed = 0;
        List<IOException> failed = new ArrayList<>();
        for (String ending : List.of("", DAMAGED)) {
            for (Sha256 digest : withEnding(ending)) {
                try {
                    freed += named.contains(digest) ? 0 : deleteIfOld(directory.resolve(digest + ending), since);
                } catch (IOException e) {
                    failed.add(e);
                }
            }
        }
        if (!failed.isEmpty()) {
            throw failed.getFirst();
        }
        return freed;
    }

    private synchronized long deleteIfOld(Path file, Instant since) throws IOException {
        if (!Files.exists(file) || !Files.getLastModifiedTime(file).toInstant().isBefore(since)) {
            return 0;
        }
        long size = Files.size(file);
        Files.delete(file);
        return size;
    }

    /** Like {@link #find}, but has a missing artifact fetched from the other nodes, and waits for it at most so long. Does not block. */
    public CompletableFuture<Optional<Path>> obtain(Sha256 digest, Duration patience) {
        var found = new CompletableFuture<Optional<Path>>();
        Consumer<Sha256> listener = stored -> {
            if (stored.equals(digest)) {
                found.complete(Optional.of(file(digest)));
            }
        };
        listeners.add(listener);
        Thread.startVirtualThread(() -> find(digest).ifPresentOrElse(file -> found.complete(Optional.of(file)),
                () -> fetchers.forEach(fetcher -> fetcher.accept(digest))));
        return found.completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((file, failure) -> listeners.remove(listener));
    }

    void onWanted(Consumer<Sha256> fetcher) {
        fetchers.add(fetcher);
    }

    /** Registers somebody who is told of each artifact right after it was stored, on the storing thread. */
    public void onStored(Consumer<Sha256> listener) {
        listeners.add(listener);
    }

    /**
     * Begins to take in an artifact. Close the upload in any case; what was not committed is gone then.
     *
     * @param announced how many bytes will come; 0 if unknown
     * @throws ArtifactFailure if it is too large or the disk too full
     */
    public Upload begin(Sha256 digest, long announced) throws IOException {
        return begin(Optional.of(digest), announced);
    }

    /** @param digest empty to take whatever comes */
    public Upload begin(Optional<Sha256> digest, long announced) throws IOException {
        requireRoom(announced);
        return new Upload(this, digest, Files.createTempFile(incoming(), "upload-", ".part"));
    }

    void requireRoom(long bytes) {
        if (bytes > limits.maxBytes()) {
            throw new ArtifactFailure(ArtifactFailure.Reason.TOO_LARGE,
                    "an artifact here has at most " + limits.maxBytes()
                            + " bytes; make the file smaller");
        }
        if (freeBytes.getAsLong() - bytes < limits.reserveBytes()) {
            throw new ArtifactFailure(ArtifactFailure.Reason.DISK_FULL,
                    "the disk of this node has no room for it and the "
                            + limits.reserveBytes()
                            + " bytes kept in reserve; free some or enlarge it, then upload again");
        }
    }

    void publish(Path temporary, Sha256 digest) throws IOException {
        DurableFiles.publish(temporary, file(digest));
        Files.deleteIfExists(damaged(digest));
        listeners.forEach(listener -> listener.accept(digest));
    }

    private Path incoming() {
        return directory.resolve(INCOMING);
    }
}
