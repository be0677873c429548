package io.althing.telemetry.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.web.SharedSecret;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A metrics server that answers only a tenant with a token. */
class RequestHeadersTest {
    private static final String NOBODY = "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[]}}";

    private static void drain(String... lines) throws Exception {
        drain(401, "no", lines);
    }

    private static void drain(int status, String refusal, String... lines) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/query", exchange -> {
            boolean known = "Bearer s3cret".equals(exchange.getRequestHeaders().getFirst("Authorization"))
                    && "team-a".equals(exchange.getRequestHeaders().getFirst("X-Scope-OrgID"));
            byte[] body = (known ? NOBODY : refusal).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(known ? 200 : status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        Path file = Files.createTempFile("headers", "");
        try (HttpClient http = HttpClient.newHttpClient()) {
            Files.writeString(file, String.join("\r\n", lines));
            URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            new PrometheusSource(PrometheusSource.Settings.ofGateway(address), http, InstantSource.system(),
                    Duration.ZERO,
                    lines.length == 0 ? Optional.empty() : Optional.of(new RequestHeaders(SharedSecret.in(file))))
                    .drain(new ModelName("digits"), new RolloutId("01JDEMXAMP0000000000000000"));
        } finally {
            server.stop(0);
            Files.delete(file);
        }
    }

    @Test
    void credentials_and_tenant_are_read_from_a_file() throws Exception {
        drain("Authorization: Bearer s3cret", "X-Scope-OrgID: team-a");
    }

    @Test
    void a_server_that_wants_credentials_is_named_with_the_field_that_gives_them() {
        assertThatThrownBy(() -> drain()).isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("it answered 401 and wants credentials; field prometheus.headers");
    }

    @Test
    void no_message_shows_what_the_file_holds() {
        assertThatThrownBy(() -> drain("Authorization: Bearer wr0ng")).isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("wants other credentials").hasMessageNotContaining("wr0ng");
        assertThatThrownBy(() -> drain("X-Scope-OrgID: team-a", "s3cret")).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("line 2 is no header").hasMessageNotContaining("s3cret");
        assertThat(new RequestHeaders(SharedSecret.of("A: s3cret")).toString()).doesNotContain("s3cret");
    }

    @Test
    void what_a_proxy_turns_away_is_not_blamed_on_the_expression() {
        assertThatThrownBy(() -> drain(503, "")).hasMessageContaining("it answered 503");
        assertThatThrownBy(() -> drain(429, "{\"message\":\"slow down\"}")).hasMessageContaining("it answered 429");
    }
}
