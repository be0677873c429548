package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.count.Outcomes;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryWatchTest {
    private static final ModelName SHOP = new ModelName("shop");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final VersionId GOOD = new VersionId("v1");
    private static final VersionId BAD = new VersionId("v2");

    private long now;
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), () -> now);

    private void ask(VersionId version, String id, String user) {
        telemetry.arm(new ArmKey(SHOP, version, Optional.empty(), Optional.of(Arm.STABLE)))
                .answered(new RequestOutcome(id, user, TrafficSplit.Cause.BUCKET, version.equals(BAD), 1_000_000,
                        Optional.of(version), Optional.of("1"), Optional.empty(), RequestMetrics.NONE));
    }

    @Test
    void a_user_who_buys_after_several_requests_is_one_user_who_bought() {
        ask(GOOD, "before", "bob");
        telemetry.watch(SHOP, ROLLOUT, Optional.of(BAD));
        ask(GOOD, "first", "ann");
        ask(GOOD, "second", "ann");
        telemetry.label(new FeedbackSink.Feedback(SHOP, new FeedbackSink.Key.ByRequest("second"), Optional.empty(),
                Map.of("bought", 1.0)));
        now += Duration.ofMinutes(2).toNanos();

        Outcomes outcomes = telemetry.drainOutsideRollouts(SHOP).outcomes();

        assertThat(outcomes.entered()).isEqualTo(1);
        assertThat(outcomes.values()).extracting(Measured::yes).containsExactly(1L);
    }

    @Test
    void requests_of_the_version_that_was_taken_back_do_not_count_if_they_are_reported_late() {
        telemetry.watch(SHOP, ROLLOUT, Optional.of(BAD));
        ask(BAD, "late", "ann");
        ask(GOOD, "since", "ann");

        ArmWindow seen = telemetry.drainOutsideRollouts(SHOP);

        assertThat(seen.requests()).isEqualTo(1);
        assertThat(seen.errors()).isZero();
    }
}
