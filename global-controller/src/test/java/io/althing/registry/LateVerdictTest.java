package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A region was cut off when its analysis failed, and the next rollout has begun before it can say so. */
class LateVerdictTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
    private final RolloutId failing = town.live(Town.V2);
    private final Command.OpenRollbackVote verdict = Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()),
            failing, Town.AP);

    @Test
    void a_region_that_kept_the_version_of_an_aborted_rollout_for_want_of_another_is_heard_once() {
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP));
        town.does(Town.OPERATOR, new Command.AbortRollout(failing, "too slow"));
        assertThat(town.target(Town.AP).words()).isEqualTo("v2");

        town.does(Town.agent(Town.AP), verdict);
        assertThat(town.target(Town.AP).names(Town.V2)).isFalse();
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        town.refused(Town.agent(Town.AP), verdict);
    }

    @Test
    void a_region_that_is_left_with_nothing_gets_the_version_that_waited_for_approval() {
        Town plain = withoutWayBack();
        RolloutId next = plain.requests(Town.V3);
        failsLate(plain);
        assertThat(Regions.leftWithNothing(plain.state(), plain.target(Town.AP))).isTrue();

        plain.doesAt(Town.APPROVER, plain.rollout(next).revision(), approval(next));
        plain.promote(next, Town.US);
        plain.passes(1_000);
        plain.promote(next, Town.EU);
        plain.promote(next, Town.AP);
        assertThat(plain.target(Town.AP).words()).isEqualTo("v3");
        assertThat(plain.rollout(next).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    private static Town withoutWayBack() {
        Town town = Town.serving();
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1)));
        return town;
    }

    private static Command approval(RolloutId id) {
        return new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "");
    }

    /** ap-south says that v2 failed in the rollout that brought it there. */
    private static void failsLate(Town town) {
        Rollout brought = town.state().all(Table.ROLLOUTS, "").stream()
                .filter(r -> r.version().equals(Town.V2) && r.scope().contains(Town.AP)).findFirst().orElseThrow();
        town.does(Town.agent(Town.AP),
                Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), brought.id(), Town.AP));
        town.confirm(Town.AP);
    }

}
