package io.althing.resource;

import io.althing.artifacts.ArtifactReplicator;
import io.althing.artifacts.Confirmation;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Blob;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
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

    /** The region's policy has it keep the newest version only. */
    void keepOne(Region which) {
        region.propose(Town.ADMIN, Papers.global());
        for (Region each : Town.REGIONS) {
            RegionPolicy policy = Papers.regionPolicy(each);
            region.propose(Town.agent(each), Papers.policy(
                    each.equals(which) ? policy.with(new RegionPolicy.Retention(1, 0)) : policy));
        }
        region.propose(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Town.REGIONS.forEach(each -> region.propose(Town.agent(each), Papers.accept(each, 1, 1)));
    }

    void register(VersionId version, byte[] file) {
        Command.RegisterVersion usual = Town.version(version);
        region.propose(Town.OPERATOR, new Command.RegisterVersion(Town.DIGITS, version, "",
                List.of(new Artifact("data/model.pkl", "pickle", Sha256.of(file), file.length)), usual.ioSchema(),
                usual.lineage(), usual.metrics()));
    }
}
