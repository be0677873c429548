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
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Arrivals show how the traffic is split, however slow a version is and however often a bandit changes the weight. */
class ChangingWeightTest {
    private static final ModelName CHAT = new ModelName("chat");
    private static final VersionId V1 = new VersionId("v1");
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    private static final ArmKey STABLE = new ArmKey(CHAT, V1, Optional.of(ROLLOUT), Optional.of(Arm.STABLE));

    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> 0);
    private CanaryShare share = new CanaryShare(ROLLOUT, new VersionId("v2"), 0, "salt");

    @BeforeEach
    void atHalf() {
        route(5_000);
    }

    private void route(int weight) {
        share = share.at(weight);
        telemetry.routed(new ActualWeights(CHAT, 1, Optional.of(V1), Optional.of(share), Optional.empty()));
    }

    /** Gives what answers the request. */
    private Runnable ask(String id, String unit) {
        TrafficObserver.ArmObserver request = telemetry.arm(STABLE).begins(unit);
        var answer = new RequestOutcome(id, unit, Cause.BUCKET, false, 1, Optional.of(V1), Optional.empty(),
                Optional.empty(), RequestMetrics.NONE, new RequestOutcome.Part(true, 0, Optional.of(share)));
        return () -> request.answered(answer);
    }

    private void counted(long arrivals, long requests) {
        assertThat(telemetry.drain(CHAT, ROLLOUT).stable()).returns(arrivals, ArmWindow::arrivals).returns(requests,
                ArmWindow::requests);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "r1"})
    void who_waits_for_a_slow_version_when_the_weight_changes_has_arrived_under_the_old_weight(String unit) {
        Runnable answer = ask("r1", unit);
        counted(1, 0);
        route(4_900);
        answer.run();
        counted(0, 0);
    }

    @Test
    void such_a_user_is_evidence_by_the_next_request_and_does_not_arrive_again() {
        Runnable answer = ask("r1", "ann");
        counted(1, 0);
        route(4_900);
        answer.run();
        ask("r2", "ann").run();
        counted(0, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "r1"})
    void a_waiting_request_arrives_once_if_the_weight_stays(String unit) {
        Runnable answer = ask("r1", unit);
        counted(1, 0);
        counted(0, 0);
        answer.run();
        counted(0, 1);
    }

    @Test
    void a_check_that_waits_for_no_requests_has_their_arrivals_as_with_prometheus() {
        ask("r1", "ann");
        assertThat(telemetry.drainDue(CHAT, ROLLOUT).stable().arrivals()).isEqualTo(1);
    }

    @Test
    void a_further_request_that_waits_is_no_arrival() {
        ask("r1", "ann").run();
        ask("r2", "ann");
        counted(1, 1);
    }
}
