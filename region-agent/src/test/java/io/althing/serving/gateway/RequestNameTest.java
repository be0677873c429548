package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** By which ids a label finds its request. */
class RequestNameTest {
    private static final String JOINED = "{\"status\":\"joined\"}";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100),
            System::nanoTime);
    private final Gateway gateway = new Gateway(Gateways.settings(Duration.ofSeconds(2)),
            new GatewayParts(vertx, new FakeModels(), new MemoryFences(), telemetry, telemetry,
                    GatewayParts.Chance.system(), Optional.empty()));
    private int users;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        gateway.install(DIGITS, V1, ModelRuntimeContract.fixture(directory));
        gateway.apply(new RouteTarget(DIGITS, 1, Optional.of(V1), Optional.empty()));
        users = gateway.start();
    }

    @AfterEach
    void stop() {
        gateway.close();
        http.close();
        vertx.close().await();
    }

    private HttpResponse<String> post(int port, String path, String body) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + Gateways.OPERATIONS.token().shown())
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private String ask(String id) throws Exception {
        HttpResponse<String> answer = post(users, "/v2/models/digits/infer",
                GatewayBed.BODY.replaceFirst("}$", ",\"id\":\"" + id + "\"}"));
        assertThat(answer.body()).contains("\"id\":\"" + id + "\"");
        return answer.headers().firstValue("althing-request-id").orElseThrow();
    }

    private String label(String id) throws Exception {
        return post(gateway.operationsPort().orElseThrow(), "/v1/feedback",
                "{\"model\":\"digits\",\"requestId\":\"" + id + "\",\"label\":0}").body();
    }

    @Test
    void a_label_finds_a_request_by_the_id_in_its_body_and_by_the_header_of_its_answer() throws Exception {
        ask("order-1042");
        String header = ask("order-1043");

        assertThat(label("order-1042")).isEqualTo(JOINED);
        assertThat(label(header)).isEqualTo(JOINED);
        assertThat(label("order-1043")).as("the same request again").contains("duplicate");
        assertThat(label("order-1044")).contains("unknown");
    }

    @Test
    void requests_of_a_client_that_gives_all_the_same_id_are_told_apart_by_the_header() throws Exception {
        String first = ask("1");
        String second = ask("1");

        assertThat(label(first)).isEqualTo(JOINED);
        assertThat(label("1")).as("the latest").isEqualTo(JOINED);
        assertThat(label(second)).contains("duplicate");
    }

    @Test
    void a_label_finds_a_request_by_a_header_that_also_names_its_user_although_the_body_has_an_id() throws Exception {
        http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + users + "/v2/models/digits/infer"))
                .headers("x-althing-unit", "session-7", "althing-request-id", "session-7")
                .POST(HttpRequest.BodyPublishers.ofString(GatewayBed.BODY.replaceFirst("}$", ",\"id\":\"order-1\"}")))
                .build(), HttpResponse.BodyHandlers.discarding());

        assertThat(label("session-7")).isEqualTo(JOINED);
        assertThat(label("order-1")).as("the same request again").contains("duplicate");
    }
}
