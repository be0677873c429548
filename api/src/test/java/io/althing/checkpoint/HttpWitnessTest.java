package io.althing.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.althing.web.Http;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpWitnessTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final byte[] REQUEST = {1, 2, 3};

    private final CompletableFuture<byte[]> received = new CompletableFuture<>();
    private final HttpClient client = Http.client();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpWitness witness;

    HttpWitnessTest() throws IOException {
        server.createContext("/add-checkpoint", exchange -> {
            received.complete(exchange.getRequestBody().readAllBytes());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        witness = new HttpWitness(client, URI.create("http://127.0.0.1:" + server.getAddress().getPort()), PATIENCE);
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.stop(0);
    }

    @Test
    void a_request_that_nobody_waits_for_any_more_still_reaches_the_witness() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> witness.addCheckpoint(REQUEST)).isInstanceOf(InterruptedException.class);
        server.start();
        assertThat(received).succeedsWithin(PATIENCE).isEqualTo(REQUEST);
    }

    @Test
    void a_silent_witness_is_given_up() {
        var impatient = new HttpWitness(client, witness.prefix(), Duration.ofMillis(50));
        assertThatThrownBy(() -> impatient.addCheckpoint(REQUEST)).isInstanceOf(HttpTimeoutException.class);
    }

    @Test
    void a_witness_that_is_down_fails_with_the_cause() {
        server.start();
        server.stop(0);
        assertThatThrownBy(() -> witness.addCheckpoint(REQUEST)).isInstanceOf(ConnectException.class);
    }
}
