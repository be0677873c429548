package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.Observations;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver.ArmObserver;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A check has the requests that came before it was due, however long they took. */
class DueCheckTest {
    private static final ModelName SHOP = new ModelName("shop");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");

    private long now;
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 100), () -> now);
    private final Observations observations = Observations.of(telemetry, 100);

    private ArmObserver comes(Arm arm, String user) {
        var version = new VersionId(arm == Arm.CANARY ? "v2" : "v1");
        return telemetry.arm(new ArmKey(SHOP, version, Optional.of(ROLLOUT), Optional.of(arm))).begins(user);
    }

    private static RequestOutcome outcome(String user, boolean failed) {
        return new RequestOutcome("of " + user, user, Cause.BUCKET, failed, 1, Optional.empty(), Optional.empty(),
                Optional.empty());
    }

    private static String counts(ArmWindows check) {
        return check.canary().errors() + " of " + check.canary().requests() + " failed, stable had "
                + check.stable().requests();
    }

    private String check() {
        assertThat(observations.isAvailable(SHOP, ROLLOUT)).isTrue();
        return counts(observations.ofRollout(SHOP, ROLLOUT));
    }

    @Test
    void a_time_out_is_in_the_same_check_as_the_answers_to_those_who_came_with_it() {
        comes(Arm.STABLE, "ann").answered(outcome("ann", false));
        comes(Arm.CANARY, "bob").answered(outcome("bob", false));
        ArmObserver hangs = comes(Arm.CANARY, "cat");
        assertThat(observations.isAvailable(SHOP, ROLLOUT)).isFalse();

        comes(Arm.STABLE, "dan").answered(outcome("dan", false));
        ArmObserver later = comes(Arm.CANARY, "eve");
        hangs.answered(outcome("cat", true));
        assertThat(check()).isEqualTo("1 of 2 failed, stable had 1");

        later.answered(outcome("eve", true));
        assertThat(check()).isEqualTo("1 of 1 failed, stable had 1");
        assertThat(check()).isEqualTo("0 of 0 failed, stable had 0");
    }

    @Test
    void a_request_that_is_not_counted_holds_up_no_check() {
        comes(Arm.CANARY, "ann").dropped();
        assertThat(check()).isEqualTo("0 of 0 failed, stable had 0");
    }

    @Test
    void a_request_that_outlasts_every_time_limit_holds_up_one_check_and_still_counts() {
        ArmObserver lost = comes(Arm.CANARY, "ann");
        assertThat(observations.isAvailable(SHOP, ROLLOUT)).isFalse();
        now += Duration.ofMinutes(2).toNanos();
        assertThat(check()).isEqualTo("0 of 0 failed, stable had 0");

        lost.answered(outcome("ann", true));
        assertThat(check() + check()).contains("1 of 1 failed");
    }

    @Test
    void the_last_check_under_a_weight_waits_for_nobody_and_leaves_nobody_to_the_next() {
        comes(Arm.STABLE, "ann").answered(outcome("ann", false));
        comes(Arm.STABLE, "bob");
        assertThat(observations.isAvailable(SHOP, ROLLOUT)).isFalse();
        comes(Arm.STABLE, "cat").answered(outcome("cat", false));

        assertThat(counts(observations.atOnce(SHOP, ROLLOUT))).isEqualTo("0 of 0 failed, stable had 2");
        assertThat(check()).isEqualTo("0 of 0 failed, stable had 0");
    }
}
