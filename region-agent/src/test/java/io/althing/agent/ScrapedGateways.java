package io.althing.agent;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.agent.plan.AgentTime;
import io.althing.canary.Arm;
import io.althing.telemetry.PrometheusSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** A Prometheus that scrapes the gateways of a region, on the clock of their users. */
final class ScrapedGateways implements AutoCloseable {
    Duration scrapeInterval = Duration.ZERO;
    boolean latencies = true;
    boolean countsStable = true;
    /** Whether the last scrape failed, so that the server has no series. */
    volatile boolean down;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer server;
    private final long[] requests = new long[Arm.values().length];
    private volatile long[] scraped = requests.clone();
    private long scrapedAt;

    ScrapedGateways() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
    }

    void answered(Arm arm, long nanos) {
        requests[arm.ordinal()] += arm == Arm.CANARY || countsStable ? 1 : 0;
        if (nanos - scrapedAt >= scrapeInterval.toNanos()) {
            scrapedAt = nanos;
            scraped = requests.clone();
        }
    }

    Observations beside(Observations own, LongSupplier nanos) {
        var settings = PrometheusSource.Settings
                .ofGateway(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
        return new PrometheusObservations(new PrometheusObservations.Parts(own,
                new PrometheusSource(settings, http, InstantSource.system()),
                Observations.Counting.REQUESTS_OF_KNOWN_UNITS, () -> new AgentTime(nanos.getAsLong(), Instant.EPOCH),
                Runnable::run));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        long count = scraped[(query.contains("canary") ? Arm.CANARY : Arm.STABLE).ordinal()];
        String series = down || query.contains("errors") || (query.contains("bucket") && !latencies)
                ? ""
                : "{'metric':{" + (query.contains("bucket") ? "'le':'0.01'" : "") + "},'value':[1,'" + count + "']}";
        byte[] body = ("{'data':{'resultType':'vector','result':[" + series + "]}}").replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        // on a connection that stays open, each answer would wait for a delayed acknowledgement
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        http.shutdownNow();
        server.stop(0);
    }
}
