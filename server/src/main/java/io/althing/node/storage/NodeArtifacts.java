package io.althing.node.storage;

import io.althing.artifacts.ArtifactStore;
import io.althing.client.AwsSettings;
import io.althing.client.S3Folder;
import io.althing.files.DurableFiles;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.CloseStack;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.regions.Region;

/** Opens a node's artifacts as its configuration says. */
public final class NodeArtifacts {
    private static final Logger LOG = LoggerFactory.getLogger(NodeArtifacts.class);
    private static final long USUAL_CACHE_BYTES = 10L << 30;

    private NodeArtifacts() {}

    public static ArtifactStore open(NodeConfig config, CloseStack closeStack) throws IOException, ConfigException {
        Path directory = config.data().resolve("artifacts");
        var store = new ArtifactStore(directory,
                new ArtifactStore.Limits(config.storage().maxBytes().orElse(ArtifactStore.Limits.USUAL_MAX_BYTES),
                        DiskRoom.reserve(config.data().toFile().getTotalSpace()) + DiskReserve.BYTES));
        if (config.storage().s3().isPresent()) {
            NodeConfig.S3 s3 = config.storage().s3().get();
            var bucket = new S3Bucket(closeStack.push(connect(s3)), folder(directory, config.node()));
            store.bucketAt(s3.endpoint().map(server -> server + " ").orElse("") + bucket);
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

    private static S3Folder connect(NodeConfig.S3 s3) throws ConfigException {
        try {
            return new S3Folder(s3.url(), s3.endpoint(),
                    AwsSettings.ofProcess().client(s3.endpoint()).region(Region.of(s3.region())),
                    "artifacts.s3 in node.json, and the node's AWS credentials");
        } catch (IOException e) {
            throw new ConfigException("field 'artifacts.s3': " + e.getMessage(), e);
        }
    }

    /** It belongs to the data directory, so that a restored cluster with the same configuration deletes no object of the original. */
    static String folder(Path directory, String node) throws IOException, ConfigException {
        Path file = directory.resolve("bucket-folder");
        if (!Files.exists(file)) {
            DurableFiles.replace(file, (node + "-" + UUID.randomUUID()).getBytes(StandardCharsets.UTF_8));
        }
        String name = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        if (!name.matches("[\\w.-]+")) {
            throw new ConfigException(file
                    + " names no folder of the bucket. Write the name from this node's log into it, or delete the file to begin a new folder");
        }
        return name;
    }
}
