package io.althing.store.kv;

import static io.althing.raft.handover.ReleasedCluster.CODECS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.TreeReader;
import io.althing.raft.handover.ReleasedCluster;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.store.Applier;
import io.althing.store.Ed25519Check;
import io.althing.store.LogRecord;
import io.althing.store.StateImage;
import io.althing.store.StateMigration;
import io.althing.store.StoredAudit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups across a migration, beginning with one that release 601a7ae6c made. */
class MigratedImageTest {
    private static final int ENTRIES = 343;
    private static final String ROOT = "tn85nUrcCw/8YxptGlYc8XynsAzi0TplG/UeBhTtiKM=";
    private static final byte[] DIGITS = KeyLayout.row(Table.MODELS, "digits");

    private final KeyValue values;

    MigratedImageTest(@TempDir Path dir) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(ReleasedCluster.unpack(dir).resolve("backup.gz")))) {
            values = read(in);
        }
        StateMigration.run(values, CODECS);
        Applier applier = applier(values);
        var write = new Proposal("later", Town.OPERATOR, new NodeId("us-east-1"), Optional.empty(),
                new Command.SetTag(new ModelName("digits"), "written", "later"));
        applier.apply(List.of(new LogRecord(applier.appliedIndex() + 1, Town.NOON, CODECS.proposals().encode(write))));
    }

    private static Applier applier(KeyValue values) {
        return new Applier(values, new Registry(new Ed25519Check()), CODECS);
    }

    private static KeyValue read(InputStream image) throws IOException {
        var into = new MemoryKeyValue();
        StateImage.read(new DataInputStream(image), into, new MemoryKeyValue(), CODECS);
        return into;
    }

    private static KeyValue copy(KeyValue values) throws IOException {
        var image = new ByteArrayOutputStream();
        Applier applier = applier(values);
        StateImage.write(values, new StoredAudit(() -> applier), new DataOutputStream(image));
        return read(new ByteArrayInputStream(image.toByteArray()));
    }

    @Test
    void a_later_backup_has_the_old_log_and_is_proven_from_the_migration_on() throws IOException {
        KeyValue restored = copy(copy(values));
        Applier applier = applier(restored);
        assertThat(applier.auditSize()).isEqualTo(ENTRIES + 2);
        assertThat(new TreeReader(new StoredAudit(() -> applier)).head(ENTRIES).root().base64()).isEqualTo(ROOT);
        assertThat(ContentDigest.of(restored)).isEqualTo(ContentDigest.of(values));
    }

    @Test
    void a_changed_row_is_found() {
        values.write(new WriteSet().delete(DIGITS));
        assertThatThrownBy(() -> copy(values)).hasMessageContaining("differ from those that follow");
    }

    @Test
    void a_changed_baseline_is_found() {
        values.write(new WriteSet().delete(DIGITS).delete(KeyLayout.baseline(DIGITS)));
        assertThatThrownBy(() -> copy(values)).hasMessageContaining("rows at the hand-over differ");
    }

    @Test
    void rows_that_claim_older_rules_than_their_log_are_refused() {
        values.write(new WriteSet().put(KeyLayout.row(Table.FEATURE_LEVEL, Table.ONLY),
                CODECS.states().encode(Table.FEATURE_LEVEL, new FeatureLevel.Agreed(45, 1))));
        assertThatThrownBy(() -> copy(values)).hasMessageContaining("differ from those that follow");
    }
}
