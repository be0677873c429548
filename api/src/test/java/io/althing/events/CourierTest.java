package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class CourierTest {
    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");
    private static final byte[] KEY = "a key of 24 bytes or so.".getBytes(StandardCharsets.UTF_8);
    private static final WebhookMessages.Letter LETTER = new WebhookMessages.Letter("town.7.0", "application/json",
            new byte[]{'{',
                    '}'});

    private final HttpClient http = HttpClient.newHttpClient();
    private final Courier courier = new Courier(http, () -> NOON);
    private final BlockingQueue<Headers> received = new LinkedBlockingQueue<>();
    private HttpServer receiver;

    @BeforeEach
    void start() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.start();
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
        http.shutdownNow();
    }

    private Courier.Answer answerTo(int status, Map<String, String> headers, String said) throws Exception {
        String path = "/" + status + "/" + received.size();
        receiver.createContext(path, exchange -> answer(exchange, status, headers, said));
        return courier.bring(webhook(path, "whsec_" + Base64.getEncoder().encodeToString(KEY)), LETTER);
    }

    private void answer(HttpExchange exchange, int status, Map<String, String> headers, String said)
            throws IOException {
        received.add(exchange.getRequestHeaders());
        exchange.getRequestBody().readAllBytes();
        headers.forEach(exchange.getResponseHeaders()::set);
        byte[] body = said.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Webhook webhook(String path, String secret) {
        return new Webhook("ours", URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + path),
                Format.CLOUDEVENTS, List.of(), Optional.of(SharedSecret.of(secret)), true);
    }

    @Test
    void a_refusal_for_good_tells_what_the_receiver_said() throws Exception {
        assertThat(answerTo(204, Map.of(), "")).isEqualTo(new Courier.Answer.Taken());
        for (int status : List.of(400, 410, 413, 422)) {
            assertThat(answerTo(status, Map.of(), "{\"errors\":\n [\"no summary\"]}" + "x".repeat(10_000)))
                    .isInstanceOfSatisfying(Courier.Answer.Never.class,
                            never -> assertThat(never.why()).hasSizeLessThan(400)
                                    .startsWith("127.0.0.1 answers " + status + ": {\"errors\": [\"no summary\"]}"));
        }
    }

    @Test
    void an_address_that_is_unknown_for_now_may_be_set_up_still() throws Exception {
        assertThat(answerTo(404, Map.of(), "")).isInstanceOf(Courier.Answer.HardlyEver.class);
        assertThat(answerTo(401, Map.of(), "")).as("the secret can be mended")
                .isInstanceOf(Courier.Answer.NotNow.class);
        assertThat(answerTo(500, Map.of(), "")).isInstanceOf(Courier.Answer.NotNow.class);
    }

    @Test
    void a_receiver_says_when_to_come_again() throws Exception {
        assertThat(answerTo(429, Map.of("Retry-After", "30"), ""))
                .isEqualTo(new Courier.Answer.NotNow("127.0.0.1 answers 429", Duration.ofSeconds(30)));
        assertThat(answerTo(503, Map.of("Retry-After", "Sun, 20 Dec 2026 12:02:00 GMT"), ""))
                .isEqualTo(new Courier.Answer.NotNow("127.0.0.1 answers 503", Duration.ofMinutes(2)));
        assertThat(answerTo(503, Map.of("Retry-After", "soon"), ""))
                .isEqualTo(new Courier.Answer.NotNow("127.0.0.1 answers 503", Duration.ZERO));
    }

    @Test
    void a_receiver_that_moved_is_named_but_not_its_path_which_may_be_secret() throws Exception {
        assertThat(answerTo(308, Map.of("Location", "https://new.example.com/T000/XXXX"), ""))
                .isEqualTo(new Courier.Answer.NotNow("127.0.0.1 answers 308 and has moved to https://new.example.com;"
                        + " put the new address into the webhook's 'url'", Duration.ZERO));
    }

    @Test
    void an_answer_that_never_ends_counts_by_its_status() throws Exception {
        receiver.createContext("/cut", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('x');
            exchange.getResponseBody().flush();
            exchange.close();
        });
        assertThat(courier.bring(webhook("/cut", "text"), LETTER)).isEqualTo(new Courier.Answer.Taken());
    }

    @Test
    void a_204_counts_although_it_announces_a_body() throws Exception {
        assertThat(answerTo(204, Map.of("Transfer-Encoding", "chunked"), "")).isEqualTo(new Courier.Answer.Taken());
        assertThat(answerTo(204, Map.of("Content-Length", "4"), "")).isEqualTo(new Courier.Answer.Taken());
    }

    @Test
    void a_receiver_that_quotes_the_secret_or_the_login_does_not_bring_it_into_the_log() throws Exception {
        receiver.createContext("/", exchange -> answer(exchange, 401, Map.of(), "-".repeat(270)
                + exchange.getRequestHeaders().getOrDefault("Authorization", List.of("")).getFirst()
                + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
        URI address = webhook("/", "unused").address();
        Optional<SharedSecret> secret = Optional.of(SharedSecret.of("hunter2".repeat(9)));

        assertThat(courier.bring(new Webhook("a", address, Format.ALERTMANAGER, List.of(), secret, true), LETTER)
                .toString()).contains("-Bearer …").doesNotContain("hunter");
        assertThat(courier.bring(new Webhook("b", address, Format.PAGERDUTY, List.of(), secret, true), LETTER)
                .toString()).contains("routing_key\":\"…").doesNotContain("hunter");
        assertThat(courier.bring(new Webhook("c", URI.create("http://ada:p%40ss@" + address.getAuthority()),
                Format.SLACK, List.of(), Optional.empty(), true), LETTER).toString()).contains("-Basic …")
                .doesNotContain("YWRh");
    }

    @Test
    void a_secret_without_its_prefix_signs_as_the_libraries_read_it_and_as_text() throws Exception {
        String secret = Base64.getEncoder().encodeToString(KEY);
        receiver.createContext("/bare", exchange -> answer(exchange, 204, Map.of(), ""));
        courier.bring(webhook("/bare", secret), LETTER);
        assertThat(received.take().getFirst("webhook-signature").split(" ")).containsExactly(signed(KEY),
                signed(secret.getBytes(StandardCharsets.UTF_8)));
        courier.bring(webhook("/bare", "whsec_" + secret), LETTER);
        assertThat(received.take().getFirst("webhook-signature")).isEqualTo(signed(KEY));
        courier.bring(webhook("/bare", "plain words!"), LETTER);
        assertThat(received.take().getFirst("webhook-signature"))
                .isEqualTo(signed("plain words!".getBytes(StandardCharsets.UTF_8)));
    }

    private static String signed(byte[] key) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(
                ("town.7.0." + NOON.getEpochSecond() + ".{}").getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void user_and_password_of_the_address_reach_the_receiver() throws Exception {
        receiver.createContext("/", exchange -> answer(exchange, 302, Map.of("Location", "/new"), ""));
        URI address = URI.create("http://ada:p%40ss@127.0.0.1:" + receiver.getAddress().getPort() + "/");
        Courier.Answer answer = courier
                .bring(new Webhook("ours", address, Format.ALERTMANAGER, List.of(), Optional.empty(), true), LETTER);
        assertThat(received.take().get("Authorization")).containsExactly("Basic YWRhOnBAc3M=");
        assertThat(answer.toString()).contains("has moved").doesNotContain("ada:");
    }

    @Test
    void a_receiver_that_quotes_the_path_does_not_bring_it_into_the_log() throws Exception {
        assertThat(answerTo(404, Map.of(), "Cannot POST /404/0"))
                .isEqualTo(new Courier.Answer.HardlyEver("127.0.0.1 answers 404: Cannot POST /…", Duration.ZERO));
    }

    @Test
    void a_secret_that_no_header_can_hold_stays_out_of_the_log() throws Exception {
        var pasted = new Webhook("alerts", webhook("/", "key").address(), Format.ALERTMANAGER, List.of(),
                Optional.of(SharedSecret.of("hunter2" + Character.toString(0x200b))), true);

        assertThat(courier.bring(pasted, LETTER).toString()).contains("character").doesNotContain("hunter2");
    }

    @Test
    void a_letter_that_waited_goes_to_PagerDuty_with_the_key_of_now(@TempDir Path data) throws Exception {
        var bodies = new LinkedBlockingQueue<String>();
        receiver.createContext("/enqueue", exchange -> {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            answer(exchange, 503, Map.of(), "");
        });
        Path key = Files.writeString(data.resolve("pager.key"), "former");
        var pager = new Webhook("pager", webhook("/enqueue", "unused").address(), Format.PAGERDUTY, List.of(),
                Optional.of(SharedSecret.in(key)), true);

        courier.bring(pager, LETTER);
        Files.writeString(key, "new");
        courier.bring(pager, LETTER);

        assertThat(bodies).containsExactly("{\"routing_key\":\"former\"}", "{\"routing_key\":\"new\"}");
    }

    @Test
    void a_secret_path_stays_hidden_where_the_answer_is_cut() throws Exception {
        String path = "/hooks/9x8y7z6w5v4u3t2s1r0qponmlk";
        receiver.createContext(path, exchange -> answer(exchange, 404, Map.of(), "-".repeat(280) + path));
        assertThat(courier.bring(webhook(path, "secret"), LETTER).toString()).contains("-/…").doesNotContain("9x8y");
    }
}
