package io.althing.pool;

import io.althing.registry.CanaryShare;
import io.althing.registry.policy.Agreement;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.telemetry.Telemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Stands between a gateway and its agent's counts. What the gateway observes is counted at once, and kept for the region's other agents; what theirs
 * observe is counted here by a {@link Replay}. So each agent holds the whole region's evidence, and none is needed for another's verdict. Models behind
 * a router pass through: their observations come to every agent. Safe for use by several threads.
 */
public final class Pool implements TrafficObserver, FeedbackSink {
    /** Inputs and answers take kilobytes, and a check looks at few. */
    private static final int SIGHTS_PER_SECOND = 100;
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Telemetry telemetry;
    private final TrafficObserver watches;
    private final LongSupplier nanoClock;
    private final Backlog backlog;
    private final Sampling sampling;
    private final Map<ModelName, ActualWeights> splits = new ConcurrentHashMap<>();
    private final AtomicLong requests = new AtomicLong(Observed.UNNUMBERED);
    private final List<Feedback> waiting = new ArrayList<>();
    private long sightsSince;
    private int sights;

    /**
     * @param watches gets the region's requests too
     * @param run not 0, and another at each start of the agent
     */
    public Pool(Telemetry telemetry, TrafficObserver watches, long run, LongSupplier nanoClock) {
        this.telemetry = telemetry;
        this.watches = watches;
        this.nanoClock = nanoClock;
        this.backlog = new Backlog(run, nanoClock);
        this.sampling = new Sampling(nanoClock.getAsLong());
        this.sightsSince = nanoClock.getAsLong();
    }

    @Override
    public ArmObserver arm(ArmKey key) {
        return key.arm().isEmpty()
                ? telemetry.arm(key)
                : new Told(key, Observed.UNNUMBERED, counts(key), telemetry.pace(key));
    }

    ArmObserver counts(ArmKey key) {
        return watches.arm(key).and(telemetry.evidence(key));
    }

    /** Listens to an arm of the own gateway, or to one request that has begun. */
    private final class Told implements ArmObserver {
        private final ArmKey key;
        private final long number;
        private final ArmObserver counts;
        private final ArmObserver pace;

        Told(ArmKey key, long number, ArmObserver counts, ArmObserver pace) {
            this.key = key;
            this.number = number;
            this.counts = counts;
            this.pace = pace;
        }

        private boolean sampled(String unit) {
            return number != Observed.UNNUMBERED || sampling.has(key.model(), unit);
        }

        @Override
        public ArmObserver begins(String unit) {
            if (!sampled(unit)) {
                return this;
            }
            var begun = new Told(key, requests.incrementAndGet(), counts.begins(unit), pace);
            ActualWeights split = splits.get(key.model());
            if (split != null && backlog.read()) {
                keep(new Observed.Began(begun.number, key, unit, split.canaryWeight()));
            }
            return begun;
        }

        @Override
        public void expected(Expected request) {
            if (sampled(request.unit())) {
                counts.expected(request);
                if (shares(key.model())) {
                    keep(new Observed.Expected(number, key, request));
                }
            }
        }

        @Override
        public void answered(RequestOutcome request) {
            pace.answered(request);
            boolean shared = shares(key.model());
            if (shared) {
                sampling.count(key.model());
            }
            if (sampled(request.unit())) {
                if (shared) {
                    keep(new Observed.Answered(number, key, light(request)));
                }
                counts.answered(request);
            }
        }

        @Override
        public void dropped() {
            counts.dropped();
            if (number != Observed.UNNUMBERED && backlog.read()) {
                keep(new Observed.Dropped(number));
            }
        }
    }

    private boolean shares(ModelName model) {
        return backlog.read() && splits.containsKey(model);
    }

    private void keep(Observed observed) {
        backlog.add(Wire.entry(observed));
    }

    private RequestOutcome light(RequestOutcome request) {
        RequestMetrics metrics = request.metrics();
        return metrics.sight().isEmpty() || roomForSight()
                ? request
                : new RequestOutcome(request.requestId(), request.unit(), request.cause(), request.failed(),
                        request.nanos(), request.servedBy(), request.prediction(), request.name(),
                        new RequestMetrics(metrics.values(), Optional.empty(), metrics.crowded()), request.part());
    }

    private synchronized boolean roomForSight() {
        long now = nanoClock.getAsLong();
        if (now - sightsSince >= SECOND) {
            sightsSince = now;
            sights = 0;
        }
        return sights++ < SIGHTS_PER_SECOND;
    }

    /** The others get it under its request's id: when it reaches them, the user may have asked again. */
    @Override
    public Fate label(Feedback feedback) {
        if (!shares(feedback.model())) {
            return telemetry.label(feedback);
        }
        Optional<Key> exact = telemetry.requestId(feedback.model(), feedback.key()).map(Key.ByRequest::new);
        Fate fate = telemetry.label(feedback);
        if (fate != Fate.UNKNOWN || sampling.hasAll(feedback.model())) {
            keep(new Observed.Labelled(
                    new Feedback(feedback.model(), exact.orElse(feedback.key()), feedback.label(), feedback.values())));
        }
        return fate;
    }

    @Override
    public Optional<Long> askedAt(ModelName model, Key key) {
        return telemetry.askedAt(model, key);
    }

    /** The answer to another agent that has read up to a place. */
    Page page(Page.Place place) {
        Map<RolloutId, Integer> weights = new HashMap<>();
        splits.values().forEach(
                split -> split.canary().ifPresent(share -> weights.put(share.rollout(), share.weightBasisPoints())));
        return new Page(backlog.from(place), weights, sampling.asked());
    }

    /**
     * Every other gateway that answers was read once more. A label counts one round after it was read, since its request may be at a third gateway
     * that was read a moment earlier. For the thread of the replays.
     */
    void roundEnds(Collection<Replay> others) {
        waiting.stream().filter(label -> splits.containsKey(label.model())).forEach(telemetry::label);
        waiting.clear();
        others.forEach(other -> waiting.addAll(other.takeLabels()));
        sampling.agree(others.stream().flatMap(other -> other.halvings().stream()).toList(), nanoClock.getAsLong());
    }

    /** How this gateway splits the model's traffic, if it has that arm. Another gateway's requests count only then. */
    Optional<ActualWeights> splitWith(ArmKey key) {
        return Optional.ofNullable(splits.get(key.model()))
                .filter(split -> split.canary().map(CanaryShare::rollout).equals(key.rollout()))
                .filter(split -> Optional.of(key.version()).equals(key.arm().equals(Optional.of(Arm.CANARY))
                        ? split.canary().map(CanaryShare::version)
                        : split.stable()));
    }

    @Override
    public void routed(ActualWeights actual) {
        watches.routed(actual);
        telemetry.routed(actual);
        splits.compute(actual.model(),
                (_, _) -> actual.stable().isEmpty() && actual.canary().isEmpty() ? null : actual);
    }

    @Override
    public void forget(ArmKey key) {
        telemetry.forget(key);
    }

    @Override
    public void released(ModelName model, VersionId version) {
        telemetry.released(model, version);
    }

    @Override
    public void mirrored(ModelName model, RolloutId rollout, boolean alike) {
        telemetry.mirrored(model, rollout, alike);
    }

    @Override
    public Optional<Agreement> agreement(ModelName model) {
        return telemetry.agreement(model);
    }

    @Override
    public Optional<ActualWeights> served(ModelName model) {
        return telemetry.served(model);
    }
}
