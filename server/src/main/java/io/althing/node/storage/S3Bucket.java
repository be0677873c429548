package io.althing.node.storage;

import io.althing.artifacts.Bucket;
import io.althing.client.S3Folder;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** A node's artifacts in S3, each named by its digest. */
record S3Bucket(S3Folder s3, String folder) implements Bucket {
    @Override
    public Map<Sha256, Long> list() throws IOException {
        return s3.list(folder).entrySet().stream().filter(object -> Sha256.isDigest(object.getKey()))
                .collect(Collectors.toMap(object -> new Sha256(object.getKey()), Map.Entry::getValue));
    }

    @Override
    public InputStream open(Sha256 digest) throws IOException {
        return s3.open(folder + "/" + digest);
    }

    @Override
    public void put(Sha256 digest, Path file) throws IOException {
        s3.put(file, folder + "/" + digest);
    }

    @Override
    public void delete(Sha256 digest) throws IOException {
        s3.delete(folder + "/" + digest);
    }

    @Override
    public String toString() {
        return s3 + folder;
    }
}
