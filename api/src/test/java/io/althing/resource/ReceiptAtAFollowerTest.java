package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.RegistryState;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Read;
import io.althing.store.StoreFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReceiptAtAFollowerTest {
    @Test
    void an_entry_that_is_still_on_its_way_is_not_called_missing(@TempDir Path data) {
        var onItsWay = new AtomicReference<Runnable>(() -> {});
        try (TestRegion region = TestRegion.start(data, store -> new ForwardingStore(store) {
            @Override
            public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
                if (consistency instanceof Consistency.Linearizable) {
                    onItsWay.getAndSet(() -> {}).run();
                }
                return super.read(consistency, query);
            }
        }, Settings.on("127.0.0.1", 0))) {
            long index = region.store().audit().size();
            onItsWay.set(() -> region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga")));

            assertThat(region.anyone().get("/audit/proof/" + index).status()).isIn(200, 503);
            assertThat(region.anyone().get("/audit/proof/" + (index + 1)).status()).isEqualTo(404);
        }
    }

    @Test
    void a_node_that_is_cut_off_gives_the_receipts_that_it_has_and_denies_no_later_entry(@TempDir Path data) {
        List<FaultyStore> seen = new ArrayList<>();
        try (TestRegion region = TestRegion.start(data, store -> {
            seen.add(new FaultyStore(store));
            return seen.getFirst();
        }, Settings.on("127.0.0.1", 0))) {
            RaftTestCluster.await("a checkpoint", () -> region.checkpoints().published().isPresent());
            seen.getFirst().fail(StoreFailure.Reason.NO_QUORUM);

            assertThat(region.anyone().get("/audit/proof/0").status()).isEqualTo(200);
            Reply later = region.anyone().get("/audit/proof/" + region.store().audit().size());
            assertThat(later.status()).isEqualTo(503);
            assertThat(later.body()).contains("no-quorum");
        }
    }
}
