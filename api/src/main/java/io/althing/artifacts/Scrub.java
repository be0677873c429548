package io.althing.artifacts;

import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds damaged artifacts: reads each file once, again when its size or date has changed, and once a day. One thread. */
final class Scrub {
    private static final Logger LOG = LoggerFactory.getLogger(Scrub.class);
    private static final Duration AGAIN = Duration.ofDays(1);

    private final ArtifactStore store;
    private final InstantSource clock;
    private final Runnable lacking;
    private final Map<Path, Checked> checked = new HashMap<>();

    private record Checked(long size, FileTime modified, Instant at) {
        boolean covers(Checked now) {
            return size == now.size && modified.equals(now.modified) && now.at.isBefore(at.plus(AGAIN));
        }
    }

    /** @param lacking run for each file that is set aside */
    Scrub(ArtifactStore store, InstantSource clock, Runnable lacking) {
        this.lacking = lacking;
        this.store = store;
        this.clock = clock;
    }

    /** Sets damaged files aside, so that the node lacks them, and puts back those whose read error has passed. */
    void run() throws IOException {
        Map<Path, Sha256> files = new HashMap<>();
        store.withEnding("").forEach(digest -> files.put(store.file(digest), digest));
        store.damaged().forEach(digest -> files.put(store.damaged(digest), digest));
        checked.keySet().retainAll(files.keySet());
        files.forEach((file, digest) -> {
            try {
                check(file, digest);
            } catch (NoSuchFileException e) {
                checked.remove(file);
            } catch (IOException e) {
                LOG.warn(
                        "artifact {} cannot be checked: {}; check the disk, or delete the file to have it fetched again",
                        digest, e.toString());
            }
        });
    }

    private void check(Path file, Sha256 digest) throws IOException {
        var now = new Checked(Files.size(file), Files.getLastModifiedTime(file), clock.instant());
        Checked before = checked.get(file);
        if (before != null && before.covers(now)) {
            return;
        }
        boolean whole = ArtifactStore.isWhole(file, digest);
        boolean aside = file.equals(store.damaged(digest));
        if (whole && aside) {
            store.publish(file, digest);
            LOG.info("{} is intact and is used again", file);
        } else if (whole || aside) {
            checked.put(file, now);
        } else if (store.setAside(digest, now.modified())) {
            LOG.error("{} is damaged and is fetched again from another node; check the disk", file);
            lacking.run();
        }
    }
}
