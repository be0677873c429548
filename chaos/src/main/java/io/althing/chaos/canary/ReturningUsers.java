package io.althing.chaos.canary;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.StepStart;
import io.althing.canary.metric.CanarySettings;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver.ArmObserver;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * A region whose same two thousand users come back all the time, each with an error rate of one's own, through a ramp: the widening canary
 * keeps its users and takes more from stable. Counted by the gateway's telemetry, as the agent does.
 */
final class ReturningUsers {
    private static final int USERS = 2000;
    private static final int CHECKS_PER_STEP = 8;
    private static final int REQUESTS_PER_CHECK = 500;
    private static final int[] WEIGHTS = {500, 2500, 5000};
    private static final ModelName MODEL = new ModelName("model");
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    private static final VersionId VERSION = new VersionId("v1");

    private final Draws draws;
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 1), () -> 0);
    private final Map<Arm, ArmObserver> arms = new EnumMap<>(Arm.class);
    private final CanaryAnalysis analysis;
    private final double[] rate = new double[USERS];
    private final String salt;
    private long requests;

    /** @param correlation of two requests of one user; 1 makes one user in twenty fail always and the others never */
    ReturningUsers(Draws draws, double correlation) {
        this.draws = draws;
        this.analysis = Setup.rateAnalysis(CanarySettings.of(Setup.rate(Setup.anyHarm())), 0.05);
        this.salt = Double.toString(draws.uniform());
        double prone = correlation / (correlation + 0.05);
        for (int u = 0; u < USERS; u++) {
            rate[u] = correlation == 1 ? (draws.happens(0.05) ? 1 : 0) : draws.happens(prone) ? 0.1 : 0.005;
        }
        for (Arm arm : Arm.values()) {
            arms.put(arm, telemetry.arm(new ArmKey(MODEL, VERSION, Optional.of(ROLLOUT), Optional.of(arm))));
        }
    }

    /** The highest evidence of harm, in nats. */
    double peak() {
        double peak = 0;
        for (int step = 0; step < WEIGHTS.length; step++) {
            telemetry.routed(new ActualWeights(MODEL, step, Optional.of(VERSION),
                    Optional.of(new CanaryShare(ROLLOUT, VERSION, WEIGHTS[step], salt)), Optional.empty()));
            telemetry.newStep(MODEL, ROLLOUT);
            analysis.beginStep(new StepStart(step, WEIGHTS[step], Setup.T0));
            for (int check = 0; check < CHECKS_PER_STEP; check++) {
                serve(WEIGHTS[step]);
                ArmWindows seen = telemetry.drain(MODEL, ROLLOUT);
                count(Arm.CANARY, seen.canary());
                count(Arm.STABLE, seen.stable());
                peak = Math.max(peak, analysis.closeCheck(Setup.T0).evidence().rollback().toDouble());
            }
        }
        return peak;
    }

    private void serve(int weight) {
        for (int i = 0; i < REQUESTS_PER_CHECK; i++) {
            int user = (int) (USERS * draws.uniform());
            String unit = "user-" + user;
            Arm arm = Bucketing.bucket(salt, unit) < weight ? Arm.CANARY : Arm.STABLE;
            var request = new RequestOutcome("request-" + requests++, unit, Cause.BUCKET, draws.happens(rate[user]),
                    1_000_000, Optional.of(VERSION), Optional.empty(), Optional.empty());
            ArmObserver observer = arms.get(arm);
            if (observer != null) {
                observer.answered(request);
            }
        }
    }

    private void count(Arm arm, ArmWindow window) {
        analysis.record(arm, "bad", window.errors(), window.requests());
    }
}
