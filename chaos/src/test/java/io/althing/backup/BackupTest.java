package io.althing.backup;

import static io.althing.backup.OldCluster.seeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.MerkleTree;
import io.althing.audit.TreeHead;
import io.althing.audit.TreeReader;
import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.checkpoint.TrustVersions;
import io.althing.client.Tokens;
import io.althing.codec.Codecs;
import io.althing.files.Trees;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustChange;
import io.althing.node.trust.TrustFiles;
import io.althing.raft.FirstSnapshot;
import io.althing.raft.LeadershipListener;
import io.althing.raft.RaftNode;
import io.althing.raft.formation.ClusterSeeds;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.formation.RaftSettings;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.Papers;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.access.Subscription;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.resource.cluster.StateResource;
import io.althing.serving.route.FenceStore;
import io.althing.store.Consistency;
import io.althing.store.Ed25519Check;
import io.althing.store.kv.WriteSet;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
    private static final long LATER = 1_000_000;

    private final Town town = Town.serving();
    private Instant now = Town.NOON;
    private Path dir;
    private OldCluster old;
    private Backups backups;

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        dir = temporary;
        old = new OldCluster(dir.resolve("old"));
        backups = new Backups(new DirectoryStorage(dir.resolve("place")), line -> {});
        town.live(Town.V2);
        old.follow(town);
    }

    @AfterEach
    void stop() {
        old.close();
    }

    @Test
    void a_file_that_arrives_damaged_is_named_and_the_next_backup_copies_it_alone() throws IOException {
        String path = "/v1/artifacts/" + Sha256.of("v3");
        old.answers.put(path, new byte[2]);
        assertThat(take().backup().summary()).contains("no region gave it: digits v3");
        old.answers.put(path, "v3".getBytes(StandardCharsets.UTF_8));
        assertThat(take().copied()).isEqualTo(1);
        assertThat(backups.chosen(Optional.empty()).complete()).isTrue();
    }

    @Test
    void a_stored_file_that_is_damaged_is_copied_again_or_named() throws IOException {
        take();
        List<String> digests = Stream.of("v1", "v2", "of an earlier backup").map(text -> Sha256.of(text).value())
                .toList();
        for (String digest : digests) {
            Files.writeString(dir.resolve("place/artifacts/" + digest), "xx");
        }
        old.answers.remove("/v1/artifacts/" + Sha256.of("v2"));

        BackupRun.Taken next = take();

        assertThat(next.repaired()).containsExactly(digests.getFirst());
        assertThat(dir.resolve("place/artifacts/" + digests.getFirst())).hasContent("v1");
        assertThat(next.damaged()).containsExactlyInAnyOrderElementsOf(digests.subList(1, 3));
        assertThat(next.backup().complete()).isFalse();
    }

    @Test
    void a_place_that_was_open_to_other_accounts_is_closed() throws IOException {
        take();
        List<Path> folders = Stream.of("", "states", "artifacts", "backups").map(dir.resolve("place")::resolve)
                .toList();
        for (Path folder : folders) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        }

        String name = take().backup().name();

        assertThat(folders).allSatisfy(folder -> assertThat(mode(folder)).isEqualTo("rwx------"));
        assertThat(mode(dir.resolve("place").resolve(Backups.stateFile(name)))).isEqualTo("rw-------");
    }

    @Test
    void a_restore_with_new_secrets_disables_the_webhooks_and_names_them() throws Exception {
        town.does(Town.ADMIN,
                new CatalogCommand.PutWebhook(new Subscription("7", "deploy", "", "https://ci.example/hush",
                        List.of("model_version.created"), Optional.of("hush"), true), "ci.example", 0));
        old.follow(town);
        Manifest backup = take().backup();

        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(backup, work)) {
            assertThat(new Amendments(state, backup, plan("new", Optional.empty(), Town.V2), now).apply(Map.of()))
                    .anyMatch(note -> note.contains("deploy (7) is disabled"));
            Subscription restored = state.rows().get(Table.SUBSCRIPTIONS, "7").orElseThrow().subscription();
            assertThat(restored.active()).isFalse();
            assertThat(restored.url() + restored.secret()).doesNotContain("hush");
        }
        assertThat(restore(withSecrets(Town.V2)).notes()).anyMatch(note -> note.contains("deploy (7) is active"));
    }

    @Test
    void a_restore_gives_a_revoked_initial_token_a_successor() throws Exception {
        Tokens before = Tokens.read(dir.resolve("old/tokens.json"));
        town.does(Town.ADMIN,
                new Command.RevokeToken(Sha256.of(before.of("admin").orElseThrow()), Optional.of("admin")));
        old.follow(town);

        restore(withSecrets(Town.V2));

        Tokens after = Tokens.read(dir.resolve("new/tokens.json"));
        assertThat(after.of("admin")).isPresent().isNotEqualTo(before.of("admin"));
        assertThat(after.of("viewer")).isEqualTo(before.of("viewer"));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void a_restore_fills_an_empty_directory_and_no_other() throws Exception {
        Path into = Files.createDirectories(dir.resolve("new/lost+found")).resolveSibling("");
        Object same = Files.getAttribute(into, "fileKey");

        restore(plan("new", Optional.empty(), Town.V2));

        assertThat(Files.getAttribute(into, "fileKey")).isEqualTo(same);
        assertThat(into.toFile().list()).contains("machines", "endpoints.json").doesNotContain(".unfinished");
        assertThat(List.of(mode(into), mode(into.resolve("machines/new-eu-west/data/node")))).containsOnly("rwx------");
        assertThat(into.resolve("machines/new-eu-west/agent.json")).content().doesNotContain("0.0.0.0");
        assertThatThrownBy(() -> restore(plan("newer", Optional.empty(), Town.V2)))
                .hasMessageContaining("new or empty");
    }

    @Test
    void a_state_that_the_checkpoint_does_not_prove_makes_no_backup() throws IOException {
        old.publish(new TreeHead(old.applier.auditSize(), MerkleTree.EMPTY_ROOT));
        assertThatThrownBy(this::take).hasMessageContaining("not the one that the checkpoint signs");
        old.values.write(new WriteSet().delete("smodel\0digits".getBytes(StandardCharsets.UTF_8)));
        old.publish(old.applier.auditHead());
        assertThatThrownBy(this::take).hasMessageContaining("rows differ");
        old.answers.computeIfPresent(StateResource.PATH, (path, bytes) -> Arrays.copyOf(bytes, bytes.length / 2));
        assertThatThrownBy(this::take).hasMessageContaining("ends early");
        assertThat(backups.names()).isEmpty();
    }

    @Test
    void verification_names_damaged_and_missing_files_and_another_clusters_trust_policy() throws IOException {
        Manifest backup = take().backup();
        Files.writeString(dir.resolve("place/artifacts/" + Sha256.of("v1")), "xx");
        Files.delete(dir.resolve("place/artifacts/" + Sha256.of("v2")));
        new OldCluster(dir.resolve("other")).close();
        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(backup, work)) {
            assertThat(backups.faults(backup, state).toString()).contains("v1 model.onnx) is damaged",
                    "v2 model.onnx) is missing");
            assertThat(backups.seed(dir.resolve("node"), Town.AP, backup, state)).hasSize(2);
            assertThat(dir.resolve("node/artifacts").toFile().list()).containsOnly(Sha256.of("v3").value(), "incoming");
            assertThatThrownBy(() -> state.requireTrusted(dir.resolve("other/trust")))
                    .hasMessageContaining("another cluster's");
        }
    }

    @Test
    void restores_within_one_second_begin_at_different_indexes() throws Exception {
        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(take().backup(), work)) {
            new Amendments(state, backups.chosen(Optional.empty()), plan("new", Optional.empty(), Town.V2),
                    now.plusMillis(999)).apply(Map.of());
            assertThat(state.index()).isGreaterThan(now.getEpochSecond() * 100_000 + 99_900);
        }
    }

    @Test
    void a_node_starts_from_a_backup_with_its_archived_and_its_uncosigned_entries() throws Exception {
        for (int i = 0; i < 256; i++) {
            town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "n", "" + i));
        }
        old.follow(town);
        old.publish(old.tree().head(old.applier.auditSize() - 3));
        assertThat(old.applier.coldEntries()).isPositive();
        Manifest backup = take().backup();
        assertThat(backup.summary()).contains("last 3 entries were not cosigned");
        Member self = Member.parse("new.eu-west@127.0.0.1:" + FreePorts.one());
        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(backup, work)) {
            new Amendments(state, backup, plan("new", Optional.empty(), Town.V2), now).apply(Map.of());
            FirstSnapshot.write(dir.resolve("node"), state.values(), List.of(self));
        }
        var config = RaftNodeConfig.direct(self, new ClusterSeeds("town", List.of(self)), dir.resolve("node"),
                RaftSettings.defaults());
        try (var node = new JraftStore(config, new Registry(new Ed25519Check()), Codecs.create(),
                new RaftNode.Hooks(() -> now, new SplittableRandom(1), LeadershipListener.none(), fatal -> {}))) {
            node.start();
            assertThat(node.propose(new Proposal("next", Town.OPERATOR, self.node(), Optional.empty(),
                    new Command.SetTag(Town.DIGITS, "n", "more")), Duration.ofMinutes(1)).join().index())
                    .isGreaterThan(LATER);
            assertThat(new TreeReader(node.audit()).inclusion(5, backup.entries()))
                    .isEqualTo(old.tree().inclusion(5, backup.entries()));
            assertThat(node.read(new Consistency.Local(), rows -> rows.all(Table.TARGETS, "")).join().value())
                    .hasSize(3).allMatch(target -> target.index() > LATER && target.names(Town.V2));
            assertThat(node.read(new Consistency.Local(), rows -> rows.all(Table.MEMBERS, "")).join().value())
                    .isEqualTo(seeds("new"));
        }
    }

    @Test
    void a_version_that_one_agent_went_back_from_after_the_backup_serves_nowhere() throws Exception {
        Restore.Restored restored = restore(plan("new", Optional.of(dir.resolve("old")), Town.V1));
        assertThat(restored.serving()).extracting(Restore.Serving::version).containsOnly(Optional.of(Town.V1));
        assertThat(restored.notes().toString()).contains("digits v2 is rolled back and quarantined");
        for (String kept : List.of("agent.token", "token-digests.json", "keys/cosigner.key", "keys/region.key")) {
            assertThat(dir.resolve("new/machines/new-eu-west/" + kept))
                    .hasSameTextualContentAs(dir.resolve("old/machines/node-eu-west/" + kept));
        }
    }

    @Test
    void a_version_that_every_agent_went_back_from_is_quarantined_and_they_stay_where_they_went() throws Exception {
        town.live(Town.V3);
        old.follow(town);
        var fence = List.of(new FenceStore.Fence(Town.DIGITS, LATER, Optional.of(Town.V1)));
        Restore.Restored restored = restore(new Restore.Plan(dir.resolve("new"), seeds("new"), Optional.empty(),
                Map.of(Town.AP, fence, Town.EU, fence, Town.US, fence), List.of(), "fire"));
        assertThat(restored.serving()).extracting(Restore.Serving::version).containsOnly(Optional.of(Town.V1));
        assertThat(restored.notes().toString()).contains("v3 is rolled back and quarantined",
                "went back past digits v2");
    }

    @Test
    void whoever_names_a_version_that_was_rolled_out_after_the_backup_is_told_that_it_can_return() throws Exception {
        var named = List.of(new Restore.Version(Town.DIGITS, Town.V3));
        assertThat(restore(new Restore.Plan(dir.resolve("new"), seeds("new"), Optional.empty(), Map.of(), named,
                "fire")).notes().toString()).contains("digits v3 is served nowhere", "not quarantined", "Rollout file");
    }

    @Test
    void an_unfinished_rollout_is_aborted_and_a_later_promotion_is_told_also_without_the_old_keys() throws Exception {
        town.advance(town.rollout(Town.V3), Town.AP);
        old.follow(town);
        Restore.Restored restored = restore(plan("new", Optional.empty(), Town.V3));
        assertThat(restored.serving()).extracting(Restore.Serving::version).containsOnly(Optional.of(Town.V2));
        assertThat(restored.notes().toString()).contains("digits v3 is aborted",
                "eu-west serves digits v3 now, and will serve v2");
        assertThat(dir.resolve("new/machines/new-eu-west/trust/5.tlog-policy")).exists();
    }

    @Test
    void an_old_name_is_refused_and_the_next_try_takes_a_persons_word_on_rollbacks() throws Exception {
        assertThatThrownBy(() -> restore(plan("node", Optional.empty(), Town.V2))).hasMessageContaining("new name");
        assertThat(dir.resolve("new")).doesNotExist();
        var both = Stream.of(Town.V2, Town.V1).map(version -> new Restore.Version(Town.DIGITS, version)).toList();
        assertThat(restore(new Restore.Plan(dir.resolve("new"), seeds("new"), Optional.empty(), Map.of(), both, "fire"))
                .serving())
                .hasSize(3).allMatch(row -> row.version().isEmpty());
    }

    @Test
    void checkpoints_do_not_wait_for_a_region_that_was_added_after_the_backup() throws Exception {
        new TrustChange(dir.resolve("old")).write(new TrustChange.Step.Add(new Region("sa-east"), Optional.empty()));
        restore(withSecrets(Town.V2));
        assertThat(restoredTrust().othersToAsk("eu-west")).isEqualTo(2);
        assertThat(restoredTrust().needed()).isEqualTo(2);
    }

    @Test
    void a_region_that_was_retired_after_the_backup_gets_new_keys() throws Exception {
        new TrustChange(dir.resolve("old")).write(new TrustChange.Step.Remove(Town.AP));
        Files.move(dir.resolve("old/keys/ap-south.key"), dir.resolve("old/keys/ap-south.removed.key"));
        assertThat(restore(withSecrets(Town.V2)).notes().toString()).contains("ap-south cosigns with a new key");
        assertThat(restoredTrust().cosigner(Town.AP)).isPresent();
    }

    @Test
    void an_old_copy_of_the_secrets_does_not_bring_a_replaced_cosigner_back() throws Exception {
        new TrustChange(dir.resolve("old")).write(new TrustChange.Step.ReplaceCosigner(Town.AP));
        old.follow(town);
        Files.delete(dir.resolve("old/trust/2.tlog-policy"));
        assertThatThrownBy(() -> restore(withSecrets(Town.V2))).hasMessageContaining("older than the backup");
    }

    @Test
    void an_authority_that_a_machine_has_seen_replaced_is_not_brought_back() throws Exception {
        Trees.delete(dir.resolve("old/ca"));
        for (String name : List.of("old/ca", "later")) {
            CertificateAuthority.create(dir.resolve(name), Town.genesis().clusterId(),
                    CertificateAuthority.AUTHORITY_LIFE, CertificateAuthority.Sources.system())
                    .trust(new NodeDirectory(dir.resolve("old/machines/a-node/tls")));
        }
        assertThatThrownBy(() -> restore(withSecrets(Town.V2))).hasMessageContaining("is outdated");
    }

    @Test
    void the_agent_of_an_added_region_keeps_the_token_that_only_its_machine_has() throws Exception {
        var tokens = Tokens.read(dir.resolve("old/tokens.json")).all();
        String token = Objects.requireNonNull(tokens.remove("agent-eu-west"));
        new Tokens(tokens).write(dir.resolve("old/tokens.json"));
        restore(withSecrets(Town.V2));
        assertThat(dir.resolve("new/machines/new-eu-west/token-digests.json")).content()
                .contains(Sha256.of(token).value());
    }

    @Test
    void agents_that_ran_apart_from_their_nodes_do_so_after_a_restore() throws Exception {
        Files.writeString(dir.resolve("old/agent-host"), "{node}-agent\n");
        restore(withSecrets(Town.V2));
        assertThat(dir.resolve("new/endpoints.json")).content().contains("http://new-eu-west-agent:");
    }

    @Test
    void a_write_protected_copy_of_the_secrets_gives_a_directory_that_can_be_changed() throws Exception {
        Files.setPosixFilePermissions(dir.resolve("old/keys"), PosixFilePermissions.fromString("r-x------"));
        Files.setPosixFilePermissions(dir.resolve("old/keys/.gitignore"), PosixFilePermissions.fromString("r--r--r--"));
        restore(withSecrets(Town.V2));
        assertThat(Stream.of("new/keys", "new/keys/.gitignore").map(dir::resolve))
                .map(file -> PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .containsExactly("rwx------", "rw-r--r--");
    }

    @Test
    void a_key_that_others_can_read_is_named_where_its_owner_can_protect_it() throws Exception {
        for (String name : List.of("eu-west.key", "eu-west.cosigner.key", "log.key")) {
            Path key = dir.resolve("old/keys/" + name);
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
            assertThatThrownBy(() -> restore(withSecrets(Town.V2))).hasMessageEndingWith("chmod 600 " + key);
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void the_name_of_a_machine_that_joined_after_the_backup_or_left_before_it_is_refused() throws Exception {
        Files.createDirectory(dir.resolve("old/machines/new-eu-west"));
        assertThatThrownBy(() -> restore(withSecrets(Town.V2))).hasMessageContaining("new name");
        for (var change : List.of(Command.MembershipChange.VOTER_MADE, Command.MembershipChange.REMOVED)) {
            town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("ex-eu-west"), Town.EU, "a:1", change, "x"));
        }
        old.follow(town);
        assertThatThrownBy(() -> restore(plan("ex", Optional.empty(), Town.V2))).hasMessageContaining("new name");
    }

    @Test
    void a_backup_without_a_served_file_that_every_region_has_lost_is_not_complete() throws IOException {
        Town.genesis().seeds().stream().limit(2).forEach(lost -> town.does(Town.ADMIN, new Command.RecordMembership(
                lost.node(), lost.region(), lost.peer(), Command.MembershipChange.REMOVED, "fire")));
        old.follow(town);
        old.answers.remove("/v1/artifacts/" + Sha256.of("v2"));
        assertThat(take().backup().summary()).contains("no region gave it: digits v2");
    }

    @Test
    void recorded_requests_of_the_active_policy_are_backed_up_though_a_later_proposal_names_none() {
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Validation(Sha256.of("recorded"),
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))))));
        town.proposes(Papers.regionPolicy(Town.AP));
        assertThat(NamedFile.in(town.state())).extracting(NamedFile::digest).contains(Sha256.of("recorded"));
    }

    @Test
    void recorded_requests_that_nobody_uploaded_are_named_as_the_policy_names_them() throws IOException {
        town.proposes(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Validation(Sha256.of("mistyped"),
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))))));
        old.follow(town);
        Manifest backup = take().backup();
        assertThat(backup.complete()).isFalse();
        assertThat(backup.summary())
                .contains("recorded requests sha256:" + Sha256.of("mistyped") + " in the policy of " + Town.AP);
    }

    @Test
    void a_corrected_digest_is_not_missed_for_a_rollout_that_does_not_wait_for_it() throws IOException {
        RolloutId rollout = begunBeforeTheCorrection(Town.EU);
        assertThat(take().backup().complete()).isTrue();
        assertThat(town.rollout(rollout).state().active()).isTrue();
    }

    @Test
    void a_rollout_that_still_waits_for_a_corrected_digest_is_named() throws IOException {
        RolloutId rollout = begunBeforeTheCorrection(Town.AP);
        Manifest backup = take().backup();
        assertThat(backup.complete()).isFalse();
        assertThat(backup.summary()).contains(Sha256.of("mistyped") + " for rollout " + rollout + " in " + Town.AP);
    }

    private RolloutId begunBeforeTheCorrection(Region only) throws IOException {
        town.agrees(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Validation(Sha256.of("mistyped"),
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))))));
        RolloutId rollout = town.rollout(Town.V3, only);
        town.agrees(Papers.regionPolicy(Town.AP));
        old.follow(town);
        return rollout;
    }

    @Test
    void a_later_backup_is_the_newest_also_after_one_whose_clock_was_ahead() throws IOException {
        now = Town.NOON.plus(Duration.ofDays(365));
        take();
        now = Town.NOON;
        Manifest later = take().backup();
        assertThat(backups.chosen(Optional.empty()).name()).isEqualTo(later.name());
        assertThat(later.at()).isEqualTo(now);
    }

    @Test
    void a_node_gets_a_file_that_it_has_in_part_and_that_only_a_later_backup_stored() throws IOException {
        old.answers.remove("/v1/artifacts/" + Sha256.of("v2"));
        Manifest backup = take().backup();
        Files.writeString(dir.resolve("place/artifacts/" + Sha256.of("v2")), "v2");
        assertThat(backups.chosen(Optional.empty()).complete()).isTrue();
        Files.writeString(Files.createDirectories(dir.resolve("node/artifacts")).resolve(Sha256.of("v2").value()), "v");
        try (Scratch work = Scratch.in(dir); VerifiedState state = backups.state(backup, work)) {
            assertThat(backups.seed(dir.resolve("node"), Town.AP, backup, state)).isEmpty();
        }
        assertThat(dir.resolve("node/artifacts/" + Sha256.of("v2"))).hasContent("v2");
    }

    private Restore.Plan withSecrets(VersionId inEurope) {
        return plan("new", Optional.of(dir.resolve("old")), inEurope);
    }

    private TrustVersions restoredTrust() throws ConfigException {
        return TrustFiles.in(dir.resolve("new/machines/new-eu-west")).read(Town.genesis().origin());
    }

    private BackupRun.Taken take() throws IOException {
        now = now.plusSeconds(1);
        return new BackupRun(backups, old.client(), () -> now).take(Optional.empty());
    }

    private Restore.Restored restore(Restore.Plan plan) throws IOException, ConfigException {
        return new Restore(backups, () -> now).run(take().backup(), plan);
    }

    private Restore.Plan plan(String names, Optional<Path> secrets, VersionId inEurope) {
        return new Restore.Plan(dir.resolve("new"), seeds(names), secrets,
                Map.of(Town.EU, List.of(new FenceStore.Fence(Town.DIGITS, LATER, Optional.of(inEurope)))), List.of(),
                "fire");
    }
}
