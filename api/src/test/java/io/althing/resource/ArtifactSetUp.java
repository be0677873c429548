package io.althing.resource;

import io.althing.artifacts.ArtifactReplicator;
import io.althing.artifacts.Confirmation;
import io.althing.registry.Blob;
import io.althing.registry.Command;
import io.althing.registry.NodeId;
import io.althing.registry.Region;
import io.althing.registry.Sha256;
import io.althing.registry.Town;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

abstract class ArtifactSetUp {
    static final byte[] BYTES = bytes(300_000);
    static final Sha256 DIGEST = Blob.of(BYTES).digest();
    static final String PATH = "/v1/artifacts/" + DIGEST;
    final List<ArtifactReplicator> replicators = new ArrayList<>();
    TestRegion region;
    Path data;

    @BeforeEach
    void start(@TempDir Path directory) {
        data = directory;
        region = TestRegion.start(directory);
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
    }

    @AfterEach
    void stop() {
        replicators.forEach(ArtifactReplicator::close);
        region.close();
    }

    static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom(3).nextBytes(bytes);
        return bytes;
    }

    Reply put(String path, byte[] bytes) {
        return region.as(Town.OPERATOR).send("PUT", path, HttpRequest.BodyPublishers.ofByteArray(bytes));
    }

    static Confirmation.Reporter reporter(Region region) {
        return new Confirmation.Reporter(region, new NodeId("node-" + region));
    }
}
