package io.althing.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.codec.Codecs;
import io.althing.codec.RecordJson;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Region;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PausedApiTest {
    private static final String VIEW = "/v1/regions/eu-west/view?consistency=linearizable";

    private final RecordJson json = Codecs.create().json();
    private final int port = FreePorts.one();
    private final int loopback = FreePorts.one();
    private final PausedApi api = new PausedApi(Settings.on("127.0.0.1", port).withLoopback(Optional.of(loopback)),
            new Region("eu-west"), json);
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        api.close();
        client.close();
    }

    private HttpResponse<byte[]> ask(int at, String method, String path) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + at + path))
                .method(method, HttpRequest.BodyPublishers.ofString("{}")).build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    @Test
    void an_agent_gets_a_view_that_replaces_none_until_the_pause_is_over() throws Exception {
        api.paused(true);
        for (int at : List.of(port, loopback)) {
            assertThat(json.read(RegionView.class, ask(at, "GET", VIEW).body(), RecordJson.Reading.EXACT).index())
                    .isZero();
        }

        api.paused(false);
        assertThatThrownBy(() -> ask(port, "GET", VIEW)).isInstanceOf(IOException.class);
    }

    @Test
    void the_node_lives_but_is_not_ready_and_takes_nothing() throws Exception {
        api.paused(true);

        assertThat(ask(port, "GET", "/healthz").statusCode()).isEqualTo(200);
        assertThat(ask(port, "GET", "/readyz").statusCode()).isEqualTo(503);
        assertThat(ask(port, "GET", "/v1/regions/eu-west/view?consistency=local").statusCode()).isEqualTo(503);
        assertThat(ask(port, "POST", "/v1/models").body()).asString().contains(Problem.TYPES + "no-quorum");
    }

    @Test
    void a_taken_port_does_not_end_the_hand_over() throws Exception {
        try (var _ = new ServerSocket(loopback, 1, InetAddress.getLoopbackAddress())) {
            api.paused(true);
            assertThat(ask(port, "GET", VIEW).statusCode()).isEqualTo(200);
        }
    }
}
