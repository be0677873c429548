package io.althing.chaos.sim.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.NodeId;
import io.althing.store.Consistency;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a replicated log does when things go wrong. */
class SimLogTest {
    private final SimTown town;
    private int ids;

    SimLogTest() throws Exception {
        town = new SimTown(3);
        ask(0, new Command.CreateModel(Town.DIGITS, "", "olga")).get(20, TimeUnit.SECONDS);
    }

    private CompletableFuture<Receipt> ask(int replica, Command command) {
        return town.store(replica).propose(new Proposal("r" + ids++, Town.OPERATOR, new NodeId("n"), Optional.empty(),
                command), Duration.ofSeconds(5));
    }

    private Command tag(int number) {
        return new Command.SetTag(Town.DIGITS, "n", "" + number);
    }

    private int leader() {
        return town.replicas().indexOf(town.log.leader().orElseThrow());
    }

    private void cut(int replica) {
        for (SimReplica other : town.replicas()) {
            town.network.cut(town.replicas().get(replica).name(), other.name());
            town.network.cut(other.name(), town.replicas().get(replica).name());
        }
    }

    private List<String> digests() {
        return town.replicas().stream().map(r -> r.machine().applier().chainDigest() + "@" + r.appliedIndex())
                .distinct().toList();
    }

    @Test
    void a_leader_that_is_cut_off_acknowledges_nothing_and_the_others_go_on() throws Exception {
        int former = leader();
        cut(former);
        CompletableFuture<Receipt> lost = ask(former, tag(1));
        town.passes(Duration.ofSeconds(4));
        assertThat(ask((former + 1) % 3, tag(2)).get(20, TimeUnit.SECONDS).accepted())
                .isTrue();
        assertThatThrownBy(() -> lost.get(20, TimeUnit.SECONDS)).cause().isInstanceOfSatisfying(StoreFailure.class,
                f -> assertThat(f.reason()).isEqualTo(StoreFailure.Reason.OUTCOME_UNKNOWN));
        assertThat(leader()).isNotEqualTo(former);
        town.network.healAll();
        town.passes(Duration.ofSeconds(5));
        assertThat(digests()).hasSize(1);
    }

    @Test
    void a_cut_off_follower_reads_locally_but_not_linearizably() throws Exception {
        int cut = (leader() + 1) % 3;
        cut(cut);
        RegistryStore store = town.store(cut);
        assertThat(store.read(new Consistency.Local(), s -> 1).get(20, TimeUnit.SECONDS).value()).isEqualTo(1);
        var read = store.read(new Consistency.Linearizable(Duration.ofSeconds(2)), s -> 1);
        assertThatThrownBy(() -> read.get(20, TimeUnit.SECONDS)).cause().isInstanceOfSatisfying(StoreFailure.class,
                f -> assertThat(f.reason()).isEqualTo(StoreFailure.Reason.NO_QUORUM));
    }

    @Test
    void what_was_acknowledged_survives_a_loss_of_power_everywhere() throws Exception {
        var acknowledged = new ArrayList<Receipt>();
        for (int i = 0; i < 100; i++) {
            acknowledged.add(ask(i % 3, tag(i)).get(20, TimeUnit.SECONDS));
        }
        town.replicas().forEach(SimReplica::crash);
        town.replicas().forEach(SimReplica::losePower);
        town.replicas().forEach(SimReplica::restart);
        town.passes(Duration.ofSeconds(10));
        ask(0, tag(100)).get(20, TimeUnit.SECONDS);
        town.passes(Duration.ofSeconds(5));
        assertThat(digests()).hasSize(1);
        assertThat(town.store(1).audit().size()).isGreaterThan(acknowledged.get(99).auditIndex().orElseThrow());
    }

    @Test
    void a_replica_that_was_away_for_long_takes_a_snapshot() throws Exception {
        int away = (leader() + 1) % 3;
        SimReplica replica = town.replicas().get(away);
        replica.crash();
        for (int i = 0; i < 150; i++) {
            ask((away + 1) % 3, tag(i)).get(20, TimeUnit.SECONDS);
        }
        replica.restart();
        town.passes(Duration.ofSeconds(10));
        assertThat(replica.disk().base()).isGreaterThan(10);
        assertThat(digests()).hasSize(1);
    }

    /** Whichever replica comes to the point first ends there. */
    private void oneEndsAt(String point) {
        var ended = new AtomicBoolean();
        town.replicas().forEach(replica -> replica.endsWhen(at -> {
            boolean here = at.equals(point) && ended.compareAndSet(false, true);
            if (here) {
                replica.crash();
            }
            return here;
        }));
    }

    private List<CompletableFuture<Receipt>> tags(int count) {
        var asked = new ArrayList<CompletableFuture<Receipt>>();
        for (int i = 0; i < count; i++) {
            asked.add(ask(i % 3, tag(i)));
            town.passes(Duration.ofMillis(100));
        }
        return asked;
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.appended", "log.received", "log.committed", "log.applied", "log.led", "log.snapshot",
            "log.installed"})
    void what_was_acknowledged_survives_the_end_of_a_node_at_any_point(String point) {
        SimReplica late = town.replicas().get((leader() + 1) % 3);
        late.crash();
        var asked = new ArrayList<>(tags(120));
        oneEndsAt(point);
        late.restart();
        asked.addAll(tags(60));
        town.log.transfer();
        asked.addAll(tags(60));
        assertThat(town.replicas()).filteredOn(replica -> !replica.up()).hasSize(1).allSatisfy(SimReplica::restart);
        town.passes(Duration.ofSeconds(10));
        assertThat(digests()).hasSize(1);
        assertThat(asked).filteredOn(a -> a.isDone() && !a.isCompletedExceptionally()).hasSizeGreaterThan(120)
                .extracting(a -> a.join().auditIndex().orElseThrow()).doesNotHaveDuplicates()
                .allMatch(index -> index < late.audit().size());
    }
}
