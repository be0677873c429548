package io.althing.artifacts;

import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;

/** Object storage that belongs to one node. An object is there wholly or not at all. Any thread; every method blocks. */
public interface Bucket {
    /** The size of each object, in bytes. */
    Map<Sha256, Long> list() throws IOException;

    /** The stream fails if it breaks off. */
    InputStream open(Sha256 digest) throws IOException;

    void put(Sha256 digest, Path file) throws IOException;

    /** A missing object is no fault. */
    void delete(Sha256 digest) throws IOException;
}
