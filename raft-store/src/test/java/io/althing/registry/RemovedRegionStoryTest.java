package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

/** A region that is removed leaves nothing waiting, and gets no version without a policy when it is added again. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RemovedRegionStoryTest {
    private final Town town = Town.serving();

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
        assertThat(town.rollout(id).why()).startsWith("ap-south did not say in time");
    }

    @Test
    void it_is_not_released_while_policies_without_its_own_are_voted_on() {
        remove(Town.AP);
        town.proposes(Papers.approvedBy(2, Papers.regionPolicy(Town.US)));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        town.does(Town.ADMIN, new Command.AddRegion(Town.AP, "key of ap-south", ""));
        town.does(Town.agent(Town.AP), new Command.SendHeartbeat(Town.AP));
        assertThat(town.refused(Town.OPERATOR, new Command.ReleaseRegion(Town.AP, "")).detail())
                .contains("not agreed on a policy");
    }
}
