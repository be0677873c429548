package io.althing.store;

import static io.althing.registry.Town.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.CompactRange;
import io.althing.audit.MerkleTree;
import io.althing.audit.TreeHead;
import io.althing.audit.TreeReader;
import io.althing.codec.Codecs;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** What every {@link RegistryStore} promises, whatever is under it. */
public abstract class RegistryStoreContract {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Codecs codecs = Codecs.create();
    private String test = "";
    private int tests;
    private ModelName digits = new ModelName("digits");

    /** A store in which the cluster is formed; the same one throughout a test. Other tests may have used it before. */
    protected abstract RegistryStore store();

    /** Each test has a model and request ids of its own. */
    @BeforeEach
    void ofItsOwn(TestInfo info) {
        test = info.getTestMethod().orElseThrow().getName() + "/" + ++tests;
        digits = new ModelName("digits-" + Integer.toHexString(test.hashCode()));
    }

    @Test
    void what_was_acknowledged_is_read() throws Exception {
        Receipt created = propose("create", new Command.CreateModel(digits, "", "olga"));
        assertThat(created.accepted()).isTrue();
        assertThat(created.auditIndex()).isPresent();
        propose("tag", new Command.SetTag(digits, "team", "one"));
        assertThat(tag("team")).contains("one");
    }

    @Test
    void a_repeated_request_is_answered_with_the_first_result_and_changes_nothing() throws Exception {
        propose("create", new Command.CreateModel(digits, "", "olga"));
        Receipt first = propose("once", new Command.SetTag(digits, "n", "1"));
        propose("other", new Command.SetTag(digits, "n", "2"));
        long entries = store().audit().size();
        Receipt again = propose("once", new Command.SetTag(digits, "n", "1"));
        assertThat(again.repeated()).isTrue();
        assertThat(again.index()).isEqualTo(first.index());
        assertThat(again.auditIndex()).isEqualTo(first.auditIndex());
        assertThat(again.rejection()).isEqualTo(first.rejection());
        assertThat(tag("n")).contains("2");
        assertThat(store().audit().size()).isEqualTo(entries);
    }

    @Test
    void a_repeated_refusal_is_the_same_refusal() throws Exception {
        Receipt refused = propose("early", new Command.SetTag(digits, "n", "1"));
        assertThat(refused.accepted()).isFalse();
        propose("create", new Command.CreateModel(digits, "", "olga"));
        Receipt again = propose("early", new Command.SetTag(digits, "n", "1"));
        assertThat(again.repeated()).isTrue();
        assertThat(again.rejection()).isEqualTo(refused.rejection());
    }

    @Test
    void a_request_id_used_for_something_else_is_refused() throws Exception {
        propose("create", new Command.CreateModel(digits, "", "olga"));
        propose("id", new Command.SetTag(digits, "n", "1"));
        Receipt reused = propose("id", new Command.SetTag(digits, "n", "2"));
        assertThat(reused.rejection()).containsInstanceOf(Rejection.RequestIdReused.class);
        assertThat(tag("n")).contains("1");
    }

    @Test
    void each_act_is_one_audit_entry_and_refusals_and_housekeeping_are_none() throws Exception {
        long before = store().audit().size();
        propose("create", new Command.CreateModel(digits, "", "olga"));
        propose("bad", new Command.SetTag(new ModelName("nobody"), "n", "1"));
        proposeAs(controller(), "tick", new Command.Tick(100));
        propose("tag", new Command.SetTag(digits, "n", "1"));
        assertThat(store().audit().size()).isEqualTo(before + 2);
        byte[] entry = store().audit().entries(before + 1, 1).get(0);
        assertThat(codecs.entries().events(entry)).containsExactly(new Event.TagSet(digits, "n", "1"));
        assertThat(new String(entry, StandardCharsets.UTF_8)).startsWith("{\"action\":\"set-tag\",\"actor\":");
    }

    @Test
    void the_audit_tree_is_the_tree_over_the_entries() throws Exception {
        propose("create", new Command.CreateModel(digits, "", "olga"));
        for (int i = 0; i < 300; i++) {
            propose("tag-" + i, new Command.SetTag(digits, "n", "" + i));
        }
        AuditReader audit = store().audit();
        TreeHead head = audit.head();
        List<byte[]> entries = audit.entries(0, Integer.MAX_VALUE);
        assertThat(entries).hasSize((int) head.size());
        CompactRange range = CompactRange.EMPTY;
        for (byte[] entry : entries) {
            range = range.append(MerkleTree.leafHash(entry)).range();
        }
        assertThat(range.root()).isEqualTo(head.root());
        assertThat(new TreeReader(audit).head(head.size())).isEqualTo(head);
    }

    @Test
    void listeners_hear_of_every_growth_of_the_log() throws Exception {
        var sizes = new LinkedBlockingQueue<Long>();
        RegistryStore.Registration heard = store().onApplied(notice -> sizes.add(notice.auditSize()));
        try {
            long before = store().audit().size();
            propose("create", new Command.CreateModel(digits, "", "olga"));
            long size = 0;
            while (size <= before) {
                size = Objects.requireNonNull(sizes.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "nothing heard");
            }
            assertThat(size).isEqualTo(before + 1);
        } finally {
            heard.close();
        }
    }

    @Test
    void a_read_after_an_index_sees_it_or_says_that_it_is_too_far_behind() throws Exception {
        Receipt created = propose("create", new Command.CreateModel(digits, "", "olga"));
        Read<Boolean> read = store().read(new Consistency.AtLeast(created.index(), PATIENCE),
                state -> state.get(Table.MODELS, digits.value()).isPresent()).get(20, TimeUnit.SECONDS);
        assertThat(read.value()).isTrue();
        assertThat(read.index()).isGreaterThanOrEqualTo(created.index());
        var future = store().read(new Consistency.AtLeast(created.index() + 1_000_000, Duration.ofMillis(50)), s -> 1);
        assertThatThrownBy(() -> future.get(20, TimeUnit.SECONDS)).cause().isInstanceOfSatisfying(StoreFailure.class,
                f -> assertThat(f.reason()).isEqualTo(StoreFailure.Reason.TOO_FAR_BEHIND));
    }

    @Test
    void the_index_of_a_read_is_not_lower_than_what_it_shows() throws Exception {
        propose("create", new Command.CreateModel(digits, "", "olga"));
        propose("first", new Command.SetTag(digits, "n", "0"));
        for (int write = 1; write <= 200; write++) {
            var proposal = new Proposal(test + "/" + write, OPERATOR, store().status().node(), Optional.empty(),
                    new Command.SetTag(digits, "n", "" + write));
            CompletableFuture<Receipt> writing = store().propose(proposal, PATIENCE);
            for (int reads = 0; reads < 200 && !writing.isDone(); reads++) {
                Read<Tag> read = store().read(new Consistency.Local(),
                        state -> state.get(Table.TAGS, Table.key(digits, "n")).orElseThrow())
                        .get(20, TimeUnit.SECONDS);
                assertThat(read.index()).isGreaterThanOrEqualTo(read.value().revision());
            }
            writing.get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void only_the_present_leader_acts_in_its_term() {
        var proposal = new Proposal(test, OPERATOR, new NodeId("n"), Optional.empty(),
                new Command.CreateModel(digits, "", "olga"));
        long wrong = store().status().term() + 7;
        assertThatThrownBy(() -> store().proposeInTerm(proposal, wrong).get(20, TimeUnit.SECONDS)).cause()
                .isInstanceOfSatisfying(StoreFailure.class,
                        f -> assertThat(f.reason()).isEqualTo(StoreFailure.Reason.NOT_LEADER));
    }

    private Actor controller() {
        return new Actor("controller@" + store().status().node(), Actor.Kind.CONTROLLER, Optional.empty(),
                List.of(Actor.Role.CONTROLLER), "in-process", Optional.empty());
    }

    /** Proposes as an operator. */
    protected final Receipt propose(String id, Command command) throws Exception {
        return proposeAs(OPERATOR, id, command);
    }

    /** Proposes as anybody, and waits until this replica has applied it. */
    protected final Receipt proposeAs(Actor actor, String id, Command command) throws Exception {
        var proposal = new Proposal(test + "/" + id, actor, store().status().node(), Optional.empty(), command);
        Receipt receipt = store().propose(proposal, PATIENCE).get(20, TimeUnit.SECONDS);
        store().read(new Consistency.AtLeast(receipt.index(), PATIENCE), state -> true).get(20, TimeUnit.SECONDS);
        return receipt;
    }

    private Optional<String> tag(String key) throws Exception {
        return store()
                .read(new Consistency.Linearizable(PATIENCE),
                        s -> s.get(Table.TAGS, digits + "/" + key).map(Tag::value))
                .get(20, TimeUnit.SECONDS).value();
    }
}
