package io.althing.resource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that takes no room and minutes to read. Closing deletes it and ends those who read it. */
record EndlessFile(Path path, RandomAccessFile file) implements AutoCloseable {
    static EndlessFile at(Path path) throws IOException {
        var file = new RandomAccessFile(path.toFile(), "rw");
        file.setLength(256L << 30);
        return new EndlessFile(path, file);
    }

    @Override
    public void close() throws IOException {
        try (file) {
            Files.delete(path);
            file.setLength(0);
        }
    }
}
