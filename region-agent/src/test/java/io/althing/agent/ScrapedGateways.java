package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.Observations;
import io.althing.serving.evidence.Arm;
import io.althing.telemetry.StubPrometheus;
import io.althing.telemetry.prometheus.PrometheusSource;
import io.althing.telemetry.prometheus.Query;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** A Prometheus that scrapes the gateways of a region, on the clock of their users. */
public final class ScrapedGateways implements AutoCloseable {
    public Duration scrapeInterval = Duration.ZERO;
    public boolean latencies = true;
    public boolean countsStable = true;
    boolean countsErrors = true;
    public Observations.Counting counting = Observations.Counting.REQUESTS_OF_KNOWN_UNITS;
    /** Whether the last scrape failed, so that the server has no series. */
    public volatile boolean down;
    /** When the server got its last sample, in seconds; empty while they come. */
    public volatile OptionalLong lastSample = OptionalLong.empty();
    /** How many requests have not arrived in the series of a second, higher bucket; empty if there is only one. */
    public volatile OptionalLong higherBucketLacks = OptionalLong.empty();
    /** What the query of the metric memory_full yields for the canary; without it, the query has no series. */
    public volatile OptionalLong memoryFull = OptionalLong.empty();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final StubPrometheus server = StubPrometheus.serving(this::series);
    private final long[] requests = new long[Arm.values().length];
    private final long[] errors = requests.clone();
    private volatile long[] scraped = requests.clone();
    private volatile long[] scrapedErrors = requests.clone();
    private long scrapedAt;
    private volatile LongSupplier clock = () -> 0;

    void failed(Arm arm) {
        errors[arm.ordinal()] += countsErrors ? 1 : 0;
    }

    public void answered(Arm arm, long nanos) {
        requests[arm.ordinal()] += arm == Arm.CANARY || countsStable ? 1 : 0;
        if (nanos - scrapedAt >= scrapeInterval.toNanos()) {
            scrapedAt = nanos;
            scraped = requests.clone();
            scrapedErrors = errors.clone();
        }
    }

    public Observations beside(Observations own, LongSupplier nanos) {
        clock = nanos;
        var usual = PrometheusSource.Settings.ofGateway(server.address());
        var settings = new PrometheusSource.Settings(usual.server(), usual.requests(), usual.errors(), usual.latency(),
                usual.timeout(), false, Map.of("memory_full", new Query(Optional.empty(), Optional.empty(),
                        Optional.empty(), Optional.of("memory{arm=\"$arm\"}"))));
        return new PrometheusObservations(new PrometheusObservations.Parts(own,
                new PrometheusSource(settings, http, () -> Instant.EPOCH.plusNanos(nanos.getAsLong())),
                counting, () -> new AgentTime(nanos.getAsLong(), Instant.EPOCH),
                Runnable::run));
    }

    private String series(String query) {
        if (query.contains("memory")) {
            return memoryFull.isEmpty()
                    ? ""
                    : "{'metric':{},'value':[1,'" + (query.contains("canary") ? memoryFull.getAsLong() : 0) + "']}";
        }
        long[] counts = query.contains("errors") ? scrapedErrors : scraped;
        long count = query.contains("timestamp(")
                ? lastSample.orElse(Duration.ofNanos(clock.getAsLong()).toSeconds())
                : counts[(query.contains("canary") ? Arm.CANARY : Arm.STABLE).ordinal()];
        return down || (query.contains("errors") && count == 0) || (query.contains("bucket") && !latencies)
                ? ""
                : "{'metric':{" + (query.contains("bucket") ? "'le':'0.01'" : "") + "},'value':[1,'" + count + "']}"
                        + (query.contains("bucket") && higherBucketLacks.isPresent()
                                ? ",{'metric':{'le':'1'},'value':[1,'" + (count - higherBucketLacks.getAsLong()) + "']}"
                                : "");
    }

    @Override
    public void close() {
        http.shutdownNow();
        server.close();
    }
}
