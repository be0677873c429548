package io.althing.artifacts;

import io.althing.registry.Sha256;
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
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds damaged artifacts: reads each file once, again when its size or date has changed, and once a day. One thread. */
final class Scrub {
    private static final Logger LOG = LoggerFactory.getLogger(Scrub.class);
    private static final Duration AGAIN = Duration.ofDays(1);

    private final ArtifactStore store;
    private final InstantSource clock;
    private final Runnable lacking;
    private final Map<Sha256, Checked> checked = new HashMap<>();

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

    /** Sets damaged files aside, so that the node lacks them. */
    void run() throws IOException {
        Set<Sha256> held = store.held();
        checked.keySet().retainAll(held);
        for (Sha256 digest : held) {
            try {
                check(digest);
            } catch (NoSuchFileException e) {
                checked.remove(digest);
            } catch (IOException e) {
                LOG.warn(
                        "artifact {} cannot be checked: {}; check the disk, or delete the file to have it fetched again",
                        digest, e.toString());
            }
        }
    }

    private void check(Sha256 digest) throws IOException {
        Path file = store.file(digest);
        var now = new Checked(Files.size(file), Files.getLastModifiedTime(file), clock.instant());
        Checked before = checked.get(digest);
        if (before != null && before.covers(now)) {
            return;
        }
        if (store.isWhole(digest)) {
            checked.put(digest, now);
        } else if (store.setAside(digest, now.modified())) {
            LOG.error("{} is damaged and is fetched again from another node; check the disk", file);
            lacking.run();
        }
    }
}
