package io.althing.serving.gateway;

import io.althing.registry.policy.Agreement;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a faulty observer from holding up requests: what it throws is logged, once for each place in the code. */
final class GuardedObserver implements TrafficObserver {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedObserver.class);
    private static final int MOST_PLACES = 100;

    private final TrafficObserver observer;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    GuardedObserver(TrafficObserver observer) {
        this.observer = observer;
    }

    private <T> void tell(Consumer<T> observed, T what) {
        try {
            observed.accept(what);
        } catch (RuntimeException | Error e) {
            StackTraceElement[] trace = e.getStackTrace();
            String place = e.getClass().getName() + (trace.length == 0 ? "" : " at " + trace[0]);
            if (seen.size() < MOST_PLACES && seen.add(place)) {
                LOG.error("a request could not be counted; it was answered. Please report this", e);
            }
        }
    }

    @Override
    public ArmObserver arm(ArmKey key) {
        return guarded(observer.arm(key));
    }

    private ArmObserver guarded(ArmObserver arm) {
        return new ArmObserver() {
            @Override
            public void answered(RequestOutcome request) {
                tell(arm::answered, request);
            }

            @Override
            public void expected(Expected request) {
                tell(arm::expected, request);
            }

            @Override
            public ArmObserver begins(String unit) {
                ArmObserver[] own = {arm};
                tell(name -> own[0] = arm.begins(name), unit);
                return guarded(own[0]);
            }

            @Override
            public void dropped() {
                tell(ArmObserver::dropped, arm);
            }
        };
    }

    @Override
    public void routed(ActualWeights actual) {
        tell(observer::routed, actual);
    }

    @Override
    public Optional<Agreement> agreement(ModelName model) {
        return observer.agreement(model);
    }

    @Override
    public Optional<ActualWeights> served(ModelName model) {
        return observer.served(model);
    }

    @Override
    public void feedback(ModelName model, FeedbackSink.Fate fate) {
        tell(name -> observer.feedback(name, fate), model);
    }

    @Override
    public void forget(ArmKey key) {
        tell(observer::forget, key);
    }

    @Override
    public void released(ModelName model, VersionId version) {
        tell(name -> observer.released(name, version), model);
    }

    @Override
    public void mirrored(ModelName model, RolloutId rollout, boolean alike) {
        tell(name -> observer.mirrored(name, rollout, alike), model);
    }

    @Override
    public void overloaded(ModelName model) {
        tell(observer::overloaded, model);
    }

    @Override
    public void turnedAway(ModelName model) {
        tell(observer::turnedAway, model);
    }
}
