package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.registry.Clock;
import io.althing.registry.RequestMemory;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.MemoryKeyValue;
import io.althing.store.kv.WriteSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestLedgerTest {
    private static final Codecs CODECS = Codecs.create();
    private static final NodeId NODE = new NodeId("one");
    private static final Sha256 TOKEN = Sha256.of("ada's token");
    private static final Actor ADA = new Actor("ada", Actor.Kind.PERSON, Optional.empty(),
            List.of(Actor.Role.OPERATOR), "token", Optional.empty());

    private final MemoryKeyValue values = new MemoryKeyValue();
    private Applier applier = open();

    private Applier open() {
        return new Applier(values, new Registry((_, _, _) -> false), CODECS);
    }

    @BeforeEach
    void form() {
        apply(Town.withModel().asked());
    }

    private List<Receipt> apply(List<Proposal> batch) {
        List<LogRecord> records = new ArrayList<>();
        for (Proposal proposal : batch) {
            records.add(new LogRecord(applier.appliedIndex() + records.size() + 1, Town.NOON,
                    CODECS.proposals().encode(proposal)));
        }
        return applier.apply(records).stream().map(result -> result.orElseThrow().receipt()).toList();
    }

    private void apply(Actor actor, Command command) {
        Receipt receipt = apply(List.of(
                new Proposal("other-" + applier.appliedIndex(), actor, NODE, Optional.empty(), command))).getFirst();
        assertThat(receipt.rejection()).isEmpty();
    }

    private static Proposal tag(String id, Optional<Sha256> token) {
        return new Proposal(id, ADA, NODE, Optional.empty(), new Command.SetTag(Town.DIGITS, "team", id), token);
    }

    private static List<Proposal> tags(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> tag(prefix + i, Optional.empty())).toList();
    }

    private boolean remembered(Proposal proposal) {
        return RequestLedger.remembers(applier.state(values), proposal);
    }

    private long agreed() {
        return applier.state(values).get(Table.CLOCK, Table.ONLY).orElseThrow().agreedMillis();
    }

    /** Sets the agreed time, which ticks move by seconds only. */
    private void leap(long millis) {
        put(Table.CLOCK, Table.ONLY, new String(
                CODECS.states().encode(Table.CLOCK, new Clock(Town.NOON, agreed() + millis)),
                StandardCharsets.UTF_8));
    }

    private void put(Table<?> table, String key, String row) {
        values.write(new WriteSet().put(KeyLayout.row(table, key), row.getBytes(StandardCharsets.UTF_8)));
        applier = open();
    }

    @Test
    void requests_are_remembered_for_a_day_and_then_forgotten_as_others_come() {
        List<Proposal> old = tags("old-", 40);
        List<Proposal> younger = tags("younger-", 5);
        apply(old);
        leap(1);
        apply(younger);

        leap(RequestLedger.KEEP_MILLIS - 1);
        apply(tags("in-time-", 5));
        assertThat(apply(old)).allMatch(Receipt::repeated);

        leap(1);
        apply(tags("late-", 5));
        assertThat(old).noneMatch(this::remembered);
        assertThat(younger).allMatch(this::remembered);
    }

    @Test
    void the_queue_of_an_earlier_release_is_forgotten_like_any_other() {
        Proposal earlier = tag("earlier", Optional.empty());
        leap(1);
        apply(List.of(earlier));
        RequestMemory.Bounds bounds = applier.state(values).get(Table.REQUEST_BOUNDS, Table.ONLY).orElseThrow();
        put(Table.REQUEST_QUEUE, Table.ordinal(bounds.tail() - 1),
                "{\"agreedMillis\":" + agreed() + ",\"key\":\"PERSON/ada/earlier\"}");
        put(Table.REQUEST_BOUNDS, Table.ONLY, "{\"head\":" + bounds.head() + ",\"tail\":" + bounds.tail() + "}");

        apply(tags("next-", 3));
        assertThat(remembered(earlier)).isTrue();
        leap(RequestLedger.KEEP_MILLIS + 1);
        apply(tags("late-", 5));

        assertThat(applier.state(values).keys(Table.REQUESTS, "", Optional.empty(), 100)).hasSize(5)
                .allMatch(key -> key.contains("late-"));
    }

    @Test
    void a_revoked_token_changes_nothing_from_the_next_entry_on_and_its_holder_may_ask_again_with_another() {
        apply(Town.ADMIN, new Command.IssueToken(TOKEN, "ada", Actor.Kind.PERSON, List.of(Actor.Role.OPERATOR),
                Optional.empty(), Optional.empty()));
        Proposal before = tag("before", Optional.of(TOKEN));

        List<Receipt> receipts = apply(List.of(before,
                new Proposal("revoke", Town.ADMIN, NODE, Optional.empty(), new Command.RevokeToken(TOKEN)),
                tag("after", Optional.of(TOKEN)), before, tag("after", Optional.empty())));

        assertThat(receipts).extracting(Receipt::accepted).containsExactly(true, true, false, true, true);
        assertThat(receipts.get(2).rejection()).hasValueSatisfying(
                why -> assertThat(why.is(AccessRefusal.TOKEN_UNKNOWN)).isTrue());
        assertThat(receipts).extracting(Receipt::repeated).containsExactly(false, false, false, true, false);
    }
}
