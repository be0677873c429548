package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.Sha256;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayRevocationsTest {
    @Test
    void a_revoked_token_stays_refused_after_a_start_without_a_node(@TempDir Path data) throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/v1/revoked-tokens", exchange -> {
            try (exchange) {
                String page = exchange.getRequestURI().getQuery().contains("pageToken=2")
                        ? "{\"items\": [{\"sha256\": \"" + Sha256.of("stolen") + "\"}]}"
                        : "{\"items\": [], \"nextPageToken\": \"2\"}";
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
            }
        });
        node.start();
        try (HttpClient http = HttpClient.newHttpClient()) {
            new GatewayRevocations(data.resolve("revoked"),
                    new Peers(List.of(URI.create("http://127.0.0.1:" + node.getAddress().getPort())), Optional.empty(),
                            Optional.empty()))
                    .ask(http);
        } finally {
            node.stop(0);
        }

        SharedSecret secret = SharedSecret.in(Files.writeString(data.resolve("proxy.token"), "stolen\nnext\n"))
                .refusing(new GatewayRevocations(data.resolve("revoked"), Peers.none()));

        assertThat(secret.accepts("stolen")).isFalse();
        assertThat(secret.accepts("next")).isTrue();
    }
}
