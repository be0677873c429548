package io.althing.node.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that holds a little room for the worst moment: it is given up when the disk is all but full, so that a rollback can still be
 * written, and made again once there is room.
 */
public final class DiskReserve {
    /** How much it holds. */
    static final long BYTES = 16L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final int PIECE = 1 << 20;

    private final Path file;

    public DiskReserve(Path file) {
        this.file = file;
    }

    /** Makes it, unless it is there in full. Zeros would take no room on a disk that compresses, nor in a sparse copy. */
    void hold() throws IOException {
        if (file.toFile().length() == BYTES) {
            return;
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] piece = new byte[PIECE];
            for (long written = 0; written < BYTES; written += PIECE) {
                ThreadLocalRandom.current().nextBytes(piece);
                out.write(piece);
            }
        } catch (IOException noRoom) {
            Files.deleteIfExists(file);
            throw noRoom;
        }
    }

    /** Gives its room up if the rest of the disk would not hold it a second time. */
    public void releaseIfNeeded(DiskRoom room) throws IOException {
        if (room.usable() < BYTES && Files.deleteIfExists(file)) {
            LOG.warn("the disk is almost full ({}): the reserve file of {} MiB is deleted so that rollbacks "
                    + "can still be written", room, BYTES >> 20);
        }
    }
}
