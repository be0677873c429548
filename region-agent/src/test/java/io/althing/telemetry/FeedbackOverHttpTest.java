package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.count.Outcomes;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.web.SharedSecret;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real model behind a real gateway, with everything that listens to it. */
class FeedbackOverHttpTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final VersionId V1 = new VersionId("v1");
    private static final String BLANK = "{\"inputs\":[{\"name\":\"input\",\"shape\":[1,64],\"datatype\":\"FP32\","
            + "\"data\":" + Collections.nCopies(64, 0) + "}]}";

    private static final String TOKEN = "for operations only";

    @TempDir
    Path directory = Path.of("");
    private final AtomicLong now = new AtomicLong();
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), now::get);

    /** Something to do with a gateway that listens. */
    private interface Talk {
        void with(HttpClient http, String url) throws Exception;
    }

    private void served(Talk talk) throws Exception {
        Path file = directory.resolve("v1.onnx");
        try (InputStream in = Objects
                .requireNonNull(Gateway.class.getResourceAsStream("/io/althing/serving/digits-v1.onnx"))) {
            Files.write(file, in.readAllBytes());
        }
        Vertx vertx = Vertx.vertx();
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        GatewayParts.Chance system = GatewayParts.Chance.system();
        GatewayParts parts = new GatewayParts(vertx, new OnnxRuntimeModels(),
                FileFenceStore.open(directory.resolve("fences.json")),
                telemetry.and(new TrafficMeters(registry)), telemetry,
                new GatewayParts.Chance(system.requestIds(), now::get, system.workers()),
                Optional.of(registry::scrape));
        try (Gateway gateway = new Gateway(
                GatewaySettings.standard(new Region("eu-west"), new GatewaySettings.Address("127.0.0.1", 0)).with(
                        new GatewaySettings.Operations(new GatewaySettings.Address("127.0.0.1", 0),
                                SharedSecret.of(TOKEN))),
                parts);
                HttpClient http = HttpClient.newHttpClient()) {
            gateway.install(DIGITS, V1, file);
            gateway.apply(new RouteTarget(DIGITS, 1, Optional.of(V1), Optional.empty()));
            gateway.start();
            talk.with(http, "http://127.0.0.1:" + gateway.operationsPort().orElseThrow());
        } finally {
            vertx.close().await();
        }
    }

    private static HttpResponse<String> post(HttpClient http, String url, String body) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + TOKEN)
                        .POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void a_label_posted_for_a_request_counts_when_its_window_ends_and_the_meters_show_the_request() throws Exception {
        served((http, url) -> {
            String id = post(http, url + "/v2/models/digits/infer", BLANK).headers().firstValue("althing-request-id")
                    .orElseThrow();
            HttpResponse<String> fate = post(http, url + "/feedback",
                    "{\"model\":\"digits\",\"requestId\":\"" + id + "\",\"label\":99}");
            assertThat(fate.statusCode()).isEqualTo(202);
            assertThat(fate.body()).isEqualTo("{\"status\":\"joined\"}");

            now.set(2_000_000_000);

            assertThat(telemetry.drainOutsideRollouts(DIGITS).labels()).isEqualTo(new LabelCounts(1, 1, 0));
            String page = http.send(HttpRequest.newBuilder(URI.create(url + "/metrics"))
                    .header("Authorization", "Bearer " + TOKEN).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
            assertThat(page).contains(
                    "althing_gateway_requests_total{arm=\"stable\",model=\"digits\",version=\"v1\"} 1.0",
                    "althing_traffic_weight{model=\"digits\",version=\"v1\"} 1.0");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {"{ | expected close marker for Object (line 1",
            "[7] | must be a JSON object",
            "{'model':'digits','label':'1'} | one of requestId and unit",
            "{'model':'digits','label':'1','unit':'u','requestId':'r'} | one of requestId and unit",
            "{'model':'digits','unit':'u'} | needs model, label",
            "{'model':'digits','unit':'u','label':[1]} | 'label' must be a single value",
            "{'model':'digits','unit':'u','label':1,'lable':1} | unknown field 'lable'",
            "{'model':'/','unit':'u','label':1} | is not a model name"})
    void malformed_feedback_is_refused_with_the_field(String body, String message) throws Exception {
        served((http, url) -> {
            HttpResponse<String> answer = post(http, url + "/feedback", body.replace('\'', '"'));
            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).contains(message).doesNotContain("Exception");
        });
    }

    private static final String ROLLOUT = "01JDQY6M4T3V8Z5K2N7P9R1WXA";

    private static String observation(String id, String arm, boolean failed) {
        return "{'requestId':'%s','unit':'u-%s','version':'v1','arm':'%s','rollout':'%s','failed':%s,'millis':12.5,'prediction':7}"
                .formatted(id, id, arm, ROLLOUT, failed);
    }

    private static String telemetry(String... observations) {
        return "{'model':'digits','observations':[" + String.join(",", observations) + "]}";
    }

    @Test
    void another_serving_stack_sends_in_what_it_saw_and_the_labels_that_came_later() throws Exception {
        served((http, url) -> {
            String batch = telemetry(observation("a", "canary", false), observation("b", "canary", true),
                    observation("c", "stable", false)).replace('\'', '"');
            assertThat(post(http, url + "/v1/telemetry", batch).body()).isEqualTo("{\"taken\":3}");
            assertThat(post(http, url + "/v1/telemetry", batch).statusCode()).isEqualTo(202);
            HttpResponse<String> fates = post(http, url + "/v1/feedback",
                    "{'labels':[{'model':'digits','requestId':'a','label':7},{'model':'digits','requestId':'z','label':7}]}"
                            .replace('\'', '"'));
            assertThat(fates.body())
                    .isEqualTo("{\"joined\":1,\"late\":0,\"duplicate\":0,\"unknown\":1,\"incomparable\":0}");
            now.set(2_000_000_000);

            ArmWindows seen = telemetry.drain(DIGITS, new RolloutId(ROLLOUT));
            assertThat(seen.canary().requests()).isEqualTo(2);
            assertThat(seen.canary().errors()).isEqualTo(1);
            assertThat(seen.canary().labels()).isEqualTo(new LabelCounts(1, 1, 1));
            assertThat(seen.stable().requests()).isEqualTo(1);
        });
    }

    @Test
    void a_user_whose_name_is_the_id_of_each_request_counts_once_and_gets_the_label() throws Exception {
        served((http, url) -> {
            String request = observation("ann", "canary", false).replace("u-ann", "ann");
            post(http, url + "/v1/telemetry", telemetry(request, request, request).replace('\'', '"'));
            post(http, url + "/v1/feedback", "{'model':'digits','requestId':'ann','label':7}".replace('\'', '"'));
            now.set(2_000_000_000);

            ArmWindows seen = telemetry.drain(DIGITS, new RolloutId(ROLLOUT));
            assertThat(seen.canary().requests()).isEqualTo(1);
            assertThat(seen.canary().labels()).isEqualTo(new LabelCounts(1, 1, 1));
        });
    }

    @Test
    void business_metrics_come_with_telemetry_or_later_as_feedback_and_what_never_came_is_nothing() throws Exception {
        served((http, url) -> {
            String batch = telemetry(observation("a", "canary", false).replace("}", ",'values':{'basket':12.5}}"),
                    observation("b", "canary", false), observation("c", "stable", true)).replace('\'', '"');
            assertThat(post(http, url + "/v1/telemetry", batch).body()).isEqualTo("{\"taken\":3}");
            for (String status : new String[]{"joined", "duplicate"}) {
                assertThat(post(http, url + "/v1/feedback",
                        "{'model':'digits','requestId':'a','values':{'revenue':40}}".replace('\'', '"')).body())
                        .isEqualTo("{\"status\":\"" + status + "\"}");
            }
            now.set(2_000_000_000);

            ArmWindows seen = telemetry.drain(DIGITS, new RolloutId(ROLLOUT));
            List<Measured> both = List.of(new Measured("basket", List.of(new Measured.ValueCount(12.5, 1))),
                    new Measured("revenue", List.of(new Measured.ValueCount(40, 1))));
            assertThat(seen.canary().values()).isEqualTo(both);
            assertThat(seen.canary().outcomes()).isEqualTo(new Outcomes(2, both));
            assertThat(seen.stable().outcomes()).isEqualTo(new Outcomes(1, List.of()));
        });
    }

    @Test
    void an_outage_of_both_versions_is_in_one_check_although_each_reports_it_in_a_batch_of_its_own() throws Exception {
        var rollout = new RolloutId(ROLLOUT);
        served((http, url) -> {
            telemetry.serves(new ActualWeights(DIGITS, 2, Optional.of(V1),
                    Optional.of(new CanaryShare(rollout, new VersionId("v2"), 2_500, "salt")), Optional.empty()));
            reportAt(25, http, url, aged("a", "canary", 5));
            assertThat(errorsAt(30, rollout)).containsExactly(0L, 0L);
            reportAt(35, http, url, aged("b", "stable", 15), aged("c", "stable", 1));
            assertThat(errorsAt(60, rollout)).containsExactly(1L, 1L);
            assertThat(errorsAt(90, rollout)).containsExactly(0L, 1L);

            reportAt(95, http, url, aged("d", "canary", 10), aged("e", "canary", 1));
            telemetry.newStep(DIGITS, rollout);
            assertThat(List.of(errorsAt(120, rollout), errorsAt(150, rollout))).as("those of the weight before")
                    .containsOnly(List.of(0L, 0L));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_time_out_that_is_reported_late_is_left_out_like_the_answers_of_its_time(boolean restart) throws Exception {
        var rollout = new RolloutId(ROLLOUT);
        served((http, url) -> {
            telemetry.serves(new ActualWeights(DIGITS, 2, Optional.of(V1),
                    Optional.of(new CanaryShare(rollout, new VersionId("v2"), 2_500, "salt")), Optional.empty()));
            reportAt(0, http, url, aged("a", "stable", 0));
            telemetry.newStep(DIGITS, rollout);
            reportAt(25, http, url, aged("b", "stable", 0));
            errorsAt(30, rollout);
            if (restart) {
                byte[] counted = telemetry.counted(DIGITS, rollout).bytes();
                telemetry.forget(DIGITS, rollout);
                telemetry.resume(DIGITS, rollout, counted);
            }
            reportAt(35, http, url, aged("c", "canary", 10), aged("d", "canary", 1), aged("e", "stable", 1));

            assertThat(List.of(errorsAt(60, rollout), errorsAt(90, rollout)))
                    .containsExactly(List.of(0L, 0L), List.of(1L, 1L));
        });
    }

    private static String aged(String id, String arm, int seconds) {
        return observation(id, arm, true).replace("}", ",'ageMillis':" + seconds * 1_000 + "}");
    }

    private void reportAt(int second, HttpClient http, String url, String... observations) throws Exception {
        now.set(Duration.ofSeconds(second).toNanos());
        assertThat(post(http, url + "/v1/telemetry", telemetry(observations).replace('\'', '"')).statusCode())
                .isEqualTo(202);
    }

    /** Of the canary and of stable. */
    private List<Long> errorsAt(int second, RolloutId rollout) {
        now.set(Duration.ofSeconds(second).toNanos());
        ArmWindows check = telemetry.drainDue(DIGITS, rollout);
        return List.of(check.canary().errors(), check.stable().errors());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2_000_000_000})
    void a_purchase_that_overtakes_the_observation_of_a_known_user_counts(long sinceLastVisit) throws Exception {
        served((http, url) -> {
            post(http, url + "/v1/telemetry",
                    telemetry(
                            "{'requestId':'old','unit':'u-a','version':'v1','arm':'stable','millis':1,'prediction':3}")
                            .replace('\'', '"'));
            now.addAndGet(sinceLastVisit);
            post(http, url + "/v1/feedback",
                    "{'model':'digits','unit':'u-a','label':3,'values':{'revenue':40}}".replace('\'', '"'));
            post(http, url + "/v1/telemetry", telemetry(observation("a", "canary", false)).replace('\'', '"'));
            now.addAndGet(2_000_000_000);

            ArmWindow canary = telemetry.drain(DIGITS, new RolloutId(ROLLOUT)).canary();
            assertThat(canary.labels().labelled()).isZero();
            assertThat(canary.outcomes()).isEqualTo(
                    new Outcomes(1, List.of(new Measured("revenue", List.of(new Measured.ValueCount(40, 1))))));
        });
    }

    private static void bought(HttpClient http, String url, int revenue) throws Exception {
        post(http, url + "/v1/feedback",
                "{'model':'digits','unit':'u-a','values':{'revenue':%d}}".formatted(revenue).replace('\'', '"'));
    }

    private static String outsideRollouts(String id) {
        return "{'requestId':'%s','unit':'u-a','version':'v1','arm':'stable','millis':1}".formatted(id);
    }

    @Test
    void a_purchase_from_before_the_rollout_does_not_count_for_the_canary() throws Exception {
        served((http, url) -> {
            reportAt(0, http, url, outsideRollouts("old"));
            bought(http, url, 40);
            now.addAndGet(1_000_000_000);
            telemetry.newStep(DIGITS, new RolloutId(ROLLOUT));
            reportAt(2, http, url, observation("a", "canary", false));
            now.addAndGet(2_000_000_000);

            assertThat(telemetry.drain(DIGITS, new RolloutId(ROLLOUT)).canary().outcomes())
                    .isEqualTo(new Outcomes(1, List.of()));
        });
    }

    @Test
    void a_purchase_from_before_the_rollback_does_not_count_for_the_recovery() throws Exception {
        served((http, url) -> {
            reportAt(0, http, url, observation("a", "canary", false));
            bought(http, url, 40);
            now.addAndGet(1_000_000_000);
            telemetry.watch(DIGITS, new RolloutId(ROLLOUT), Optional.of(new VersionId("v2")));
            reportAt(2, http, url, outsideRollouts("new"));
            now.addAndGet(2_000_000_000);

            assertThat(telemetry.drainOutsideRollouts(DIGITS).outcomes()).isEqualTo(new Outcomes(1, List.of()));
        });
    }

    @Test
    void a_new_users_first_value_overtakes_the_observation_and_is_not_displaced_by_the_second() throws Exception {
        served((http, url) -> {
            reportAt(0, http, url, outsideRollouts("old").replace("u-a", "u-other"));
            telemetry.newStep(DIGITS, new RolloutId(ROLLOUT));
            bought(http, url, 40);
            reportAt(2, http, url, observation("a", "canary", false));
            bought(http, url, 8);
            reportAt(2, http, url, observation("b", "canary", false).replace("u-b", "u-a"));
            now.addAndGet(2_000_000_000);

            assertThat(telemetry.drain(DIGITS, new RolloutId(ROLLOUT)).canary().outcomes()).isEqualTo(
                    new Outcomes(1, List.of(new Measured("revenue", List.of(new Measured.ValueCount(40, 1))))));
        });
    }

    @Test
    void the_value_of_a_request_is_not_displaced_by_that_of_the_request_before() throws Exception {
        served((http, url) -> {
            reportAt(0, http, url, outsideRollouts("old"));
            telemetry.newStep(DIGITS, new RolloutId(ROLLOUT));
            bought(http, url, 40);
            reportAt(2, http, url, observation("a", "canary", false));
            bought(http, url, 8);
            now.addAndGet(2_000_000_000);

            assertThat(telemetry.drain(DIGITS, new RolloutId(ROLLOUT)).canary().outcomes()).isEqualTo(
                    new Outcomes(1, List.of(new Measured("revenue", List.of(new Measured.ValueCount(8, 1))))));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {"[] | a JSON object with model and observations",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'blue','millis':1}]} | observations[0]: arm must be canary or stable",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'canary','millis':1}]} | needs rollout",
            "{'model':'digits','observations':[{'version':'v1','arm':'stable','millis':1}]} | 'requestId' is missing",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'stable','millis':-1}]} | millis must be",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'stable','millis':1,'ageMillis':1797538146663}]} | ageMillis must be",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'stable','millis':1,'failed':'no'}]} | failed must be true or false",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'stable','millis':1,'values':{'basket':'x'}}]} | 'values.basket' must be a number",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'stable','millis':1,'values':[1]}]} | 'values' must be an object",
            "{'model':'digits','observations':[{'requestId':'a','version':'v1','arm':'stable','ms':1}]} | unknown field 'ms'",
            "{'model':'digits','observations':[{'requestId':'LONG','version':'v1','arm':'stable','millis':1}]} | 'requestId' is longer than 256 characters"})
    void malformed_telemetry_is_refused_whole_with_place_and_field(String body, String message) throws Exception {
        served((http, url) -> {
            HttpResponse<String> answer = post(http, url + "/v1/telemetry",
                    body.replace('\'', '"').replace("LONG", "x".repeat(257)));
            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(answer.body()).contains(message).doesNotContain("Exception");
            assertThat(telemetry.drainOutsideRollouts(DIGITS).requests()).isZero();
        });
    }
}
