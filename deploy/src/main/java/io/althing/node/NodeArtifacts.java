package io.althing.node;

import io.althing.artifacts.ArtifactStore;
import io.althing.client.S3Folder;
import io.althing.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Opens a node's artifacts as its configuration says. */
final class NodeArtifacts {
    private static final Logger LOG = LoggerFactory.getLogger(NodeArtifacts.class);
    private static final long USUAL_CACHE_BYTES = 10L << 30;

    private NodeArtifacts() {}

    static ArtifactStore open(NodeConfig config, CloseStack closeStack) throws IOException {
        Path directory = config.data().resolve("artifacts");
        var store = new ArtifactStore(directory,
                new ArtifactStore.Limits(config.storage().maxBytes().orElse(ArtifactStore.Limits.USUAL_MAX_BYTES),
                        DiskRoom.reserve(config.data().toFile().getTotalSpace()) + DiskReserve.BYTES));
        if (config.storage().s3().isPresent()) {
            NodeConfig.S3 s3 = config.storage().s3().get();
            var bucket = new S3Bucket(
                    closeStack.push(
                            new S3Folder(s3.url(), s3.endpoint(), S3Client.builder().region(Region.of(s3.region())),
                                    "artifacts.s3 in node.json, and the node's AWS credentials")),
                    folder(directory, config.node()));
            LOG.info("Artifacts are stored in {}", bucket);
            closeStack.push(
                    store.moveTo(bucket, s3.cacheBytes().orElse(USUAL_CACHE_BYTES), InstantSource.system()).start());
        } else if (store.movedAway() > 0) {
            LOG.warn(
                    "{} artifacts were moved to a bucket, but the field 'artifacts.s3' is gone; they are fetched from the other nodes."
                            + " Keep the bucket until /v1/cluster/lacking lists nothing",
                    store.movedAway());
        }
        return store;
    }

    /** It belongs to the data directory, so that a restored cluster with the same configuration deletes no object of the original. */
    static String folder(Path directory, String node) throws IOException {
        Path file = directory.resolve("bucket-folder");
        if (!Files.exists(file)) {
            DurableFiles.replace(file, (node + "-" + UUID.randomUUID()).getBytes(StandardCharsets.UTF_8));
        }
        return Files.readString(file).strip();
    }
}
