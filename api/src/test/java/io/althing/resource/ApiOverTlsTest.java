package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.http.Settings;
import io.althing.raft.transport.NodeCertificates;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import io.althing.raft.transport.TlsFiles;
import io.althing.web.Http;
import io.althing.web.NodeTrust;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ApiOverTlsTest {
    private static final PeerIdentity NODE = new PeerIdentity("town", "eu-west", "eu-1");

    private static NodeCertificates authority() {
        return NodeCertificates.create("authority", Duration.ofHours(1), InstantSource.system(), new SecureRandom());
    }

    /** The certificate under which a node says that it is well. */
    private static Certificate shown(URI base, Path authorities) throws IOException, InterruptedException {
        try (HttpClient client = Http.client(Duration.ofSeconds(5), Optional.of(NodeTrust.context(authorities)))) {
            HttpResponse<Void> answer = client.send(HttpRequest.newBuilder(base.resolve("/healthz")).build(),
                    BodyHandlers.discarding());
            assertThat(answer.statusCode()).isEqualTo(200);
            return answer.sslSession().orElseThrow().getPeerCertificates()[0];
        }
    }

    @Test
    void a_client_believes_a_node_of_its_cluster_also_with_a_new_certificate_and_nobody_in_between(@TempDir Path data)
            throws Exception {
        var own = new TlsFiles(data.resolve("node.pem"), data.resolve("node.key"), data.resolve("authorities.pem"));
        NodeCertificates authority = authority();
        authority.issue(NODE, Duration.ofHours(1), own);
        Path others = data.resolve("others.pem");
        authority().writeTrusted(others);
        try (TestRegion region = TestRegion.closed(data, store -> store,
                Settings.on("127.0.0.1", 0).with(new Settings.Certificate(own.certificate(), own.key())))) {
            URI here = URI.create("https://127.0.0.1:" + region.base().getPort());
            assertThat(shown(here, own.authorities())).isEqualTo(PemFiles.certificates(own.certificate()).getFirst());
            authority.issue(NODE, Duration.ofHours(1), own);
            region.reloadCertificate();
            assertThat(shown(here, own.authorities())).as("without a restart")
                    .isEqualTo(PemFiles.certificates(own.certificate()).getFirst());
            assertThatThrownBy(() -> shown(here, others))
                    .isInstanceOf(SSLHandshakeException.class).hasMessageContaining("none of the authorities");
        }
    }

    @Test
    void an_expired_certificate_is_not_blamed_on_its_authority(@TempDir Path data) throws Exception {
        var own = new TlsFiles(data.resolve("node.pem"), data.resolve("node.key"), data.resolve("authorities.pem"));
        NodeCertificates.create("authority", Duration.ofDays(9),
                InstantSource.offset(InstantSource.system(), Duration.ofDays(-2)), new SecureRandom())
                .issue(NODE, Duration.ofHours(1), own);
        try (TestRegion region = TestRegion.closed(data, store -> store,
                Settings.on("127.0.0.1", 0).with(new Settings.Certificate(own.certificate(), own.key())))) {
            URI here = URI.create("https://127.0.0.1:" + region.base().getPort());

            assertThatThrownBy(() -> shown(here, own.authorities())).hasMessageContaining("althing certs rotate");
        }
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    @Tag("long")
    void an_event_stream_outlives_the_time_that_an_idle_connection_has(HttpClient.Version version, @TempDir Path data)
            throws Exception {
        var own = new TlsFiles(data.resolve("node.pem"), data.resolve("node.key"), data.resolve("authorities.pem"));
        authority().issue(NODE, Duration.ofHours(1), own);
        Settings usual = Settings.on("127.0.0.1", 0);
        var settings = new Settings(usual.host(), 0, 1, usual.maxBodyBytes(), usual.deadline(), usual.readySilence(),
                usual.readyLag(), Duration.ofMillis(400), usual.anonymous(),
                Optional.of(new Settings.Certificate(own.certificate(), own.key())), Optional.empty());
        try (TestRegion region = TestRegion.start(data, store -> store, settings);
                HttpClient client = Http.client(Duration.ofSeconds(5),
                        Optional.of(NodeTrust.context(own.authorities())))) {
            URI events = URI.create("https://127.0.0.1:" + region.base().getPort() + "/v1/events");
            try (Stream<String> lines = client.send(HttpRequest.newBuilder(events).version(version).build(),
                    BodyHandlers.ofLines()).body()) {
                assertThat(lines.filter(": alive"::equals).limit(11)).hasSize(11);
            }
        }
    }

    @Test
    void a_download_breaks_off_when_the_file_gives_a_read_error(@TempDir Path data) throws Exception {
        Path unreadable = Path.of("/sys/class/net/lo/speed"); // has a size, and fails for root, too
        assumeTrue(Files.exists(unreadable));
        var own = new TlsFiles(data.resolve("node.pem"), data.resolve("node.key"), data.resolve("authorities.pem"));
        authority().issue(NODE, Duration.ofHours(1), own);
        HttpClient client = Http.client(Duration.ofSeconds(5), Optional.of(NodeTrust.context(own.authorities())));
        try (TestRegion region = TestRegion.start(data, store -> store,
                Settings.on("127.0.0.1", 0).with(new Settings.Certificate(own.certificate(), own.key())))) {
            Files.createSymbolicLink(data.resolve("artifacts").resolve(ArtifactSetUp.DIGEST.value()), unreadable);
            URI file = URI.create("https://127.0.0.1:" + region.base().getPort() + ArtifactSetUp.PATH);
            assertThat(client.sendAsync(HttpRequest.newBuilder(file).build(), BodyHandlers.discarding()))
                    .failsWithin(Duration.ofSeconds(20)).withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(IOException.class);
        } finally {
            client.shutdownNow();
        }
    }

    @Test
    void a_certificate_whose_key_has_not_come_yet_leaves_the_former_one_in_use(@TempDir Path data) throws Exception {
        var own = new TlsFiles(data.resolve("node.pem"), data.resolve("node.key"), data.resolve("authorities.pem"));
        NodeCertificates authority = authority();
        authority.issue(NODE, Duration.ofHours(1), own);
        Certificate former = PemFiles.certificates(own.certificate()).getFirst();
        try (TestRegion region = TestRegion.closed(data, store -> store,
                Settings.on("127.0.0.1", 0).with(new Settings.Certificate(own.certificate(), own.key())))) {
            authority.issue(NODE, Duration.ofHours(1),
                    new TlsFiles(own.certificate(), data.resolve("elsewhere.key"), own.authorities()));

            assertThatThrownBy(region::reloadCertificate).hasMessageContaining("is not that of certificate");
            assertThat(shown(URI.create("https://127.0.0.1:" + region.base().getPort()), own.authorities()))
                    .isEqualTo(former);
        }
    }
}
