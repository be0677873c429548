package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.Bucketing;
import io.althing.telemetry.StepUnits.Meeting;
import io.althing.telemetry.feedback.AwaitedRequests;
import io.althing.telemetry.feedback.Snapshot;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class StepUnitsTest {
    private static final int USERS = 20_000;

    private final StepUnits units = new StepUnits();

    private static CanaryShare share(int weight) {
        return new CanaryShare(new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA"), new VersionId("v2"), weight, "salt");
    }

    private void step(StepUnits of, int weight) {
        of.split(share(weight));
        of.newStep();
    }

    /** How many of all users are evidence on the canary, and on stable, when they come. */
    private long[] evidence(int weight) {
        long[] counted = new long[2];
        for (int u = 0; u < USERS; u++) {
            if (units.meet("user-" + u) == Meeting.NEW) {
                counted[Bucketing.bucket("salt", "user-" + u) < weight ? 0 : 1]++;
            }
        }
        return counted;
    }

    @Test
    void users_who_come_in_every_step_are_evidence_on_the_canary_once_and_in_the_declared_proportion() {
        long onCanary = 0;
        for (int weight : new int[]{500, 2_500, 5_000}) {
            step(units, weight);
            long[] counted = evidence(weight);
            onCanary += counted[0];
            assertThat(counted[0] / (double) (counted[0] + counted[1])).isCloseTo(weight / 10_000.0,
                    Offset.offset(0.01));
            assertThat(counted[0]).isGreaterThan(USERS * weight / 25_000);
        }
        assertThat(onCanary).isBetween(USERS * 48L / 100, USERS * 52L / 100);
    }

    @Test
    void a_step_with_the_weight_of_the_one_before_proves_nothing_by_the_same_users() {
        step(units, 500);
        evidence(500);
        step(units, 500);
        assertThat(evidence(500)).containsExactly(0, 0);
        assertThat(units.meet("somebody new")).isEqualTo(Meeting.NEW);
    }

    @Test
    void users_whose_requests_were_only_copied_are_evidence_once_they_get_the_new_versions_answers() {
        units.split(new CanaryShare(share(5_000).rollout(), share(5_000).version(), 5_000, "salt", true));
        units.newStep();
        evidence(5_000);
        assertThat(units.split(share(5_000))).isTrue();
        units.newStep();
        long[] counted = evidence(5_000);
        assertThat(counted[0] + counted[1]).isEqualTo(USERS);
    }

    @Test
    void after_a_restart_before_a_steps_first_check_users_of_the_step_before_are_no_more_evidence_than_without() {
        step(units, 2_500);
        evidence(2_500);
        byte[] kept = units.snapshot(AwaitedRequests.NONE).bytes();
        step(units, 5_000);
        var again = new StepUnits();
        again.split(share(5_000));
        again.resume(kept);
        again.newStep();
        for (int u = 0; u < 500; u++) {
            assertThat(again.meet("user-" + u)).isEqualTo(units.meet("user-" + u));
        }
    }

    @Test
    void users_whom_a_bandits_last_weight_gave_the_canary_are_no_evidence_again_after_a_restart() {
        step(units, 5_000);
        units.split(share(8_000));
        evidence(8_000);
        byte[] kept = units.snapshot(AwaitedRequests.NONE).bytes();
        units.split(share(5_000));
        step(units, 9_000);
        var again = new StepUnits();
        again.split(share(5_000));
        again.resume(kept);
        step(again, 9_000);
        for (int u = 0; u < 500; u++) {
            assertThat(again.meet("user-" + u)).isEqualTo(units.meet("user-" + u));
        }
    }

    @Test
    void users_who_come_while_a_snapshot_waits_to_be_packed_are_not_in_it() {
        step(units, 500);
        units.meet("before");
        Snapshot taken = units.snapshot(AwaitedRequests.NONE);
        units.meet("after");
        step(units, 2_500);

        var again = new StepUnits();
        again.resume(taken.bytes());

        assertThat(again.meet("before")).isEqualTo(Meeting.FURTHER);
        assertThat(again.meet("after")).isEqualTo(Meeting.NEW);
    }

    @Test
    void a_lower_weight_takes_users_back_and_compares_them_with_those_who_stay() {
        step(units, 8_000);
        evidence(8_000);
        step(units, 4_000);
        long[] counted = evidence(4_000);
        assertThat(counted[0] / (double) (counted[0] + counted[1])).isCloseTo(0.4, Offset.offset(0.01));
        assertThat(counted[0] + counted[1]).isGreaterThan(USERS / 2);
    }

    @Test
    void after_a_restart_nobody_counts_again() {
        step(units, 500);
        evidence(500);
        step(units, 2_500);
        units.meet("user-1");
        byte[] kept = units.snapshot(AwaitedRequests.NONE).bytes();

        var again = new StepUnits();
        again.split(share(2_500));
        again.resume(kept);

        assertThat(again.meet("user-1")).isEqualTo(Meeting.FURTHER);
        for (int u = 3; u < 500; u++) {
            assertThat(again.meet("user-" + u)).isEqualTo(units.meet("user-" + u));
        }
        step(units, 5_000);
        step(again, 5_000);
        for (int u = 0; u < 500; u++) {
            assertThat(again.meet("user-" + u)).isEqualTo(units.meet("user-" + u));
        }
        assertThatThrownBy(() -> again.resume(new byte[]{1})).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void of_millions_of_users_fewer_count_but_never_none() {
        step(units, 500);
        int users = 3_000_000;
        long lastMillion = 0;
        for (int u = 0; u < users; u++) {
            boolean counts = units.meet("user-" + u) == Meeting.NEW;
            lastMillion += counts && u >= users - 1_000_000 ? 1 : 0;
        }
        assertThat(units.share()).isEqualTo(0.25);
        assertThat(lastMillion).isBetween(240_000L, 500_000L);
        assertThat(units.snapshot(AwaitedRequests.NONE).bytes().length).isLessThan(4 << 20);
    }
}
