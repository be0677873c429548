package io.althing.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.prometheus.PrometheusSource;
import io.althing.web.Http;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** A metrics server whose answer does not end. */
class LongAnswerTest {
    private static final byte[] BEGINNING = "{\"data\":{\"resultType\":\"vector\",\"result\":[".getBytes(UTF_8);
    private static final byte[] THOUSAND_SERIES = "{\"metric\":{\"path\":\"/a\"},\"value\":[1,\"1\"]},".repeat(1_000)
            .getBytes(UTF_8);

    @Test
    void more_series_than_an_agent_can_hold_are_refused_with_the_remedy_before_all_have_come() {
        assertThatThrownBy(() -> check(200, Duration.ofSeconds(20))).isInstanceOf(UncheckedIOException.class)
                .hasMessageContainingAll("too many series", "sum without");
    }

    @Test
    void an_answer_that_stands_still_is_named_as_such() {
        assertThatThrownBy(() -> check(1, Duration.ofSeconds(1))).isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("the answer stood still");
    }

    private static void check(int thousands, Duration timeout) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(BEGINNING);
            for (int sent = 0; sent < thousands; sent++) {
                exchange.getResponseBody().write(THOUSAND_SERIES);
            }
            exchange.getResponseBody().flush();
        });
        server.start();
        try (HttpClient http = Http.client()) {
            var usual = PrometheusSource.Settings
                    .ofGateway(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
            new PrometheusSource(new PrometheusSource.Settings(usual.server(), usual.requests(), usual.errors(),
                    usual.latency(), timeout), http, InstantSource.system())
                    .drain(new ModelName("digits"), new RolloutId("01JDEMXAMP0000000000000000"));
        } finally {
            server.stop(0);
        }
    }
}
