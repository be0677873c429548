package io.althing.serving.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What every router promises. */
public abstract class TrafficRouterContract {
    public static final ModelName DIGITS = new ModelName("digits");
    public static final VersionId V1 = new VersionId("v1");
    public static final VersionId V2 = new VersionId("v2");
    public static final VersionId V3 = new VersionId("v3");
    public static final RolloutId FIRST = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    public static final RolloutId SECOND = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXB");

    public final MemoryFences fences = new MemoryFences();
    private Optional<TrafficRouter> current = Optional.empty();

    /** A router over the fences that can serve versions v1, v2 and v3 of digits; earlier ones of this test are closed. */
    protected abstract TrafficRouter open() throws Exception;

    /** Frees what lies under the routers. */
    protected abstract void tearDown();

    @BeforeEach
    void start() throws Exception {
        current = Optional.of(open());
    }

    @AfterEach
    void stop() {
        fences.recover();
        router().close();
        tearDown();
    }

    public final TrafficRouter router() {
        return current.orElseThrow();
    }

    protected final void restart() throws Exception {
        router().close();
        current = Optional.of(open());
    }

    public static RouteTarget stable(long index, VersionId version) {
        return new RouteTarget(DIGITS, index, Optional.of(version), Optional.empty());
    }

    public static RouteTarget canary(long index, RolloutId rollout, int weight) {
        return new RouteTarget(DIGITS, index, Optional.of(V1),
                Optional.of(new CanaryShare(rollout, V2, weight, "salt-" + rollout)));
    }

    @Test
    void a_target_at_a_new_index_comes_into_force_and_is_read_back() {
        assertThat(router().apply(stable(3, V1)).refusal()).isEmpty();
        ActualWeights answer = router().apply(canary(7, FIRST, 500));

        assertThat(answer.refusal()).isEmpty();
        assertThat(answer.index()).isEqualTo(7);
        assertThat(answer.canary()).isEqualTo(canary(7, FIRST, 500).canary());
        assertThat(router().actual(DIGITS)).isEqualTo(answer);
        assertThat(router().apply(canary(7, FIRST, 500))).isEqualTo(answer);
    }

    @Test
    void a_router_outside_the_path_of_requests_does_not_take_a_split_for_seen_before_any_request() {
        router().apply(canary(3, FIRST, 500));

        assertThat(router().split(DIGITS).stage() == SplitState.Stage.SEEN)
                .isEqualTo(router().capabilities().observation() == RouterCapabilities.Observation.BUILT_IN);
    }

    @Test
    void a_rolled_back_canary_is_not_served_after_a_restart() throws Exception {
        router().apply(canary(3, FIRST, 500));
        router().apply(stable(4, V1));

        restart();

        assertThat(router().actual(DIGITS).canary()).isEmpty();
        assertThat(router().apply(canary(3, FIRST, 500)).canary()).isEmpty();
    }

    @Test
    void a_model_never_told_about_has_nothing_in_force() {
        ActualWeights nothing = router().actual(new ModelName("other"));

        assertThat(nothing.stable()).isEmpty();
        assertThat(nothing.canaryWeight()).isZero();
        assertThat(nothing.index()).isEqualTo(-1);
    }

    @Test
    void a_raise_older_than_the_newest_index_seen_is_refused() {
        router().apply(stable(3, V1));
        router().apply(canary(9, FIRST, 500));

        ActualWeights answer = router().apply(canary(8, FIRST, 2500));

        assertThat(answer.canaryWeight()).isEqualTo(500);
        assertThat(answer.index()).isEqualTo(9);
        assertThat(answer.refusal().orElseThrow()).contains("index 8", "9", "digits");
    }

    @Test
    void an_older_target_brings_in_no_other_candidate_and_no_other_stable_version() {
        router().apply(stable(9, V1));

        assertThat(router().apply(canary(8, FIRST, 1)).canaryWeight()).isZero();
        assertThat(router().apply(stable(8, V2)).stable()).contains(V1);
        router().apply(canary(10, SECOND, 500));
        ActualWeights stale = router().apply(canary(9, FIRST, 100));
        assertThat(stale.canary().orElseThrow().rollout()).isEqualTo(SECOND);
        assertThat(stale.canaryWeight()).isEqualTo(500);
    }

    @Test
    void a_lower_weight_is_taken_at_once_whatever_its_index() {
        router().apply(stable(3, V1));
        router().apply(canary(9, FIRST, 2500));

        ActualWeights lowered = router().apply(canary(2, FIRST, 500));
        assertThat(lowered.canaryWeight()).isEqualTo(500);
        assertThat(lowered.refusal()).isEmpty();
        ActualWeights off = router().apply(stable(1, V1));
        assertThat(off.canary()).isEmpty();
        assertThat(off.index()).isEqualTo(9);
        assertThat(router().apply(canary(8, FIRST, 500)).canaryWeight()).isZero();
        assertThat(router().apply(new RouteTarget(DIGITS, 0, Optional.empty(), Optional.empty())).stable()).isEmpty();
    }

    @Test
    void of_an_older_target_that_changes_stable_only_the_lower_weight_is_taken() {
        router().apply(stable(3, V1));
        router().apply(canary(9, FIRST, 2500));
        RouteTarget mixed = new RouteTarget(DIGITS, 8, Optional.of(V3), canary(8, FIRST, 100).canary());

        ActualWeights answer = router().apply(mixed);

        assertThat(answer.stable()).contains(V1);
        assertThat(answer.canaryWeight()).isEqualTo(100);
        assertThat(answer.refusal()).isPresent();
    }

    @Test
    void the_newest_index_survives_a_restart_and_no_canary_does_unless_told() throws Exception {
        router().apply(stable(3, V1));
        router().apply(canary(9, FIRST, 2500));

        restart();

        assertThat(fences.find(DIGITS)).contains(new FenceStore.Fence(DIGITS, 9, Optional.of(V1)));
        assertThat(router().actual(DIGITS).index()).isEqualTo(9);
        assertThat(router().apply(canary(8, FIRST, 2500)).canaryWeight()).isZero();
        assertThat(router().apply(canary(9, FIRST, 2500)).canaryWeight()).isEqualTo(2500);
    }

    @Test
    void after_a_restart_the_stable_version_it_served_is_taken_from_an_old_target_but_nothing_more() throws Exception {
        router().apply(stable(9, V1));

        restart();

        assertThat(router().apply(canary(5, FIRST, 500)).stable()).contains(V1);
        assertThat(router().actual(DIGITS).canaryWeight()).isZero();
    }

    @Test
    void a_move_forward_that_cannot_be_remembered_is_refused_and_a_step_back_is_not() {
        router().apply(stable(3, V1));
        router().apply(canary(9, FIRST, 500));
        fences.full(true);

        ActualWeights refused = router().apply(canary(10, FIRST, 2500));
        assertThat(refused.canaryWeight()).isEqualTo(500);
        assertThat(refused.refusal().orElseThrow()).contains("disk");
        assertThat(router().apply(canary(11, FIRST, 0)).canaryWeight()).isZero();
        fences.full(false);
    }

    @Test
    void a_full_disk_keeps_no_stable_version_from_being_rolled_back() {
        router().apply(stable(3, V2));
        fences.full(true);

        ActualWeights back = router().apply(stable(4, V1));
        fences.full(false);

        assertThat(back.stable()).contains(V1);
        assertThat(back.refusal()).isEmpty();
    }

    @Test
    void a_rollback_that_met_a_full_disk_is_remembered_after_a_clean_stop() throws Exception {
        router().apply(stable(3, V3));
        fences.full(true);
        router().apply(stable(4, V1));
        router().apply(canary(5, FIRST, 500));
        fences.full(false);

        restart();

        assertThat(fences.find(DIGITS).flatMap(FenceStore.Fence::stable)).contains(V1);
    }

    @Test
    void a_full_disk_keeps_no_holdback_from_leaving_its_version() {
        router().apply(canary(3, FIRST, 9_800));
        fences.full(true);

        ActualWeights ahead = router().apply(stable(4, V2));
        fences.full(false);

        assertThat(ahead.stable()).contains(V2);
        assertThat(ahead.refusal()).isEmpty();
    }

    @Test
    void a_stable_version_is_rolled_back_beside_a_canary_that_a_full_disk_holds_up() {
        router().apply(canary(3, FIRST, 500));
        fences.full(true);

        ActualWeights back = router()
                .apply(new RouteTarget(DIGITS, 5, Optional.of(V3), canary(5, FIRST, 2_500).canary()));

        assertThat(back.stable()).contains(V3);
        assertThat(back.canaryWeight()).isEqualTo(500);
        assertThat(back.refusal().orElseThrow()).contains("disk");
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_disk_that_hangs_holds_up_a_canary_and_no_rollback() throws Exception {
        router().apply(canary(3, FIRST, 500));
        fences.hang();

        assertThatThrownBy(() -> router().apply(canary(4, FIRST, 2_500)))
                .isInstanceOf(RouterUnavailableException.class).hasMessageContaining("disk");
        ActualWeights back = router()
                .apply(new RouteTarget(DIGITS, 5, Optional.of(V3), canary(5, FIRST, 2_500).canary()));
        assertThat(back.stable()).contains(V3);
        assertThat(back.canaryWeight()).isEqualTo(500);
        assertThat(back.refusal()).isEmpty();
        assertThat(router().apply(stable(6, V3)).canary()).isEmpty();
        assertThat(router().apply(stable(7, V1)).stable()).contains(V1);

        fences.recover();
        restart();
        assertThat(fences.find(DIGITS)).contains(new FenceStore.Fence(DIGITS, 7, Optional.of(V1)));
    }

    @Test
    void a_repeated_target_writes_nothing() {
        router().apply(stable(3, V1));
        router().apply(canary(9, FIRST, 500));
        int writes = fences.writes;

        router().apply(canary(9, FIRST, 500));

        assertThat(fences.writes).isEqualTo(writes);
    }
}
