package io.althing.telemetry.meter;

import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ArmKey;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The meters of one version in one arm. Its histograms are 200 series, so a quiet one can do without them. Safe for use by several threads. */
final class ArmMeters {
    /** With so many requests since the last {@link #review}, it is not quiet. */
    private static final int BUSY = 10;
    /** Above the longest time that a request may take. */
    private static final Duration LAST_BUCKET = Duration.ofSeconds(70);
    /** Small models answer within a fraction of a millisecond. */
    private static final Duration FIRST_BUCKET = Duration.ofNanos(10_000);
    /** The first edge of the callers' latency. The default query falls back on those buckets edge by edge, so the version's own time needs each. */
    private static final Duration CALLERS_FIRST_BUCKET = Duration.ofMillis(1);

    private final MeterRegistry meters;
    private final Tags tags;
    private final Counter requests;
    private final Counter errors;
    private final Counter refused;
    private final TokenMeters tokens;
    private volatile @Nullable Histograms histograms;
    private volatile double reviewedAt;
    private boolean removed;

    private record Histograms(Timer latency, Timer answering) {}

    ArmMeters(MeterRegistry meters, ArmKey key) {
        this.meters = meters;
        this.tags = Tags.of("model", key.model().value(), "version", key.version().value(), "arm", key.armWord());
        this.requests = Counter.builder("althing.gateway.requests").tags(tags)
                .description("Requests that a version answered or failed. Labels: model, version, arm.")
                .register(meters);
        this.errors = Counter.builder("althing.gateway.errors").tags(tags)
                .description("Requests that a version failed, even if the stable version answered in its place."
                        + " Labels: model, version, arm.")
                .register(meters);
        this.refused = Counter.builder("althing.gateway.refused").tags(tags)
                .description("Requests that got 400 as the caller's mistake, which is no failure of a version."
                        + " Labels: model, version, arm.")
                .register(meters);
        this.tokens = new TokenMeters(meters, tags);
    }

    void answered(RequestOutcome request, boolean compared) {
        if (request.part().refused()) {
            refused.increment();
        }
        if (!request.counts()) {
            return;
        }
        requests.increment();
        if (request.failed()) {
            errors.increment();
        }
        tokens.count(request.metrics().values());
        if (histograms == null && busy()) {
            time();
        }
        Histograms own = histograms;
        if (own != null) {
            own.latency().record(request.nanos(), TimeUnit.NANOSECONDS);
            if (compared) {
                own.answering().record(request.worked(), TimeUnit.NANOSECONDS);
            }
        }
    }

    private boolean busy() {
        return requests.count() - reviewedAt >= BUSY;
    }

    /** It has its histograms from now on. */
    synchronized void time() {
        if (histograms != null || removed) {
            return;
        }
        Timer latency = Timer.builder("althing.gateway.latency").tags(tags)
                .description("The time that callers wait for an answer, or for a stream's first token."
                        + " Labels: model, version, arm.")
                .publishPercentileHistogram()
                .maximumExpectedValue(LAST_BUCKET)
                .register(meters);
        Timer answering = Timer.builder("althing.gateway.answering").tags(tags)
                .description("The version's own part of the latency, without time in queues and without quick"
                        + " failures. Its buckets go from 0.01 ms to 70 s. Labels: model, version, arm.")
                .publishPercentileHistogram()
                .minimumExpectedValue(FIRST_BUCKET).serviceLevelObjectives(CALLERS_FIRST_BUCKET)
                .maximumExpectedValue(LAST_BUCKET)
                .register(meters);
        histograms = new Histograms(latency, answering);
    }

    /**
     * Takes the histograms away if it has been quiet since the last time.
     *
     * @param needed whether they stay all the same
     */
    synchronized void review(boolean needed) {
        if (!needed && !busy()) {
            untime();
        }
        reviewedAt = requests.count();
    }

    private void untime() {
        Histograms own = histograms;
        histograms = null;
        if (own != null) {
            Stream.of(own.latency(), own.answering()).forEach(meters::remove);
        }
    }

    synchronized void remove() {
        removed = true;
        untime();
        Stream.of(requests, errors, refused).forEach(meters::remove);
        tokens.remove();
    }
}
