package io.althing.store;

import io.althing.audit.CompactRange;
import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.Codecs;
import io.althing.codec.StateCodec;
import io.althing.registry.Clock;
import io.althing.registry.FeatureLevel;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.EntryLinks;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Conversion;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.store.kv.BatchWriter;
import io.althing.store.kv.ContentDigest;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueView;
import io.althing.store.state.DecodedRows;
import io.althing.store.state.Indexer;
import io.althing.store.state.StoredState;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores a {@link Conversion}: the converted rows, the baseline, and the audit entry. The baseline is a copy of all audited rows as they are
 * afterwards. The entry's {@code after} is its {@link ContentDigest}, so a replay of the audit log can start there and needs no older rules. The entry's
 * {@code before} is the chained digest of the state that was converted, and its index and time are that state's.
 *
 * <p>Equal states give equal results. The writes are not atomic: give it a copy.
 */
public final class StateMigration {
    private static final int ROWS_AT_ONCE = 32;

    private final KeyValue values;
    private final Codecs codecs;
    private final RegistryState state;
    private final BatchWriter out;

    private StateMigration(KeyValue values, Codecs codecs) {
        this.values = values;
        this.codecs = codecs;
        this.state = new StoredState(values, new DecodedRows(codecs.states()));
        this.out = new BatchWriter(values);
    }

    /** Does nothing to a state that has this build's rules. An {@link Applier} on the store must be made anew afterwards. */
    public static void run(KeyValue values, Codecs codecs) {
        var migration = new StateMigration(values, codecs);
        if (FeatureLevel.agreed(migration.state) < FeatureLevel.ofBuild()) {
            migration.migrate();
        }
    }

    /** The applied index at the state's latest migration; 0 if it had none. */
    public static long index(KeyValueView view) {
        return view.get(KeyLayout.MIGRATED).map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
    }

    private void migrate() {
        AppliedMark mark = AppliedMark.fromBytes(values.get(KeyLayout.APPLIED).orElseThrow());
        Instant time = state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).time();
        var at = new Applied(mark.index(), time, time);
        Conversion.run(state, at, delta -> {
            Indexer.with(state, delta.changes()).forEach(change -> write(codecs.states(), change));
            out.flush();
        });
        values.forEach(KeyLayout.BASELINE, ROWS_AT_ONCE, earlier -> out.delete(earlier.key()));
        Sha256 after = ContentDigest.of(values, row -> out.put(KeyLayout.baseline(row.key()), row.value()));
        append(entry(at, mark.digest().digest(), after), mark);
        out.put(KeyLayout.MIGRATED, ByteBuffer.allocate(Long.BYTES).putLong(mark.index()).array());
        out.flush();
    }

    /** Several nodes may write it, so it names the first member. */
    private byte[] entry(Applied at, Sha256 before, Sha256 after) {
        int rules = FeatureLevel.ofBuild();
        var actor = new Actor("hand-over", Actor.Kind.SERVICE, Optional.empty(), List.of(Actor.Role.NODE), "offline",
                Optional.empty());
        NodeId node = state.all(Table.MEMBERS, "").stream().findFirst()
                .orElseGet(() -> state.get(Table.GENESIS, Table.ONLY).orElseThrow().seeds().getFirst()).node();
        var proposal = new Proposal("hand-over/" + rules, actor, node, Optional.empty(),
                new Command.RaiseFeatureLevel(rules));
        List<Event> events = List.of(new Event.FeatureLevelRaised(rules));
        return codecs.entries().entry(proposal, at, new Outcome.Accepted(events),
                () -> new AuditEntryCodec.Change(before, after, EntryLinks.of(state, events))).orElseThrow();
    }

    private <T> void write(StateCodec states, StateDelta.Change<T> change) {
        byte[] key = KeyLayout.row(change.table(), change.key());
        change.value().ifPresentOrElse(row -> out.put(key, states.encode(change.table(), row)), () -> out.delete(key));
    }

    private void append(byte[] entry, AppliedMark mark) {
        CompactRange edge = values.get(KeyLayout.EDGE).map(CompactRange::fromBytes).orElse(CompactRange.EMPTY);
        Hash leaf = MerkleTree.leafHash(entry);
        out.put(KeyLayout.EDGE, LeafTile.of(values, edge.size()).grow(edge, leaf, out::put).toBytes());
        out.put(KeyLayout.entry(edge.size()), entry);
        MessageDigest chain = Sha256.begin();
        chain.update(mark.chain());
        out.put(KeyLayout.APPLIED, new AppliedMark(mark.index(), chain.digest(leaf.toBytes())).toBytes());
    }
}
