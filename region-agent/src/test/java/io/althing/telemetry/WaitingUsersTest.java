package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whose business metrics are evidence when all regular users first come while a version is down. */
class WaitingUsersTest {
    private static final ModelName SHOP = new ModelName("shop");
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    private static final VersionId V1 = new VersionId("v1");
    private static final VersionId V2 = new VersionId("v2");
    private static final Optional<CanaryShare> HALF = Optional.of(new CanaryShare(ROLLOUT, V2, 5_000, "salt"));

    private long now;
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(5), 1_000),
            () -> now);

    WaitingUsersTest() {
        telemetry.routed(new ActualWeights(SHOP, 1, Optional.of(V1), HALF, Optional.empty()));
    }

    private void ask(Arm arm, String name, Optional<VersionId> servedBy) {
        VersionId own = arm == Arm.CANARY ? V2 : V1;
        telemetry.arm(new ArmKey(SHOP, own, Optional.of(ROLLOUT), Optional.of(arm)))
                .answered(
                        new RequestOutcome("r" + now++, arm + name, Cause.BUCKET, false, 1, servedBy, Optional.empty(),
                                Optional.empty(), RequestMetrics.NONE,
                                new RequestOutcome.Part(servedBy.equals(Optional.of(own)), 0, HALF)));
    }

    private void everybody(Consumer<String> asks) {
        IntStream.range(0, 100).forEach(user -> asks.accept("user-" + user));
        now += Duration.ofSeconds(10).toNanos();
    }

    private void bothAreDown() {
        everybody(name -> List.of(Arm.values()).forEach(arm -> ask(arm, name, Optional.empty())));
    }

    private void answeredBy(VersionId forCanary) {
        everybody(name -> {
            ask(Arm.CANARY, name, Optional.of(forCanary));
            ask(Arm.STABLE, name, Optional.of(V1));
        });
    }

    private List<Long> judgedOfStableAndCanary() {
        ArmWindows counted = telemetry.drain(SHOP, ROLLOUT);
        return List.of(counted.stable().outcomes().entered(), counted.canary().outcomes().entered());
    }

    @Test
    void users_whom_neither_version_answered_are_judged_by_their_next_visit() {
        bothAreDown();
        answeredBy(V2);

        assertThat(judgedOfStableAndCanary()).containsExactly(100L, 100L);
    }

    @Test
    void one_user_whom_stable_turns_away_does_not_cost_the_values_of_all_who_wait_for_the_canary() {
        ask(Arm.STABLE, "unlucky", Optional.empty());
        answeredBy(V1);
        answeredBy(V2);

        assertThat(judgedOfStableAndCanary()).containsExactly(100L, 100L);
    }

    @Test
    void users_who_had_stables_answer_until_the_canary_was_back_too_are_not_judged() {
        bothAreDown();
        answeredBy(V1);
        answeredBy(V2);

        assertThat(judgedOfStableAndCanary()).allSatisfy(judged -> assertThat(judged).isLessThan(10));
    }
}
