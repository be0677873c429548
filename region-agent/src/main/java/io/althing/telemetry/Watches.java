package io.althing.telemetry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.watch.VersionWatch;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Gives requests and labels to the watches of the versions that the region serves. Testers and mirrored requests are left out. Any thread. */
public final class Watches implements TrafficObserver {
    /** A version with so many rollouts behind it starts its list anew. */
    private static final int MOST_SIDES = 16;
    private static final long MOMENT_MILLIS = 100;

    private final MeterRegistry meters;
    private final InstantSource clock;
    private final Map<ModelName, Map<VersionId, Followed>> models = new ConcurrentHashMap<>();

    /** What a joined label knows of its request's version. */
    private record Side(Optional<RolloutId> rollout, Arm arm) {}

    /** @param sides since when the version has had requests on each, in milliseconds since the epoch */
    private record Followed(WatchedVersion watched, Map<Side, Long> sides) {}

    public Watches(MeterRegistry meters, InstantSource clock) {
        this.meters = meters;
        this.clock = clock;
    }

    /**
     * Watches these versions of the model from now on, and no others. For one thread.
     *
     * @param begin gives the watch of a version that is new here
     */
    public void follow(ModelName model, Set<VersionId> versions, Function<VersionId, VersionWatch> begin) {
        Map<VersionId, Followed> before = of(model);
        if (before.keySet().equals(versions)) {
            return;
        }
        Map<VersionId, Followed> next = new HashMap<>(before);
        next.keySet().retainAll(versions);
        versions.forEach(version -> next.computeIfAbsent(version, _ -> new Followed(
                new WatchedVersion(model, version, begin.apply(version), meters,
                        models.size() + (before.isEmpty() ? 1 : 0)),
                new ConcurrentHashMap<>())));
        models.compute(model, (_, _) -> next.isEmpty() ? null : Map.copyOf(next));
        before.entrySet().stream().filter(gone -> !versions.contains(gone.getKey()))
                .forEach(gone -> gone.getValue().watched().remove(meters));
    }

    /** The watch of a version, if it has one. */
    public Optional<WatchedVersion> of(ModelName model, VersionId version) {
        return Optional.ofNullable(of(model).get(version)).map(Followed::watched);
    }

    private Map<VersionId, Followed> of(ModelName model) {
        return models.getOrDefault(model, Map.of());
    }

    @Override
    public ArmObserver arm(ArmKey key) {
        if (key.arm().isEmpty()) {
            return _ -> {};
        }
        var side = new Side(key.rollout(), key.arm().get());
        return request -> {
            Followed own = of(key.model()).get(key.version());
            if (own == null || request.cause() != Cause.BUCKET
                    || !(request.counts() || WatchedVersion.unanswered(request))) {
                return;
            }
            if (!own.sides().containsKey(side)) {
                takes(key.model(), own, side);
            }
            if (!own.watched().sated()) {
                own.watched().request(request, clock.millis());
            }
        };
    }

    /** The join dates the request by another clock, so the side begins a moment earlier. */
    private void takes(ModelName model, Followed own, Side side) {
        of(model).values().stream().filter(other -> !other.watched().equals(own.watched()))
                .forEach(other -> other.sides().remove(side));
        if (own.sides().size() >= MOST_SIDES) {
            own.sides().clear();
        }
        own.sides().putIfAbsent(side, clock.millis() - MOMENT_MILLIS);
    }

    @Override
    public void routed(ActualWeights actual) {}

    /** A request's first label has come, so long after the request. */
    void joined(ModelName model, FeedbackJoin.Prediction request, long ageNanos, String label) {
        long now = clock.millis();
        long asked = now - Duration.ofNanos(ageNanos).toMillis();
        var side = new Side(request.rollout(), request.arm());
        for (Followed own : of(model).values()) {
            if (asked >= own.sides().getOrDefault(side, Long.MAX_VALUE)) {
                own.watched().old(request.name().orElse(request.requestId()), false);
                request.value().ifPresent(prediction -> own.watched().label(new OldRequests.Request(
                        WatchedVersion.user(request.unit(), request.requestId()), prediction, asked), label, now));
            }
        }
    }

    /** Takes a label whose request the join has forgotten. */
    Fate unjoined(ModelName model, FeedbackSink.Key key, String label) {
        if (key instanceof FeedbackSink.Key.ByRequest(String id)) {
            for (Followed own : of(model).values()) {
                Optional<OldRequests.Request> request = own.watched().old(id, true);
                if (request.isPresent()) {
                    own.watched().label(request.get(), label, clock.millis());
                    return Fate.LATE;
                }
            }
        }
        return Fate.UNKNOWN;
    }
}
