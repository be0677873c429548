package io.althing.artifacts;

import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a node's artifacts to a {@link Bucket}, and leaves the most recently used ones on its disk. {@code <sha256>.moved} holds the size of an
 * object in the bucket, so the node starts and knows what it holds while the bucket is away. {@code <sha256>.dropped} marks an object to delete.
 */
public final class BucketTier {
    static final String MOVED = ".moved";
    static final String DROPPED = ".dropped";
    private static final Logger LOG = LoggerFactory.getLogger(BucketTier.class);
    /** Whoever has found a file has so long to open it. */
    private static final Duration IN_USE = Duration.ofMinutes(1);
    private static final Duration LISTING = Duration.ofHours(1);
    private static final Duration PAUSE = Duration.ofSeconds(30);
    private static final int CHUNK = 64 << 10;

    private final ArtifactStore store;
    private final Bucket bucket;
    private final long cacheBytes;
    private final InstantSource clock;
    private final Map<Sha256, Instant> used = new ConcurrentHashMap<>();
    private final Map<Sha256, CompletableFuture<Boolean>> restoring = new ConcurrentHashMap<>();
    private final Set<Sha256> damaged = ConcurrentHashMap.newKeySet();
    private final Wake stored = new Wake();
    private Instant listed = Instant.MIN;

    BucketTier(ArtifactStore store, Bucket bucket, long cacheBytes, InstantSource clock) {
        this.store = store;
        this.bucket = bucket;
        this.cacheBytes = cacheBytes;
        this.clock = clock;
    }

    /** Calls {@link #tidy} after each new artifact and twice a minute, until the result is closed. */
    public AutoCloseable start() {
        store.onStored(digest -> stored.signal());
        Thread thread = Thread.ofPlatform().daemon().name("artifact-bucket").start(() -> {
            try {
                while (!Thread.currentThread().isInterrupted()) {
                    tidyAndRest();
                }
            } catch (InterruptedException stopped) {
                LOG.debug("artifacts are no longer moved to {}", bucket);
            }
        });
        return thread::interrupt;
    }

    private void tidyAndRest() throws InterruptedException {
        long seen = stored.now();
        try {
            tidy();
            Thread.sleep(Duration.ofSeconds(1));
            stored.await(seen, PAUSE);
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("new artifacts stay on this node's disk, trying again in {} s: {}", PAUSE.toSeconds(),
                    e.toString());
            Thread.sleep(PAUSE);
        }
    }

    /** Uploads new artifacts, deletes dropped objects and makes room on the disk. Nothing else changes the bucket. One thread. */
    public void tidy() throws IOException {
        if (listed.plus(LISTING).isBefore(clock.instant()) || listed.isAfter(clock.instant())) {
            compare(bucket.list());
            listed = clock.instant();
        }
        // a bucket at its quota refuses uploads until objects are deleted
        try {
            for (Sha256 digest : store.withEnding("")) {
                if (size(digest).isEmpty()) {
                    upload(digest);
                }
            }
        } finally {
            evict();
            for (Sha256 digest : store.withEnding(DROPPED)) {
                bucket.delete(digest);
                Files.delete(store.file(digest, DROPPED));
            }
        }
    }

    private void compare(Map<Sha256, Long> objects) throws IOException {
        for (Sha256 digest : store.withEnding(MOVED)) {
            if (size(digest).filter(size -> !size.equals(objects.get(digest))).isPresent()) {
                lost(digest);
            }
        }
        for (var object : objects.entrySet()) {
            Sha256 digest = object.getKey();
            synchronized (store) {
                if (store.size(digest).isEmpty() && !damaged.contains(digest)
                        && !Files.exists(store.file(digest, DROPPED))) {
                    Files.writeString(store.file(digest, MOVED), object.getValue().toString());
                }
            }
        }
    }

    private void lost(Sha256 digest) throws IOException {
        LOG.error(
                "artifact {} is missing or damaged in {}, and is stored again from this or another node; check the bucket's rules",
                digest, bucket);
        damaged.add(digest);
        Files.deleteIfExists(store.file(digest, MOVED));
    }

    private void upload(Sha256 digest) throws IOException {
        Path file = store.file(digest);
        if (Files.exists(file) && ArtifactStore.isWhole(file, digest)) {
            long size = Files.size(file);
            Files.deleteIfExists(store.file(digest, DROPPED));
            bucket.put(digest, file);
            damaged.remove(digest);
            // a note that a crash loses comes back from the next listing
            Files.writeString(store.file(digest, MOVED), Long.toString(size));
        }
    }

    private void evict() throws IOException {
        Map<Sha256, Instant> cached = store.withEnding("").stream()
                .collect(Collectors.toMap(digest -> digest, this::lastUse));
        used.values().removeIf(time -> time.plus(Duration.ofDays(30)).isBefore(clock.instant()));
        long bytes = cached.keySet().stream().mapToLong(digest -> store.file(digest).toFile().length()).sum();
        for (var oldest : cached.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            Sha256 digest = oldest.getKey();
            synchronized (store) {
                if (bytes > cacheBytes && size(digest).isPresent()
                        && lastUse(digest).plus(IN_USE).isBefore(clock.instant())) {
                    bytes -= store.file(digest).toFile().length();
                    Files.deleteIfExists(store.file(digest));
                    used.remove(digest);
                }
            }
        }
    }

    private Instant lastUse(Sha256 digest) {
        Instant written = Instant.ofEpochMilli(store.file(digest).toFile().lastModified());
        return Collections.max(List.of(written, used.getOrDefault(digest, written)));
    }

    /** The size of the object, if the bucket is known to have it. */
    Optional<Long> size(Sha256 digest) {
        try {
            return Optional.of(Long.valueOf(Files.readString(store.file(digest, MOVED))));
        } catch (IOException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    /** Has the artifact on the disk for the next minute, if it is there or the bucket gives it. */
    void use(Sha256 digest) {
        synchronized (store) {
            used.put(digest, clock.instant());
        }
        if (store.isOnDisk(digest)) {
            return;
        }
        var mine = new CompletableFuture<Boolean>();
        CompletableFuture<Boolean> other = restoring.putIfAbsent(digest, mine);
        if (other != null) {
            other.join();
            return;
        }
        try {
            if (!store.isOnDisk(digest) && size(digest).isPresent()) {
                restore(digest);
            }
        } catch (IOException | ArtifactFailure e) {
            LOG.warn("artifact {} cannot be read from the bucket: {}", digest, e.getMessage());
        } finally {
            restoring.remove(digest);
            mine.complete(true);
        }
    }

    private void restore(Sha256 digest) throws IOException {
        try (InputStream in = bucket.open(digest);
                Upload upload = store.incoming().resume(store, digest, Upload.Kind.FROM_BUCKET)) {
            upload.rewind(0);
            byte[] chunk = new byte[CHUNK];
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                upload.write(ByteBuffer.wrap(chunk, 0, read));
            }
            upload.commit();
            Files.writeString(store.file(digest, MOVED), Long.toString(Files.size(store.file(digest))));
        } catch (ArtifactFailure e) {
            if (e.reason() != ArtifactFailure.Reason.WRONG_DIGEST) {
                throw e;
            }
            lost(digest);
        }
    }
}
