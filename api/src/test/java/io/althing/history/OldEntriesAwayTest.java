package io.althing.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RolloutId;
import io.althing.search.AuditIndex;
import io.althing.search.StateSubjects;
import io.althing.store.Consistency;
import io.althing.store.MemoryStore;
import io.althing.store.kv.MemoryKeyValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first bundle of the log has a region's removal and lies in a cold store; a model and its rollout came later. */
class OldEntriesAwayTest {
    private static final int BUNDLE = 256;

    private final Town town = Town.formed();
    private Instant now = Town.NOON;
    private boolean away;
    @AutoClose
    private final MemoryStore store = new MemoryStore(new NodeId("node-a"),
            new Registry((key, statement, signature) -> true), Codecs.create(), () -> now);
    private final AuditIndex index = new AuditIndex(new OldEntries(store, from -> away && from < BUNDLE),
            new StateSubjects(store), new MemoryKeyValue(),
            System::nanoTime);
    private final History history = new History(store, index, () -> now);
    private final RolloutId rollout = new RolloutId(town.ulid());

    @BeforeEach
    void lives() {
        town.absent(Town.US);
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-us-east"), Town.US, "127.0.0.1:10",
                Command.MembershipChange.REMOVED, ""));
        town.does(Town.ADMIN, new Command.RemoveRegion(Town.US, "closed"));
        for (int i = 0; i < BUNDLE; i++) {
            town.does(Town.OPERATOR, new Command.CreateModel(new ModelName("other-" + i), "", "olga"));
        }
        town.does(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        town.does(Town.OPERATOR, Town.version(Town.V1));
        List.of(Town.AP, Town.EU).forEach(
                region -> town.does(Town.node(region), new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, region)));
        town.does(Town.OPERATOR, new Command.RequestRollout(rollout, Town.DIGITS, Town.V1, List.of(Town.AP), ""));
        town.advance(rollout, Town.AP);
        town.confirm(Town.AP);
        town.asked().forEach(proposal -> {
            now = now.plusMillis(1);
            store.propose(proposal, Duration.ofSeconds(5)).join();
        });
    }

    private RolloutRows rows() {
        return store.read(new Consistency.Local(), state -> RolloutRows.of(state, rollout)).join().value()
                .orElseThrow();
    }

    @Test
    void a_new_machine_tells_of_a_rollout_without_the_entries_before_its_request() {
        away = true;

        assertThat(history.timeline(rows().rollout())).flatExtracting(Happened::what)
                .containsSubsequence("rollout of digits v1 requested by olga", "ap-south serves v1");
    }

    @Test
    void what_happened_since_a_region_was_removed_is_told_without_that_entry() {
        index.catchUp();
        away = true;

        assertThat(history.postmortem(rows()).exposure()).isPresent();
        assertThat(history.periods(Town.DIGITS, all -> false)).hasSize(1).isEqualTo(history.periods(Town.DIGITS, now));
        assertThat(history.reports(Town.DIGITS, 1)).isNotEmpty();
    }
}
