package io.althing.artifacts;

import io.althing.files.DurableFiles;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Artifacts of this node, one file each, named by the SHA-256 of its bytes: {@code DIR/<sha256>}. A file under its name is whole,
 * verified and on disk; what is still coming in lies under {@code DIR/incoming}. With a {@link BucketTier},
 * the node also holds what it has moved there.
 *
 * <p>Any thread; every method does file I/O and may block.
 */
public final class ArtifactStore {
    public static final String INCOMING = "incoming";

    private static final Logger LOG = LoggerFactory.getLogger(ArtifactStore.class);
    /** Then the other nodes are asked too, since a bucket may hang for minutes. */
    private static final Duration BUCKET_FIRST = Duration.ofSeconds(5);
    private static final String DAMAGED = ".damaged";

    private final Path directory;
    private final Limits limits;
    private volatile BiConsumer<Sha256, Optional<String>> onSwept = (digest, caller) -> {};
    private final Incoming incoming;
    private volatile Optional<BucketTier> tier = Optional.empty();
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
        public static final long USUAL_MAX_BYTES = 4L << 30;

        /** Artifacts up to 4 GiB. */
        public static Limits leaving(long reserveBytes) {
            return new Limits(USUAL_MAX_BYTES, reserveBytes);
        }

        void require(long bytes) {
            if (bytes > maxBytes) {
                throw new ArtifactFailure(ArtifactFailure.Reason.TOO_LARGE, "an artifact here has at most " + maxBytes
                        + " bytes; make the file smaller, or raise artifacts.maxBytes in node.json");
            }
        }
    }

    /**
     * Opens or makes the directory and sweeps away what cannot be resumed.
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
        this.incoming = new Incoming(directory.resolve(INCOMING));
    }

    /** From now on, artifacts beyond so many bytes may lie in the bucket alone. Call it before any other method. */
    public BucketTier moveTo(Bucket bucket, long cacheBytes, InstantSource clock) {
        tier = Optional.of(new BucketTier(this, bucket, cacheBytes, clock));
        return tier.orElseThrow();
    }

    /** Forgets what was moved to a bucket at another address. Call it before {@link #moveTo}. */
    public void bucketAt(String address) throws IOException {
        Path note = directory.resolve("bucket-address");
        byte[] present = address.getBytes(StandardCharsets.UTF_8);
        if (Files.exists(note) && !Arrays.equals(Files.readAllBytes(note), present)) {
            for (Sha256 digest : withEnding(BucketTier.MOVED)) {
                Files.delete(file(digest, BucketTier.MOVED));
            }
        }
        DurableFiles.replace(note, present);
    }

    /** How many artifacts were moved to a bucket and are not on the disk. */
    public long movedAway() throws IOException {
        return withEnding(BucketTier.MOVED).stream().filter(digest -> !isOnDisk(digest)).count();
    }

    /** The active limits. */
    public Limits limits() {
        return limits;
    }

    /** The file with these bytes, if this node holds them. It may have to come from the bucket first; open it within a minute. */
    public Optional<Path> find(Sha256 digest) {
        tier.ifPresent(bucket -> bucket.use(digest));
        return Optional.of(file(digest)).filter(Files::isRegularFile);
    }

    boolean isOnDisk(Sha256 digest) {
        return Files.isRegularFile(file(digest));
    }

    /** The artifact's size in bytes, if this node holds it. */
    public Optional<Long> size(Sha256 digest) {
        try {
            return Optional.of(Files.readAttributes(file(digest), BasicFileAttributes.class))
                    .filter(BasicFileAttributes::isRegularFile).map(BasicFileAttributes::size);
        } catch (IOException notOnDisk) {
            return tier.flatMap(bucket -> bucket.size(digest));
        }
    }

    /** Whether this node's disk has the artifact undamaged: reads the whole file. */
    public boolean holdsWhole(Sha256 digest) throws IOException {
        return findToName(digest).isPresent() && isOnDisk(digest) && isWhole(file(digest), digest);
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

    Path file(Sha256 digest, String ending) {
        return directory.resolve(digest + ending);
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
        Files.createDirectories(directory.resolve(INCOMING));
        Set<Sha256> held = withEnding("");
        if (tier.isPresent()) {
            held.addAll(withEnding(BucketTier.MOVED));
        }
        return held;
    }

    Set<Sha256> withEnding(String ending) throws IOException {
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

    /** The size of an artifact that the caller is about to name. Keeps it from being swept away for a while. */
    public synchronized Optional<Long> findToName(Sha256 digest) throws IOException {
        for (Path file : List.of(file(digest), file(digest, BucketTier.MOVED))) {
            if (Files.isRegularFile(file)) {
                Files.setLastModifiedTime(file, FileTime.from(InstantSource.system().instant()));
            }
        }
        return size(digest);
    }

    /**
     * Deletes what nobody names and nobody stored or asked about since then, damaged or not.
     *
     * @return how many bytes that freed
     * @throws IOException if a file cannot be deleted; the others are
     */
    public long sweep(Set<Sha256> named, Instant since) throws IOException {
        return sweep(named, since, Optional.empty());
    }

    long sweep(Set<Sha256> named, Instant since, Optional<String> caller) throws IOException {
        long freed = 0;
        List<IOException> failed = new ArrayList<>();
        for (Sha256 digest : unnamed(named)) {
            try {
                freed += deleteIfOld(digest, since, caller);
            } catch (IOException e) {
                failed.add(e);
            }
        }
        incoming.sweep(since);
        if (!failed.isEmpty()) {
            throw failed.getFirst();
        }
        return freed;
    }

    /** The listener is told of each artifact that {@link #sweep} deletes, and who asked for that. */
    public void onSwept(BiConsumer<Sha256, Optional<String>> listener) {
        onSwept = listener;
    }

    /** How many bytes {@link #sweep} would free. */
    long sweepable(Set<Sha256> named, Instant since) throws IOException {
        return unnamed(named).stream().filter(digest -> isOld(digest, since)).mapToLong(this::bytes).sum();
    }

    private Set<Sha256> unnamed(Set<Sha256> named) throws IOException {
        return Stream.concat(held().stream(), damaged().stream()).filter(digest -> !named.contains(digest))
                .collect(Collectors.toSet());
    }

    private boolean isOld(Sha256 digest, Instant since) {
        return Stream.of("", DAMAGED, BucketTier.MOVED)
                .allMatch(ending -> Instant.ofEpochMilli(file(digest, ending).toFile().lastModified()).isBefore(since));
    }

    private long bytes(Sha256 digest) {
        return size(digest).orElse(0L) + damaged(digest).toFile().length();
    }

    private synchronized long deleteIfOld(Sha256 digest, Instant since, Optional<String> caller) throws IOException {
        if (!isOld(digest, since) || (size(digest).isEmpty() && !Files.exists(damaged(digest))
                && !Files.exists(file(digest, BucketTier.MOVED)))) {
            return 0;
        }
        long size = bytes(digest);
        Files.deleteIfExists(file(digest));
        Files.deleteIfExists(damaged(digest));
        if (Files.exists(file(digest, BucketTier.MOVED))) {
            Files.move(file(digest, BucketTier.MOVED), file(digest, BucketTier.DROPPED),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        onSwept.accept(digest, caller);
        return size;
    }

    /** Like {@link #find}, but gives up after so long. Does not block. */
    public CompletableFuture<Optional<Path>> find(Sha256 digest, Duration patience) {
        return CompletableFuture.supplyAsync(() -> find(digest), Thread::startVirtualThread)
                .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS);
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
        var _ = find(digest, BUCKET_FIRST)
                .thenAccept(own -> own.ifPresentOrElse(file -> found.complete(Optional.of(file)),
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
        limits.require(announced);
        requireRoom(announced);
        return incoming.begin(this, digest);
    }

    /** Like {@link #begin}, but continues behind the first bytes that are {@link #uploaded}. What was not committed stays for a day. */
    public Upload resume(Sha256 digest, long offset, long announced) throws IOException {
        limits.require(offset + announced);
        requireRoom(announced);
        Upload upload = incoming.resume(this, digest, Upload.Kind.RESUMABLE);
        try {
            upload.rewind(offset);
            return upload;
        } catch (IOException | ArtifactFailure e) {
            upload.close();
            throw e;
        }
    }

    /** How many bytes earlier tries to {@link #resume} have left. */
    public long uploaded(Sha256 digest) {
        return incoming.uploaded(digest);
    }

    void requireRoom(long bytes) {
        if (freeBytes.getAsLong() - bytes < limits.reserveBytes()) {
            throw new ArtifactFailure(ArtifactFailure.Reason.DISK_FULL,
                    "the disk of this node has no room for it and the "
                            + limits.reserveBytes()
                            + " bytes kept in reserve; free some or enlarge it, then upload again");
        }
    }

    void publish(Path temporary, Sha256 digest) throws IOException {
        // a sweep that has just found the former file old must not delete this one
        findToName(digest);
        DurableFiles.publish(temporary, file(digest));
        // the bytes may have come because the object is damaged
        Files.deleteIfExists(file(digest, BucketTier.MOVED));
        Files.deleteIfExists(damaged(digest));
        listeners.forEach(listener -> listener.accept(digest));
    }

    Incoming incoming() {
        return incoming;
    }
}
