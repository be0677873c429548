package io.althing.outside;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.route.FileFenceStore;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.web.SharedSecret;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the bodies in {@code outside/labels} to a gateway that listens. */
class LabelsTest {
    private static final ModelName DIGITS = new ModelName("digits");

    private static final String TOKEN = "for operations only";

    @TempDir
    Path directory = Path.of("");
    private final AtomicLong now = new AtomicLong();
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), now::get);
    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = HttpClient.newHttpClient();
    private Optional<Gateway> gateway = Optional.empty();
    private String url = "";

    @BeforeEach
    void start() throws IOException {
        gateway = Optional.of(new Gateway(
                GatewaySettings.standard(new Region("eu-west"), new GatewaySettings.Address("127.0.0.1", 0)).with(
                        new GatewaySettings.Operations(new GatewaySettings.Address("127.0.0.1", 0),
                                SharedSecret.of(TOKEN))),
                new GatewayParts(vertx, new OnnxRuntimeModels(),
                        FileFenceStore.open(directory.resolve("fences.json")), telemetry.and(new TrafficMeters(meters)),
                        telemetry,
                        GatewayParts.Chance.system(), Optional.empty())));
        gateway.get().start();
        url = "http://127.0.0.1:" + gateway.get().operationsPort().orElseThrow();
    }

    @AfterEach
    void stop() {
        gateway.ifPresent(Gateway::close);
        http.close();
        vertx.close().await();
    }

    private HttpResponse<String> post(String path, HttpRequest.BodyPublisher body) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(url + path)).header("Authorization", "Bearer " + TOKEN).POST(body)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @ParameterizedTest(name = "{0} for {1} and {2}: {3}")
    @CsvFileSource(resources = "/outside/labels/index.csv", numLinesToSkip = 1)
    void a_label_is_right_wrong_or_incomparable_whoever_wrote_it(String file, String a, String b, String outcome)
            throws Exception {
        assertThat(post("/v1/telemetry", BodyPublishers.ofString("""
                {"model": "digits", "observations": [
                  {"requestId": "a", "version": "v1", "arm": "stable", "millis": 1, "prediction": "%s"},
                  {"requestId": "b", "version": "v1", "arm": "stable", "millis": 1, "prediction": "%s"}]}
                """.formatted(a, b))).statusCode()).isEqualTo(202);
        HttpResponse<String> answer = post("/v1/feedback", BodyPublishers.ofByteArray(body(file)));
        now.set(2_000_000_000);
        LabelCounts counted = telemetry.drainOutsideRollouts(DIGITS).labels();

        List<String> each = List.of(outcome.split(" "));
        if (List.of("right", "wrong", "incomparable").containsAll(each)) {
            assertThat(answer.statusCode()).isEqualTo(202);
            long odd = count(each, "incomparable");
            assertThat(counted).isEqualTo(new LabelCounts(2, 2 - odd, count(each, "right"), odd));
        } else {
            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).contains(outcome.replace(';', ','));
            assertThat(counted).isEqualTo(new LabelCounts(2, 0, 0));
        }
    }

    @Test
    void observations_one_a_line_all_count_or_none() throws Exception {
        String line = """
                {"model": "digits", "observations": [{"requestId": "%s", "version": "v1", "arm": "stable", "millis": 1}]}
                """;
        assertThat(post("/v1/telemetry", BodyPublishers.ofString(line.formatted("a") + line.formatted("b"))).body())
                .isEqualTo("{\"taken\":2}");
        assertThat(post("/v1/telemetry", BodyPublishers.ofString(line.formatted("c") + "{}")).statusCode())
                .isEqualTo(400);
        assertThat(telemetry.drainOutsideRollouts(DIGITS).requests()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"requestId\": \"b\"", "\"unit\": \"user of b\""})
    void a_label_that_overtakes_its_observation_counts(String named) throws Exception {
        String observation = """
                {"model": "digits", "observations": [
                  {"requestId": "%1$s", "unit": "user of %1$s", "version": "v1", "arm": "stable", "millis": 1, "prediction": 7}]}
                """;
        post("/v1/telemetry", BodyPublishers.ofString(observation.formatted("a")));
        post("/v1/feedback", BodyPublishers.ofString("{\"model\": \"digits\", \"label\": 7, " + named + "}"));
        post("/v1/telemetry", BodyPublishers.ofString(observation.formatted("b")));
        now.set(2_000_000_000);

        assertThat(telemetry.drainOutsideRollouts(DIGITS).labels()).isEqualTo(new LabelCounts(2, 1, 1));
    }

    private String feedback(String observed, String body) throws Exception {
        post("/v1/telemetry",
                BodyPublishers.ofString(
                        """
                                {"model": "digits", "observations": [
                                  {"requestId": "%1$s", "unit": "%1$s", "version": "v1", "arm": "stable", "millis": 1, "prediction": 7}]}
                                """
                                .formatted(observed)));
        return post("/v1/feedback", BodyPublishers.ofString(body)).body();
    }

    @ParameterizedTest
    @CsvSource({"1001, unit, 1001.0, joined", "12345678, requestId, 12345678.0, joined",
            "1001, unit, '\"1001.0\"', joined", "1001.0, unit, 1001.0, joined", "1001, unit, 1001.5, unknown",
            "9007199254740992, unit, 9007199254740993.0, unknown"})
    void an_id_that_pandas_made_a_fraction_finds_its_request_unless_digits_are_lost(String id, String field,
            String written, String fate) throws Exception {
        assertThat(feedback(id, "{\"model\": \"digits\", \"label\": 7, \"%s\": %s}".formatted(field, written)))
                .isEqualTo("{\"status\":\"" + fate + "\"}");
    }

    @Test
    void feedback_that_names_no_request_shows_in_the_meters_of_a_served_model() throws Exception {
        feedback("1001", """
                {"model": "digits", "unit": "user-1001", "values": {"refunded": 1}}
                {"model": "digits", "requestId": "0001", "label": 7}
                {"model": "digits", "unit": 1001.0, "label": 7}
                {"model": "misspelt", "unit": "1001", "label": 7}""");

        assertThat(meters.scrape()).contains("althing_feedback_total{model=\"digits\",status=\"unknown\"} 2.0",
                "althing_feedback_total{model=\"digits\",status=\"joined\"} 1.0",
                "althing_feedback_total{model=\"digits\",status=\"late\"} 0.0").doesNotContain("misspelt");
    }

    @Test
    void a_business_metric_may_be_true_or_false() throws Exception {
        feedback("ann", """
                {"model": "digits", "unit": "ann", "values": {"bought": true, "refunded": false}}""");
        now.set(2_000_000_000);

        assertThat(telemetry.drainOutsideRollouts(DIGITS).outcomes().values()).containsExactly(
                new Measured("bought", List.of(new Measured.ValueCount(1, 1))),
                new Measured("refunded", List.of(new Measured.ValueCount(0, 1))));
    }

    @Test
    void the_file_of_an_hour_without_labels_is_an_empty_batch() throws Exception {
        assertThat(feedback("ann", "\n"))
                .isEqualTo("{\"joined\":0,\"late\":0,\"duplicate\":0,\"unknown\":0,\"incomparable\":0}");
    }

    private static long count(List<String> each, String word) {
        return each.stream().filter(word::equals).count();
    }

    private static byte[] body(String file) throws IOException {
        try (InputStream in = Objects
                .requireNonNull(LabelsTest.class.getResourceAsStream("/outside/labels/" + file), file)) {
            return in.readAllBytes();
        }
    }
}
