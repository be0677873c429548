package io.althing.serving.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.transport.NodeCertificates;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import io.althing.raft.transport.TlsFiles;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.runtime.FakeModels;
import io.althing.time.Poll;
import io.althing.web.Http;
import io.althing.web.NodeTrust;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayTlsTest {
    private static final PeerIdentity AGENT = new PeerIdentity("town", "eu-west", "eu-1");

    private static Certificate shown(int port, Path authorities) throws IOException, InterruptedException {
        try (HttpClient client = Http.client(Duration.ofSeconds(5), Optional.of(NodeTrust.context(authorities)))) {
            HttpResponse<Void> answer = client.send(
                    HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/v2/health/live")).build(),
                    HttpResponse.BodyHandlers.discarding());
            assertThat(answer.statusCode()).isEqualTo(200);
            return answer.sslSession().orElseThrow().getPeerCertificates()[0];
        }
    }

    @Test
    void users_reach_a_gateway_over_tls_and_see_its_new_certificate_without_a_restart(@TempDir Path data)
            throws Exception {
        var own = new TlsFiles(data.resolve("node.pem"), data.resolve("node.key"), data.resolve("authorities.pem"));
        NodeCertificates authority = NodeCertificates.create("authority", Duration.ofHours(1), InstantSource.system(),
                new SecureRandom());
        authority.issue(AGENT, Duration.ofHours(1), own);
        var address = new GatewaySettings.Address("127.0.0.1", 0,
                Optional.of(new GatewaySettings.Certificate(own.certificate(), own.key())));
        Vertx vertx = EventLoops.start();
        try (Gateway gateway = new Gateway(GatewaySettings.standard(Gateways.EU, address),
                new GatewayParts(vertx, new FakeModels(), new MemoryFences(), TrafficObserver.none(),
                        FeedbackSink.none(), GatewayParts.Chance.system(), Optional.empty()))) {
            int port = gateway.start();
            Certificate first = PemFiles.certificates(own.certificate()).getFirst();
            assertThat(shown(port, own.authorities())).isEqualTo(first);
            authority.issue(AGENT, Duration.ofHours(1), own);
            Certificate next = PemFiles.certificates(own.certificate()).getFirst();
            assertThat(Poll.every(Duration.ofMillis(100)).atMost(Duration.ofMinutes(1))
                    .result(() -> shown(port, own.authorities()), next::equals)).isEqualTo(next);
        } finally {
            vertx.close().await();
        }
    }
}
