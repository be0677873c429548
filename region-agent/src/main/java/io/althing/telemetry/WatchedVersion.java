package io.althing.telemetry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.LabelMatch;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.meter.Series;
import io.althing.watch.VersionWatch;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A version's {@link VersionWatch} for several threads, with {@code althing_labels_total}. Most requests of a busy version take no lock. */
public final class WatchedVersion {
    private static final double NANOS = 1e6;
    private static final double MICROS = 1e3;

    private final VersionWatch watch;
    private final Series right;
    private final Series wrong;
    private final OldRequests old = new OldRequests();
    /** Requests are sampled only once a label has come that found none. */
    private boolean sampling;
    private Runnable news = () -> {};
    private volatile boolean sated;
    private volatile long lastRequest;

    /** @param models how many are watched */
    WatchedVersion(ModelName model, VersionId version, VersionWatch watch, MeterRegistry meters, int models) {
        this.watch = watch;
        Function<String, Series> labels = result -> new Series(models, () -> Counter.builder("althing.labels")
                .tags("model", model.value(), "version", version.value(), "result", result)
                .description("Labels, by whether the prediction was right or wrong. Labels: model, version, result.")
                .register(meters));
        this.right = labels.apply("right");
        this.wrong = labels.apply("wrong");
    }

    boolean sated() {
        return sated;
    }

    synchronized void request(RequestOutcome request, long now) {
        lastRequest = now;
        news.run();
        watch.request(request.unit(), request.counts() ? request.failed() : unanswered(request),
                request.worked() / NANOS, request.prediction(), now);
        sated = watch.sated();
        if (sampling && !request.failed()) {
            request.prediction().ifPresent(prediction -> old.offer(request.name().orElse(request.requestId()),
                    new OldRequests.Request(user(request.unit(), request.requestId()), prediction, now)));
        }
    }

    /** Whether the caller got no answer through no fault of their own. That is an error even where a rollout blames no version, as under overload. */
    static boolean unanswered(RequestOutcome request) {
        return request.servedBy().isEmpty() && !request.part().refused();
    }

    /** A request that names no user has its id in that place. */
    static Optional<String> user(String unit, String requestId) {
        return Optional.of(unit).filter(_ -> !unit.equals(requestId) && !unit.equals("request " + requestId));
    }

    /** Counts what a metrics server has seen. */
    public synchronized void scraped(ArmWindow seen, long now) {
        Map<Double, Long> latencies = seen.latencies().stream()
                .collect(Collectors.toMap(each -> each.micros() / MICROS, ArmWindow.LatencyCount::count, Long::sum));
        watch.requests(seen.requests(), seen.errors(), latencies, now);
        news.run();
    }

    /** When the agent itself last counted a request, in milliseconds since the epoch. */
    public long lastRequest() {
        return lastRequest;
    }

    synchronized void label(OldRequests.Request request, String label, long now) {
        LabelMatch match = LabelMatch.of(request.prediction(), label);
        if (match != LabelMatch.INCOMPARABLE) {
            (match == LabelMatch.RIGHT ? right : wrong).increment();
            watch.label(request.user(), match == LabelMatch.WRONG, request.asked(), now);
            news.run();
        }
    }

    /** Takes a request out of the sample. */
    synchronized Optional<OldRequests.Request> old(String id, boolean needed) {
        sampling |= needed;
        return old.take(id);
    }

    /** @param then is called whenever something is counted, on any thread */
    public synchronized void onNews(Runnable then) {
        news = then;
    }

    /** Uses the watch while nobody else does. */
    public synchronized <T> T with(Function<VersionWatch, T> use) {
        T result = use.apply(watch);
        sated = watch.sated();
        return result;
    }

    void remove(MeterRegistry meters) {
        right.remove(meters);
        wrong.remove(meters);
    }
}
