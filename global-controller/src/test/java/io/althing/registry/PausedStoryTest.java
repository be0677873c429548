package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import org.junit.jupiter.api.Test;

/** What regions may still do while a person has paused a rollout. */
class PausedStoryTest {
    private final Town town = Town.serving(Papers::cautious, g -> g);

    private RolloutId begun(Region... regions) {
        RolloutId id = town.rollout(Town.V2, regions);
        for (Region region : regions) {
            town.advance(id, region);
            town.confirm(region);
        }
        return id;
    }

    private void pause(RolloutId id) {
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void they_vote_its_version_back() {
        RolloutId id = begun(Town.AP, Town.US);
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, id, Town.AP));
        pause(id);
        town.does(Town.agent(Town.US), Papers.vote(vote, Town.US, Vote.Choice.ROLLBACK, Papers.evidence(1, 0)));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        assertThat(town.target(Town.US).words()).isEqualTo("v1");
    }

    @Test
    void the_last_region_leaves_it_when_its_analysis_ends_without_a_result() {
        RolloutId id = begun(Town.AP);
        pause(id);
        town.does(Town.agent(Town.AP), new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "too few users",
                Town.signed(Town.AP)));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLING_BACK);
    }

    @Test
    void what_the_last_region_confirmed_meanwhile_counts_once_it_goes_on() {
        RolloutId id = begun(Town.AP);
        for (int step = 0; step < 2; step++) {
            town.confirm(Town.AP);
            town.passes(2_000);
            town.passed(id, Town.AP, true);
            town.advance(id, Town.AP);
        }
        pause(id);
        town.confirm(Town.AP);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, "back from lunch"));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }
}
