package io.althing.resource.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Papers;
import io.althing.registry.RegionEvidence;
import io.althing.registry.Town;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.resource.TestRegion;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** AlthingRolledBack: a version was taken back in at least one region. */
class RolloutMetersTest {
    private final Town town = Town.serving();

    private void replay(TestRegion region) {
        for (Proposal asked : town.asked()) {
            if (!(asked.command() instanceof Command.FormCluster)) {
                assertThat(region.store().propose(asked, Duration.ofSeconds(5)).join().rejection()).isEmpty();
            }
        }
    }

    private void counted(Path data, String rollbacks, String failedRecoveries) {
        try (TestRegion region = TestRegion.start(data)) {
            replay(region);
            assertThat(region.anyone().get("/metrics").body()).contains("althing_rollbacks_total " + rollbacks,
                    "althing_failed_recoveries_total " + failedRecoveries);
        }
    }

    @Test
    void a_version_that_everybody_has_is_taken_back_by_a_person(@TempDir Path data) {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        counted(data, "1.0", "0.0");
    }

    @Test
    void one_region_takes_a_version_back_that_the_others_keep_and_its_users_do_not_recover(@TempDir Path data) {
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.advance(rollout, Town.US);
        town.confirmAll();
        var vote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, vote, rollout, Town.AP));
        for (var other : List.of(Town.EU, Town.US)) {
            town.does(Town.agent(other), Papers.vote(vote, other, Vote.Choice.KEEP, RegionEvidence.none()));
        }
        town.does(Town.agent(Town.AP),
                new Command.ReportRecovery(rollout, Town.AP, false, "errors stay", Town.signed(Town.AP)));
        counted(data, "1.0", "1.0");
    }

    @Test
    void a_region_reports_harm_that_it_found_while_the_rollout_ended_without_it(@TempDir Path data) {
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.confirmAll();
        town.absent(Town.AP);
        town.promote(rollout, Town.US);
        town.passes(1_000);
        town.promote(rollout, Town.EU);
        town.does(Town.agent(Town.AP), Papers.alone(Town.AP, rollout, 1, true));
        counted(data, "1.0", "0.0");
    }

    @Test
    void a_new_node_raises_no_alert_for_the_history_that_it_catches_up_on(@TempDir Path data) {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        var meters = new SimpleMeterRegistry();
        try (TestRegion region = TestRegion.start(data)) {
            var nextDay = new RolloutMeters(region.store(), meters, Instant.now().plus(Duration.ofDays(1)));
            replay(region);
            assertThat(region.anyone().get("/metrics").body()).contains("althing_rollbacks_total 1.0");
            nextDay.count();
        }
        assertThat(Search.in(meters).counters()).isNotEmpty().allMatch(counter -> counter.count() == 0);
    }

    @Test
    void a_rollout_that_is_rolled_back_and_then_stopped_counts_once(@TempDir Path data) {
        town.advance(town.rollout(Town.V2), Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "no better"));
        try (TestRegion region = TestRegion.start(data)) {
            replay(region);
            assertThat(region.anyone().get("/metrics").body()).contains(
                    "althing_rollouts_total{state=\"rolled-back\"} 1.0", "althing_failed_recoveries_total 0.0");
        }
    }

    @Test
    void a_rollout_is_counted_in_the_state_that_it_begins_in(@TempDir Path data) {
        town.rollout(Town.V2);
        try (TestRegion region = TestRegion.start(data)) {
            replay(region);
            assertThat(region.anyone().get("/metrics").body())
                    .contains("althing_rollouts_total{state=\"awaiting-approval\"} 2.0",
                            "althing_rollouts_total{state=\"running\"} 2.0");
        }
    }

    @Test
    void a_rollout_that_harms_nobody_is_no_rollback(@TempDir Path data) {
        town.live(Town.V2);
        counted(data, "0.0", "0.0");
    }
}
