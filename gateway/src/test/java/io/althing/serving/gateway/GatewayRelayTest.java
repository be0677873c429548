package io.althing.serving.gateway;

import static io.althing.serving.gateway.RelayBed.ANSWER;
import static io.althing.serving.gateway.RelayBed.BROKEN;
import static io.althing.serving.gateway.RelayBed.INFER;
import static io.althing.serving.gateway.RelayBed.ROW;
import static io.althing.serving.gateway.RelayBed.json;
import static io.althing.serving.gateway.RelayBed.next;
import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.Boundary;
import io.althing.serving.evidence.ProbationEvidence;
import io.althing.serving.gateway.RelayBed.Got;
import io.althing.serving.route.OnProbation;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.Credentials;
import io.althing.serving.runtime.ServerProcess;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What callers get, and what counts, whatever a model's server or a caller does with its bytes. */
class GatewayRelayTest {
    private static final Duration PATIENT = Duration.ofMinutes(1);
    private static final String NUMBERS = "0.5,".repeat(9_999) + "0.5";

    @AutoClose
    private final RelayBed bed = new RelayBed(PATIENT);

    GatewayRelayTest() throws Exception {}

    private Got answered(Future<Got> call) throws InterruptedException {
        next(bed.asked).response().end(ANSWER);
        return call.await();
    }

    private Socket caller(String path, int length, String body) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), bed.port);
        socket.getOutputStream().write(
                ("POST " + path + " HTTP/1.1\r\nhost: x\r\ncontent-length: " + length + "\r\n\r\n" + body)
                        .getBytes(UTF_8));
        return socket;
    }

    @Test
    void requests_share_a_connection_to_the_server() throws Exception {
        Set<HttpConnection> connections = new HashSet<>();
        for (int i = 0; i < 10; i++) {
            Future<Got> call = bed.post(INFER, ROW);
            HttpServerRequest asked = next(bed.asked);
            connections.add(asked.connection());
            asked.response().end(ANSWER);
            assertThat(call.await().headers().get("althing-request-id"))
                    .isEqualTo(asked.getHeader("althing-request-id"));
        }
        assertThat(connections).hasSize(1);
    }

    @Test
    void an_answer_that_is_cut_at_any_byte_is_a_failure_and_never_an_answer() throws Exception {
        Buffer whole = Buffer.buffer(ANSWER);
        for (int cut = 0; cut < whole.length(); cut++) {
            Future<Got> call = bed.post(INFER, ROW);
            HttpServerRequest asked = next(bed.asked);
            asked.response().putHeader("content-length", "" + whole.length()).write(whole.slice(0, cut))
                    .onComplete(_ -> asked.connection().close());

            assertThat(call.await().status()).as("cut at %d", cut).isEqualTo(502);
            assertThat(new JsonObject(call.await().body()).getString("error")).contains("does not answer");
            assertThat(next(bed.seen).failed()).isTrue();
        }
        assertThat(answered(bed.post(INFER, ROW)).body()).isEqualTo(ANSWER);
    }

    @Test
    void a_stream_that_is_cut_at_any_byte_goes_to_the_stable_version_only_before_its_first() throws Exception {
        Buffer whole = Buffer.buffer("ä€😀 and so on");
        var random = new SplittableRandom(109);
        for (int cut = 0; cut <= whole.length(); cut++) {
            // a new rollout has a new circuit breaker
            bed.gateway.apply(TrafficRouterContract.stable(2 + 2L * cut, V1));
            bed.gateway.apply(TrafficRouterContract.canary(3 + 2L * cut, FIRST, 10_000));
            Future<Got> call = bed.post("/raw", "");
            HttpServerRequest asked = next(bed.asked);
            int split = random.nextInt(cut + 1);
            asked.response().setChunked(true).write(whole.slice(0, split)).await();
            if (split < cut) {
                asked.response().write(whole.slice(split, cut)).await();
            }
            asked.connection().close();

            if (cut == 0) {
                assertThat(answered(call).body()).isEqualTo(ANSWER);
                assertThat(call.await().headers().get("althing-fallback")).isEqualTo("failed");
            } else {
                assertThat(call.await().body()).isEqualTo(whole.getBuffer(0, cut).appendString(BROKEN).toString());
            }
            assertThat(next(bed.seen).failed()).as("cut at %d", cut).isTrue();
            assertThat(bed.asked).isEmpty();
        }
    }

    @Test
    void a_server_that_stalls_in_the_middle_loses_its_connection_and_the_caller_is_told() throws Exception {
        bed.install(V1, Duration.ofMillis(500), Credentials.NONE, ServerProcess.FOREIGN);
        for (String path : List.of(INFER, "/raw")) {
            Future<Got> call = bed.post(path, ROW);
            var closed = new CompletableFuture<Void>();
            next(bed.asked).response().closeHandler(closed::complete).setChunked(true).write("{");

            assertThat(call.await().status() + call.await().body())
                    .startsWith(path.equals(INFER) ? "504{\"error\"" : "200{" + BROKEN);
            assertThat(closed).succeedsWithin(PATIENT);
            assertThat(next(bed.seen).failed()).isTrue();
        }
    }

    @Test
    void an_answer_that_announces_more_than_there_is_memory_for_is_not_read() throws Exception {
        Future<Got> call = bed.post(INFER, ROW);
        next(bed.asked).response().putHeader("content-length", "10000000000").write("{");

        assertThat(call.await().status()).isEqualTo(502);
        assertThat(call.await().body()).contains("longer than");
    }

    @Test
    void a_caller_who_reads_nothing_holds_up_the_server_and_nobody_else() throws Exception {
        var written = new AtomicLong();
        var closed = new CompletableFuture<Void>();
        try (Socket unread = caller("/raw", 0, "")) {
            HttpServerResponse stream = next(bed.asked).response().setChunked(true).closeHandler(closed::complete);
            flood(stream, written);
            long before;
            do {
                before = written.get();
                for (int i = 0; i < 20; i++) {
                    assertThat(answered(bed.post(INFER, ROW)).status()).isEqualTo(200);
                }
                assertThat(written).as("what the sockets hold").hasValueLessThan(64 << 20);
            } while (written.get() > before);

            unread.getInputStream().skipNBytes(written.get() + (1 << 20));
        }
        assertThat(closed).succeedsWithin(PATIENT);
    }

    private static void flood(HttpServerResponse stream, AtomicLong written) {
        stream.write(Buffer.buffer(new byte[1 << 16])).onSuccess(_ -> {
            written.addAndGet(1 << 16);
            flood(stream, written);
        });
    }

    @Test
    void a_caller_who_leaves_before_the_first_byte_cancels_the_work_and_only_arrived() throws Exception {
        var closed = new CompletableFuture<Void>();
        long room = bed.gateway.room().left();
        try (Socket _ = caller("/raw", 2, "{}")) {
            next(bed.asked).response().closeHandler(closed::complete);
        }

        assertThat(closed).succeedsWithin(PATIENT);
        assertThat(next(bed.seen)).matches(request -> !request.counts() && !request.failed());
        assertThat(bed.gateway.room().left()).isEqualTo(room);
    }

    @Test
    void half_a_request_reaches_no_server() throws Exception {
        caller(INFER, ROW.length(), ROW.substring(0, 20)).close();

        assertThat(answered(bed.post(INFER, ROW)).status()).isEqualTo(200);
        assertThat(bed.asked).isEmpty();
        assertThat(bed.seen).hasSize(1);
    }

    @Test
    void over_http_2_a_body_that_is_too_long_ends_no_other_request() throws Exception {
        HttpClientAgent http2 = bed.vertx.createHttpClient(
                new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
        Future<Got> other = bed.post(http2, INFER, ROW);
        HttpServerRequest asked = next(bed.asked);

        Got refused = bed.post(http2, INFER, "0".repeat(3_000_000)).await();
        asked.response().end(ANSWER);

        assertThat(refused.status()).isEqualTo(413);
        assertThat(refused.body()).contains("longer than 1000000 bytes");
        assertThat(other.await().body()).isEqualTo(ANSWER);
    }

    /** Java's own client asks for that with each first request. */
    @ParameterizedTest
    @CsvSource({"90000, 200", "3000000, 413"})
    void a_caller_may_ask_to_go_on_in_http_2_with_a_long_body(int length, int status) throws Exception {
        try (var java = HttpClient.newHttpClient()) {
            var call = java.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + bed.port + INFER))
                    .POST(HttpRequest.BodyPublishers.ofString(ROW + " ".repeat(length))).build(),
                    HttpResponse.BodyHandlers.ofString());
            if (status == 200) {
                next(bed.asked).response().end(ANSWER);
            }

            assertThat(call.get(30, TimeUnit.SECONDS).statusCode()).isEqualTo(status);
        }
    }

    @Test
    void a_body_of_many_slices_reaches_the_server_as_it_is() throws Exception {
        String body = picture(NUMBERS).replace(",0.5", " ".repeat(70) + ",0.25");
        Future<Got> call = bed.post(INFER, body);
        HttpServerRequest asked = next(bed.asked);
        asked.response().end(ANSWER);

        assertThat(bed.lastBody.toString().equals(body)).isTrue();
        assertThat(call.await().status()).isEqualTo(200);
    }

    private static String picture(String numbers) {
        return json(
                "{'inputs':[{'data':[" + numbers + "],'name':'x','datatype':'FP32','shape':[1,10000]}],'id':'seven'}");
    }

    @Test
    void a_long_request_keeps_its_id_and_its_prediction() throws Exception {
        assertThat(answered(bed.post(INFER, picture(NUMBERS))).status()).isEqualTo(200);

        RequestOutcome request = next(bed.seen);
        assertThat(request.name()).contains("seven");
        assertThat(request.prediction()).contains("süß");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"|502", ",1|400", ",x|400", "]|400"})
    void a_long_request_that_its_server_fails_counts_only_if_it_is_well_formed(@Nullable String more, int status)
            throws Exception {
        Future<Got> call = bed.post(INFER, picture(NUMBERS + Objects.requireNonNullElse(more, "")));
        next(bed.asked).response().setStatusCode(500).end("ValueError");

        assertThat(call.await().status()).isEqualTo(status);
        assertThat(bed.seen).filteredOn(RequestOutcome::failed).hasSize(status == 502 ? 1 : 0);
    }

    @Test
    void no_number_in_the_answer_to_a_long_request_that_lacks_one_is_the_callers_fault() throws Exception {
        Future<Got> call = bed.post(INFER, picture(NUMBERS.replaceFirst("0.5", "null")));
        next(bed.asked).response().end(json("{'outputs':[{'name':'y','datatype':'FP32','shape':[1],'data':[null]}]}"));

        assertThat(call.await().status()).isEqualTo(400);
        assertThat(next(bed.seen).counts()).isFalse();
    }

    @Test
    void a_version_that_is_installed_anew_takes_new_requests_and_the_former_ends_after_its_last() throws Exception {
        var ended = new CompletableFuture<Void>();
        bed.install(V1, PATIENT, Credentials.NONE, new ServerProcess() {
            @Override
            public boolean restarting() {
                return false;
            }

            @Override
            public Optional<String> missing() {
                return Optional.empty();
            }

            @Override
            public void close() {
                ended.complete(null);
            }
        });
        Future<Got> running = bed.post(INFER, ROW);
        HttpServerRequest first = next(bed.asked);

        bed.install(V1, PATIENT, () -> Map.of("authorization", "Bearer of-the-agent"), ServerProcess.FOREIGN);
        Future<Got> later = bed.post(INFER, ROW);
        HttpServerRequest second = next(bed.asked);
        second.response().setStatusCode(401).end();

        assertThat(first.headers().getAll("authorization")).containsExactly("Bearer of-the-caller");
        assertThat(second.headers().getAll("authorization")).containsExactly("Bearer of-the-agent");
        assertThat(later.await().status()).as("the agent's credentials are not the caller's fault").isEqualTo(502);
        assertThat(ended).isNotDone();
        first.response().end(ANSWER);
        assertThat(running.await().status()).isEqualTo(200);
        assertThat(ended).succeedsWithin(PATIENT);
    }

    @Test
    void a_probation_judges_streams_without_asking_the_previous_version_too() throws Exception {
        var probation = new OnProbation(V1, V2, new ProbationEvidence(new Boundary.Absolute(new BigDecimal("0.01"))));
        bed.gateway.probation(DIGITS, Optional.of(probation));
        for (boolean breaks : List.of(true, false, true)) {
            Future<Got> call = bed.post("/raw", "");
            HttpServerRequest asked = next(bed.asked);
            assertThat(asked.path()).isEqualTo("/" + V1);
            asked.response().setChunked(true).write("half")
                    .compose(_ -> breaks ? asked.connection().close() : asked.response().end());
            assertThat(call.await().body()).isEqualTo(breaks ? "half" + BROKEN : "half");
        }

        assertThat(probation.read(ProbationEvidence::pairs).pairs()).isEqualTo("0+");
        assertThat(bed.asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 1_000})
    void a_wish_for_h2c_is_answered_in_http_1_1_however_its_bytes_arrive(int piece) throws IOException {
        byte[] wish = """
                PUT /v2/health/live HTTP/1.1
                Host: a
                Connection: Upgrade, HTTP2-Settings
                Upgrade: h2c
                HTTP2-Settings: AAMAAABk

                GET /v2/health/live HTTP/1.1
                Host: a
                Connection: close

                """.replace("\n", "\r\n").getBytes(StandardCharsets.US_ASCII);
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), bed.port)) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) PATIENT.toMillis());
            for (int at = 0; at < wish.length; at += piece) {
                socket.getOutputStream().write(wish, at, Math.min(piece, wish.length - at));
            }

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 405").contains("HTTP/1.1 200");
        }
    }
}
