package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.artifacts.ArtifactSweep;
import io.althing.registry.Town;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Sha256;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArtifactTest extends ArtifactSetUp {
    @Test
    void what_was_uploaded_is_downloaded_whole_or_in_part() {
        assertThat(put(PATH, BYTES).status()).isEqualTo(201);
        assertThat(put(PATH, BYTES).status()).isEqualTo(200);
        assertThat(region.anyone().get(PATH).bytes()).isEqualTo(BYTES);
        Reply part = region.anyone().with("Range", "bytes=100-199").get(PATH);
        assertThat(part.status()).isEqualTo(206);
        assertThat(part.bytes()).isEqualTo(java.util.Arrays.copyOfRange(BYTES, 100, 200));
        Reply head = region.anyone().send("HEAD", PATH, HttpRequest.BodyPublishers.noBody());
        assertThat(head.header("Content-Length")).contains("300000");
    }

    @Test
    void other_bytes_than_announced_are_refused_and_not_kept() {
        Reply refused = put("/v1/artifacts/" + "a".repeat(64), BYTES);
        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.problem()).isEqualTo("wrong-digest");
        assertThat(region.anyone().get("/v1/artifacts/" + "a".repeat(64)).status()).isEqualTo(404);
    }

    @Test
    void other_bytes_for_an_artifact_that_is_there_are_refused_and_change_nothing() {
        put(PATH, BYTES);
        Reply refused = put(PATH, bytes(1000));
        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.problem()).isEqualTo("wrong-digest");
        assertThat(region.anyone().get(PATH).bytes()).isEqualTo(BYTES);
    }

    @Test
    void a_damaged_artifact_is_repaired_by_uploading_it_again() throws Exception {
        put(PATH, BYTES);
        Files.write(region.artifacts().find(DIGEST).orElseThrow(), bytes(1000));
        assertThat(put(PATH, BYTES).status()).isEqualTo(201);
        assertThat(region.anyone().get(PATH).bytes()).isEqualTo(BYTES);
    }

    @Test
    void an_artifact_that_is_too_large_is_refused() {
        byte[] large = bytes((1 << 20) + 1);
        Reply refused = put("/v1/artifacts/" + Blob.of(large).digest(), large);
        assertThat(refused.status()).isEqualTo(413);
        assertThat(refused.problem()).isEqualTo("too-large");
    }

    @Test
    void a_full_disk_is_the_nodes_fault_and_keeps_nothing() {
        try (TestRegion full = TestRegion.full(data.resolve("full"))) {
            Reply refused = full.as(Town.OPERATOR).send("PUT", PATH, HttpRequest.BodyPublishers.ofByteArray(BYTES));
            assertThat(refused.status()).isEqualTo(507);
            assertThat(refused.problem()).isEqualTo("disk-full");
            assertThat(full.artifacts().find(DIGEST)).isEmpty();
        }
    }

    @Test
    void an_upload_that_is_repeated_after_a_day_is_kept_for_another() throws Exception {
        put(PATH, BYTES);
        Files.setLastModifiedTime(region.artifacts().find(DIGEST).orElseThrow(),
                FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        assertThat(put(PATH, BYTES).status()).isEqualTo(200);
        new ArtifactSweep(region.store(), region.artifacts(), reporter(Town.EU), Instant::now).run();
        assertThat(region.artifacts().find(DIGEST)).isPresent();
    }

    @Test
    void a_viewer_who_asks_for_an_upload_does_not_keep_it_from_being_deleted(@TempDir Path own) throws Exception {
        try (TestRegion node = TestRegion.start(own)) {
            Sha256 digest = Sha256.of("x");
            String path = "/v1/artifacts/" + digest;
            node.as(Town.OPERATOR).send("PUT", path, HttpRequest.BodyPublishers.ofString("x"));
            Path file = node.artifacts().find(digest).orElseThrow();
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            node.as(TestRegion.VIEWER).send("HEAD", path, HttpRequest.BodyPublishers.noBody());
            assertThat(Files.getLastModifiedTime(file).toMillis()).isZero();
            node.as(Town.OPERATOR).send("HEAD", path, HttpRequest.BodyPublishers.noBody());
            assertThat(Files.getLastModifiedTime(file).toMillis()).isPositive();
        }
    }
}
