package io.althing.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.client.Endpoints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** A region's API that gives fixed answers and remembers what it was asked. An answer names only the fields that matter: see {@link WholeAnswers}. */
public final class FakeRegion implements AutoCloseable {
    /** The connection ends without one. */
    static final int NO_ANSWER = 0;
    /** An event stream that stays open and says nothing. */
    public static final int SILENT_STREAM = 1;
    /** A body that comes without a content type, as a proxy's may. */
    public static final String UNTYPED = "of a proxy";
    /** Neither a body nor a content type. */
    public static final String BLANK = "blank";
    /** What a client asks since this region does not name itself; not remembered unless it has an answer. */
    static final String NO_ROUTE = "GET /v1/no-such-route";
    private static final int KEPT = 1 << 16;

    private final HttpServer server;
    private final Map<String, Reply> replies = new ConcurrentHashMap<>();
    private final Map<String, Reply> once = new ConcurrentHashMap<>();
    public final Queue<Asked> asked = new ConcurrentLinkedQueue<>();
    public final String name;
    /** How old it says its answers are. */
    public volatile long stalenessMillis;
    volatile long retryAfterSeconds;
    public volatile Delay beforeAnswer = () -> {};

    /** One request as it came. */
    public record Asked(String line, String key, String ifMatch, String authorization, String lastEvent,
            String deadline, String body) {}

    public interface Delay {
        void pass() throws InterruptedException;
    }

    private record Reply(int status, String json) {}

    public FakeRegion(String name) throws IOException {
        this.name = name;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
        answer("GET /v1/audit/archive", 200, "{\"cold\": 0}");
    }

    public FakeRegion answer(String line, int status, String json) {
        replies.put(line, new Reply(status, json));
        return this;
    }

    /** What the next such request gets, before the answers that stay. */
    public FakeRegion answerOnce(String line, int status, String json) {
        once.put(line, new Reply(status, json));
        return this;
    }

    /** A cluster of these regions. */
    public static Endpoints endpoints(FakeRegion... regions) {
        return new Endpoints("test", Stream.of(regions).map(FakeRegion::endpoint).toList(), Optional.empty(),
                Optional.empty());
    }

    public Endpoints.RegionEndpoint endpoint() {
        URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return new Endpoints.RegionEndpoint(name, base, base, Optional.empty(), 0, 0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        String line = exchange.getRequestMethod() + " " + WholeAnswers.shortIds(whole(exchange.getRequestURI()));
        if (replies.containsKey(line) && replies.get(line).status() == SILENT_STREAM) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
            return;
        }
        try (exchange) {
            if (line.equals(NO_ROUTE) && !replies.containsKey(line)) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            String body = new String(exchange.getRequestBody().readNBytes(KEPT), StandardCharsets.UTF_8);
            exchange.getRequestBody().skip(Long.MAX_VALUE);
            asked.add(new Asked(line, header(exchange, "Idempotency-Key"), header(exchange, "If-Match"),
                    header(exchange, "Authorization"), header(exchange, "Last-Event-ID"),
                    header(exchange, "Althing-Deadline-Ms"), body));
            beforeAnswer.pass();
            Reply reply = Optional.ofNullable(once.remove(line)).orElseGet(
                    () -> replies.getOrDefault(line, new Reply(404, "{\"title\":\"nothing at " + line + "\"}")));
            if (reply.status() == NO_ANSWER) {
                return;
            }
            String json = reply.status() < 300 ? WholeAnswers.to(line, reply.json()) : reply.json();
            byte[] bytes = json.equals(BLANK) ? new byte[0] : json.getBytes(StandardCharsets.UTF_8);
            if (!reply.json().equals(UNTYPED) && !reply.json().equals(BLANK)) {
                exchange.getResponseHeaders().set("Content-Type",
                        reply.json().startsWith("<html>") ? "text/html" : "application/json");
            }
            exchange.getResponseHeaders().set("Althing-Staleness-Ms", Long.toString(stalenessMillis));
            exchange.getResponseHeaders().set("Retry-After", Long.toString(retryAfterSeconds));
            exchange.sendResponseHeaders(reply.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Without the parameters that only shorten an answer: the whole one serves, too. */
    private static String whole(URI address) {
        return address.toString().replaceAll("(?<=[?&])(models|quiet|names)=[^&]*&?", "").replaceFirst("[?&]$", "");
    }

    private static String header(HttpExchange exchange, String name) {
        String value = exchange.getRequestHeaders().getFirst(name);
        return value == null ? "" : value;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
