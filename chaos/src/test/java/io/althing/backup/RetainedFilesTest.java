package io.althing.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.artifacts.ArtifactStore;
import io.althing.registry.Town;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each region keeps the served v1 and the newest version, v3. ap-south has deleted v2, and eu-west is about to. */
@Tag("long")
class RetainedFilesTest {
    private static final Instant LATER = Town.NOON.plusSeconds(1);
    private static final Map<Region, List<FenceStore.Fence>> BACK_AT_V1 = Map.of(Town.AP,
            List.of(new FenceStore.Fence(Town.DIGITS, 1_000_000, Optional.of(Town.V1))));

    private final Town town = Town.serving(policy -> policy.with(new RegionPolicy.Retention(1, 0)), global -> global);
    private final Path dir;
    private final OldCluster old;
    private final Backups backups;

    RetainedFilesTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        old = new OldCluster(dir.resolve("old"));
        old.follow(town);
        backups = new Backups(new DirectoryStorage(dir.resolve("place")), line -> {});
        town.at(LATER);
        town.does(Town.node(Town.AP), new Command.ForgetArtifacts(Town.DIGITS, Town.V2, Town.AP));
    }

    @AfterEach
    void stop() {
        old.close();
    }

    @Test
    void a_restored_node_does_not_get_what_its_region_has_deleted() throws Exception {
        new Restore(backups, () -> LATER).run(take(), plan());

        assertThat(held("new/machines/new-ap-south/data/node")).containsExactly("v1", "v3");
        assertThat(held("new/machines/new-eu-west/data/node")).containsExactly("v1", "v2", "v3");
    }

    @Test
    void a_damaged_file_that_every_region_has_deleted_is_no_fault_of_a_restore() throws Exception {
        town.does(Town.node(Town.EU), new Command.ForgetArtifacts(Town.DIGITS, Town.V2, Town.EU));
        Manifest backup = take();
        Files.writeString(dir.resolve("place/artifacts/" + Sha256.of("v2")), "xx");

        assertThat(new Restore(backups, () -> LATER).run(backup, plan()).faults()).isEmpty();
    }

    @Test
    void a_seeded_node_gets_what_its_region_keeps_and_that_of_a_later_region_gets_all() throws IOException {
        Manifest backup = take();
        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(backup, work)) {
            assertThat(backups.seed(dir.resolve("ap"), Town.AP, backup, state)).isEmpty();
            assertThat(backups.seed(dir.resolve("sa"), new Region("sa-east"), backup, state)).isEmpty();
        }

        assertThat(held("ap")).containsExactly("v1", "v3");
        assertThat(held("sa")).containsExactly("v1", "v2", "v3");
    }

    @Test
    void a_restored_node_gets_a_deleted_version_to_which_the_restore_takes_its_region_back() throws Exception {
        serveThreeAfterV1();
        town.does(Town.node(Town.US), new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, Town.US));
        town.does(Town.node(Town.AP), new Command.ForgetArtifacts(Town.DIGITS, Town.V1, Town.AP));

        Restore.Restored restored = new Restore(backups, () -> LATER).run(take(), plan(BACK_AT_V1));

        assertThat(restored.serving().getFirst().version()).contains(Town.V1);
        assertThat(held("new/machines/new-ap-south/data/node")).contains("v1");
    }

    @Test
    void a_restore_names_a_file_that_only_its_own_rollback_needs_and_that_the_backup_lacks() throws Exception {
        serveThreeAfterV1();
        List.of(Town.AP, Town.EU).forEach(region -> town.does(Town.node(region),
                new Command.ReportArtifactsLost(Town.DIGITS, Town.V1, region)));
        old.answers.remove("/v1/artifacts/" + Sha256.of("v1"));
        Manifest backup = take();

        assertThat(backup.complete()).isTrue();
        assertThat(new Restore(backups, () -> LATER).run(backup, plan(BACK_AT_V1)).faults()).singleElement().asString()
                .contains("digits v1");
    }

    @Test
    void a_node_deletes_at_its_start_what_a_killed_seed_was_copying() throws IOException {
        Manifest backup = take();
        List<Path> unfinished = new ArrayList<>();
        var watched = new Backups(backups.storage(), line -> {
            try (Stream<Path> all = Files.walk(dir.resolve("ap"))) {
                all.filter(path -> path.getFileName().toString().startsWith("althing-backup-"))
                        .forEach(unfinished::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(backup, work)) {
            assertThat(watched.seed(dir.resolve("ap"), Town.AP, backup, state)).isEmpty();
        }
        Path part = Files.writeString(Files.createDirectories(unfinished.getFirst()).resolve("part"), "v");

        var store = new ArtifactStore(dir.resolve("ap/artifacts"), ArtifactStore.Limits.leaving(0));

        assertThat(part).doesNotExist();
        assertThat(store.held()).containsExactlyInAnyOrder(Sha256.of("v1"), Sha256.of("v3"));
    }

    private void serveThreeAfterV1() {
        for (String name : List.of("v4", "v5", "v6")) {
            var version = new VersionId(name);
            town.does(Town.OPERATOR, Town.version(version));
            Town.REGIONS.forEach(region -> town.does(Town.node(region),
                    new Command.ConfirmArtifacts(Town.DIGITS, version, region)));
            old.answers.put("/v1/artifacts/" + Sha256.of(name), name.getBytes(StandardCharsets.UTF_8));
            town.live(version);
        }
    }

    private Manifest take() throws IOException {
        old.follow(town, LATER);
        return new BackupRun(backups, old.client(), () -> LATER).take(Optional.empty()).backup();
    }

    private Restore.Plan plan() {
        return plan(Map.of());
    }

    private Restore.Plan plan(Map<Region, List<FenceStore.Fence>> fences) {
        List<Genesis.Member> seeds = Town.REGIONS.stream().map(region -> new Genesis.Member(
                new NodeId("new-" + region), region, "127.0.0.1:" + (7700 + 10 * Town.REGIONS.indexOf(region))))
                .toList();
        return new Restore.Plan(dir.resolve("new"), seeds, Optional.empty(), fences, List.of(), "fire");
    }

    private List<String> held(String data) {
        return Stream.of("v1", "v2", "v3")
                .filter(version -> Files.exists(dir.resolve(data + "/artifacts/" + Sha256.of(version)))).toList();
    }

    @Test
    void a_stored_file_is_backed_up_and_restored_in_every_region() throws Exception {
        town.does(Town.OPERATOR, new CatalogCommand.PutFile("team/notes", Sha256.of("notes"), 5));

        old.answers.put("/v1/artifacts/" + Sha256.of("notes"), "notes".getBytes(StandardCharsets.UTF_8));

        new Restore(backups, () -> LATER).run(take(), plan());

        assertThat(dir.resolve("new/machines/new-ap-south/data/node/artifacts/" + Sha256.of("notes")))
                .hasContent("notes");
    }
}
