package io.althing.chaos.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.TileSource;
import io.althing.audit.note.Checkpoint;
import io.althing.audit.note.CheckpointReader;
import io.althing.audit.proof.AuditLog;
import io.althing.chaos.audit.AuditObservation;
import io.althing.chaos.audit.AuditOracle;
import io.althing.chaos.audit.Violation;
import io.althing.chaos.audit.Violation.Promise;
import io.althing.chaos.drill.RecordedLog;
import io.althing.codec.Codecs;
import io.althing.registry.rules.Registry;
import io.althing.store.Applier;
import io.althing.store.Ed25519Check;
import io.althing.store.StoredAudit;
import io.althing.store.kv.MemoryKeyValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state machine itself, with an unordered map in it, before the audit log's oracle. */
class UnorderedApplyTest {
    private final Path log;

    UnorderedApplyTest(@TempDir Path home) throws IOException {
        this.log = home.resolve("log");
        RecordedLog.write(log, 1, 500);
    }

    /** A region that applies a recorded log. Loaded beside the planted bug, so what goes in and out is plain. */
    public static final class Replica {
        private Replica() {}

        /** The audit entries that come of it. */
        public static List<byte[]> entries(Path log) throws IOException {
            var applier = new Applier(new MemoryKeyValue(), new Registry(new Ed25519Check()), Codecs.create());
            applier.apply(RecordedLog.read(log));
            return new StoredAudit(() -> applier).entries(0, Integer.MAX_VALUE);
        }
    }

    private List<Violation> judged(Optional<Mutant> mutant) throws Exception {
        Map<String, TileSource> regions = MutantLoader.with(mutant, Replica.class,
                replica -> Map.of("eu-west", served(replica), "us-east", served(replica)));
        return AuditOracle.judge(AuditObservation.of(regions, CheckpointReader.unsigned()));
    }

    private TileSource served(Class<?> replica) throws ReflectiveOperationException {
        var entries = new AuditLog();
        for (Object entry : (List<?>) replica.getMethod("entries", Path.class).invoke(null, log)) {
            entries.append((byte[]) entry);
        }
        return entries.files(new Checkpoint("audit.example/log", entries.head()).bytes());
    }

    @Test
    @Tag("long")
    void regions_that_apply_one_log_in_no_order_are_found_and_in_order_are_equal() throws Exception {
        assertThat(judged(Optional.empty())).isEmpty();
        assertThat(judged(Optional.of(MutantsTest.named("applies-in-no-order")))).singleElement()
                .matches(found -> found.promise() == Promise.REGIONS_EQUAL
                        && found.what().startsWith("eu-west and us-east differ from entry"));
    }
}
