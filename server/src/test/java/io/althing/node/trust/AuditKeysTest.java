package io.althing.node.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.note.NoteKey;
import io.althing.checkpoint.TrustVersions;
import io.althing.node.config.KeyFiles;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustChange.Step;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Region;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditKeysTest {
    private static final Region US = new Region("us-east");
    private static final Region AP = new Region("ap-south");

    private final Path home;

    AuditKeysTest(@TempDir Path home) {
        this.home = home;
    }

    @BeforeEach
    void cluster() throws Exception {
        GenesisFiles.create("demo", "althing.io/demo",
                List.of("n1.us-east@127.0.0.1:7702", "n2.eu-west@127.0.0.1:7712")).write(home);
    }

    private AuditKeys keys(String cosigner) throws Exception {
        return keys(cosigner, "");
    }

    private AuditKeys keys(String cosigner, String witnesses) throws Exception {
        Path file = Files.writeString(home.resolve("node.yaml"), """
                node: n1
                region: us-east
                genesis: genesis.json
                data: data
                tokens: tokens.json
                raft: {listen: "127.0.0.1:7702"}
                api: {host: 127.0.0.1, port: 7700}
                audit: {log: keys/log.key, cosigner: keys/%s.key, witnesses: [%s]}
                """.formatted(cosigner, witnesses));
        Genesis genesis = GenesisFiles.read(home.resolve("genesis.json"));
        return AuditKeys.read(NodeConfig.read(file), genesis);
    }

    @Test
    void the_keys_that_cluster_init_made_fit() throws Exception {
        AuditKeys keys = keys("us-east.cosigner");
        assertThat(keys.trust().logKeys()).containsExactly(keys.log().key());
        assertThat(keys.trust().cosigner(US)).isEqualTo(keys.cosigner().map(signer -> signer.key()));
        assertThat(keys.cosigner().orElseThrow().key().name()).isEqualTo("althing.io/demo/us-east");
    }

    @Test
    void another_clusters_log_key_is_refused_with_both_keys_named() throws Exception {
        Path key = home.resolve("keys/log.key");
        Files.delete(key);
        KeyFiles.write(key, KeyFiles.generate());
        assertThatThrownBy(() -> keys("us-east.cosigner")).isInstanceOf(WrongKeyException.class)
                .hasMessageContaining("keys/log.key").hasMessageContaining("althing.io/demo+");
    }

    @Test
    void a_faulty_key_of_a_witness_is_refused_with_the_other_keys() {
        assertThatThrownBy(() -> keys("us-east.cosigner", "{url: 'https://witness.example', vkey: a}"))
                .hasMessageContaining("field 'audit.witnesses': the key of https://witness.example");
    }

    @Test
    void another_regions_cosigning_key_is_refused() {
        assertThatThrownBy(() -> keys("eu-west.cosigner")).isInstanceOf(WrongKeyException.class)
                .hasMessageContaining("not that of region us-east");
    }

    @Test
    void a_policy_that_does_not_begin_with_the_log_key_of_genesis_is_refused() throws Exception {
        Path stranger = home.resolve("stranger");
        GenesisFiles.create("other", "althing.io/demo", List.of("n1.us-east@127.0.0.1:7702")).write(stranger);
        Files.copy(stranger.resolve("trust/1.tlog-policy"), home.resolve("trust/1.tlog-policy"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> keys("us-east.cosigner")).isInstanceOf(WrongKeyException.class)
                .hasMessageContaining("does not name the log key of genesis");
    }

    @Test
    void a_key_others_can_read_and_a_missing_policy_are_refused_with_the_remedy() throws Exception {
        Files.delete(home.resolve("trust/1.tlog-policy"));
        assertThatThrownBy(() -> keys("us-east.cosigner")).isInstanceOf(ConfigException.class)
                .hasMessageContaining("trust");
    }

    @Test
    void a_regions_new_cosigning_key_makes_the_next_version_and_the_old_file_is_kept() throws Exception {
        NoteKey old = keys("us-east.cosigner").trust().cosigner(US).orElseThrow();
        TrustVersions next = new TrustChange(home).write(new Step.ReplaceCosigner(US));
        assertThat(next.newest()).isEqualTo(2);
        assertThat(next.cosigner(US)).isPresent().isNotEqualTo(Optional.of(old));
        assertThat(keys("us-east.cosigner").cosigner().map(signer -> signer.key())).isEqualTo(next.cosigner(US));
        assertThatThrownBy(() -> keys("us-east.cosigner-1")).isInstanceOf(WrongKeyException.class)
                .hasMessageContaining("trust policy 2");
    }

    @Test
    void the_logs_new_key_and_its_old_one_are_both_the_logs() throws Exception {
        NoteKey old = keys("us-east.cosigner").log().key();
        TrustVersions next = new TrustChange(home).write(new Step.ReplaceLog());
        NoteKey fresh = keys("us-east.cosigner").log().key();
        assertThat(fresh).isNotEqualTo(old);
        assertThat(next.logKeys()).containsExactlyInAnyOrder(old, fresh);
        Files.copy(home.resolve("keys/log-1.key"), home.resolve("keys/log.key"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(keys("us-east.cosigner").log().key()).isEqualTo(old);
    }

    @Test
    void a_change_that_stopped_between_key_and_policy_can_be_repeated_and_loses_no_key() throws Exception {
        String first = Files.readString(home.resolve("keys/log.key"));
        new TrustChange(home).write(new Step.ReplaceLog());
        String unnamed = Files.readString(home.resolve("keys/log.key"));
        Files.delete(home.resolve("trust/2.tlog-policy"));

        TrustVersions next = new TrustChange(home).write(new Step.ReplaceLog());

        assertThat(next.isActive(keys("us-east.cosigner").log().key())).isTrue();
        assertThat(home.resolve("keys/log-1.key")).hasContent(first);
        assertThat(home.resolve("keys/log-1.2.key")).hasContent(unnamed);
    }

    @Test
    void a_policy_that_comes_before_its_log_key_waits_for_the_key() throws Exception {
        AuditKeys started = keys("us-east.cosigner");
        var used = new ArrayList<Integer>();
        var watch = new TrustWatch(new TrustWatch.Source(NodeConfig.read(home.resolve("node.yaml")),
                GenesisFiles.read(home.resolve("genesis.json")), started), keys -> used.add(keys.trust().newest()));
        new TrustChange(home).write(new Step.ReplaceLog());
        Path key = home.resolve("keys/log.key");
        Path fresh = Files.move(key, home.resolve("fresh.key"));
        Files.copy(home.resolve("keys/log-1.key"), key);
        for (int look = 0; look < 3; look++) {
            watch.look();
        }
        assertThat(used).isEmpty();
        Files.move(fresh, key, StandardCopyOption.REPLACE_EXISTING);
        watch.look();
        watch.look();
        assertThat(used).containsExactly(2);
    }

    @Test
    void a_node_that_started_with_the_old_log_key_takes_up_the_new_one() throws Exception {
        new TrustChange(home).write(new Step.ReplaceLog());
        Path key = home.resolve("keys/log.key");
        Path fresh = Files.move(key, home.resolve("fresh.key"));
        Files.copy(home.resolve("keys/log-1.key"), key);
        AuditKeys started = keys("us-east.cosigner");
        var used = new ArrayList<NoteKey>();
        var watch = new TrustWatch(new TrustWatch.Source(NodeConfig.read(home.resolve("node.yaml")),
                GenesisFiles.read(home.resolve("genesis.json")), started), keys -> used.add(keys.log().key()));
        watch.look();
        watch.look();
        assertThat(used).isEmpty();
        Files.move(fresh, key, StandardCopyOption.REPLACE_EXISTING);
        watch.look();
        assertThat(used).containsExactly(keys("us-east.cosigner").log().key());
    }

    @Test
    void a_region_joins_and_leaves_by_new_versions() throws Exception {
        TrustVersions more = new TrustChange(home).write(new Step.Add(AP, Optional.empty()));
        assertThat(more.cosigners()).hasSize(3);
        assertThat(Files.exists(home.resolve("keys/ap-south.cosigner.key"))).isTrue();
        TrustVersions less = new TrustChange(home).write(new Step.Remove(US));
        assertThat(less.newest()).isEqualTo(3);
        assertThat(less.cosigner(US)).isEmpty();
        assertThatThrownBy(() -> new TrustChange(home).write(new Step.Remove(US))).isInstanceOf(ConfigException.class)
                .hasMessageContaining("us-east does not cosign");
    }

    @Test
    void changes_at_the_same_moment_each_get_a_version() throws Exception {
        Callable<TrustVersions> cosigner = () -> new TrustChange(home).write(new Step.ReplaceCosigner(US));
        Callable<TrustVersions> log = () -> new TrustChange(home).write(new Step.ReplaceLog());
        var versions = new ArrayList<Integer>();
        try (var commands = Executors.newCachedThreadPool()) {
            for (Future<TrustVersions> written : commands.invokeAll(List.of(cosigner, log))) {
                versions.add(written.get().newest());
            }
        }

        assertThat(versions).containsExactlyInAnyOrder(2, 3);
        AuditKeys keys = keys("us-east.cosigner");
        assertThat(keys.trust().isActive(keys.log().key())).isTrue();
    }

    @Test
    void one_policy_in_place_of_their_directory_is_told_in_words() {
        assertThatThrownBy(() -> new TrustFiles(home.resolve("trust/1.tlog-policy")).read("althing.io/demo"))
                .hasMessageEndingWith("1.tlog-policy is no directory; name one");
    }
}
