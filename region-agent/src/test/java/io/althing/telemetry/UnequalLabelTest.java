package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnequalLabelTest {
    private static final ModelName PETS = new ModelName("pets");
    private static final VersionId V1 = new VersionId("v1");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");

    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), () -> 0);

    private void labelled(String id, Optional<RolloutId> rollout, String label) {
        telemetry.arm(new ArmKey(PETS, V1, rollout, Optional.of(Arm.STABLE))).answered(new RequestOutcome(id, id,
                TrafficSplit.Cause.BUCKET, false, 1, Optional.of(V1), Optional.of("cat"), Optional.empty()));
        telemetry.label(new FeedbackSink.Feedback(PETS, new FeedbackSink.Key.ByRequest(id), label));
    }

    @Test
    void the_example_of_labels_that_fit_nothing_is_no_mistake_from_before_the_rollout() {
        labelled("r1", Optional.empty(), "dog");
        telemetry.newStep(PETS, ROLLOUT);
        labelled("r2", Optional.of(ROLLOUT), "Cat");

        assertThat(telemetry.unequal(PETS)).contains("label 'Cat' for prediction 'cat'");
    }
}
