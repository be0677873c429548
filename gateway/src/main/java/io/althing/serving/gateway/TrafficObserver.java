package io.althing.serving.gateway;

import io.althing.registry.policy.Agreement;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import java.util.Optional;

/** Whoever wants to know what the gateway does. Called on the hot path by several threads; must not block or throw. */
public interface TrafficObserver {
    /** The listener for the requests of one arm. Called when routes change; the same key gives the same listener. */
    ArmObserver arm(ArmKey key);

    /** The traffic of a model changed. */
    void routed(ActualWeights actual);

    /** A request was turned away because too many were waiting, before any version was asked. */
    default void overloaded(ModelName model) {}

    /** A request got no answer, and is neither its caller's mistake nor a version's failure: the model was busy, away or not loaded. */
    default void turnedAway(ModelName model) {}

    /** What the sender of a label or of business metrics was answered. The model is any that the sender named. */
    default void feedback(ModelName model, FeedbackSink.Fate fate) {}

    /** Nobody tells of this arm any more. */
    default void forget(ArmKey key) {}

    /** The version is no longer loaded here: nobody tells of it until it is again. */
    default void released(ModelName model, VersionId version) {}

    /** Both versions answered the same request; whether alike. */
    default void mirrored(ModelName model, RolloutId rollout, boolean alike) {}

    /** When the answers to the model's mirrored requests are alike; empty if this observer does not know. */
    default Optional<Agreement> agreement(ModelName model) {
        return Optional.empty();
    }

    /** How the model's traffic is divided, whoever divides it; empty if this observer does not know. */
    default Optional<ActualWeights> served(ModelName model) {
        return Optional.empty();
    }

    /** Listens to the requests of one arm. */
    interface ArmObserver {
        /** A request was answered, just before its answer is sent; or soon after, where stable answered before a late canary. */
        void answered(RequestOutcome request);

        /** A caller gets stable's answer now; {@link #answered} follows when the canary is done with the request. */
        default void expected(Expected request) {}

        /** A request of a rollout came; gives the listener for this request alone, which must be told {@link #answered} or {@link #dropped}. */
        default ArmObserver begins(String unit) {
            return this;
        }

        /** The request that began will not be counted. */
        default void dropped() {}

        /** Both, in this order. */
        default ArmObserver and(ArmObserver other) {
            ArmObserver first = this;
            return new ArmObserver() {
                @Override
                public void answered(RequestOutcome request) {
                    first.answered(request);
                    other.answered(request);
                }

                @Override
                public void expected(Expected request) {
                    first.expected(request);
                    other.expected(request);
                }

                @Override
                public ArmObserver begins(String unit) {
                    return first.begins(unit).and(other.begins(unit));
                }

                @Override
                public void dropped() {
                    first.dropped();
                    other.dropped();
                }
            };
        }
    }

    /**
     * A request whose caller may send feedback before it is counted.
     *
     * @param predicts whether it will be counted with a prediction, if the canary answers
     */
    record Expected(String requestId, String unit, Optional<String> name, boolean predicts) {}

    /** Both, in this order. */
    default TrafficObserver and(TrafficObserver other) {
        TrafficObserver first = this;
        return new TrafficObserver() {
            @Override
            public ArmObserver arm(ArmKey key) {
                return first.arm(key).and(other.arm(key));
            }

            @Override
            public void routed(ActualWeights actual) {
                first.routed(actual);
                other.routed(actual);
            }

            @Override
            public void overloaded(ModelName model) {
                first.overloaded(model);
                other.overloaded(model);
            }

            @Override
            public void turnedAway(ModelName model) {
                first.turnedAway(model);
                other.turnedAway(model);
            }

            @Override
            public void feedback(ModelName model, FeedbackSink.Fate fate) {
                first.feedback(model, fate);
                other.feedback(model, fate);
            }

            @Override
            public void forget(ArmKey key) {
                first.forget(key);
                other.forget(key);
            }

            @Override
            public void released(ModelName model, VersionId version) {
                first.released(model, version);
                other.released(model, version);
            }

            @Override
            public void mirrored(ModelName model, RolloutId rollout, boolean alike) {
                first.mirrored(model, rollout, alike);
                other.mirrored(model, rollout, alike);
            }

            @Override
            public Optional<Agreement> agreement(ModelName model) {
                return first.agreement(model).or(() -> other.agreement(model));
            }

            @Override
            public Optional<ActualWeights> served(ModelName model) {
                return first.served(model).or(() -> other.served(model));
            }
        };
    }

    /** Wants to know nothing. */
    static TrafficObserver none() {
        return new TrafficObserver() {
            @Override
            public ArmObserver arm(ArmKey key) {
                return request -> {};
            }

            @Override
            public void routed(ActualWeights actual) {}
        };
    }
}
