package io.althing.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.althing.audit.TreeHead;
import io.althing.audit.TreeReader;
import io.althing.codec.Codecs;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.FeatureLevel;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.catalog.Model;
import io.althing.registry.rules.Registry;
import io.althing.rocks.RocksKeyValue;
import io.althing.store.Applier;
import io.althing.store.Ed25519Check;
import io.althing.store.LogRecord;
import io.althing.store.StateImage;
import io.althing.store.StateMigration;
import io.althing.store.StoredAudit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every build opens the first format that was promised. {@code first-format-node.zip} is what a node of commit 29b2b815 left after 23 rollouts of
 * 10 models with invented data: its identity, its state and its whole Raft log.
 */
class FirstFormatTest {
    private static final Codecs CODECS = Codecs.create();

    private final Path data;

    FirstFormatTest(@TempDir Path data) {
        this.data = data;
    }

    @BeforeEach
    void unpack() throws IOException {
        try (InputStream file = FirstFormatTest.class.getResourceAsStream("first-format-node.zip");
                var zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path to = data.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(to);
                } else {
                    Files.copy(zip, to);
                }
            }
        }
    }

    @Test
    void its_state_holds_all_that_was_registered_and_rolled_out() throws IOException {
        assertThat(JraftStore.earlier(data, CODECS)).isEmpty();
        try (var values = RocksKeyValue.open(data.resolve("state/state-0"))) {
            var applier = new Applier(values, new Registry(new Ed25519Check()), CODECS);
            RegistryState state = applier.state(values);
            assertThat(applier.auditSize()).isEqualTo(582);
            assertThat(state.all(Table.MODELS, "")).extracting(Model::name).hasSize(10);
            assertThat(state.all(Table.VERSIONS, "")).hasSize(30);
            assertThat(state.all(Table.POLICY_SETS, "")).hasSize(4);
            assertThat(state.all(Table.ROLLOUTS, "")).hasSize(23).extracting(Rollout::state)
                    .contains(Rollout.State.SUCCEEDED, Rollout.State.ROLLED_BACK, Rollout.State.ABORTED);
        }
    }

    @Test
    void it_is_converted_without_a_change_to_its_audit_log() {
        try (var values = RocksKeyValue.open(data.resolve("state/state-0"))) {
            TreeHead before = StateImage.head(values);
            StateMigration.run(values, CODECS);

            var applier = new Applier(values, new Registry(new Ed25519Check()), CODECS);
            RegistryState state = applier.state(values);
            assertThat(FeatureLevel.agreed(state)).isEqualTo(FeatureLevel.ofBuild());
            assertThat(state.all(Table.VERSION_DETAILS, "")).hasSize(30);
            assertThat(applier.auditSize()).isEqualTo(before.size() + 1);
            assertThat(new TreeReader(new StoredAudit(() -> applier)).head(before.size())).isEqualTo(before);
        }
    }

    @Test
    void every_command_of_its_log_can_be_read() {
        assertThat(log()).hasSizeGreaterThan(1000).allSatisfy(entry -> CODECS.proposals().decode(entry.payload()));
    }

    private List<LogRecord> log() {
        var factory = new StorageFactory(new Configuration());
        LogStorage storage = factory.createLogStorage(data.resolve("raft/log").toString(), new RaftOptions());
        var options = new LogStorageOptions();
        options.setGroupId("local");
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(factory.createLogEntryCodecFactory());
        assertThat(storage.init(options)).isTrue();
        List<LogRecord> records = new ArrayList<>();
        for (long index = storage.getFirstLogIndex(); index <= storage.getLastLogIndex(); index++) {
            LogEntry entry = storage.getEntry(index);
            if (entry.getType() == EntryType.ENTRY_TYPE_DATA && !LogFrame.isBarrier(entry.getData())) {
                records.add(LogFrame.read(index, entry.getData()));
            }
        }
        storage.shutdown();
        return records;
    }
}
