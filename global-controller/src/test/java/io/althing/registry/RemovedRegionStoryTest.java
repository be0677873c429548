package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.values.Blob;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A region that is removed leaves nothing waiting, and gets no version without a policy when it is added again. */
class RemovedRegionStoryTest {
    private Town town = Town.serving();

    private void remove(Region region) {
        town.absent(region);
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-" + region), region, "127.0.0.1:10",
                Command.MembershipChange.REMOVED, ""));
        town.does(Town.ADMIN, new Command.RemoveRegion(region, ""));
    }

    private RolloutId canary() {
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        town.confirmAll();
        return id;
    }

    @Test
    void a_rollback_that_waited_for_it_alone_ends() {
        RolloutId id = canary();
        remove(Town.AP);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
    }

    @Test
    void a_rollout_that_waited_for_its_users_to_recover_names_it() {
        RolloutId id = canary();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        remove(Town.AP);
        town.passes(2 * GlobalPolicy.REGION_LOST_AFTER);
        assertCause(town.rollout(id).cause()).is(Cause.RecoveryUnreported.class, "ap-south");
    }

    @Test
    void it_is_not_released_while_policies_without_its_own_are_voted_on() {
        remove(Town.AP);
        town.proposes(Papers.approvedBy(2, Papers.regionPolicy(Town.US)));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        town.does(Town.ADMIN, new Command.AddRegion(Town.AP, "key of ap-south", ""));
        town.does(Town.agent(Town.AP), new Command.SendHeartbeat(Town.AP));
        assertCause(town.refused(Town.OPERATOR, new Command.ReleaseRegion(Town.AP, "")))
                .has(RegionRefusal.NO_POLICY_FOR_REGION);
    }

    private static GlobalPolicy with(GlobalPolicy.Barrier barrier, List<List<Region>> waves, GlobalPolicy g) {
        return new GlobalPolicy(waves, barrier, 0, 1, g.policyQuorum(), g.rollbackVote());
    }

    private void allAccept() {
        PolicyState now = town.state().get(Table.POLICY_STATE, Table.ONLY).orElseThrow();
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(now.active() + 1, 600_000));
        List.of(Town.AP, Town.US)
                .forEach(r -> town.does(Town.agent(r), Papers.accept(r, now.active() + 1, now.attempts() + 1)));
    }

    /** eu-west comes back with this policy and waits for ap-south, which still requires it. */
    private void addedAgain(GlobalPolicy.Barrier barrier, RegionPolicy policy) {
        town = Town.serving(p -> p.with(new RegionPolicy.Gates(0, 0,
                p.region().equals(Town.AP) ? List.of(Town.EU) : List.of())),
                g -> with(GlobalPolicy.Barrier.FREE, g.waves(), g));
        GlobalPolicy waves = with(barrier,
                barrier == GlobalPolicy.Barrier.WAVES ? Papers.global().policy().waves() : List.of(Town.REGIONS),
                Papers.global().policy());
        town.does(Town.ADMIN, new Command.ProposeGlobalPolicy(waves, Blob.of(new byte[]{1})));
        remove(Town.EU);
        allAccept();
        town.does(Town.ADMIN, new Command.AddRegion(Town.EU, "key of eu-west", ""));
        town.does(Town.agent(Town.EU), new Command.SendHeartbeat(Town.EU));
        town.proposes(policy);
        allAccept();
        town.does(Town.OPERATOR, new Command.ReleaseRegion(Town.EU, ""));
        town.advance(town.rollout(Town.V1, Town.EU), Town.EU);
        town.confirmAll();
    }

    private Command.RequestRollout everywhere(VersionId version) {
        return new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, version, List.of(), "");
    }

    @ParameterizedTest
    @EnumSource(names = {"WAVES", "LOCKSTEP"})
    void no_rollout_starts_in_which_it_would_wait_for_a_region_that_still_requires_it(GlobalPolicy.Barrier barrier) {
        addedAgain(barrier, Papers.regionPolicy(Town.EU));
        assertCause(town.refused(Town.OPERATOR, everywhere(Town.V2))).has(RolloutRefusal.WAIT_FOR_EACH_OTHER,
                "ap-south", "eu-west");
        town.promote(town.rollout(Town.V2, Town.EU), Town.EU);
        town.confirmAll();
        RolloutId rest = town.rollout(Town.V2);
        town.advance(rest, Town.EU);
        town.confirmAll();
        town.advance(rest, Town.AP);
    }

    @Test
    void lockstep_does_not_hold_it_up_if_it_goes_all_at_once() {
        addedAgain(GlobalPolicy.Barrier.LOCKSTEP, Papers.regionPolicy(Town.EU, RegionPolicy.Strategy.ALL_AT_ONCE));
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.EU);
        town.advance(id, Town.AP);
    }

    private void addedAgainAndMonitorsV2() {
        addedAgain(GlobalPolicy.Barrier.WAVES,
                Papers.regionPolicy(Town.EU).with(new RegionPolicy.Monitoring(200, 86_400_000)));
        town.promote(town.rollout(Town.V2, Town.EU), Town.EU);
    }

    @Test
    void the_region_that_requires_it_may_follow_while_it_monitors_the_version() {
        addedAgainAndMonitorsV2();
        RolloutId rest = town.rollout(Town.V2);
        town.advance(rest, Town.EU);
        town.confirmAll();
        town.advance(rest, Town.AP);
    }

    @Test
    void the_version_of_its_holdback_does_not_count_as_served_there() {
        addedAgainAndMonitorsV2();
        town.promote(town.rollout(Town.V3, Town.EU), Town.EU);
        assertCause(town.refused(Town.OPERATOR, everywhere(Town.V2))).has(RolloutRefusal.WAIT_FOR_EACH_OTHER,
                "ap-south", "eu-west");
    }

    @Test
    void the_last_approval_is_refused_if_the_two_have_come_to_wait_for_each_other() {
        addedAgainAndMonitorsV2();
        Command.RequestRollout rest = everywhere(Town.V2);
        town.does(Town.OPERATOR, rest);
        town.cannotServe(Town.EU, Town.V2, "out of memory");

        assertThat(town.asks(Town.APPROVER, Optional.of(town.rollout(rest.rollout()).revision()),
                new Command.ApproveRollout(rest.rollout(), Command.ApprovalMeaning.APPROVE, "")))
                .isInstanceOfSatisfying(Outcome.Rejected.class,
                        refused -> assertCause(refused.rejection())
                                .has(RolloutRefusal.WAIT_FOR_EACH_OTHER, "ap-south", "eu-west")
                                .has(RolloutRefusal.END_IT_FIRST, rest.rollout()));
    }

    @Test
    void a_rollout_that_began_without_it_does_not_require_it_when_it_is_added_again() {
        town = Town.serving(p -> p.with(new RegionPolicy.Gates(0, 0,
                p.region().equals(Town.EU) ? List.of(Town.AP) : List.of())), g -> g);
        remove(Town.AP);
        RolloutId id = town.rollout(Town.V2);
        town.does(Town.ADMIN, new Command.AddRegion(Town.AP, "key of ap-south", ""));
        town.does(Town.agent(Town.AP), new Command.SendHeartbeat(Town.AP));
        town.promote(id, Town.US);
        town.passes(1_000);
        town.promote(id, Town.EU);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }
}
