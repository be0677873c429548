package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnconfirmedStoryTest {
    private final Town town = Town.serving();

    private RolloutId badCanaryOfARegionThatFellSilent() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.empty()));
        return id;
    }

    @Test
    void a_region_that_never_confirms_a_rollback_holds_up_no_other_rollout() {
        RolloutId id = badCanaryOfARegionThatFellSilent();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.rollout(Town.V3);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ESCALATED);
        assertCause(town.rollout(id).cause()).has(Cause.RecoveryCutShort.class, "ap-south");
    }

    @Test
    void a_rollback_that_a_region_never_confirms_is_escalated_in_time_and_names_the_region() {
        RolloutId id = badCanaryOfARegionThatFellSilent();
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ESCALATED);
        assertCause(town.rollout(id).cause()).has(Cause.RollbackUnconfirmed.class, "ap-south", "v2");
        assertThat(town.state().all(Table.DEADLINES, "")).isEmpty();
    }

    @Test
    void an_abort_ends_a_rollback_that_waits_for_a_region() {
        RolloutId id = badCanaryOfARegionThatFellSilent();
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "ap-south burned down"));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ABORTED);
        assertCause(town.rollout(id).cause()).has(Cause.Aborted.class, "ap-south");
    }

    @Test
    void a_region_that_never_says_whether_users_recovered_is_named_in_time() {
        RolloutId id = badCanaryOfARegionThatFellSilent();
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        town.passes(GlobalPolicy.REGION_LOST_AFTER + 2_000);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ESCALATED);
        assertCause(town.rollout(id).cause()).is(Cause.RecoveryUnreported.class, "ap-south");
    }

    @Test
    void an_escalated_rollout_keeps_its_reason_when_the_next_one_begins() {
        RolloutId id = badCanaryOfARegionThatFellSilent();
        town.confirmAll();
        town.passes(GlobalPolicy.REGION_LOST_AFTER + 2_000);
        town.rollout(Town.V3);
        assertCause(town.rollout(id).cause()).is(Cause.RecoveryUnreported.class, "ap-south");
    }

    @Test
    void a_promotion_that_a_region_never_confirms_is_no_success() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "moved"));
        town.confirmAll();
        RolloutId first = town.rollout(Town.V1);
        Town.REGIONS.forEach(r -> town.advance(first, r));
        town.confirm(Town.AP);
        town.confirm(Town.US);
        assertThat(town.rollout(first).state()).isEqualTo(Rollout.State.RUNNING);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(town.rollout(first).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertCause(town.rollout(first).cause()).has(Cause.NotConfirmedInTime.class, "eu-west");
    }

    @Test
    void a_region_silent_since_its_promotion_ends_on_the_version_it_served_before() {
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.promote(id, Town.US);
        town.passes(1_000);
        town.advance(id, Town.EU);
        town.climb(id, Town.EU, 2);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.RUNNING);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertCause(town.rollout(id).cause()).has(Cause.MayTryAgain.class, "digits", "v2", "eu-west");
        assertThat(town.target(Town.EU).stable()).contains(Town.V1);
    }

    @Test
    void a_rollout_that_no_region_confirms_is_rolled_back_like_any_other() {
        RolloutId id = town.rollout(Town.V2, Town.AP, Town.US);
        town.advance(id, Town.AP);
        town.climb(id, Town.AP, 2);
        town.advance(id, Town.US);
        town.climb(id, Town.US, 2);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }
}
