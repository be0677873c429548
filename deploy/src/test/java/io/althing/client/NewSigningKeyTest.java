package io.althing.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class NewSigningKeyTest {
    @ParameterizedTest
    @CsvSource({"key-awaited, 200", "'', 503"})
    void a_rollback_waits_for_the_identity_providers_new_key_and_for_no_other_503(String rule, int status)
            throws IOException {
        var asked = new AtomicBoolean();
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            try (exchange) {
                boolean known = asked.getAndSet(true);
                String body = known
                        ? "{\"version\": \"v2\"}"
                        : "{\"type\": \"https://althing.io/problems/unavailable\", \"rule\": \"" + rule + "\"}";
                exchange.getResponseHeaders().add("Althing-Region", "eu-west");
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(known ? 200 : 503, 0);
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        node.start();
        try {
            var place = new ApiClient.Place("eu-west", URI.create("http://127.0.0.1:" + node.getAddress().getPort()));
            ApiRequest rollback = ApiRequest.post("/v1/models/digits/rollback", JsonNodeFactory.instance.objectNode());

            assertThat(new ApiClient(List.of(place), Optional.empty()).send(rollback).status()).isEqualTo(status);
        } finally {
            node.stop(0);
        }
    }
}
