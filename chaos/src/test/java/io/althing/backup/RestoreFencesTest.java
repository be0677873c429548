package io.althing.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.node.process.ConfigException;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a restore does and says, given the fence of ap-south. */
@Tag("long")
class RestoreFencesTest {
    private final Town town = Town.serving();

    @TempDir
    private Path dir;

    @Test
    void a_second_try_of_a_rolled_back_version_is_no_rollback_of_the_one_before() throws Exception {
        town.live(Town.V2);
        rollBack(Town.V2);

        Restore.Restored restored = restoreWithFenceAt(Town.V2);

        assertThat(restored.serving()).extracting(Restore.Serving::version).containsOnly(Optional.of(Town.V1));
        assertThat(restored.notes()).singleElement().asString()
                .contains("ap-south serves digits v2 now, and will serve v1", "--rolled-back digits:v1");
    }

    @Test
    void a_second_try_in_one_region_after_a_lifted_quarantine_stops_no_other_region() throws Exception {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        rollBack(Town.V2);
        town.does(Town.OPERATOR, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "a false alarm"));

        assertThat(restoreWithFenceAt(Town.V2).serving()).extracting(Restore.Serving::version)
                .containsOnly(Optional.of(Town.V1));
    }

    @Test
    void an_old_version_that_was_rolled_out_again_can_be_rolled_back_to_a_newer_one() throws Exception {
        town.live(Town.V2);
        town.live(Town.V1);

        Restore.Restored restored = restoreWithFenceAt(Town.V2);

        assertThat(restored.serving()).extracting(Restore.Serving::version).containsOnly(Optional.of(Town.V2));
        assertThat(restored.notes().toString()).contains("v1 is rolled back and quarantined");
    }

    @Test
    void a_second_rollback_after_one_that_the_backup_has_is_kept() throws Exception {
        town.live(Town.V2);
        town.live(Town.V3);
        rollBack(Town.V3);

        assertThat(restoreWithFenceAt(Town.V1).notes().toString()).contains("v2 is rolled back and quarantined");
    }

    @Test
    void a_rollback_to_a_version_that_an_earlier_rollback_skipped_is_kept() throws Exception {
        town.live(Town.V2);
        town.live(Town.V3);
        town.does(Town.OPERATOR,
                new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V3), Optional.of(Town.V1), List.of(), "harm"));
        town.confirmAll();

        assertThat(restoreWithFenceAt(Town.V2).notes().toString()).contains("v1 is rolled back and quarantined");
    }

    @Test
    void whoever_has_named_a_version_that_a_region_went_past_is_not_asked_to_name_it() throws Exception {
        town.live(Town.V2);
        town.live(Town.V3);

        Restore.Restored restored = restoreWithFenceAt(Town.V1, Town.V2);

        assertThat(restored.serving()).extracting(Restore.Serving::version).containsOnly(Optional.of(Town.V1));
        assertThat(restored.notes().toString()).doesNotContain("restore again");
    }

    @Test
    void naming_the_version_that_a_region_went_back_to_does_not_return_it_to_one_that_it_went_past() throws Exception {
        liveUpToV4();

        Restore.Restored restored = restoreWithFenceAt(Town.V2, Town.V2);

        assertThat(restored.serving()).extracting(serving -> serving.version().orElseThrow()).containsExactly(Town.V1,
                Town.V3, Town.V3);
        assertThat(restored.notes().toString()).contains("went back past digits v3",
                "v2 is rolled back and quarantined");
    }

    @Test
    void a_named_version_is_quarantined_though_its_only_region_stopped_the_model() throws Exception {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);

        Restore.Restored restored = restore(List.of(Optional.empty()), Town.V2);

        assertThat(restored.notes().toString()).contains("v2 is rolled back and quarantined");
        assertThat(restored.serving()).extracting(Restore.Serving::version).containsExactly(Optional.empty(),
                Optional.of(Town.V1), Optional.of(Town.V1));
    }

    @Test
    void nobody_is_advised_to_register_a_rolled_back_version_under_a_new_name() throws Exception {
        assertThat(restoreWithFenceAt(Town.V1, Town.V1).notes().toString()).contains("will serve no version")
                .doesNotContain("new version name");
    }

    @Test
    void a_version_that_the_backup_lacks_needs_a_new_name() throws Exception {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "unused"));

        assertThat(restoreWithFenceAt(new VersionId("v9")).notes().toString()).contains("new version name");
    }

    @Test
    void nobody_is_advised_to_try_again_a_version_whose_analysis_failed() throws Exception {
        failInAp();

        assertThat(restoreWithFenceAt(Town.V1).notes()).singleElement().asString()
                .contains("rolled back in [ap-south]", "--rolled-back digits:v2").doesNotContain("try again");
    }

    @Test
    void naming_a_version_whose_vote_is_open_quarantines_it() throws Exception {
        failInAp();

        assertThat(restoreWithFenceAt(Town.V1, Town.V2).notes()).singleElement().asString()
                .contains("v2 is rolled back and quarantined");
    }

    @Test
    void the_advised_rollout_keeps_the_regions_of_the_aborted_one() throws Exception {
        town.rollout(Town.V2, Town.AP, Town.US);

        assertThat(restoreWithFenceAt(Town.V1).notes()).singleElement().asString()
                .endsWith("althing rollout start digits v2 --regions ap-south,us-east");
    }

    @Test
    void the_advised_rollout_names_no_region_if_the_aborted_one_had_all() throws Exception {
        town.rollout(Town.V2);

        assertThat(restoreWithFenceAt(Town.V1).notes()).singleElement().asString()
                .endsWith("althing rollout start digits v2");
    }

    @Test
    void regions_that_keep_the_version_of_an_aborted_rollout_are_named() throws Exception {
        town.promote(town.rollout(Town.V2), Town.AP);

        Restore.Restored restored = restoreWithFenceAt(Town.V2, Town.V1);

        assertThat(restored.serving().getFirst().version()).contains(Town.V2);
        assertThat(restored.notes().toString()).contains("[ap-south] will serve it all the same");
    }

    @Test
    void nobody_is_advised_to_try_again_a_version_that_a_standby_rolled_back() throws Exception {
        standbyRollsBack(begun(Town.V2));

        assertThat(restoreWithFenceAt(Town.V1).notes()).singleElement().asString()
                .contains("rolled back in [ap-south]", "--rolled-back digits:v2").doesNotContain("try again");
    }

    @Test
    void nobody_is_advised_to_try_again_a_version_that_failed_in_an_absent_region() throws Exception {
        RolloutId id = begun(Town.V2);
        town.absent(Town.AP);
        town.does(Town.agent(Town.AP), Papers.alone(Town.AP, id, 1, true));

        assertThat(restoreWithFenceAt(Town.V1).notes()).singleElement().asString().endsWith("It is quarantined");
    }

    @Test
    void nobody_is_advised_to_try_again_a_version_on_which_a_person_opened_a_vote() throws Exception {
        town.does(Town.OPERATOR, new Command.CallRollbackVote(begun(Town.V2), "odd answers"));

        assertThat(restoreWithFenceAt(Town.V1).notes()).singleElement().asString()
                .contains("vote", "--rolled-back digits:v2").doesNotContain("try again");
    }

    @Test
    void the_advised_rollout_leaves_out_a_region_where_a_person_stopped_the_model() throws Exception {
        begun(Town.V2);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "not allowed here"));

        assertThat(restoreWithFenceAt(Town.V1).notes()).singleElement().asString()
                .endsWith("althing rollout start digits v2 --regions ap-south,us-east");
    }

    @Test
    void a_rollout_that_ends_by_the_rollback_of_another_version_is_named() throws Exception {
        town.live(Town.V2);
        town.live(Town.V3);
        begun(Town.V2);

        assertThat(restoreWithFenceAt(Town.V3, Town.V3).notes().toString()).contains("the rollout of digits v2",
                "[ap-south, eu-west, us-east] will serve it all the same");
    }

    @Test
    void regions_that_get_a_second_try_by_a_rollback_are_warned_that_it_failed_elsewhere() throws Exception {
        town.live(Town.V2);
        town.live(Town.V3);
        standbyRollsBack(begun(Town.V2));

        assertThat(restoreWithFenceAt(Town.V3, Town.V3).notes().toString()).contains(
                "[eu-west, us-east] will serve it all the same", "rolled back in [ap-south]",
                "--rolled-back digits:v2");
    }

    @Test
    void a_failed_version_that_a_stop_leaves_quarantined_is_named() throws Exception {
        failInAp();

        assertThat(restoreWithFenceAt(Town.V1, Town.V1).notes()).filteredOn(note -> note.contains("digits v2"))
                .singleElement().asString().contains("is ended by a rollback or stop", "It is quarantined");
    }

    @Test
    void the_advised_rollout_leaves_out_a_region_that_is_on_hold() throws Exception {
        town.promote(town.rollout(Town.V2, Town.AP, Town.US), Town.AP);
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "moving"));

        assertThat(restoreWithFenceAt(Town.V2).notes().getFirst())
                .endsWith("althing rollout start digits v2 --regions us-east");
    }

    @Test
    void of_two_agents_that_went_back_the_one_that_went_further_counts() throws Exception {
        liveUpToV4();

        Restore.Restored restored = restore(List.of(Optional.of(Town.V1), Optional.of(Town.V2)));

        assertThat(restored.serving().getFirst().version()).contains(Town.V1);
        assertThat(restored.notes().toString()).contains("past digits v2", "they serve v1 and v2")
                .doesNotContain("past digits v1");
    }

    @Test
    void a_rollback_that_only_one_of_two_agents_shows_is_put_in_doubt() throws Exception {
        town.live(Town.V2);

        assertThat(restore(List.of(Optional.of(Town.V2), Optional.of(Town.V1))).notes().toString())
                .contains("v2 is rolled back and quarantined", "differ on digits: they serve v1 and v2");
    }

    @Test
    void a_standby_that_missed_two_rollouts_is_put_in_doubt() throws Exception {
        town.live(Town.V2);

        assertThat(restore(List.of(Optional.of(Town.V3), Optional.of(Town.V1))).notes())
                .filteredOn(note -> note.contains("differ")).singleElement().asString()
                .contains("they serve v1 and v3", "only missed a rollout");
    }

    @Test
    void a_rollback_that_the_only_agent_shows_is_not_put_in_doubt() throws Exception {
        town.live(Town.V2);

        assertThat(restoreWithFenceAt(Town.V1).notes().toString()).doesNotContain("differ");
    }

    @Test
    void a_named_canary_is_quarantined_though_the_fences_roll_its_stable_version_back() throws Exception {
        town.live(Town.V2);
        begun(Town.V3);

        assertThat(restoreWithFenceAt(Town.V1, Town.V3).notes().toString())
                .contains("v2 is rolled back and quarantined", "v3 is rolled back and quarantined");
    }

    @Test
    void a_named_canary_is_quarantined_though_its_stable_version_is_named_first() throws Exception {
        town.live(Town.V2);
        begun(Town.V3);

        assertThat(restore(List.of(), Town.V2, Town.V3).notes().toString())
                .contains("v2 is rolled back and quarantined", "v3 is rolled back and quarantined");
    }

    private void liveUpToV4() {
        var v4 = new VersionId("v4");
        town.does(Town.OPERATOR, Town.version(v4));
        Town.REGIONS
                .forEach(region -> town.does(Town.node(region), new Command.ConfirmArtifacts(Town.DIGITS, v4, region)));
        List.of(Town.V2, Town.V3, v4).forEach(town::live);
    }

    private void standbyRollsBack(RolloutId id) {
        var report = new AgentReport("b", "b", Optional.empty(), List.of(), List.of(), List.of(id), false);
        town.does(Town.agent(Town.AP), new Command.ReportAgent(Town.AP, report, 0, List.of(), Town.signed(Town.AP)));
    }

    private RolloutId begun(VersionId version) {
        RolloutId id = town.rollout(version);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        return id;
    }

    private void failInAp() {
        RolloutId id = begun(Town.V2);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
    }

    private void rollBack(VersionId version) {
        town.does(Town.OPERATOR, town.rollback(Optional.of(version)));
        town.confirmAll();
    }

    private Restore.Restored restoreWithFenceAt(VersionId stable, VersionId... rolledBack)
            throws IOException, ConfigException {
        return restore(List.of(Optional.of(stable)), rolledBack);
    }

    private Restore.Restored restore(List<Optional<VersionId>> fences, VersionId... rolledBack)
            throws IOException, ConfigException {
        var backups = new Backups(new DirectoryStorage(dir.resolve("place")), line -> {});
        List<Genesis.Member> seeds = Town.REGIONS.stream().map(region -> new Genesis.Member(
                new NodeId("new-" + region), region, "127.0.0.1:" + (7700 + 10 * Town.REGIONS.indexOf(region))))
                .toList();
        var plan = new Restore.Plan(dir.resolve("new"), seeds, Optional.empty(),
                Map.of(Town.AP,
                        fences.stream().map(stable -> new FenceStore.Fence(Town.DIGITS, 1_000_000, stable)).toList()),
                Stream.of(rolledBack).map(version -> new Restore.Version(Town.DIGITS, version)).toList(), "fire");
        try (var old = new OldCluster(dir.resolve("old"))) {
            old.follow(town);
            Manifest backup = new BackupRun(backups, old.client(), () -> Town.NOON).take(Optional.empty()).backup();
            return new Restore(backups, () -> Town.NOON).run(backup, plan);
        }
    }
}
