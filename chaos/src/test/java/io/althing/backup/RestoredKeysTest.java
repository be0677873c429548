package io.althing.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.files.Trees;
import io.althing.node.config.KeyFiles;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The old cluster's directory has one key of eu-west, and the backup may know others. */
@Tag("long")
class RestoredKeysTest {
    private final Town town = Town.serving();
    private final Path dir;
    private final OldCluster old;
    private final Backups backups;
    private final String inDirectory;

    RestoredKeysTest(@TempDir Path dir) throws Exception {
        this.dir = dir;
        old = new OldCluster(dir.resolve("old"));
        backups = new Backups(new DirectoryStorage(dir.resolve("place")), line -> {});
        inDirectory = KeyFiles.publicKey(dir.resolve("old/keys/eu-west.key"));
    }

    @AfterEach
    void stop() {
        old.close();
    }

    @Test
    void an_agent_that_got_its_key_after_the_backup_is_heard() throws Exception {
        counts("stolen");

        Amended restored = restore();

        assertThat(restored.keys()).containsExactly(inDirectory, "stolen");
        assertThat(restored.notes()).singleElement().asString().contains("althing region key eu-west --finish");
    }

    @Test
    void a_key_that_was_replaced_long_before_the_backup_does_not_count_again() throws Exception {
        for (int i = 0; i < 300; i++) {
            town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "n", "" + i));
        }
        counts(inDirectory);
        counts("current");

        Amended restored = restore();

        assertThat(restored.keys()).hasSize(2).contains("current").doesNotContain(inDirectory);
        assertThat(restored.notes()).asString().contains("lacks the key", "--finish");
    }

    @Test
    void a_replacement_that_the_backup_has_half_done_is_named() throws Exception {
        counts(inDirectory, "stolen");

        Amended restored = restore();

        assertThat(restored.keys()).containsExactly(inDirectory, "stolen");
        assertThat(restored.notes()).singleElement().asString().contains("althing region key eu-west --finish");
    }

    @Test
    void a_directory_with_the_former_of_two_keys_is_told_of_both_ways_out() throws Exception {
        counts("lost", inDirectory);

        Amended restored = restore();

        assertThat(restored.keys()).containsExactly("lost", inDirectory);
        assertThat(restored.notes()).singleElement().asString().contains("althing region key eu-west --undo",
                "keys/eu-west.key in --secrets");
    }

    @Test
    void an_unchanged_key_needs_no_word() throws Exception {
        counts(inDirectory);

        assertThat(restore()).isEqualTo(new Amended(List.of(inDirectory), List.of()));
    }

    @Test
    void other_tokens_of_a_machine_that_came_after_the_backup_are_named() throws Exception {
        counts(inDirectory);
        machine("later", "replaced");
        machine("unchanged", Files.readString(dir.resolve("old/machines/node-eu-west/agent.token")));
        machine("former", "outdated");
        Files.writeString(dir.resolve("old/machines/notes.txt"), "no machine");
        for (var change : List.of(Command.MembershipChange.VOTER_MADE, Command.MembershipChange.REMOVED)) {
            town.does(Town.ADMIN,
                    new Command.RecordMembership(new NodeId("former"), Town.EU, "127.0.0.1:1", change, "moved"));
        }

        assertThat(restore().notes()).singleElement().asString().contains("machines/later", "other tokens",
                "machines/node-eu-west");
    }

    @Test
    void a_directory_of_a_restored_cluster_with_unchanged_tokens_needs_no_word() throws Exception {
        counts(inDirectory);
        Path former = dir.resolve("old/machines/node-eu-west");
        machine("later", Files.readString(former.resolve("agent.token")));
        Files.move(former.resolve("operations.token"), former.resolveSibling("later/operations.token"));
        Trees.delete(former);

        assertThat(restore().notes()).isEmpty();
    }

    @Test
    void tokens_count_that_were_copied_to_where_the_restore_says() throws Exception {
        counts(inDirectory);
        machine("later", "replaced");
        Path former = dir.resolve("old/machines/node-eu-west");
        Trees.delete(former);
        Files.copy(former.resolveSibling("later/agent.token"), Files.createDirectory(former).resolve("agent.token"),
                StandardCopyOption.COPY_ATTRIBUTES);

        assertThat(restore().notes()).isEmpty();
        assertThat(dir.resolve("new/machines/new-eu-west/agent.token")).hasContent("replaced");
    }

    @Test
    void a_region_whose_first_node_joined_after_the_backup_keeps_its_agents_token() throws Exception {
        counts(inDirectory);
        machine("later", "first");
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-eu-west"), Town.EU, "127.0.0.1:1",
                Command.MembershipChange.REMOVED, "moved"));

        assertThat(restore().notes()).isEmpty();
        assertThat(dir.resolve("new/machines/new-eu-west/agent.token")).hasContent("first");
    }

    private void machine(String name, String token) throws IOException {
        Path machine = Files.createDirectory(dir.resolve("old/machines/" + name));
        Files.writeString(machine.resolve("node.json"),
                Files.readString(dir.resolve("old/machines/node-eu-west/node.json")).replace("node-eu-west", name));
        Files.writeString(machine.resolve("agent.token"), token);
        Files.setPosixFilePermissions(machine.resolve("agent.token"), PosixFilePermissions.fromString("rw-------"));
    }

    private record Amended(List<String> keys, List<String> notes) {}

    private void counts(String... keys) {
        town.does(Town.ADMIN, new Command.SetRegionKeys(Town.EU, List.of(keys)));
    }

    private Amended restore() throws Exception {
        old.follow(town);
        Manifest backup = new BackupRun(backups, old.client(), () -> Town.NOON).take(Optional.empty()).backup();
        List<Genesis.Member> seeds = Town.REGIONS.stream().map(region -> new Genesis.Member(
                new NodeId("new-" + region), region, "127.0.0.1:" + (7700 + 10 * Town.REGIONS.indexOf(region))))
                .toList();
        var plan = new Restore.Plan(dir.resolve("new"), seeds, Optional.of(dir.resolve("old")), Map.of(), List.of(),
                "fire");
        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(backup, work)) {
            var home = new RestoredHome(Files.createDirectory(plan.directory()), state, plan);
            List<String> notes = new ArrayList<>(home.write());
            notes.addAll(new Amendments(state, backup, plan, Town.NOON).apply(home.regionKeys()));
            return new Amended(state.rows().get(Table.REGIONS, Town.EU.value()).orElseThrow().publicKeys(),
                    notes.stream().filter(note -> note.contains("eu-west")).toList());
        }
    }
}
