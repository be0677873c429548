package io.althing.cli;

import io.althing.cli.options.ClusterOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Only one command of a cluster directory adds or removes a region at a time. */
final class RegionTurn {
    private static final String WAITING = "waiting for another command that adds or removes a region";
    /** A file's lock keeps out other processes only. */
    private static final ReentrantLock IN_PROCESS = new ReentrantLock();

    private RegionTurn() {}

    /** Waits for the turn, which lasts until the result is closed. */
    static Closeable take(ClusterOptions cluster) throws IOException {
        if (!IN_PROCESS.tryLock()) {
            cluster.progress(WAITING);
            IN_PROCESS.lock();
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(cluster.home().resolve("waves.lock"), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                cluster.progress(WAITING);
                channel.lock();
            }
        } catch (IOException | RuntimeException e) {
            end(channel);
            throw e;
        }
        FileChannel locked = channel;
        return () -> end(locked);
    }

    private static void end(@Nullable FileChannel channel) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            IN_PROCESS.unlock();
        }
    }
}
