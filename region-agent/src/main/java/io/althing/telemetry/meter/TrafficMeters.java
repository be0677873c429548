package io.althing.telemetry.meter;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gateway's meters. A version's own time is taken with {@link Thinning} and without {@link QuickFailures}. A language model also has {@link TokenMeters}.
 * Testers count as {@code explicit}, for they choose their version. Rollouts are not a tag, and of the versions that are no longer loaded only each model's last has
 * series, so that their number stays small. Among many models, a quiet version outside a rollout has no histograms.
 */
public final class TrafficMeters implements TrafficObserver {
    /** How often {@link #review} is to be called. */
    public static final Duration REVIEWS = Duration.ofMinutes(10);
    /** Not {@code region}, which many scrape configurations set themselves. */
    public static final String REGION = "althing_region";

    private final MeterRegistry meters;
    private final Map<ModelName, Map<ArmKey, ArmMeters>> arms = new ConcurrentHashMap<>();
    /** The models whose versions are compared now. */
    private final Set<ModelName> compared = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean many = new AtomicBoolean();
    /** An arm has the same meters in all its rollouts. */
    private final Map<ModelName, Set<ArmKey>> counted = new ConcurrentHashMap<>();
    private final Map<ModelName, Map<VersionId, Weight>> weights = new ConcurrentHashMap<>();
    /** The version of each model that was unloaded last. */
    private final Map<ModelName, VersionId> unloaded = new ConcurrentHashMap<>();

    private final Map<ModelName, Thinning> thinnings = new ConcurrentHashMap<>();
    private final Map<ModelName, QuickFailures> failures = new ConcurrentHashMap<>();
    /** Made with a model's first arm, since senders may name any model. */
    private final Map<ModelName, Map<Fate, Series>> feedback = new ConcurrentHashMap<>();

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
        counted(key.model()).add(key);
        key.rollout().ifPresent(_ -> compared.add(key.model()));
        ArmMeters own = meters(key, key.arm());
        feedback.computeIfAbsent(key.model(), this::feedbackCounters);
        if (arms.size() > Series.FEW_MODELS && !many.getAndSet(true)) {
            review();
        }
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

    private Set<ArmKey> counted(ModelName model) {
        return counted.computeIfAbsent(model, _ -> ConcurrentHashMap.newKeySet());
    }

    private ArmMeters meters(ArmKey key, Optional<Arm> arm) {
        ArmMeters own = arms.computeIfAbsent(key.model(), _ -> new ConcurrentHashMap<>(2)).computeIfAbsent(
                new ArmKey(key.model(), key.version(), Optional.empty(), arm), any -> new ArmMeters(meters, any));
        if (alwaysTimed(key.model())) {
            own.time();
        }
        return own;
    }

    private boolean alwaysTimed(ModelName model) {
        return arms.size() <= Series.FEW_MODELS || compared.contains(model);
    }

    /** Takes the histograms of the quiet versions away, if there are many models. */
    public void review() {
        arms.forEach((model, own) -> own.values().forEach(arm -> arm.review(alwaysTimed(model))));
    }

    private static ArmKey inAnyRollout(ArmKey key) {
        return new ArmKey(key.model(), key.version(), Optional.empty(), key.arm());
    }

    /** Takes the arm's meters away, unless another rollout or this gateway's route still counts by them. */
    @Override
    public void forget(ArmKey key) {
        counted(key.model()).remove(key);
        if (counted(key.model()).stream().allMatch(other -> other.rollout().isEmpty())) {
            compared.remove(key.model());
        }
        if (!weights.getOrDefault(key.model(), Map.of()).containsKey(key.version())
                && counted(key.model()).stream().map(TrafficMeters::inAnyRollout)
                        .noneMatch(inAnyRollout(key)::equals)) {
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
        counted(model).removeIf(key -> key.version().equals(version));
        arms.getOrDefault(model, Map.of()).keySet().stream().filter(key -> key.version().equals(version))
                .forEach(this::remove);
        Optional.ofNullable(weights.get(model)).flatMap(known -> Optional.ofNullable(known.remove(version)))
                .ifPresent(weight -> meters.remove(weight.gauge()));
    }

    private void remove(ArmKey key) {
        Optional.ofNullable(arms.get(key.model())).ifPresent(own -> own.computeIfPresent(key, (_, arm) -> {
            arm.remove();
            return null;
        }));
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

    private Map<Fate, Series> feedbackCounters(ModelName model) {
        return Stream.of(Fate.values()).collect(Collectors.toMap(fate -> fate,
                fate -> new Series(arms.size(),
                        () -> Counter.builder("althing.feedback").tags("model", model.value(), "status", fate.word())
                                .description("Labels and business metrics, by the status that their sender got."
                                        + " Labels: model, status.")
                                .register(meters))));
    }

    @Override
    public void feedback(ModelName model, Fate fate) {
        Optional.ofNullable(feedback.get(model)).map(counters -> counters.get(fate)).ifPresent(Series::increment);
    }

    @Override
    public void routed(ActualWeights actual) {
        if (actual.canary().isEmpty()) {
            compared.remove(actual.model());
        }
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
