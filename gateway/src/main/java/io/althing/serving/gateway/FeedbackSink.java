package io.althing.serving.gateway;

import io.althing.registry.values.ModelName;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Takes labels: what the right answer to an earlier request was. Safe for use by several threads; must not block. */
public interface FeedbackSink {
    /**
     * A label for a request.
     *
     * @param key which request
     * @param label the right answer; numbers may be written in any way
     * @param values business metrics that came of the request, by name
     * @param doubtfulAge how many nanoseconds ago it came, if it was kept for a request and may be of the one before
     * @param givesWay whether its values have met an earlier request, and count only if no others come
     */
    record Feedback(ModelName model, Key key, Optional<String> label, Map<String, Double> values,
            OptionalLong doubtfulAge, boolean givesWay) {
        public Feedback {
            values = Map.copyOf(values);
        }

        /** As it was sent. */
        public Feedback(ModelName model, Key key, Optional<String> label, Map<String, Double> values) {
            this(model, key, label, values, OptionalLong.empty(), false);
        }

        /** A label alone. */
        public Feedback(ModelName model, Key key, String label) {
            this(model, key, Optional.of(label), Map.of());
        }
    }

    /** How a label names its request. */
    sealed interface Key {
        /** By the id that the gateway answered with, or the one in the request's body; of several with the same, the latest. */
        record ByRequest(String requestId) implements Key {}

        /** The unit's latest request to the model. */
        record ByUnit(String unit) implements Key {}
    }

    /** What became of a label. */
    enum Fate {
        /** Joined in time; it counts when the request's window closes. */
        JOINED,
        /** After the window; counted as late, once. */
        LATE,
        /** The request has a label already; ignored. */
        DUPLICATE,
        /** No such request with a prediction is remembered; ignored. */
        UNKNOWN,
        /** The label cannot be the right answer to a prediction of this kind, say a name for a number; another may follow. */
        INCOMPARABLE;

        /** As answers and meters name it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Takes a label. */
    Fate label(Feedback feedback);

    /** When the model got the request that the key names, in nanoseconds of a monotonic clock; empty if none is remembered. */
    default Optional<Long> askedAt(ModelName model, Key key) {
        return Optional.empty();
    }

    /** Ends once it knows the requests that were answered until now, also by other gateways, or has given up on them. */
    default CompletionStage<Void> current() {
        return CompletableFuture.completedStage(null);
    }

    /** Knows no request. */
    static FeedbackSink none() {
        return feedback -> Fate.UNKNOWN;
    }
}
