package io.althing.cli.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Only one command of a cluster directory adds or removes a region at a time. */
final class RegionTurn implements Closeable {
    /** A file's lock keeps out other processes only. */
    private static final Semaphore IN_PROCESS = new Semaphore(1);

    private final Path file;
    private @Nullable FileChannel channel;

    RegionTurn(Path home) {
        this.file = home.resolve("waves.lock");
    }

    /** False if another command has the turn. Otherwise it lasts until {@link #close}. */
    boolean take() {
        if (!IN_PROCESS.tryAcquire()) {
            return false;
        }
        boolean taken = false;
        try {
            try {
                channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                taken = channel.tryLock() != null;
                return taken;
            } finally {
                if (!taken) {
                    close();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (FileChannel _ = channel) {
            channel = null;
        } finally {
            IN_PROCESS.release();
        }
    }
}
