package io.althing.telemetry.meter;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gateway's meters. A version's own time is taken with {@link Thinning} and without {@link QuickFailures}. A language model also has {@link TokenMeters}.
 * Testers count as {@code explicit}, for they choose their version. Rollouts are not a tag, and of the versions that are no longer loaded only each model's last has
 * series, so that their number stays small.
 */
public final class TrafficMeters implements TrafficObserver {
    /** Above the longest time that a request may take. */
    private static final Duration LAST_BUCKET = Duration.ofSeconds(70);
    /** Small models answer within a fraction of a millisecond. */
    private static final Duration FIRST_BUCKET = Duration.ofNanos(10_000);
    /** The first edge of the callers' latency. The default query falls back on those buckets edge by edge, so the version's own time needs each. */
    private static final Duration CALLERS_FIRST_BUCKET = Duration.ofMillis(1);

    /** Not {@code region}, which many scrape configurations set themselves. */
    public static final String REGION = "althing_region";

    private final MeterRegistry meters;
    private final Map<ArmKey, ArmMeters> arms = new ConcurrentHashMap<>();
    /** An arm has the same meters in all its rollouts. */
    private final Set<ArmKey> counted = ConcurrentHashMap.newKeySet();
    private final Map<ModelName, Map<VersionId, Weight>> weights = new ConcurrentHashMap<>();
    /** The version of each model that was unloaded last. */
    private final Map<ModelName, VersionId> unloaded = new ConcurrentHashMap<>();

    private final Map<ModelName, Thinning> thinnings = new ConcurrentHashMap<>();
    private final Map<ModelName, QuickFailures> failures = new ConcurrentHashMap<>();
    /** Made with a model's first arm: Prometheus sees no increase in a series that begins above 0, and senders may name any model. */
    private final Map<ModelName, Map<Fate, Counter>> feedback = new ConcurrentHashMap<>();

    private record ArmMeters(Counter requests, Counter errors, Counter refused, Timer latency, Timer answering,
            TokenMeters tokens) {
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
            latency.record(request.nanos(), TimeUnit.NANOSECONDS);
            if (compared) {
                answering.record(request.worked(), TimeUnit.NANOSECONDS);
            }
        }
    }

    private record Weight(AtomicInteger basisPoints, Gauge gauge) {}

    /** Registers its meters as models and versions appear. */
    public TrafficMeters(MeterRegistry meters) {
        this.meters = meters;
    }

    /** Labels every meter that is registered from now on, so that regions can share a Prometheus. */
    public static void label(MeterRegistry meters, Region region) {
        meters.config().commonTags(REGION, region.value());
    }

    @Override
    public ArmObserver arm(ArmKey key) {
        counted.add(key);
        feedback.computeIfAbsent(key.model(), this::feedbackCounters);
        ArmMeters own = meters(key, key.arm());
        Thinning thinning = thinnings.computeIfAbsent(key.model(), model -> new Thinning());
        QuickFailures quick = failures.computeIfAbsent(key.model(), model -> new QuickFailures());
        return request -> {
            if (request.cause() == Cause.OVERRIDE) {
                meters(key, Optional.empty()).answered(request, true);
            } else {
                boolean kept = request.cause() == Cause.MIRRORED || key.arm().isEmpty()
                        || thinning.keeps(request, key.arm().get());
                own.answered(request, kept && request.counts() && (key.arm().isEmpty() || quick.timed(request)));
            }
        };
    }

    private ArmMeters meters(ArmKey key, Optional<Arm> arm) {
        return arms.computeIfAbsent(new ArmKey(key.model(), key.version(), Optional.empty(), arm), this::meter);
    }

    private static ArmKey inAnyRollout(ArmKey key) {
        return new ArmKey(key.model(), key.version(), Optional.empty(), key.arm());
    }

    private ArmMeters meter(ArmKey key) {
        Tags tags = Tags.of("model", key.model().value(), "version", key.version().value(), "arm", key.armWord());
        Counter requests = Counter.builder("althing.gateway.requests").tags(tags)
                .description("Requests that a version answered or failed. Labels: model, version, arm.")
                .register(meters);
        Counter errors = Counter.builder("althing.gateway.errors").tags(tags)
                .description("Requests that a version failed, even if the stable version answered in its place."
                        + " Labels: model, version, arm.")
                .register(meters);
        Counter refused = Counter.builder("althing.gateway.refused").tags(tags)
                .description("Requests that got 400 as the caller's mistake, which is no failure of a version."
                        + " Labels: model, version, arm.")
                .register(meters);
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
        return new ArmMeters(requests, errors, refused, latency, answering, new TokenMeters(meters, tags));
    }

    /** Takes the arm's meters away, unless another rollout or this gateway's route still counts by them. */
    @Override
    public void forget(ArmKey key) {
        counted.remove(key);
        if (!weights.getOrDefault(key.model(), Map.of()).containsKey(key.version())
                && counted.stream().map(TrafficMeters::inAnyRollout).noneMatch(inAnyRollout(key)::equals)) {
            remove(inAnyRollout(key));
        }
    }

    /** Takes away the meters of the version unloaded before; this one's last figures are still to be read, as after a rollback. */
    @Override
    public void released(ModelName model, VersionId version) {
        Optional.ofNullable(unloaded.put(model, version)).filter(before -> !before.equals(version))
                .ifPresent(before -> remove(model, before));
    }

    private void remove(ModelName model, VersionId version) {
        counted.removeIf(key -> key.model().equals(model) && key.version().equals(version));
        arms.keySet().stream().filter(key -> key.model().equals(model) && key.version().equals(version))
                .forEach(this::remove);
        Optional.ofNullable(weights.get(model)).flatMap(known -> Optional.ofNullable(known.remove(version)))
                .ifPresent(weight -> meters.remove(weight.gauge()));
    }

    private void remove(ArmKey key) {
        arms.computeIfPresent(key, (name, arm) -> {
            Stream.of(arm.requests(), arm.errors(), arm.refused(), arm.latency(), arm.answering())
                    .forEach(meters::remove);
            arm.tokens().remove();
            return null;
        });
    }

    @Override
    public void mirrored(ModelName model, RolloutId rollout, boolean alike) {
        Counter.builder("althing.gateway.mirrored")
                .tags("model", model.value(), "answers", alike ? "same" : "different")
                .description("Mirrored requests, by whether both answers agree: same or different."
                        + " Labels: model, answers.")
                .register(meters)
                .increment();
    }

    @Override
    public void overloaded(ModelName model) {
        Counter.builder("althing.gateway.overloaded").tag("model", model.value())
                .description("Requests that were refused because too many were waiting. Labels: model.")
                .register(meters).increment();
    }

    @Override
    public void turnedAway(ModelName model) {
        Counter.builder("althing.gateway.turned.away").tag("model", model.value())
                .description("Requests that got no answer without a version's fault: the model was not loaded,"
                        + " or the gateway or the model's server was overloaded. Labels: model.")
                .register(meters).increment();
    }

    private Map<Fate, Counter> feedbackCounters(ModelName model) {
        return Stream.of(Fate.values()).collect(Collectors.toMap(fate -> fate,
                fate -> Counter.builder("althing.feedback").tags("model", model.value(), "status", fate.word())
                        .description("Labels and business metrics, by the status that their sender got."
                                + " Labels: model, status.")
                        .register(meters)));
    }

    @Override
    public void feedback(ModelName model, Fate fate) {
        Optional.ofNullable(feedback.get(model)).map(counters -> counters.get(fate)).ifPresent(Counter::increment);
    }

    @Override
    public void routed(ActualWeights actual) {
        Map<VersionId, Integer> now = new HashMap<>();
        actual.stable().ifPresent(
                stable -> now.merge(stable, BasisPoints.FULL - actual.canary().map(CanaryShare::live).orElse(0),
                        Integer::sum));
        actual.canary().ifPresent(share -> now.merge(share.version(), share.live(), Integer::sum));
        Map<VersionId, Weight> known = weights.computeIfAbsent(actual.model(),
                model -> new ConcurrentHashMap<>());
        now.keySet().forEach(version -> unloaded.remove(actual.model(), version));
        now.keySet().forEach(version -> known.computeIfAbsent(version, added -> gauge(actual.model(), added)));
        known.forEach((version, weight) -> weight.basisPoints().set(now.getOrDefault(version, 0)));
    }

    private Weight gauge(ModelName model, VersionId version) {
        AtomicInteger weight = new AtomicInteger();
        return new Weight(weight, Gauge
                .builder("althing.traffic.weight", weight, basisPoints -> basisPoints.get() / (double) BasisPoints.FULL)
                .tags("model", model.value(), "version", version.value())
                .description("A version's actual weight in this gateway, 0 to 1. Labels: model, version.")
                .register(meters));
    }
}
