package io.althing.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.web.Http;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowHandshakeTest {
    @Test
    void a_connection_gets_two_seconds_and_up_to_ten_on_an_overloaded_machine() {
        assertThat(Stream.of(0.0, 3.0, 12.0, 500.0).map(ConnectTimeout::at).map(Duration::toSeconds))
                .containsExactly(2L, 2L, 6L, 10L);
    }

    @Test
    void a_first_handshake_that_takes_too_long_is_tried_once_more() throws Exception {
        assertConnectsTwice(Duration.ofSeconds(1),
                client -> assertThatThrownBy(() -> client.send(ApiRequest.get("/v1/models"))).hasMessageEndingWith(
                        "overloaded\n  eu-west at " + client.places().getFirst().api() + ": no answer in time"));
    }

    @Test
    void a_slow_first_handshake_for_the_audit_log_is_tried_once_more() throws Exception {
        assertConnectsTwice(Duration.ofSeconds(1),
                client -> assertThatThrownBy(client.log(client.places().getFirst())::checkpoint)
                        .isInstanceOf(HttpConnectTimeoutException.class));
    }

    @Test
    void a_slow_first_handshake_for_a_file_is_tried_once_more(@TempDir Path directory) throws Exception {
        assertConnectsTwice(Duration.ofSeconds(1),
                client -> assertThatThrownBy(() -> client.fetch("/v1/artifacts/a", directory.resolve("a"), 1))
                        .hasMessageStartingWith("no region gives this file"));
    }

    @Test
    void a_region_that_is_down_does_not_use_up_the_second_try() throws Exception {
        try (var unlistening = new Socket()) {
            unlistening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            URI down = URI.create("https://127.0.0.1:" + unlistening.getLocalPort());
            assertConnectsTwice(Duration.ofSeconds(1),
                    client -> assertThatThrownBy(() -> client.send(ApiRequest.get("/v1/models")))
                            .hasMessageEndingWith("no answer in time"),
                    new Endpoints.RegionEndpoint("ap-south", down, down, Optional.empty(), 0, 0));
        }
    }

    private static void assertConnectsTwice(Duration connecting, Consumer<ApiClient> ask,
            Endpoints.RegionEndpoint... before) throws Exception {
        try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                HttpClient http = Http.client(connecting)) {
            URI api = URI.create("https://127.0.0.1:" + silent.getLocalPort());
            var region = new Endpoints.RegionEndpoint("eu-west", api, api, Optional.empty(), 0, 0);

            ask.accept(ApiClient.of(
                    new Endpoints("test", Stream.concat(Stream.of(before), Stream.of(region)).toList(),
                            Optional.empty(), Optional.empty()),
                    http,
                    Optional.empty()));

            silent.setSoTimeout(1_000);
            try (Socket first = silent.accept(); Socket second = silent.accept()) {
                assertThat(second.getPort()).isNotEqualTo(first.getPort());
            }
        }
    }
}
