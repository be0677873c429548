package io.althing.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.althing.artifacts.ArtifactStore;
import io.althing.artifacts.BucketTier;
import io.althing.artifacts.Upload;
import io.althing.client.S3Folder;
import io.althing.local.Processes;
import io.althing.registry.values.Sha256;
import io.althing.relay.Relay;
import io.althing.web.FreePorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Against S3Proxy, which checks signatures and keeps each object as a file. */
@Tag("long")
class S3ArtifactsTest {
    private static final int PORT = FreePorts.one();
    private static final int CACHE = 100;
    @AutoClose
    private static final Processes SERVER = new Processes();

    private final Path data;
    @AutoClose
    private final Relay line = Relay.start(0, new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT));
    @AutoClose
    private final S3Folder s3 = connect(line.port());
    private final S3Bucket bucket;
    private final ArtifactStore store;
    private final BucketTier tier;
    private Instant now = Instant.now();

    S3ArtifactsTest(@TempDir Path data) throws Exception {
        this.data = data;
        store = new ArtifactStore(data, ArtifactStore.Limits.leaving(0));
        bucket = new S3Bucket(s3, NodeArtifacts.folder(data, "eu-1"));
        tier = store.moveTo(bucket, CACHE, () -> now);
    }

    @BeforeAll
    static void startServer(@TempDir Path dir) throws Exception {
        System.setProperty("aws.disableEc2Metadata", "true");
        Files.createDirectories(dir.resolve("models"));
        Path settings = Files.writeString(dir.resolve("s3.properties"), """
                s3proxy.endpoint=http://127.0.0.1:%d
                s3proxy.authorization=aws-v4
                s3proxy.identity=tester
                s3proxy.credential=only-for-tests
                jclouds.provider=filesystem-nio2
                jclouds.identity=local
                jclouds.credential=local
                jclouds.filesystem.basedir=%s
                """.formatted(PORT, dir));
        Processes.Running server = SERVER.start("s3", dir.resolve("log"),
                List.of(System.getProperty("java.home") + "/bin/java",
                        "-Xmx256m", "-XX:TieredStopAtLevel=1", "-Daws.disableEc2Metadata=true", "-jar",
                        "target/test-servers/s3proxy.jar", "--properties", settings.toString()));
        for (int turn = 0; !server.output().contains("127.0.0.1:" + PORT); turn++) {
            assertThat(turn < 600 && server.exitCode(Duration.ofMillis(200)).isEmpty()).as(server.output()).isTrue();
        }
    }

    private static S3Folder connect(int port) throws Exception {
        return new S3Folder("s3://models/town", Optional.of(URI.create("http://127.0.0.1:" + port)),
                S3Client.builder().region(Region.US_EAST_1)
                        .credentialsProvider(StaticCredentialsProvider
                                .create(AwsBasicCredentials.create("tester", "only-for-tests"))),
                "the line");
    }

    private Sha256 put(int size) throws Exception {
        byte[] bytes = new byte[size];
        new SplittableRandom(size).nextBytes(bytes);
        try (Upload upload = store.begin(Sha256.of(bytes), size)) {
            upload.write(ByteBuffer.wrap(bytes));
            return upload.commit();
        }
    }

    private void hoursPass() throws Exception {
        now = now.plus(Duration.ofHours(2));
        tier.tidy();
    }

    @Test
    void what_was_not_used_lately_leaves_the_disk_and_comes_back_when_it_is_read() throws Exception {
        Sha256 small = put(CACHE);
        Sha256 empty = put(0);
        Sha256 inParts = put(17 << 20);
        now = now.plusSeconds(600);
        assertThat(store.find(small)).isPresent();
        hoursPass();

        assertThat(bucket.list()).isEqualTo(Map.of(small, (long) CACHE, empty, 0L, inParts, 17L << 20));
        assertThat(data.resolve(small.value())).exists();
        assertThat(data.resolve(inParts.value())).doesNotExist();
        assertThat(store.held()).contains(inParts);
        Path back = store.find(inParts).orElseThrow();
        tier.tidy();
        assertThat(Sha256.of(Files.readAllBytes(back))).isEqualTo(inParts);
    }

    @Test
    void while_the_bucket_is_away_a_node_starts_and_keeps_new_files_on_its_disk() throws Exception {
        Sha256 moved = put(1000);
        hoursPass();
        line.cut();
        Sha256 fresh = put(2000);

        assertThatIOException().isThrownBy(tier::tidy).withMessageContaining("s3://models/town");
        var restarted = new ArtifactStore(data, ArtifactStore.Limits.leaving(0));
        restarted.moveTo(new S3Bucket(s3, NodeArtifacts.folder(data, "eu-1")), CACHE, () -> now);
        assertThat(restarted.find(fresh)).isPresent();
        assertThat(restarted.find(moved)).isEmpty();
        assertThat(restarted.size(moved)).contains(1000L);
        line.heal();
        hoursPass();
        assertThat(restarted.find(moved)).isPresent();
        assertThat(bucket.list()).containsOnlyKeys(moved, fresh);
    }

    @Test
    void an_object_that_is_deleted_or_changed_counts_as_lacking_until_it_is_stored_again() throws Exception {
        Sha256 deleted = put(1000);
        Sha256 changed = put(2000);
        hoursPass();
        bucket.delete(deleted);
        bucket.put(changed, Files.write(data.resolve("zeros"), new byte[2000]));

        assertThat(store.find(changed)).isEmpty();
        hoursPass();
        assertThat(store.held()).isEmpty();
        put(2000);
        hoursPass();
        assertThat(store.find(changed)).isPresent();
    }

    @Test
    void the_sweep_deletes_objects_but_none_that_came_again_or_belongs_to_another_data_directory(@TempDir Path restored)
            throws Exception {
        Sha256 named = put(1000);
        Sha256 again = put(2000);
        put(3000);
        hoursPass();

        assertThat(store.sweep(Set.of(named), now)).isEqualTo(5000);
        put(2000);
        hoursPass();
        assertThat(bucket.list()).containsOnlyKeys(named, again);
        assertThat(new S3Bucket(s3, NodeArtifacts.folder(restored, "eu-1")).list()).isEmpty();
    }

    @Test
    void bytes_that_are_uploaded_again_replace_a_lost_object() throws Exception {
        Sha256 digest = put(1000);
        hoursPass();
        bucket.delete(digest);
        put(1000);
        tier.tidy();

        assertThat(bucket.list()).containsKey(digest);
    }

    @Test
    void what_only_a_former_bucket_has_is_not_held() throws Exception {
        store.bucketAt("one");
        Sha256 digest = put(1000);
        hoursPass();
        store.bucketAt("one");
        assertThat(store.held()).contains(digest);
        store.bucketAt("another");
        assertThat(store.held()).isEmpty();
    }
}
