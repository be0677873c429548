package io.althing.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.althing.chaos.history.Operation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnswersTest {
    private static Optional<Operation.Result> written(int status) throws IOException, InterruptedException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return Answers.of(Operation.Kind.WRITE, http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort())).build(),
                    HttpResponse.BodyHandlers.ofString()));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_proxy_whose_node_is_down_leaves_the_outcome_unknown() throws IOException, InterruptedException {
        assertThat(written(502)).contains(Operation.Result.UNKNOWN);
    }

    @Test
    void an_internal_error_is_outside_the_contract() throws IOException, InterruptedException {
        assertThat(written(500)).isEmpty();
    }
}
