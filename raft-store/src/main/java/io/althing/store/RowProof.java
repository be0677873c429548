package io.althing.store;

import io.althing.codec.AuditEntryCodec;
import io.althing.codec.Codecs;
import io.althing.registry.BuildTooOld;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.store.kv.BatchWriter;
import io.althing.store.kv.ContentDigest;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueView;
import io.althing.store.state.DecodedRows;
import io.althing.store.state.StoredState;
import java.util.Arrays;

/**
 * Checks that rows follow from an audit log. The replay begins where this build's rules do: at the first entry, or behind the entry of the
 * {@link StateMigration}, whose digest proves the baseline. Each method throws an {@link IllegalArgumentException} if something does not agree.
 */
final class RowProof {
    private static final int ROWS_AT_ONCE = 32;

    private final KeyValueView rows;
    private final KeyValue scratch;
    private final AuditEntryCodec entries;
    private final AuditReplay replay;
    private final boolean current;
    private boolean replaying;

    /**
     * @param scratch an empty store
     * @throws BuildTooOld if newer rules wrote the rows
     */
    RowProof(KeyValueView rows, KeyValue scratch, Codecs codecs) {
        var state = new StoredState(rows, new DecodedRows(codecs.states()));
        int rules = FeatureLevel.agreed(state);
        if (rules > FeatureLevel.ofBuild()) {
            throw BuildTooOld.level(rules, FeatureLevel.ofBuild());
        }
        this.rows = rows;
        this.scratch = scratch;
        this.entries = codecs.entries();
        this.replay = new AuditReplay(codecs, digest -> state.get(Table.BLOBS, digest.value()), scratch);
        this.current = rules == FeatureLevel.ofBuild();
        this.replaying = current
                && rows.range(KeyLayout.BASELINE, KeyValue.endOfPrefix(KeyLayout.BASELINE), 1).isEmpty();
    }

    void take(byte[] entry) {
        if (replaying) {
            replay.take(entry);
            return;
        }
        AuditEntryCodec.Entry read = entries.read(entry);
        if (read.events().stream()
                .anyMatch(e -> e instanceof Event.FeatureLevelRaised(int to) && to >= FeatureLevel.ofBuild())) {
            begin(read);
        }
    }

    private void begin(AuditEntryCodec.Entry migration) {
        var out = new BatchWriter(scratch);
        rows.forEach(KeyLayout.BASELINE, ROWS_AT_ONCE,
                row -> out.put(Arrays.copyOfRange(row.key(), 1, row.key().length), row.value()));
        out.flush();
        if (!replay.contentDigest().equals(migration.after())) {
            throw new IllegalArgumentException(
                    "its rows at the hand-over differ from those that its audit log records");
        }
        replaying = true;
    }

    void end() {
        if (replaying ? !replay.contentDigest().equals(ContentDigest.of(rows)) : current) {
            throw new IllegalArgumentException("its rows differ from those that follow from its audit log");
        }
    }
}
