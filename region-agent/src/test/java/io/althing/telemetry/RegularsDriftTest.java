package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.earlywarning.RequestWatch;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same users come in every step, all within one check. */
class RegularsDriftTest {
    private static final ModelName MODEL = new ModelName("shop");
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final VersionId STABLE = new VersionId("v1");
    private static final VersionId CANARY = new VersionId("v2");
    private static final int USERS = 1_000;
    private static final RequestMetrics SEEN = new RequestMetrics(Map.of(),
            Optional.of(new RequestMetrics.Sight("x", new double[0], OptionalDouble.empty())));

    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> 0);
    private final RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);

    @ParameterizedTest
    @CsvSource({"10, 5, true", "100, 5, true", "100, 1, false"})
    void users_whom_a_new_weight_moves_to_the_canary_show_its_answers(int firstWeight, int onesInTen, boolean drift) {
        step(firstWeight, onesInTen);
        step(5_000, onesInTen);

        assertThat(watch.findings(0).stream().anyMatch(finding -> finding.logEvidence() > Math.log(1_000)))
                .isEqualTo(drift);
        assertThat(watch.units()).isLessThanOrEqualTo(USERS);
    }

    /** @param onesInTen how often the canary answers 1; the stable version does for one user in ten */
    private void step(int weight, int onesInTen) {
        var share = new CanaryShare(ROLLOUT, CANARY, weight, "salt");
        telemetry.routed(new ActualWeights(MODEL, 1, Optional.of(STABLE), Optional.of(share), Optional.empty()));
        telemetry.newStep(MODEL, ROLLOUT);
        for (int i = 0; i < USERS; i++) {
            String user = "user-" + i;
            boolean canary = Bucketing.bucket(share.salt(), user) < weight;
            VersionId version = canary ? CANARY : STABLE;
            String answer = i % 10 < (canary ? onesInTen : 1) ? "1" : "0";
            telemetry
                    .arm(new ArmKey(MODEL, version, Optional.of(ROLLOUT),
                            Optional.of(canary ? Arm.CANARY : Arm.STABLE)))
                    .answered(new RequestOutcome(weight + "-" + i, user, TrafficSplit.Cause.BUCKET, false, 1_000_000,
                            Optional.of(version), Optional.of(answer), Optional.empty(), SEEN,
                            new RequestOutcome.Part(true, 0, Optional.of(share))));
        }
        watch.check(telemetry.sightings(MODEL, ROLLOUT), Instant.EPOCH);
    }
}
