package io.althing.node.process;

import io.althing.client.FileErrors;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** One process at a time has a data directory. The system lets go of it when that process ends, however it ends. */
public final class DataLock implements AutoCloseable {
    private static final String FILE = "lock";

    private final FileChannel channel;

    private DataLock(FileChannel channel) {
        this.channel = channel;
    }

    /** @throws ConfigException if another process has the directory */
    public static DataLock take(Path data) throws ConfigException {
        return take(data, "in field 'data'");
    }

    /**
     * @param where how another directory is named
     * @throws ConfigException if another process has the directory
     */
    public static DataLock take(Path data, String where) throws ConfigException {
        Path file = data.resolve(FILE);
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (isLocked(channel)) {
                return new DataLock(channel);
            }
            channel.close();
        } catch (IOException e) {
            throw new ConfigException("the data directory cannot be used: " + FileErrors.with(file, e), e);
        }
        throw new ConfigException("another process runs on the data directory " + data
                + "; stop it, or name a directory of its own " + where);
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
