package io.althing.chaos.arena;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.client.ApiClient;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class RegisterModelTest {
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Set<String> there = ConcurrentHashMap.newKeySet();

    @Test
    void a_registry_without_a_leader_for_a_moment_misses_no_version() throws Exception {
        HttpServer registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/v1/models", this::answer);
        registry.start();
        try {
            URI api = URI.create("http://127.0.0.1:" + registry.getAddress().getPort());
            RegisterModel.create(new ApiClient(List.of(new ApiClient.Place("eu-west", api)), Optional.empty()));
        } finally {
            registry.stop(0);
        }

        assertThat(there).contains("v0", "v7").hasSize(1 + RegisterModel.VERSIONS);
    }

    /** The first time anything is asked, there is no leader. */
    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            int status;
            if (asked.add(exchange.getRequestMethod() + path)) {
                status = 503;
            } else if (body.length == 0) {
                status = there.contains(path.substring(path.lastIndexOf('/') + 1)) ? 200 : 404;
            } else {
                var wanted = JsonNodes.mapper().readTree(body);
                there.add(wanted.path("version").asText(wanted.path("model").asText()));
                status = 201;
            }
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(new byte[]{'{', '}'});
        }
    }
}
