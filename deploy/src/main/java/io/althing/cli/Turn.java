package io.althing.cli;

import io.althing.cli.options.ClusterOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** What only one command of a cluster directory does at a time. A command that needs both takes them in this order. */
enum Turn {
    REGIONS("waves.lock", "adds or removes a region"), REMOVAL("removal.lock", "removes a node");

    private final String file;
    private final String does;
    /** A file's lock keeps out other processes only. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final ReentrantLock inProcess = new ReentrantLock();

    Turn(String file, String does) {
        this.file = file;
        this.does = does;
    }

    /** Waits for the turn, which lasts until the result is closed. */
    Closeable take(ClusterOptions cluster) throws IOException {
        String waiting = "waiting for another command that " + does;
        if (!inProcess.tryLock()) {
            cluster.progress(waiting);
            inProcess.lock();
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(cluster.home().resolve(file), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                cluster.progress(waiting);
                channel.lock();
            }
        } catch (IOException | RuntimeException e) {
            end(channel);
            throw e;
        }
        FileChannel locked = channel;
        return () -> end(locked);
    }

    private void end(@Nullable FileChannel channel) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            inProcess.unlock();
        }
    }
}
