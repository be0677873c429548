package io.althing.store;

import io.althing.audit.CompactRange;
import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.audit.TreeHead;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.Codecs;
import io.althing.codec.ProposalCodec;
import io.althing.codec.StateCodec;
import io.althing.registry.BuildTooOld;
import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.FeatureLevel;
import io.althing.registry.MovedState;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.RequestMemory;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.command.Bounds;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RequestRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Sha256;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueFault;
import io.althing.store.kv.KeyValueView;
import io.althing.store.kv.WriteSet;
import io.althing.store.state.BatchState;
import io.althing.store.state.DecodedRows;
import io.althing.store.state.EncodedRow;
import io.althing.store.state.GroupSizes;
import io.althing.store.state.ReadCache;
import io.althing.store.state.RowCache;
import io.althing.store.state.StoredState;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns committed log entries into state: decodes each, asks the {@link Registry} what becomes of it, and writes rows, audit entry,
 * tree nodes, chained digest and applied index in one batch. The same code runs in the fake, on one node and on many; equal logs give
 * equal bytes.
 *
 * <p>One thread applies; {@link #appliedIndex}, {@link #chainDigest} and views may be used from any.
 */
public final class Applier {
    private static final int FORMAT = 2;
    private static final Rejection UNREADABLE = new Rejection.NotNow("unreadable",
            Cause.Refused.of(RequestRefusal.UNREADABLE));
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    private final KeyValue store;
    private final Registry registry;
    private final ProposalCodec proposals;
    private final StateCodec states;
    private final DecodedRows rows;
    private final ReadCache reads;
    private final AuditEntryCodec entries;
    private final Evaluator evaluator;
    private final RowCache cache = new RowCache();
    private final GroupSizes sizes = new GroupSizes();
    private final RecentMarks recent = new RecentMarks();
    private final Set<Table<?>> changed = new HashSet<>();
    private final List<Event> happened = new ArrayList<>();
    private final KnownRequests known;
    private final LeafTile leaves;
    /** The store has one writer at a time: applying, or now and then {@link #release}. */
    private final Object writing = new Object();
    private volatile long cold;
    /** The last index of the newest batch whose writing has begun. */
    private volatile long begun;
    private volatile AppliedMark mark;
    private volatile CompactRange edge;
    private volatile int level;

    /**
     * Takes up where the stored state left off.
     *
     * @throws BuildTooOld if the state is of a feature level above the registry's
     */
    public Applier(KeyValue store, Registry registry, Codecs codecs) {
        this.store = store;
        this.registry = registry;
        this.proposals = codecs.proposals();
        this.states = codecs.states();
        this.rows = new DecodedRows(states);
        this.reads = new ReadCache(rows);
        this.entries = codecs.entries();
        this.evaluator = new Evaluator(registry, entries);
        this.mark = applied(store);
        this.edge = store.get(KeyLayout.EDGE).map(CompactRange::fromBytes).orElse(CompactRange.EMPTY);
        this.cold = store.get(KeyLayout.COLD).map(b -> ByteBuffer.wrap(b).getLong()).orElse(0L);
        int format = store.get(KeyLayout.FORMAT).map(b -> ByteBuffer.wrap(b).getInt()).orElse(FORMAT);
        if (format != FORMAT) {
            throw new KeyValueFault.OtherFormat(format, FORMAT);
        }
        this.level = known(FeatureLevel.agreed(state(store)));
        this.known = KnownRequests.of(store);
        this.leaves = LeafTile.of(store, edge.size());
    }

    private int known(int agreed) {
        if (agreed > registry.level()) {
            throw BuildTooOld.level(agreed, registry.level());
        }
        return agreed;
    }

    /** The feature level the cluster had agreed on at the applied index, and the newest this replica knows. */
    public Levels levels() {
        return new Levels(level, registry.level());
    }

    /** The last applied log index. */
    public long appliedIndex() {
        return mark.index();
    }

    /** The last log index whose changes a view of the store shows. */
    public static long appliedIndex(KeyValueView view) {
        return applied(view).index();
    }

    private static AppliedMark applied(KeyValueView view) {
        return view.get(KeyLayout.APPLIED).map(AppliedMark::fromBytes).orElseGet(AppliedMark::start);
    }

    /** The last applied log index, and the digest there. */
    public DigestMark applied() {
        return mark.digest();
    }

    /** Digest chained over everything applied; equal on every replica at equal index. */
    public Sha256 chainDigest() {
        return new Sha256(HexFormat.of().formatHex(mark.chain()));
    }

    /** Chained digests at some recent indices, the newest among them, to be compared with other replicas'. */
    public List<DigestMark> recentDigests() {
        return recent.with(mark);
    }

    /** Entries in the audit log. */
    public long auditSize() {
        return edge.size();
    }

    /** How many of the oldest audit entries are no longer in the store but in the cold store; a multiple of 256. */
    public long coldEntries() {
        return cold;
    }

    /** Removes what lies in the cold store now. Any thread; changes no digest. */
    void release(WriteSet gone, long coldEntries) {
        synchronized (writing) {
            // first, so that no reader misses an entry that is gone and takes a later one for it
            cold = coldEntries;
            store.write(gone.put(KeyLayout.COLD, ByteBuffer.allocate(Long.BYTES).putLong(coldEntries).array()));
        }
    }

    /** Size and root of the audit log. */
    public TreeHead auditHead() {
        return edge.head();
    }

    /**
     * Applies the records in order, in atomic batches of a few megabytes. Records at or below the applied index are skipped.
     *
     * @return what became of each record, in order; empty for a skipped one
     * @throws BuildTooOld if one of them is for newer builds: its batch is not written, and nothing can be applied any more
     * @throws IllegalStateException if the state is of an earlier release
     */
    public List<Optional<Result>> apply(List<LogRecord> records) {
        if (level < registry.level() && mark.index() > 0 && state(store).get(Table.GENESIS, Table.ONLY).isPresent()) {
            throw new IllegalStateException("the state is of feature level " + level + ", and has not been converted");
        }
        changed.clear();
        happened.clear();
        var results = new ArrayList<Optional<Result>>(records.size());
        while (results.size() < records.size()) {
            results.addAll(batch(records.subList(results.size(), records.size())));
        }
        return results;
    }

    /** Applies as many of the records as fit into one batch. */
    private List<Optional<Result>> batch(List<LogRecord> records) {
        var batch = new BatchState(store, states, rows, cache, sizes);
        var results = new ArrayList<Optional<Result>>();
        var passed = new ArrayList<AppliedMark>();
        AppliedMark reached = mark;
        CompactRange grown = edge;
        for (LogRecord record : records) {
            if (record.index() <= reached.index()) {
                results.add(Optional.empty());
                continue;
            }
            var one = new Application(batch, grown, record, reached);
            results.add(Optional.of(one.run()));
            grown = one.edge;
            reached = new AppliedMark(record.index(), one.chain.digest());
            passed.add(reached);
            if (batch.isFull()) {
                break;
            }
        }
        if (reached.index() > mark.index()) {
            batch.put(KeyLayout.APPLIED, reached.toBytes());
            batch.put(KeyLayout.EDGE, grown.toBytes());
            if (begun == 0) {
                batch.put(KeyLayout.FORMAT, ByteBuffer.allocate(Integer.BYTES).putInt(FORMAT).array());
            }
            begun = reached.index();
            batch.changedRows().forEach(row -> reads.changing(row.table(), row.key(), begun));
            synchronized (writing) {
                store.write(batch.toWriteSet());
            }
            batch.remember();
            passed.forEach(recent::passed);
            mark = reached;
            edge = grown;
            if (changed.contains(Table.FEATURE_LEVEL)) {
                level = FeatureLevel.agreed(state(store));
            }
        }
        return results;
    }

    /**
     * What became of a log entry.
     *
     * @param receipt for whoever proposed it
     * @param outcome as the registry decided; a repeated request brings nothing about
     */
    public record Result(Receipt receipt, Outcome outcome) {}

    /** The tables in which the latest {@link #apply} changed rows, the memory of requests and the index apart. To be called on the applying thread. */
    public Set<Table<?>> changed() {
        return Set.copyOf(changed);
    }

    /** The events of the latest {@link #apply}, in order. To be called on the applying thread. */
    public List<Event> events() {
        return List.copyOf(happened);
    }

    /** One record on its way into the batch. */
    private final class Application {
        private final BatchState batch;
        private final LogRecord record;
        private final MessageDigest chain = Sha256.begin();
        private CompactRange edge;

        Application(BatchState batch, CompactRange edge, LogRecord record, AppliedMark before) {
            this.batch = batch;
            this.edge = edge;
            this.record = record;
            chain.update(before.chain());
            digest(record.index());
        }

        Result run() {
            Optional<ProposalCodec.Decoded> decoded = decoded().map(this::personal);
            if (decoded.isEmpty()) {
                return refused(UNREADABLE);
            }
            Clock clock = batch.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start);
            Instant stamp = Bounds.within(record.stamp());
            var at = new Applied(record.index(), stamp, clock.time().isAfter(stamp) ? clock.time() : stamp);
            String key = RequestLedger.key(decoded.get().proposal());
            Optional<RequestMemory> before = known.mayHold(key) ? batch.get(Table.REQUESTS, key) : Optional.empty();
            return before.isPresent()
                    ? again(before.get(), decoded.get())
                    : answered(evaluator.evaluate(batch, decoded.get(), key, at, edge.size()), at, clock, key);
        }

        private Optional<ProposalCodec.Decoded> decoded() {
            try {
                return Optional.of(proposals.decode(record.payload()));
            } catch (BuildTooOld newer) {
                throw newer;
            } catch (RuntimeException e) {
                LOG.warn("log entry {} cannot be read by this build; every node skips it: {}",
                        record.index(), e.getMessage());
                return Optional.empty();
            }
        }

        private ProposalCodec.Decoded personal(ProposalCodec.Decoded decoded) {
            return decoded.proposal().actor().onBehalfOf().isPresent() ? decoded.ofPerson() : decoded;
        }

        private Result answered(Evaluation judged, Applied at, Clock clock, String key) {
            if (!at.time().equals(clock.time())) {
                batch.hold(new StateDelta.Change<>(Table.CLOCK, Table.ONLY,
                        Optional.of(new Clock(at.time(), clock.agreedMillis()))));
            }
            digest(at.time().toEpochMilli());
            for (EncodedRow<?> row : judged.rows()) {
                if (!row.change().table().equals(Table.INDEX) && !row.change().table().equals(Table.INDEX_PROGRESS)) {
                    changed.add(row.change().table());
                }
                row.write(batch);
                // an audit entry holds the digest of its audited rows
                if (judged.entry().isEmpty() || !row.change().table().audited()) {
                    digest(row.key(), row.value());
                }
            }
            if (judged.outcome() instanceof Outcome.Accepted accepted) {
                happened.addAll(accepted.events());
            }
            Optional<Long> auditIndex = judged.entry().map(this::append);
            if (!judged.memory().isEmpty()) {
                known.add(key);
                judged.memory().forEach(this::remember);
            }
            return result(record.index(), auditIndex, judged.outcome(), false);
        }

        private Result refused(Rejection why) {
            return result(record.index(), Optional.empty(), new Outcome.Rejected(why), false);
        }

        private static Result result(long index, Optional<Long> auditIndex, Outcome outcome, boolean repeated) {
            Optional<Rejection> rejection = outcome instanceof Outcome.Rejected rejected
                    ? Optional.of(rejected.rejection())
                    : Optional.empty();
            return new Result(new Receipt(index, auditIndex, rejection, repeated), outcome);
        }

        private Result again(RequestMemory before, ProposalCodec.Decoded decoded) {
            if (!before.body().equals(decoded.body())) {
                String id = decoded.proposal().requestId();
                return refused(new Rejection.RequestIdReused(id,
                        Cause.Refused.of(RequestRefusal.REQUEST_ID_REUSED, id)));
            }
            Outcome outcome = before.rejection().<Outcome>map(Outcome.Rejected::new)
                    .orElseGet(() -> new Outcome.Accepted(List.of()));
            return result(before.index(), before.auditIndex(), outcome, true);
        }

        private long append(byte[] entry) {
            long auditIndex = edge.size();
            Hash leaf = MerkleTree.leafHash(entry);
            byte[] key = KeyLayout.entry(auditIndex);
            batch.put(key, entry);
            digest(key, leaf.toBytes());
            edge = leaves.grow(edge, leaf, batch::put);
            return auditIndex;
        }

        /** A remembered refusal holds a sentence, which builds of equal rules may word differently. */
        private void remember(StateDelta.Change<?> change) {
            batch.hold(change);
            chain.update(change.key().getBytes(StandardCharsets.UTF_8));
        }

        private void digest(byte[] key, byte[] value) {
            digest((long) key.length << Integer.SIZE | value.length);
            chain.update(key);
            chain.update(value);
        }

        private void digest(long number) {
            chain.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        }
    }

    /** Every replica's bulk of applied rows, audit entries and nodes, for reading. */
    public KeyValue store() {
        return store;
    }

    /** The hash of a complete subtree of the audit tree, unless its entries lie in the cold store only. */
    Optional<Hash> subtree(int level, long index) {
        return level < LeafTile.HEIGHT
                ? leaves.subtree(store, level, index)
                : store.get(KeyLayout.node(level, index)).map(Hash::of);
    }

    /** The registry's rows in a view of the store. */
    public RegistryState state(KeyValueView view) {
        return MovedState.of(new StoredState(view, rows));
    }

    /** What a query found, and the last log index whose changes it could see. */
    public record View<T>(T value, long index) {}

    /** Runs the query on the rows as they are now, whatever is applied meanwhile. */
    public <T> View<T> view(Function<RegistryState, T> query) {
        long before = appliedIndex();
        try (KeyValue.Snapshot snapshot = store.snapshot()) {
            long index = begun <= before ? before : appliedIndex(snapshot);
            return new View<>(query.apply(MovedState.of(reads.state(snapshot, index))), index);
        }
    }
}
