package io.althing.serving.gateway;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GuardedObserverTest {
    private static final TrafficObserver FAULTY = new TrafficObserver() {
        @Override
        public ArmObserver arm(ArmKey key) {
            return request -> {
                throw new ArithmeticException("long overflow");
            };
        }

        @Override
        public void routed(ActualWeights actual) {
            throw new IllegalStateException("a bug");
        }
    };

    @Test
    void counting_that_fails_holds_up_no_request_and_no_change_of_traffic() {
        var model = new ModelName("digits");
        var observer = new GuardedObserver(FAULTY);
        var key = new ArmKey(model, new VersionId("v1"), Optional.empty(), Optional.empty());
        var request = new RequestOutcome("a", "a", TrafficSplit.Cause.BUCKET, false, 1, Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThatCode(() -> observer.arm(key).answered(request)).doesNotThrowAnyException();
        assertThatCode(() -> observer
                .routed(new ActualWeights(model, 1, Optional.empty(), Optional.empty(), Optional.empty())))
                .doesNotThrowAnyException();
    }
}
