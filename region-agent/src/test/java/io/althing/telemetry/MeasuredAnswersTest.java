package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MeasuredAnswersTest {
    private static final ModelName CHAT = new ModelName("chat");
    private static final VersionId V1 = new VersionId("v1");
    private static final CanaryShare MIRROR = new CanaryShare(new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA"),
            new VersionId("v2"), 5_000, "salt", true);

    private static void answer(TrafficObserver observer, Arm arm, Map<String, Double> values) {
        observer.arm(new ArmKey(CHAT, arm == Arm.STABLE ? V1 : MIRROR.version(), Optional.of(MIRROR.rollout()),
                Optional.of(arm)))
                .answered(new RequestOutcome("request-" + arm, "user-" + arm, Cause.BUCKET, false, 1_000,
                        Optional.of(V1), Optional.empty(), Optional.empty(), RequestMetrics.NONE.with(values),
                        new RequestOutcome.Part(true, 0, Optional.of(MIRROR))));
    }

    @Test
    void a_mirror_step_compares_what_the_gateway_measures_and_not_what_users_do() {
        var telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 10), () -> 0);
        telemetry.routed(new ActualWeights(CHAT, 1, Optional.of(V1), Optional.of(MIRROR), Optional.empty()));
        telemetry.newStep(CHAT, MIRROR.rollout());
        for (Arm arm : Arm.values()) {
            answer(telemetry, arm, Map.of("output_tokens", 8.0, "thumbs_up", 1.0));
        }

        ArmWindows seen = telemetry.drain(CHAT, MIRROR.rollout());

        assertThat(List.of(seen.stable(), seen.canary())).allSatisfy(
                arm -> assertThat(arm.values()).extracting(Measured::name).containsExactly("output_tokens"));
    }

    @Test
    void tokens_and_cost_add_up_in_the_meters() {
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var meters = new TrafficMeters(registry);
        answer(meters, Arm.STABLE, Map.of());
        assertThat(registry.scrape()).doesNotContain("_token");

        for (int i = 0; i < 2; i++) {
            answer(meters, Arm.STABLE, Map.of("input_tokens", 30.0, "output_tokens", 8.0, "cost_per_1k", 250.0,
                    "token_ms", 500.0, "truncated", 1.0, "invalid_json", 0.0));
        }

        assertThat(registry.scrape().replaceAll("\\{.*}", "")).contains("althing_gateway_input_tokens_total 60.0",
                "althing_gateway_output_tokens_total 16.0", "althing_gateway_cost_total 0.5",
                "althing_gateway_token_seconds_sum 1.0", "althing_gateway_truncated_total 2.0",
                "althing_gateway_invalid_json_total 0.0");
    }
}
