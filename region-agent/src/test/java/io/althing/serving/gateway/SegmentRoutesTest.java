package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.Segment;
import io.althing.registry.values.ModelName;
import io.althing.serving.gateway.TrafficObserver.ArmObserver;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.web.SharedSecret;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentRoutesTest {
    private static final Segment BETA = segment("beta", "channel", "beta");
    private static final Segment PRO = segment("pro", "plan", "pro", "team");

    private final Vertx vertx = Vertx.vertx();
    private final FakeModels models = new FakeModels();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(5), 100),
            System::nanoTime);
    private final AtomicReference<Runnable> whenPlaced = new AtomicReference<>(() -> {});
    private final Gateway gateway = new Gateway(
            Gateways.settings(Duration.ofMillis(100)).with(new GatewaySettings.Namers.Proxy(SharedSecret.of("token"))),
            new GatewayParts(vertx, models, new MemoryFences(), telemetry.and(new Placements()), telemetry,
                    GatewayParts.Chance.system(), Optional.empty()));
    private int port;

    private final class Placements implements TrafficObserver, TrafficObserver.ArmObserver {
        @Override
        public ArmObserver arm(ArmKey key) {
            return this;
        }

        @Override
        public void routed(ActualWeights actual) {}

        @Override
        public ArmObserver begins(String unit) {
            whenPlaced.getAndSet(() -> {}).run();
            return this;
        }

        @Override
        public void answered(RequestOutcome request) {}
    }

    private static Segment segment(String name, String attribute, String... values) {
        return new Segment(DIGITS, name, attribute, List.of(values), Segment.modelOf(DIGITS, name), 1);
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        Path file = ModelRuntimeContract.fixture(directory);
        for (ModelName model : List.of(DIGITS, BETA.servedBy(), PRO.servedBy())) {
            gateway.install(model, V1, file);
            gateway.apply(new RouteTarget(model, 1, Optional.of(V1), Optional.empty()));
        }
        gateway.install(PRO.servedBy(), V2, file);
        assertThat(gateway.segment(List.of(BETA, PRO))).isEmpty();
        port = gateway.start();
    }

    @AfterEach
    void close() {
        models.free();
        gateway.close();
        http.close();
        vertx.close().await();
    }

    private void stop(ModelName model) {
        gateway.apply(new RouteTarget(model, 9, Optional.empty(), Optional.empty()));
    }

    private HttpResponse<String> post(int to, String path, String body, String... headers) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + to + path)).headers(headers)
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> infer(String attributes, String token) throws Exception {
        return post(port, "/v2/models/digits/infer", GatewayBed.BODY, "x-althing-unit", "ann", "x-althing-proxy", token,
                "x-althing-attributes", "channel=beta", "x-althing-attributes", attributes);
    }

    private String answering(String attributes) throws Exception {
        HttpResponse<String> answer = infer(attributes, "token");
        assertThat(answer.statusCode()).isEqualTo(200);
        return GatewayBed.header(answer, "althing-model");
    }

    private String label(String model, String field, String key) throws Exception {
        return post(gateway.operationsPort().orElseThrow(), "/v1/feedback",
                "{\"model\": \"%s\", \"%s\": \"%s\", \"label\": 7}".formatted(model, field, key), "Authorization",
                "Bearer " + Gateways.OPERATIONS.token().shown()).body();
    }

    @Test
    void any_value_of_a_list_makes_a_user_a_member() throws Exception {
        assertThat(answering("channel=staff,beta")).isEqualTo("digits.beta");
        assertThat(answering("channel=staff, plan=free, team, device=ios")).isEqualTo("digits.pro");
        assertThat(answering("channel=staff, device=ios,beta")).isEqualTo("digits");
    }

    @Test
    void the_first_served_segment_of_the_proxys_last_header_answers() throws Exception {
        assertThat(answering("plan=free, junk, myplan=pro, plan=Pro")).isEqualTo("digits");
        assertThat(answering("plan=team, channel=beta")).isEqualTo("digits.beta");
        assertThat(GatewayBed.header(infer("plan=team", "guessed"), "althing-model")).isEqualTo("digits");
        stop(BETA.servedBy());
        assertThat(answering("plan=team, channel=beta")).isEqualTo("digits.pro");
        assertThat(answering("channel=beta")).isEqualTo("digits");
        stop(DIGITS);
        assertThat(infer("plan=team", "token").statusCode()).isEqualTo(404);
    }

    @Test
    void a_label_under_the_main_models_name_reaches_the_model_of_its_request() throws Exception {
        answering("plan=free");
        String first = GatewayBed.header(infer("channel=beta", "token"), "althing-request-id");
        answering("plan=pro");
        assertThat(label("digits", "unit", "ann")).contains("joined");
        assertThat(label("digits.pro", "unit", "ann")).contains("duplicate");
        answering("plan=free");
        assertThat(label("digits", "unit", "ann")).contains("joined");
        assertThat(label("digits", "requestId", first)).contains("joined");
        assertThat(label("digits.beta", "requestId", first)).contains("duplicate");
    }

    @Test
    void the_main_model_answers_a_request_whose_segment_is_stopped_meanwhile() throws Exception {
        gateway.apply(new RouteTarget(PRO.servedBy(), 2, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 10_000, "salt"))));
        models.mood(V2, FakeModels.Mood.HANGS);
        whenPlaced.set(() -> stop(PRO.servedBy()));
        assertThat(answering("plan=pro")).isEqualTo("digits");
    }
}
