package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.registry.FeatureLevel;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.MemoryKeyValue;
import io.althing.store.kv.WriteSet;
import io.althing.store.state.DecodedRows;
import io.althing.store.state.StoredState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Two replicas that apply the same log, each by itself, and must stay equal to the bit. Signatures are those of {@link Town}. */
public final class Twins {
    private static final Codecs CODECS = Codecs.create();
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static final DecodedRows ROWS = new DecodedRows(CODECS.states());

    private final MemoryKeyValue values;
    private final MemoryKeyValue others;
    private final int level;
    private final Applier one;
    private final Applier other;

    public Twins() {
        this(FeatureLevel.ofBuild());
    }

    /** @param level the newest feature level the replicas know */
    Twins(int level) {
        this(level, new MemoryKeyValue());
    }

    private Twins(int level, MemoryKeyValue state) {
        this.level = level;
        values = state;
        others = state.copy();
        one = applier(values, level);
        other = applier(others, level);
    }

    /** Another pair in the same state. */
    Twins copy() {
        return new Twins(level, values.copy());
    }

    public static Applier applier(KeyValue values) {
        return applier(values, FeatureLevel.ofBuild());
    }

    private static Applier applier(KeyValue values, int level) {
        return new Applier(values,
                new Registry((key, statement, signature) -> signature.value().equals("signed " + key), level), CODECS);
    }

    /** Both apply the bytes. */
    Applier.Result apply(byte[] payload) {
        long index = one.appliedIndex() + 1;
        var record = new LogRecord(index, START.plusMillis(index), payload);
        Applier.Result result = one.apply(List.of(record)).getFirst().orElseThrow();
        assertThat(other.apply(List.of(record)).getFirst()).contains(result);
        assertThat(other.chainDigest()).isEqualTo(one.chainDigest());
        return result;
    }

    public Applier.Result apply(Proposal proposal) {
        return apply(CODECS.proposals().encode(proposal));
    }

    public Outcome asks(Actor actor, Command command) {
        String request = "request-" + (one.appliedIndex() + 1);
        return apply(new Proposal(request, actor, new NodeId("node-a"), Optional.empty(), command)).outcome();
    }

    public List<Event> does(Actor actor, Command command) {
        Outcome outcome = asks(actor, command);
        assertThat(outcome).isInstanceOf(Outcome.Accepted.class);
        return ((Outcome.Accepted) outcome).events();
    }

    Rejection refused(Actor actor, Command command) {
        Outcome outcome = asks(actor, command);
        assertThat(outcome).isInstanceOf(Outcome.Rejected.class);
        return ((Outcome.Rejected) outcome).rejection();
    }

    /** Puts a row where no command could. */
    <T> void put(Table<T> table, String key, T row) {
        for (MemoryKeyValue each : List.of(values, others)) {
            each.write(new WriteSet().put(KeyLayout.row(table, key), CODECS.states().encode(table, row)));
        }
    }

    public RegistryState state() {
        return new StoredState(values, ROWS);
    }

    public Applier one() {
        return one;
    }
}
