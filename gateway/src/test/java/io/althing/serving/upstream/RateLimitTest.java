package io.althing.serving.upstream;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.ModelName;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy before the server counts all requests, GET too, and allows no burst. */
class RateLimitTest {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final String ANSWER = "{'outputs':[{'name':'y','datatype':'INT64','shape':[1,1],'data':[2]}]}";
    /** In place of a status: the connection is accepted and closed, as by a TCP proxy without its server. */
    private static final int CLOSES = 0;

    @TempDir
    Path directory = Path.of("");
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicLong now = new AtomicLong();
    private volatile IntPredicate turnedAway = number -> false;
    private volatile int refusal = 429;
    private volatile String metadata = metadata("FP32", "[-1,1]");
    private volatile String needed = "";
    private final HttpServer server;
    private final UpstreamRuntime runtime;

    RateLimitTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::serve);
        server.start();
        runtime = new UpstreamRuntime(URI.create("http://127.0.0.1:" + server.getAddress().getPort()), PATIENCE,
                now::get);
    }

    private static String metadata(String input, String outputShape) {
        return "{'inputs':[{'name':'x','datatype':'" + input + "','shape':[-1,1]}],"
                + "'outputs':[{'name':'y','datatype':'INT64','shape':" + outputShape + "}]}";
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            boolean infer = exchange.getRequestMethod().equals("POST");
            int status = infer && !request.contains(needed) ? 400 : 200;
            byte[] body = (infer ? ANSWER : metadata).replace('\'', '"').getBytes(UTF_8);
            int answer = turnedAway.test(asked.incrementAndGet()) ? refusal : status;
            if (answer != CLOSES) {
                exchange.sendResponseHeaders(answer, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @AfterEach
    void stop() {
        runtime.close();
        server.stop(0);
    }

    private WantedVersion wanted() {
        return new WantedVersion(DIGITS, V1, directory.resolve("MLmodel"), ModelSchema.UNKNOWN);
    }

    private void loadWithExample(String input) throws Exception {
        Path examples = Files.writeString(directory.resolve(Examples.NAME),
                "{\"inputs\": [[" + input + "]], \"outputs\": [2]}");
        Loading.ready(runtime, wanted(), Optional.of(examples), PATIENCE).close();
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void a_version_is_loaded_though_every_other_request_is_turned_away(int status) throws Exception {
        refusal = status;
        turnedAway = number -> number % 2 == 0;

        loadWithExample("30");

        assertThat(asked).as("metadata, ready twice, trial twice, warm-up, example").hasValue(7);
    }

    @Test
    void a_version_is_found_though_the_second_of_two_questions_in_a_row_is_turned_away() throws Exception {
        turnedAway = number -> number % 2 == 0;
        Endpoint endpoint = Endpoint.of(Protocol.OIP, URI.create("http://127.0.0.1:" + server.getAddress().getPort()));

        assertThat(new TensorConnector(OipDialect::new).connect(endpoint, wanted()).schema().inputs()).hasSize(1);
    }

    @Test
    void a_server_that_stays_unready_gets_no_request_and_is_tried_again_later() {
        refusal = 503;
        turnedAway = number -> number > 1;

        assertThatThrownBy(() -> loadWithExample("30")).hasMessageContaining("answers 503 to GET")
                .isInstanceOfSatisfying(ModelLoadException.class, e -> assertThat(e.lasting()).isFalse());
        assertThat(asked).hasValue(5);
    }

    @Test
    void an_example_whose_binary_form_is_turned_away_is_not_sent_as_json_again() throws Exception {
        metadata = metadata("FP16", "[-1,1]");
        needed = "binary_data_size";
        turnedAway = number -> number > 2 && number % 2 == 0;

        loadWithExample("30");

        assertThat(asked).as("the trial and the example take three each").hasValue(9);
    }

    @Test
    void a_text_model_that_answers_otherwise_than_announced_is_refused_though_its_trial_is_turned_away() {
        metadata = metadata("BYTES", "[-1]");
        turnedAway = number -> number == 3;

        assertThatThrownBy(() -> loadWithExample("\"a\"")).hasMessageContaining("announces INT64[-1]");
    }

    @Test
    void a_text_model_is_not_loaded_unchecked_when_the_limit_outlasts_its_trial() {
        metadata = metadata("BYTES", "[-1]");
        turnedAway = number -> number >= 3 && number <= 6;

        assertThatThrownBy(() -> loadWithExample("\"a\"")).hasMessageContaining("too many requests")
                .isInstanceOfSatisfying(ModelLoadException.class, e -> assertThat(e.lasting()).isFalse());
    }

    @Test
    void loading_takes_no_more_of_a_quota_than_its_examples_and_23_requests() throws Exception {
        loadWithExample("30");

        assertThat(asked).hasValueLessThanOrEqualTo(1 + 23);
    }

    @Test
    void a_rollback_does_not_take_the_limit_that_its_own_question_reached_for_a_missing_present_version()
            throws Exception {
        UpstreamModel before = runtime.load(DIGITS, V1, directory, ModelSchema.UNKNOWN);
        UpstreamModel present = runtime.load(DIGITS, V2, directory, ModelSchema.UNKNOWN);
        UpstreamModel other = runtime.load(new ModelName("other"), V1, directory, ModelSchema.UNKNOWN);
        turnedAway = number -> true;

        refusal = 503;
        assertThat(before.missing()).isPresent();
        assertThat(present.missing()).as("a server that is down behind its proxy").isPresent();

        refusal = 404;
        assertThat(before.missing()).isPresent();
        refusal = 503;
        assertThat(present.missing()).isEmpty();
        assertThat(before.missing()).isPresent();
        assertThat(other.missing()).isPresent();

        now.addAndGet(Duration.ofSeconds(5).toNanos());
        assertThat(present.missing()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void a_rollback_that_waits_for_its_way_back_goes_on_waiting_while_callers_use_up_the_limit(int status)
            throws Exception {
        UpstreamModel before = runtime.load(DIGITS, V1, directory, ModelSchema.UNKNOWN);
        UpstreamModel present = runtime.load(DIGITS, V2, directory, ModelSchema.UNKNOWN);
        turnedAway = number -> true;
        refusal = 404;
        assertThat(before.missing()).isPresent();

        refusal = status;
        for (int round = 0; round < 20; round++) {
            now.addAndGet(Duration.ofSeconds(5).toNanos());
            assertThat(before.missing()).get().asString().contains("404");
            assertThat(present.missing()).isEmpty();
        }

        turnedAway = number -> false;
        assertThat(before.missing()).isEmpty();
        turnedAway = number -> true;
        refusal = 429;
        assertThat(before.missing()).as("it is loaded again").isEmpty();
    }

    @Test
    void a_way_back_whose_proxy_closes_each_connection_is_missing_until_its_server_answers() throws Exception {
        UpstreamModel before = runtime.load(DIGITS, V1, directory, ModelSchema.UNKNOWN);
        UpstreamModel present = runtime.load(DIGITS, V2, directory, ModelSchema.UNKNOWN);
        turnedAway = number -> true;

        refusal = CLOSES;
        assertThat(before.missing()).get().asString().contains("does not answer");
        assertThat(present.missing()).as("where one server has both").isPresent();
        refusal = 429;
        assertThat(before.missing()).isPresent();

        turnedAway = number -> false;
        assertThat(before.missing()).isEmpty();
    }

    @Test
    void a_rollback_that_waits_for_its_way_back_goes_on_waiting_while_the_server_restarts() throws Exception {
        UpstreamModel before = runtime.load(DIGITS, V1, directory, ModelSchema.UNKNOWN);
        UpstreamModel present = runtime.load(DIGITS, V2, directory, ModelSchema.UNKNOWN);
        turnedAway = number -> true;
        refusal = 404;
        assertThat(before.missing()).isPresent();

        server.stop(0);
        now.addAndGet(Duration.ofSeconds(5).toNanos());

        assertThat(before.missing()).isPresent();
        assertThat(present.missing()).isEmpty();
    }

    @Test
    void what_a_server_said_before_an_earlier_rollback_delays_no_later_one() throws Exception {
        UpstreamModel before = runtime.load(DIGITS, V1, directory, ModelSchema.UNKNOWN);
        turnedAway = number -> true;
        refusal = 404;
        assertThat(before.missing()).isPresent();

        now.addAndGet(Duration.ofHours(1).toNanos());
        refusal = 429;

        assertThat(before.missing()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/$model-$version", "/v2/models/$model-$version"})
    void a_rollback_knows_the_versions_of_its_model_whatever_their_addresses_are(String path) throws Exception {
        try (var named = new UpstreamRuntime(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path),
                PATIENCE, now::get)) {
            UpstreamModel before = named.load(DIGITS, V1, directory, ModelSchema.UNKNOWN);
            UpstreamModel present = named.load(DIGITS, V2, directory, ModelSchema.UNKNOWN);
            UpstreamModel other = named.load(new ModelName("other"), V1, directory, ModelSchema.UNKNOWN);
            turnedAway = number -> true;
            refusal = 404;
            assertThat(before.missing()).isPresent();

            refusal = 503;
            assertThat(present.missing()).isEmpty();
            assertThat(other.missing()).isPresent();
        }
    }
}
