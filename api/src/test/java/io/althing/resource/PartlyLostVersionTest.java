package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.artifacts.ArtifactReplicator;
import io.althing.artifacts.Confirmation;
import io.althing.artifacts.Upload;
import io.althing.registry.Town;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.web.Peers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartlyLostVersionTest {
    private static final byte[] LEFT = {1};

    @Test
    void a_new_node_fetches_the_files_that_follow_a_lost_one(@TempDir Path data) throws Exception {
        try (TestRegion old = TestRegion.start(data.resolve("old"));
                TestRegion fresh = TestRegion.start(data.resolve("fresh"))) {
            try (Upload upload = old.artifacts().begin(Sha256.of(LEFT), 1)) {
                upload.write(ByteBuffer.wrap(LEFT));
                upload.commit();
            }
            old.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Command.RegisterVersion like = Town.version(new VersionId("v"));
            old.propose(Town.OPERATOR, new Command.RegisterVersion(like.model(), like.version(), "",
                    List.of(new Artifact("a.onnx", "onnx", Sha256.of("lost"), 4),
                            new Artifact("b.onnx", "onnx", Sha256.of(LEFT), 1)),
                    like.ioSchema(), like.lineage(), like.metrics()));
            var came = new CompletableFuture<Sha256>();
            fresh.artifacts().onStored(came::complete);
            var replicator = new ArtifactReplicator(old.store(), fresh.artifacts(),
                    new Confirmation.Reporter(Town.US, new NodeId("us-2")),
                    ArtifactReplicator.Plan.from(new Peers(List.of(old.base()), Optional.empty(), Optional.empty())));
            try (replicator) {
                assertThat(came).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(Sha256.of(LEFT));
            }
        }
    }

    @Test
    void a_version_without_its_files_holds_up_no_version_with_a_similar_name(@TempDir Path data) throws Exception {
        try (TestRegion old = TestRegion.start(data.resolve("old"));
                TestRegion fresh = TestRegion.start(data.resolve("fresh"))) {
            try (Upload upload = old.artifacts().begin(Sha256.of(LEFT), 1)) {
                upload.write(ByteBuffer.wrap(LEFT));
                upload.commit();
            }
            register(old, "fraud-eu", "v1", Sha256.of("lost"));
            register(old, "fraud", "eu-v1", Sha256.of(LEFT));
            var came = new CompletableFuture<Sha256>();
            fresh.artifacts().onStored(came::complete);
            var replicator = new ArtifactReplicator(old.store(), fresh.artifacts(),
                    new Confirmation.Reporter(Town.US, new NodeId("us-2")),
                    ArtifactReplicator.Plan.from(new Peers(List.of(old.base()), Optional.empty(), Optional.empty())));
            try (replicator) {
                assertThat(came).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(Sha256.of(LEFT));
            }
        }
    }

    private static void register(TestRegion region, String model, String version, Sha256 file) {
        region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName(model), "", "olga"));
        Command.RegisterVersion like = Town.version(new VersionId(version));
        region.propose(Town.OPERATOR, new Command.RegisterVersion(new ModelName(model), like.version(), "",
                List.of(new Artifact("a.onnx", "onnx", file, 1)), like.ioSchema(), like.lineage(), like.metrics()));
    }
}
