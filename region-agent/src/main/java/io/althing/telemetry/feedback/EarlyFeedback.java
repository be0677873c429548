package io.althing.telemetry.feedback;

import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver.Expected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the feedback for one model's requests whose callers have their answers while the canary still works or an earlier request of their unit is open,
 * until these requests are counted. There are no more of them than the canary and {@link ArrivalOrder} take at a time. Safe for use by several threads.
 */
public final class EarlyFeedback {
    /** Of one request. */
    private static final int MOST = 64;

    private final Map<Identity, List<Open>> open = new HashMap<>();
    private final Map<FeedbackSink.Key, Open> latest = new HashMap<>();
    private volatile boolean any;

    /** Callers may give the same id to the requests of several users, and to several of one user; those are counted in order. */
    private record Identity(String requestId, String unit) {}

    private static final class Open {
        private final Expected request;
        private final List<Feedback> kept = new ArrayList<>();

        Open(Expected request) {
            this.request = request;
        }
    }

    private static List<FeedbackSink.Key> keys(String requestId, String unit, Optional<String> name) {
        return List.of(new FeedbackSink.Key.ByRequest(requestId),
                new FeedbackSink.Key.ByRequest(name.orElse(requestId)), new FeedbackSink.Key.ByUnit(unit));
    }

    public synchronized void expect(Expected request) {
        var own = new Open(request);
        open.computeIfAbsent(new Identity(request.requestId(), request.unit()), id -> new ArrayList<>()).add(own);
        keys(own.request.requestId(), own.request.unit(), own.request.name()).forEach(key -> latest.put(key, own));
        any = true;
    }

    public synchronized boolean awaits(FeedbackSink.Key key) {
        return latest.containsKey(key);
    }

    public synchronized Optional<String> requestId(FeedbackSink.Key key) {
        return Optional.ofNullable(latest.get(key)).map(own -> own.request.requestId());
    }

    /** Keeps feedback that names such a request, and says what will become of it; empty for any other. */
    public Optional<Fate> keep(Feedback feedback) {
        return any ? keepOfOpen(feedback) : Optional.empty();
    }

    private synchronized Optional<Fate> keepOfOpen(Feedback feedback) {
        Open own = latest.get(feedback.key());
        if (own == null) {
            return Optional.empty();
        }
        if (own.kept.size() >= MOST) {
            return Optional.of(Fate.DUPLICATE);
        }
        own.kept.add(feedback);
        return Optional.of(feedback.label().isEmpty() || own.request.predicts() ? Fate.JOINED : Fate.UNKNOWN);
    }

    /** A request was counted; gives what was kept for it. One that was not expected is the latest of its unit and its names. */
    public List<Feedback> counted(RequestOutcome request) {
        return any ? close(request) : List.of();
    }

    private synchronized List<Feedback> close(RequestOutcome request) {
        var identity = new Identity(request.requestId(), request.unit());
        List<Open> same = open.get(identity);
        if (same == null) {
            keys(request.requestId(), request.unit(), request.name()).forEach(latest::remove);
            return List.of();
        }
        Open own = same.removeFirst();
        if (same.isEmpty()) {
            open.remove(identity);
        }
        keys(own.request.requestId(), own.request.unit(), own.request.name()).forEach(key -> latest.remove(key, own));
        any = !open.isEmpty();
        return own.kept;
    }
}
