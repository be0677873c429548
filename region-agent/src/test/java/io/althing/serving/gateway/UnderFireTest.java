package io.althing.serving.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both ports of a gateway before callers who mean no good. {@code -Dfire.requests=20000} sends more. */
class UnderFireTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final VersionId V1 = new VersionId("v1");
    private static final int REQUESTS = Integer.getInteger("fire.requests", 4_000);
    private static final int CALLERS = 8;
    /** Overloaded, too slow, and no HTTP/1. */
    private static final List<Integer> FAIR = List.of(503, 504, 501, 505);
    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: *[0-9]*");

    private final Vertx vertx = Vertx.vertx();
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(10), 10_000),
            System::nanoTime);
    private final Gateway gateway = new Gateway(Gateways.settings(Duration.ofSeconds(2)),
            new GatewayParts(vertx, new FakeModels(), new MemoryFences(), telemetry, telemetry,
                    GatewayParts.Chance.system(), Optional.of(() -> "")));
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
        vertx.close().await();
    }

    private static List<byte[]> whole() throws Exception {
        List<byte[]> requests = new ArrayList<>();
        Path clients = Path.of(UnderFireTest.class.getResource("/outside/requests/clients").toURI());
        try (Stream<Path> files = Files.list(clients)) {
            for (Path file : files.sorted().toList()) {
                requests.add(Files.readAllBytes(file));
            }
        }
        for (Map.Entry<String, String> told : Map.of("/v1/feedback",
                "{\"model\":\"digits\",\"requestId\":\"a1\",\"label\":7,\"values\":{\"revenue\":1.5}}", "/v1/telemetry",
                "{\"model\":\"digits\",\"observations\":[{\"requestId\":\"a1\",\"version\":\"v1\",\"arm\":\"stable\","
                        + "\"failed\":false,\"millis\":5}]}",
                "/v2/models/digits/versions/v1/infer", question()).entrySet()) {
            requests.add(post(told.getKey(), told.getValue()));
        }
        return requests;
    }

    private static String question() {
        return "{\"inputs\":[{\"name\":\"input\",\"shape\":[1,64],\"datatype\":\"FP32\",\"data\":"
                + Arrays.toString(new float[64]) + "}]}";
    }

    private static byte[] post(String path, String body) {
        return ("POST " + path + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nAuthorization: Bearer "
                + Gateways.OPERATIONS.token().shown() + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** A request with some of its bytes changed, lost or repeated. */
    private static byte[] bent(byte[] request, SplittableRandom dice) {
        var text = new StringBuilder(new String(request, StandardCharsets.ISO_8859_1));
        for (int i = dice.nextInt(4); i > 0 && text.length() > 40; i--) {
            int at = dice.nextInt(text.length() - 20);
            switch (dice.nextInt(5)) {
                case 0 -> text.setCharAt(at, (char) dice.nextInt(256));
                case 1 -> text.delete(at, at + 1 + dice.nextInt(20));
                case 2 -> text.insert(at, text.substring(at, at + 20));
                case 3 ->
                    text.insert(at, List.of("9".repeat(400), "null", "[[[[", "\u0000", "-1e999", "\"", "\r\n", "%")
                            .get(dice.nextInt(8)));
                default -> text.insert(at, text.substring(at).repeat(dice.nextInt(3)));
            }
        }
        int body = text.indexOf("\r\n\r\n") + 4;
        String length = "Content-Length: " + (text.length() - body);
        return (dice.nextInt(20) == 0 ? text.toString() : LENGTH.matcher(text).replaceFirst(length))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The status, or 0 if the gateway ended the connection without a word, or waits for more. */
    private static int status(int port, byte[] request, int patience) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port);
                InputStream in = socket.getInputStream()) {
            socket.setSoTimeout(patience);
            socket.getOutputStream().write(request);
            var line = new StringBuilder();
            for (int next = in.read(); next >= 0 && next != '\r'; next = in.read()) {
                line.append((char) next);
            }
            return line.isEmpty() ? 0 : Integer.parseInt(line.toString().split(" ", 3)[1]);
        } catch (SocketException | SocketTimeoutException closed) {
            return 0;
        }
    }

    @Test
    void no_request_is_answered_with_a_fault_of_the_gateway_and_users_are_served_on() throws Exception {
        List<byte[]> requests = whole();
        List<Integer> ports = List.of(users, gateway.operationsPort().orElseThrow());
        var statuses = new ConcurrentSkipListMap<Integer, Integer>();
        try (ExecutorService callers = Executors.newFixedThreadPool(CALLERS)) {
            List<Callable<Boolean>> all = new ArrayList<>();
            for (int caller = 0; caller < CALLERS; caller++) {
                var dice = new SplittableRandom(caller);
                all.add(() -> {
                    for (int i = 0; i < REQUESTS / CALLERS; i++) {
                        byte[] request = bent(requests.get(dice.nextInt(requests.size())), dice);
                        int status = status(ports.get(dice.nextInt(2)), request, 150);
                        statuses.merge(status, 1, Integer::sum);
                        assertThat(status < 500 || FAIR.contains(status))
                                .as(() -> status + " to " + new String(request, StandardCharsets.ISO_8859_1)).isTrue();
                    }
                    return true;
                });
            }
            for (Future<Boolean> one : callers.invokeAll(all)) {
                assertThat(one.get()).isTrue();
            }
        }
        System.out.println("answers by status, 0 for none: " + statuses);
        assertThat(statuses).containsKeys(200, 400, 401, 404);
        assertThat(status(users, post("/v2/models/digits/infer", question()), 20_000)).isEqualTo(200);
    }

    @Test
    void a_thousand_bodies_that_never_come_to_an_end_hold_up_nobody() throws Exception {
        byte[] half = "POST /v2/models/digits/infer HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n{"
                .getBytes(StandardCharsets.ISO_8859_1);
        List<Socket> open = new ArrayList<>();
        try {
            for (int i = 0; i < 1_000; i++) {
                var socket = new Socket(InetAddress.getLoopbackAddress(), users);
                open.add(socket);
                socket.getOutputStream().write(half);
            }
            long[] took = new long[200];
            for (int i = 0; i < took.length; i++) {
                long began = System.nanoTime();
                assertThat(status(users, post("/v2/models/digits/infer", question()), 20_000)).isEqualTo(200);
                took[i] = System.nanoTime() - began;
            }
            Arrays.sort(took);
            System.out.println(
                    "beside 1,000 half bodies: p50 " + took[100] / 1_000 + " µs, p99 " + took[198] / 1_000 + " µs");
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }
}
