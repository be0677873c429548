package io.althing.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.codec.RecordJson;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Places in which people tidy up, and a line to S3 that breaks. */
class PlacesTest {
    private static final String JANUARY = "20260101T000000.000Z";
    private static final String JUNE = "20260601T000000.000Z";

    private final HttpServer s3 = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Path dir;
    private final Backups directory;

    PlacesTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        directory = new Backups(new DirectoryStorage(dir), line -> {});
        s3.createContext("/", PlacesTest::answer);
        s3.start();
    }

    @AfterEach
    void stop() {
        s3.stop(0);
    }

    @Test
    void a_file_that_opens_but_cannot_be_read_is_named() throws IOException {
        Path unreadable = Files.createDirectories(dir.resolve("backups/" + JUNE + ".json"));

        assertThatIOException().isThrownBy(() -> directory.manifest(JUNE))
                .withMessageStartingWith(unreadable.toString());
    }

    /** Lists as S3 does; only half of June's manifest arrives. */
    private static void answer(HttpExchange exchange) throws IOException {
        String asked = exchange.getRequestURI().getPath() + "?" + exchange.getRequestURI().getQuery();
        byte[] body = asked.contains("list-type")
                ? Stream.of(JUNE, "old/" + JANUARY)
                        .map(key -> "<Contents><Key>town/backups/" + key + ".json</Key><Size>1</Size></Contents>")
                        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
                        .getBytes(StandardCharsets.UTF_8)
                : manifest(JANUARY);
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body, 0, asked.contains(JUNE) ? body.length / 2 : body.length);
            exchange.getResponseBody().flush();
        }
    }

    private static byte[] manifest(String name) {
        return new RecordJson().write(Manifest.class, new Manifest(name, "town", Instant.EPOCH, "us-east", 1, 1, "root",
                1, Sha256.of("state"), 0, 0, List.of()));
    }

    private void store(String file, byte[] bytes) throws IOException {
        Files.write(Files.createDirectories(dir.resolve("backups")).resolve(file + ".json"), bytes);
    }

    private S3Storage bucket() throws IOException {
        return new S3Storage("s3://bucket/town",
                Optional.of(URI.create("http://127.0.0.1:" + s3.getAddress().getPort())),
                S3Client.builder().region(Region.EU_WEST_1).credentialsProvider(AnonymousCredentialsProvider.create()));
    }

    @Test
    void an_old_backup_under_a_label_is_not_taken_for_the_newest() throws IOException {
        store("before-upgrade", manifest(JANUARY));
        store(JUNE, manifest(JUNE));

        assertThat(directory.chosen(Optional.empty()).name()).isEqualTo(JUNE);
        assertThat(directory.chosen(Optional.of("before-upgrade")).name()).isEqualTo(JANUARY);
    }

    @Test
    void the_newest_backup_stays_the_newest_under_a_label() throws IOException {
        store(JANUARY, manifest(JANUARY));
        store("1-last", manifest(JUNE));

        assertThat(directory.chosen(Optional.empty()).name()).isEqualTo(JUNE);
    }

    @Test
    void a_file_that_is_no_manifest_keeps_nobody_from_a_named_backup() throws IOException {
        store("notes", "[]".getBytes(StandardCharsets.UTF_8));
        store(JUNE, manifest(JUNE));

        assertThat(directory.chosen(Optional.of(JUNE)).name()).isEqualTo(JUNE);
    }

    @Test
    void an_old_backup_in_a_subfolder_of_a_bucket_is_not_taken_for_the_newest() throws IOException {
        try (S3Storage storage = bucket()) {
            assertThat(new Backups(storage, line -> {}).names()).containsExactly("old/" + JANUARY, JUNE);
        }
    }

    @Test
    void a_download_that_breaks_off_is_not_called_damage() throws IOException {
        try (S3Storage storage = bucket()) {
            var backups = new Backups(storage, line -> {});

            assertThat(backups.manifest(JANUARY).name()).isEqualTo(JANUARY);
            assertThatIOException().isThrownBy(() -> backups.manifest(JUNE))
                    .withMessageContainingAll("s3://bucket/town/backups/" + JUNE, "broke off", "again")
                    .withMessageNotContaining("damaged");
        }
    }
}
