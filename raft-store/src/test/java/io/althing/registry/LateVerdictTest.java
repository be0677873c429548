package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

/** A region was cut off when its analysis failed, and the next rollout has begun before it can say so. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class LateVerdictTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
    private final RolloutId failing = town.live(Town.V2);
    private final Command.OpenRollbackVote verdict = Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()),
            failing, Town.AP);

    @Test
    void the_region_goes_back_and_the_version_is_quarantined_and_a_person_decides_for_the_others() {
        RolloutId next = town.rollout(Town.V3);
        town.advance(next, Town.AP);
        assertThat(town.rollout(failing).state()).isEqualTo(Rollout.State.SUCCEEDED);

        town.does(Town.agent(Town.AP), verdict);
        assertThat(town.target(Town.AP).words()).as("v3 goes on there, beside the version before")
                .startsWith("v1 and v3");
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(town.target(Town.EU).stable()).contains(Town.V2);
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(town.rollout(next).why()).contains("still serves in eu-west, us-east", "althing rollback digits v2");
        town.refused(Town.agent(Town.AP), verdict);
    }

    @Test
    void a_region_whose_way_back_is_the_next_version_itself_serves_that_and_leaves_its_rollout() {
        RolloutId next = town.rollout(Town.V1);
        town.advance(next, Town.AP);
        town.does(Town.agent(Town.AP), verdict);

        assertThat(town.target(Town.AP).words()).isEqualTo("v1");
        assertThat(town.part(next, Town.AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.part(next, Town.AP).why()).as("v1 has not failed").startsWith("because of v2: analysis failed");
    }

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
    void the_next_step_of_another_rollout_does_not_bring_the_failed_version_back() {
        RolloutId next = town.rollout(Town.V3);
        town.advance(next, Town.AP);
        town.does(Town.agent(Town.AP), verdict);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.doesAt(Town.OPERATOR, town.rollout(next).revision(), new Command.ResumeRollout(next, "v2 is gone"));
        town.passes(2_000);
        town.passed(next, Town.AP, true);
        town.advance(next, Town.AP);
        assertThat(town.target(Town.AP).words()).startsWith("v1 and v3");
    }

    @Test
    void a_region_that_waits_for_its_wave_does_not_begin_with_the_version_that_failed_there() {
        RolloutId next = town.rollout(Town.V3, Town.AP);
        town.does(Town.agent(Town.AP), verdict);
        town.advance(next, Town.AP);
        assertThat(town.target(Town.AP).words()).startsWith("v1 and v3");
    }

    @Test
    void a_second_rollout_of_the_version_that_failed_is_taken_back_in_all_its_regions() {
        for (boolean everywhere : new boolean[]{false, true}) {
            Town careful = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
            Command.OpenRollbackVote late = failsInTheFirstRegion(careful);
            RolloutId second = everywhere
                    ? careful.rollout(Town.V2)
                    : careful.rollout(Town.V2, Town.US, Town.EU);
            careful.advance(second, Town.US);
            careful.confirmAll();
            careful.does(Town.agent(Town.AP), late);
            careful.confirmAll();
            Town.REGIONS.forEach(r -> assertThat(careful.target(r).words()).as(r.value()).isEqualTo("v1"));
            assertThat(careful.rollout(second).state()).isIn(Rollout.State.ROLLING_BACK, Rollout.State.ROLLED_BACK);
        }
    }

    private static Town wary() {
        return Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)),
                g -> new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), g.maxConcurrentRollouts(),
                        g.policyQuorum(), new GlobalPolicy.RollbackVoteRules(g.rollbackVote().quorum(),
                                g.rollbackVote().votes(), g.rollbackVote().veto(), g.rollbackVote().alpha(),
                                g.rollbackVote().alphaVote(), 30_000, g.rollbackVote().onSilence(), 1)));
    }

    @Test
    void where_a_region_may_lie_a_second_rollout_is_paused_also_while_it_is_monitored() {
        Town wary = wary();
        Command.OpenRollbackVote late = failsInTheFirstRegion(wary);
        RolloutId second = wary.rollout(Town.V2, Town.US);
        wary.promote(second, Town.US);
        assertThat(wary.rollout(second).state()).isEqualTo(Rollout.State.MONITORING);
        wary.does(Town.agent(Town.AP), late);
        assertThat(wary.rollout(second).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void where_a_region_may_lie_a_person_decides_on_the_second_rollout() {
        Town wary = wary();
        Command.OpenRollbackVote late = failsInTheFirstRegion(wary);
        RolloutId second = wary.rollout(Town.V2, Town.US);
        wary.advance(second, Town.US);
        wary.does(Town.agent(Town.AP), late);
        assertThat(wary.rollout(second).state()).isEqualTo(Rollout.State.PAUSED);
        assertThat(wary.rollout(second).why()).contains("brings it to more users", "althing rollback digits v2");
    }

    private static Command.OpenRollbackVote failsInTheFirstRegion(Town town) {
        RolloutId first = town.rollout(Town.V2, Town.AP);
        town.promote(first, Town.AP);
        return Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), first, Town.AP);
    }
}
