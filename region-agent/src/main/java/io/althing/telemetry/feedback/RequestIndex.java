package io.althing.telemetry.feedback;

import io.althing.serving.gateway.FeedbackSink;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests that {@link FeedbackJoin} remembers, by whatever feedback may call them. Not thread-safe. */
final class RequestIndex {
    private final Map<String, JoinedRequest> byRequest = new HashMap<>();
    private final Map<String, JoinedRequest> latestOfName = new HashMap<>();
    private final Map<String, JoinedRequest> latestOfUnit = new HashMap<>();

    int size() {
        return byRequest.size();
    }

    boolean has(String requestId) {
        return byRequest.containsKey(requestId);
    }

    void add(JoinedRequest request) {
        byRequest.put(request.prediction.requestId(), request);
        latestOfName.remove(request.prediction.requestId());
        request.forEachName(name -> latestOfName.put(name, request));
        latestOfUnit.put(request.prediction.unit(), request);
    }

    void remove(JoinedRequest request) {
        byRequest.remove(request.prediction.requestId());
        request.forEachName(name -> latestOfName.remove(name, request));
        latestOfUnit.remove(request.prediction.unit(), request);
    }

    @Nullable
    JoinedRequest find(FeedbackSink.Key key) {
        return switch (key) {
            case FeedbackSink.Key.ByRequest request ->
                latestOfName.getOrDefault(request.requestId(), byRequest.get(request.requestId()));
            case FeedbackSink.Key.ByUnit unit -> latestOfUnit.get(unit.unit());
        };
    }
}
