package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LateReportsTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final VersionId V1 = new VersionId("v1");
    private static final RolloutId ENDED = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final RolloutId NEXT = new RolloutId("01JBBBBBBBBBBBBBBBBBBBBBBB");

    @Test
    void users_whom_an_own_router_reports_after_their_rollout_are_forgotten_at_the_next() {
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> 0);
        telemetry.forget(DIGITS, ENDED);
        telemetry.arm(new ArmKey(DIGITS, V1, Optional.of(ENDED), Optional.of(Arm.STABLE))).answered(
                new RequestOutcome("r-1", "ann", Cause.BUCKET, false, 1, Optional.of(V1), Optional.empty(),
                        Optional.empty()));
        StepUnits late = telemetry.units(DIGITS, ENDED);

        telemetry.serves(new ActualWeights(DIGITS, 1, Optional.of(V1),
                Optional.of(new CanaryShare(NEXT, new VersionId("v3"), 500, "salt")), Optional.empty()));

        assertThat(telemetry.units(DIGITS, ENDED)).isNotSameAs(late);
    }

    @Test
    void a_user_counts_once_in_a_step_in_which_the_router_restarts_with_an_earlier_canary() {
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> 0);
        telemetry.newStep(DIGITS, NEXT);

        for (RolloutId shown : List.of(NEXT, ENDED, NEXT)) {
            telemetry.serves(new ActualWeights(DIGITS, 1, Optional.of(V1),
                    Optional.of(new CanaryShare(shown, new VersionId("v3"), 500, "salt")), Optional.empty()));
            telemetry.arm(new ArmKey(DIGITS, V1, Optional.of(shown), Optional.of(Arm.STABLE))).answered(
                    new RequestOutcome("r-1", "ann", Cause.BUCKET, false, 1, Optional.of(V1), Optional.empty(),
                            Optional.empty()));
        }

        assertThat(telemetry.drain(DIGITS, NEXT).stable().requests()).isOne();
    }
}
